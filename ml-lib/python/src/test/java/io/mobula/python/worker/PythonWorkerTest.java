package io.mobula.python.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.system.OutputTap;
import io.mobula.python.Python;
import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Writable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PythonWorkerTest {
    private static PythonWorker worker;

    @SuppressWarnings("ArrayRecordComponent")
    record Fit(String name, double[] weights, PythonValue model) {}

    record Counts(Map<Integer, List<Double>> byClass, float rate) {}

    @BeforeAll
    static void start() throws InterruptedException {
        worker = PythonWorker.start(WorkerProject.CODE.source(), Map.of("COLOUR", "red"));
    }

    @AfterAll
    static void stop() {
        worker.close();
    }

    private static <T> T evaluate(Class<T> type, String expression) throws InterruptedException {
        return worker.call(type, "work:evaluate", expression);
    }

    private static String shown(Object... arguments) throws InterruptedException {
        return worker.call(String.class, "work:shown", arguments);
    }

    private static String failure(PythonException.Code code, Class<?> type, String target, Object... arguments) {
        var failure = assertThrows(PythonException.class, () -> worker.call(type, target, arguments));
        assertEquals(code, failure.code(), failure::toString);
        return failure.toString();
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) assertTrue(text.contains(part), text);
    }

    @Test
    void aChangeOfTheWorkingFolderEndsWithItsCall() throws InterruptedException {
        String before = worker.call(String.class, "os:getcwd");
        worker.call(Void.class, "os:chdir", "..");
        assertEquals(before, worker.call(String.class, "os:getcwd"));
    }

    @Test
    void plainValuesReturnUnchanged() throws InterruptedException {
        List<Object> values = Arrays.asList(
                null, true, Long.MIN_VALUE, BigInteger.TEN.pow(40), 0.1, -0.0, 2.0, Double.NaN, 1 / 0.0, "é😀\ud800\0");
        assertEquals(values, worker.call(Object.class, "work:same", values));
        assertEquals(Map.of("\0", 1L), worker.call(Map.class, "work:same", Map.of("\0", 1)));
        assertArrayEquals(new byte[] {0, -1}, worker.call(byte[].class, "work:same", new byte[] {0, -1}));
        assertEquals(7, worker.call(int.class, "work:later", 7));
        assertEquals("red", worker.call(String.class, "work:variable", "COLOUR"));
    }

    @Test
    void argumentsArriveAsTheirPythonTypes() throws InterruptedException {
        assertEquals(
                "({'byClass': {1: [0.5]}, 'rate': 0.25}, Decimal('1.50'), b'a'){'x': 1}",
                shown(
                        new Counts(Map.of(1, List.of(0.5)), 0.25f),
                        new BigDecimal("1.50"),
                        new byte[] {'a'},
                        new Keywords(Map.of("x", 1))));
        assertEquals(
                "(array([[1., 2.]]), [array([1], dtype=int32), array([], dtype=int32)], array([ True])){}",
                shown(new double[][] {{1, 2}}, new int[][] {{1}, {}}, new boolean[] {true}));
    }

    @Test
    void whatJsonWouldChangeStaysAPythonValue() throws InterruptedException {
        var parts = (Map<?, ?>) evaluate(Object.class, "{'a': np.float32(0.5), 'b': [(1, 2)], 'c': {1: 2}}");
        assertEquals(0.5, parts.get("a"));
        assertEquals("dict", ((PythonValue) parts.get("c")).type());
        assertEquals("({'a': 0.5, 'b': [(1, 2)], 'c': {1: 2}},){}", shown(parts));
        assertEquals("([[...]],){}", shown(evaluate(Object.class, "(lambda a: a.append(a) or a)([])")));
    }

    @Test
    void resultsAreBoundToJavaTypes() throws InterruptedException {
        Fit fit = evaluate(Fit.class, "Fit('a', np.array([1.5, np.nan]), Counter(1))");
        assertArrayEquals(new double[] {1.5, Double.NaN}, fit.weights());
        assertEquals("work.Counter", fit.model().type());
        assertEquals(
                new Counts(Map.of(3, List.of(1.0, 2.0), 4, List.of(0.0)), 0.5f),
                evaluate(Counts.class, "{'byClass': {3: (1, 2), np.int64(4): np.zeros(1)}, 'rate': 0.5}"));
        assertArrayEquals(new int[][] {{0, 2}, {1, 3}}, evaluate(int[][].class, "np.arange(4).reshape(2, 2).T"));
        assertEquals(1_000_000, evaluate(double[].class, "np.ones(1_000_000)").length);
        assertArrayEquals(new double[0], evaluate(double[].class, "np.ones(0)"));
    }

    @Test
    void aResultThatTheTypeWouldChangeIsRefused() {
        Map<String, Class<?>> misfits = Map.of(
                "2 ** 31", Integer.class,
                "2 ** 64", Long.class,
                "2 ** 53 + 1", Double.class,
                "1e300", Float.class,
                "1.5", Long.class,
                "np.array([0.5])", long[].class,
                "'1'", Long.class,
                "None", int.class,
                "np.ones(2)", String.class,
                "{'name': 'a'}", Fit.class);
        misfits.forEach(
                (value, type) -> failure(PythonException.Code.PYTHON_VALUE_UNFIT, type, "work:evaluate", value));
        assertHas(
                failure(
                        PythonException.Code.PYTHON_VALUE_UNFIT,
                        Fit.class,
                        "work:evaluate",
                        "Fit('a', Counter(1), None)"),
                "\"weights\"",
                "work.Counter");
    }

    @Test
    void aValueThatCannotTravelIsNamedWithItsPlace() {
        assertHas(
                failure(PythonException.Code.PYTHON_VALUE_UNFIT, PythonValue.class, "work:lock"),
                "The result of work:lock['parts'][1].weights is a _thread.lock");
        assertHas(
                failure(PythonException.Code.PYTHON_VALUE_UNFIT, Void.class, "work:same", new Object()),
                "the arguments of work:same");
        assertHas(
                failure(PythonException.Code.PYTHON_VALUE_UNFIT, Void.class, "work:same", Map.of(1, 1, 1.0, 2)),
                "Two keys");
    }

    @Test
    void arraysAreWritable() throws InterruptedException {
        PythonValue array = worker.call(PythonValue.class, "work:fill", 2, 7);
        assertEquals(List.of(7.0, true, false), worker.call(List.class, "work:look", array));
        assertEquals(List.of(7.0, true, false), worker.call(List.class, "work:look", new Writable(array)));
    }

    @Test
    void anExceptionBeginsWithItsPythonTextAndHasOnlyTheUsersFrames() {
        var failure = assertThrows(PythonException.class, () -> worker.call(Void.class, "work:fail"));
        assertTrue(failure.toString().startsWith("KeyError: 'age'\nTraceback"), failure::toString);
        assertEquals("KeyError: 'age'", failure.summary());
        assertEquals(List.of("KeyError", "LookupError", "Exception", "BaseException"), failure.pythonTypes());
        assertFalse(failure.getMessage().contains("_worker"), failure::toString);
        assertHas(failure(PythonException.Code.PYTHON_FAILED, Void.class, "work:leave"), "SystemExit: 3", "in leave");
        assertHas(failure(PythonException.Code.PYTHON_FAILED, Void.class, "work:prompt"), "EOFError", "in prompt");
        assertHas(
                failure(PythonException.Code.PYTHON_FAILED, Void.class, "broken:f"),
                "missing_library",
                "broken.py\", line 1");
    }

    @Test
    void aWrongTargetListsTheNamesThatExist() {
        Map.of(
                        "work:fial", "evaluate, fail,",
                        "wrok:fail", "The project has: broken, heavy,",
                        "work.fail", "Write module:name",
                        "work.py:fail", "Write module:name",
                        "work:KEPT", "it is a list",
                        "work:f.<locals>.<lambda>", "Move it to the top level")
                .forEach((target, hint) ->
                        assertHas(failure(PythonException.Code.PYTHON_TARGET_NOT_FOUND, Void.class, target), hint));
    }

    @Test
    void outputIsPrintedOnTheCallingThread() throws Exception {
        var printed = new ByteArrayOutputStream();
        OutputTap.call(printed, () -> worker.call(Void.class, "work:talk"));
        assertEquals("from print é\nfrom stderr\nfrom a child\nwithout an end\n", printed.toString(UTF_8));
    }

    @Test
    void javaAnswersAsksAndGetsItsOwnExceptionBack() throws Exception {
        var refusal = new IOException("no");
        Asks asks = (kind, values) -> {
            if (kind.equals("fail")) throw refusal;
            return List.of(values.getFirst().as(int[].class).length, values.getLast());
        };
        assertEquals(
                List.of(List.of(2L, 3L), "java.io.IOException", "no"), worker.call(asks, List.class, "work:converse"));
        assertSame(refusal, assertThrows(IOException.class, () -> worker.call(asks, Void.class, "work:ask_in_vain")));
    }

    @Test
    void forksDrawDifferentNumbersAndEndInOrder(@TempDir Path folder) throws InterruptedException {
        List<?> drawn = worker.call(List.class, "work:draw");
        try (var other = PythonWorker.start(WorkerProject.CODE.source(), Map.of())) {
            assertTrue(Collections.disjoint(drawn, other.call(List.class, "work:draw")));
            other.keep("work:Counter", 1);
            assertEquals(3, other.call(int.class, ".add", 2));
            other.call(Void.class, ".note_exit", folder.resolve("exit").toString());
        }
        assertTrue(Files.exists(folder.resolve("exit")));
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void forksDrawDifferentTensors() throws InterruptedException {
        var source = Python.project(WorkerProject.FOLDER, System.getProperty("tests.python.models"))
                .preload("torch")
                .source();
        String draw = "sys.modules['torch'].rand(4).tolist()";
        try (var one = PythonWorker.start(source, Map.of());
                var other = PythonWorker.start(source, Map.of())) {
            assertNotEquals(one.call(List.class, "work:evaluate", draw), other.call(List.class, "work:evaluate", draw));
        }
    }

    @Test
    void aDeadIdleWorkerIsNotHandedOut() throws Exception {
        long first = sharedPid();
        assertEquals(first, sharedPid());
        PythonWorker idle = PythonWorker.shared(WorkerProject.CODE.source());
        idle.close();
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        while (idle.isAlive()) Thread.sleep(10); // the pool learns of the death after the system does
        assertNotEquals(first, sharedPid());
    }

    private static long sharedPid() throws InterruptedException {
        try (var shared = PythonWorker.shared(WorkerProject.CODE.source())) {
            return shared.call(long.class, "work:pid");
        }
    }

    @Test
    @DisabledOnOs(OS.MAC)
    void laterForksHaveTheLibrariesThatAWorkerHasImported() throws InterruptedException {
        var source = Python.project(WorkerProject.FOLDER, "python3").source();
        var hadNumpy = new ArrayList<Boolean>();
        for (String module : List.of("heavy_with_settings", "heavy", "heavy")) {
            try (var fork = PythonWorker.start(source, Map.of())) {
                hadNumpy.add(fork.call(Boolean.class, "work:has_imported", "numpy"));
                fork.call(Void.class, module + ":run");
            }
        }
        assertEquals(List.of(false, false, true), hadNumpy);
    }

    @Test
    @DisabledOnOs(OS.MAC)
    void aFailedPreloadSaysWhy() {
        var source = Python.project(WorkerProject.FOLDER, "python3")
                .preload("broken")
                .source();
        var failure = assertThrows(PythonException.class, () -> PythonWorker.shared(source));
        assertEquals(PythonException.Code.PYTHON_START_FAILED, failure.code());
        assertHas(failure.getMessage().lines().findFirst().orElseThrow(), "No module named 'missing_library'");
    }
}
