package io.mobula.serve.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.Tensor;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TensorValuesTest {
    private static final List<String> COLUMNS = List.of("a", "b");

    private static List<Map<String, Object>> rows(List<String> columns, Tensor... inputs) {
        return TensorValues.rows(new InferRequest("", Map.of(), List.of(inputs)), columns);
    }

    private static Tensor counting(String name, long... shape) {
        long count = LongStream.of(shape).reduce(1, Math::multiplyExact);
        return Tensor.int64(name, shape, LongStream.rangeClosed(1, count).toArray());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BOOL   | 0100                             | [true, false]                     | Boolean
            UINT8  | ff01                             | [255, 1]                          | Long
            INT8   | ff01                             | [-1, 1]                           | Long
            UINT32 | ffffffff01000000                 | [4294967295, 1]                   | Long
            INT64  | ffffffffffffffff0100000000002000 | [-1, 9007199254740993]            | Long
            UINT64 | ffffffffffffffff0100000000000000 | [18446744073709551615, 1]         | BigInteger
            FP16   | 003cff7b                         | [1.0, 65504.0]                    | Float
            BF16   | 803f20c0                         | [1.0, -2.5]                       | Float
            FP32   | 0000c03f000000c0                 | [1.5, -2.0]                       | Float
            FP64   | 9a9999999999b93f00000000000000c0 | [0.1, -2.0]                       | Double
            BYTES  | 02000000c3bc0100000078           | [ü, x]                            | String
            """)
    void elementsKeepTheirValueInAClassThatHoldsIt(Datatype datatype, String hex, String values, String type) {
        List<?> read = TensorValues.of(
                Tensor.of("t", datatype, new long[] {2}, HexFormat.of().parseHex(hex)));
        assertEquals(values, read.toString());
        assertEquals(type, read.getFirst().getClass().getSimpleName());
    }

    @Test
    void aMatrixIsReadRowByRow() {
        assertEquals(
                List.of(Map.of("a", 1L, "b", 2L), Map.of("a", 3L, "b", 4L), Map.of("a", 5L, "b", 6L)),
                rows(COLUMNS, counting("features", 3, 2)));
    }

    @Test
    void inputsAreMatchedToColumnsByNameAndNotByOrder() {
        Tensor words = Tensor.strings("b", new long[] {2, 1}, List.of("x", "y"));
        assertEquals(
                List.of(Map.of("a", 1L, "b", "x"), Map.of("a", 2L, "b", "y")), rows(COLUMNS, words, counting("a", 2)));
        assertEquals(List.of(Map.of("a", 1L)), rows(List.of("a"), counting("a", 1)));
    }

    @Test
    void aShapeThatDoesNotFitTheColumnsIsRefused() {
        assertRefused("\"m\" has shape [2, 3], but needs [rows, 2]", counting("m", 2, 3));
        assertRefused("\"m\" has shape [2], but needs [rows, 2]", counting("m", 2));
        assertRefused("\"m\" has shape [1, 1, 2], but needs [rows, 2]", counting("m", 1, 1, 2));
        assertRefused("\"m\" has shape [0, 2], but needs [rows, 2]", counting("m", 0, 2));
        assertRefused("\"m\" has shape [], but needs [rows, 2]", counting("m"));
        assertRefused("\"b\" has shape [3], but needs [2, 1]", counting("a", 2), counting("b", 3));
        assertRefused("\"b\" is missing", counting("a", 2));
    }

    private static void assertRefused(String text, Tensor... inputs) {
        String message =
                assertThrows(BadRequest.class, () -> rows(COLUMNS, inputs)).getMessage();
        assertTrue(message.startsWith("Input " + text), message);
    }
}
