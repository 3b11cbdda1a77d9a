package io.mobula.python.worker;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import io.mobula.python.values.Received;
import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables of values in docs/python.md, with a real worker. */
class JavaValuesTest {
    private static final String DECIMAL = "__import__('decimal').Decimal";

    private static PythonWorker worker;

    record Price(BigDecimal amount, String currency) {}

    record Sorted(TreeMap<Integer, Integer> counts) {}

    record Flags(List<Boolean> values) {}

    @BeforeAll
    static void start() throws InterruptedException {
        worker = PythonWorker.start(WorkerProject.CODE.source(), Map.of());
    }

    @AfterAll
    static void stop() {
        worker.close();
    }

    static Stream<Arguments> fitting() {
        return Stream.of(
                arguments("np.array([[True, False], [False, True]])", new boolean[][] {{true, false}, {false, true}}),
                arguments("np.array([255, 0], np.uint8)", new short[] {255, 0}),
                arguments("np.array([0.1], np.float32)", new double[] {0.1f}),
                arguments("[np.ones(1), np.zeros(2)]", new double[][] {{1}, {0, 0}}),
                arguments("[float('inf'), 2 ** 60]", new double[] {Double.POSITIVE_INFINITY, 0x1p60}),
                arguments("np.array([2 ** 64 - 1], np.uint64)", new BigInteger[] {new BigInteger("18446744073709551615")
                }),
                arguments("{'values': np.array([True])}", new Flags(List.of(true))),
                arguments(
                        "{'amount': " + DECIMAL + "('1.50'), 'currency': 'EUR'}",
                        new Price(new BigDecimal("1.50"), "EUR")));
    }

    @ParameterizedTest
    @MethodSource("fitting")
    void aResultKeepsItsValueInTheJavaType(String expression, Object expected) throws InterruptedException {
        Object result = worker.call(expected.getClass(), "work:evaluate", expression);
        assertArrayEquals(new Object[] {expected}, new Object[] {result});
    }

    static Stream<Arguments> unfit() {
        return Stream.of(
                arguments("10 ** 400", Double.class),
                arguments(DECIMAL + "('1.5')", Long.class),
                arguments("7", String.class),
                arguments("b'text'", String.class),
                arguments("b'ab'", int[].class),
                arguments("{1: 2}", List.class),
                arguments("{'amount': 1, 'currency': 'EUR', 'tax': 0}", Price.class),
                arguments("{'counts': {1: 2}}", Sorted.class),
                arguments("{(1, 2): 'tuple', range(1, 3): 'range'}", Map.class));
    }

    @ParameterizedTest
    @MethodSource("unfit")
    void aResultThatDoesNotFitIsRefusedAndNotTriedAgain(String expression, Class<?> type) throws InterruptedException {
        try (var shared = PythonWorker.shared(WorkerProject.CODE.source())) {
            var failure = assertThrows(PythonException.class, () -> shared.call(type, "work:evaluate", expression));
            assertEquals(PythonException.Code.PYTHON_VALUE_UNFIT, failure.code(), failure::toString);
            assertFalse(failure.retryMayHelp());
        }
    }

    @Test
    void aMatrixWithoutAShapeArrivesAsAList() throws InterruptedException {
        assertEquals(
                "([], [None, array([1.])]){}",
                worker.call(String.class, "work:shown", new double[0][], new double[][] {null, {1}}));
    }

    @Test
    void aReceivedValueStaysExactUntilItGetsAType() throws InterruptedException {
        Received received = worker.call(Received.class, "work:evaluate", "{'pair': (1, 2)}");
        assertEquals("({'pair': (1, 2)},){}", worker.call(String.class, "work:shown", received));
        assertEquals("tuple", ((PythonValue) received.as(Map.class).get("pair")).type());
    }

    @Test
    void pythonValuesAreEqualByTheirTypeAndTheirBytes() {
        var value = new PythonValue("list", MemorySegment.ofArray(new byte[2_000]));
        var copy = new PythonValue("list", MemorySegment.ofArray(new long[250]));
        assertEquals(Set.of(value), Set.copyOf(List.of(value, copy)));
        assertNotEquals(value, new PythonValue("dict", value.bytes()));
        assertNotEquals(value, new PythonValue("list", value.bytes().asSlice(1)));
        assertEquals("list (2,000 bytes)", value.toString());
    }
}
