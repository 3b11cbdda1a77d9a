package io.mobula.serve.infer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TensorTest {
    private static final long[] TWO = {2};

    private static String hex(Tensor tensor) {
        byte[] bytes = new byte[tensor.sizeBytes()];
        tensor.buffer().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void elementsAreStoredLittleEndian() {
        assertEquals("000000000000f83f00000000000000c0", hex(Tensor.fp64("t", TWO, 1.5, -2)));
        assertEquals("0201000000000000feffffffffffffff", hex(Tensor.int64("t", TWO, 258, -2)));
        assertEquals("0100", hex(Tensor.bool("t", TWO, true, false)));
    }

    @Test
    void floatsAndDoublesConvertIntoEachOther() {
        assertArrayEquals(new float[] {1.5f, -2}, Tensor.fp64("t", TWO, 1.5, -2).floats());
        assertArrayEquals(
                new double[] {0.1f, -2}, Tensor.fp32("t", TWO, 0.1f, -2).doubles());
    }

    @Test
    void booleansAreReadFromTheirPlaceInALargerBody() {
        Tensor part = Tensor.over("t", Datatype.BOOL, TWO, new byte[] {1, 0, 7, 0}, 1, 2);
        assertArrayEquals(new boolean[] {false, true}, part.booleans());
    }

    @Test
    void aReaderThatCouldChangeTheMeaningOfTheElementsIsRefused() {
        Tensor whole = Tensor.int64("t", TWO, 1, 2);
        Map<String, Executable> readers = Map.of(
                "floats", whole::floats,
                "doubles", whole::doubles,
                "ints", whole::ints,
                "booleans", whole::booleans,
                "byteStrings", whole::byteStrings,
                "longs", Tensor.fp32("t", TWO, 1, 2)::longs);
        readers.forEach((method, read) -> {
            String message = assertThrows(IllegalStateException.class, read).getMessage();
            assertTrue(message.endsWith(", which " + method + "() cannot convert"), message);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0100000078" + "0100", "0100000078" + "0200000078", "0100000078" + "ffffffff"})
    void aStringThatIsCutOffIsRefused(String hex) {
        var refused = assertThrows(
                BadRequest.class,
                () -> Tensor.of("t", Datatype.BYTES, TWO, HexFormat.of().parseHex(hex)));
        assertEquals("Tensor \"t\": string 1 is cut off", refused.getMessage());
    }

    @Test
    void aShapeWhoseProductOverflowsToZeroIsNotTakenAsEmpty() {
        var refused = assertThrows(BadRequest.class, () -> Tensor.fp32("t", new long[] {4, 1L << 62}));
        assertTrue(refused.getMessage().endsWith("has more than 2147483647 elements"), refused.getMessage());
    }

    @Test
    void aSignatureThatNoRequestCouldMatchIsRefused() {
        ModelSignature none = ModelSignature.none();
        assertThrows(IllegalArgumentException.class, () -> none.version("1/2"));
        assertThrows(IllegalArgumentException.class, () -> none.input(" ", Datatype.FP32, 1));
        assertThrows(IllegalArgumentException.class, () -> none.input("in", Datatype.FP32, -2));
    }

    @Test
    void requestsWithoutCommonRowsAreNeverJoinedIntoABatch() {
        Tensor row = Tensor.fp32("a", new long[] {1}, 1);
        for (List<Tensor> inputs : List.of(
                List.<Tensor>of(),
                List.of(Tensor.fp32("a", new long[0], 1)),
                List.of(Tensor.fp32("a", new long[] {0})),
                List.of(row, Tensor.fp32("b", TWO, 1, 2)))) {
            var request = new InferRequest("", Map.of(), inputs);
            assertEquals(
                    List.of(List.of(0), List.of(1)), InferBatch.groups(List.of(request, request)), inputs::toString);
        }
    }
}
