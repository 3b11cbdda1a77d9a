package io.mobula.serve.grpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InferMessagesTest {
    /** Written by Python's protobuf: three inputs with typed contents, the parameter k = -2, and the output "c". */
    private static final byte[] TYPED = HexFormat.of()
            .parseHex(
                    "0a046563686f1a02723122100a016b120b10feffffffffffffffff012a1b0a01611204494e54381a01022a0d120b80ffffffffffffff"
                            + "ff017f2a140a0162120542595445531a01022a0542017842002a180a01631204465033321a01022a0a32080000c03f000000c032030a0163");

    @Test
    void readsTypedContentsAndAnswersWithTheRequestedOutputs() {
        var messages = new InferMessages(TYPED);
        InferRequest request = messages.request(ModelSignature.none());
        assertEquals(new ModelMessages.Named("echo", ""), ModelMessages.model(TYPED));
        assertEquals(Map.of("k", -2), request.parameters());
        assertArrayEquals(new int[] {-128, 127}, request.input("a").ints());
        assertEquals(List.of("x", ""), request.input("b").strings());
        assertEquals(
                "0a046563686f" + "120131" + "1a027231" + "2a0b0a01631204465033321802" + "32080000c03f000000c0",
                HexFormat.of()
                        .formatHex(messages.response("echo", "1", new InferResponse(Map.of(), request.inputs()))));
    }

    @Test
    void refusesElementsThatDoNotFitTheirDatatype() {
        for (int list : List.of(2, 3)) {
            var input = new FieldWriter()
                    .text(1, "a")
                    .text(2, "INT8")
                    .integer(3, 1)
                    .message(5, new FieldWriter().integer(list, 128));
            var messages = new InferMessages(new FieldWriter().message(5, input).toBytes());
            String message = assertThrows(BadRequest.class, () -> messages.request(ModelSignature.none()))
                    .getMessage();
            assertTrue(message.endsWith(list == 2 ? "128, which is no INT8" : "belong in int_contents"), message);
        }
    }

    @Test
    void aDamagedMessageIsReadOrRefusedAsABadRequest() {
        var random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 3_000; i++) {
            byte[] damaged = Arrays.copyOf(TYPED, TYPED.length - (i % 4 == 0 ? random.nextInt(TYPED.length) : 0));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                var _ = new InferMessages(damaged).request(ModelSignature.none());
            } catch (BadRequest expected) {
                refused++;
            }
        }
        assertTrue(refused > 1_000, refused + " were refused");
    }
}
