package io.mobula.serve.infer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The edges of inference requests and responses in JSON. */
class InferJsonTest {
    private static InferDecoder.Decoded decode(String json, ModelSignature signature) {
        byte[] body = json.replace('\'', '"').getBytes(UTF_8);
        return InferDecoder.decode(body, body.length, signature);
    }

    private static InferRequest request(String json) {
        return decode(json, ModelSignature.none()).request();
    }

    private static String withInput(String fields) {
        return "{'inputs':[{'name':'a'," + fields + "}]}";
    }

    private static String encoded(InferResponse response) {
        return new String(
                InferEncoder.encode("m", "1", decode("{}", ModelSignature.none()), response)
                        .body(),
                UTF_8);
    }

    private static void assertRefused(String text, Executable action) {
        String message = assertThrows(BadRequest.class, action).getMessage();
        assertTrue(message.contains(text), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'shape':[1],'data':[1]                                    | "a" has no datatype
            'datatype':'INT8','shape':null,'data':[1]                 | "a" has no shape
            'datatype':'INT8','shape':1,'data':[1]                    | A shape must be an array
            'datatype':'INT8','shape':[1.5],'data':[1]                | A shape contains 1.5
            'datatype':'INT8','shape':[1],'values':[1]                | Field "values" is unknown
            'datatype':'INT8','shape':[1],'data':null                 | must have either data or
            'datatype':'INT8','shape':[1],'data':1                    | is not an array
            'datatype':'INT8','shape':[1],'data':[{}]                 | contains an object
            'datatype':'INT8','shape':[1],'data':[1.5]                | 1.5 is not a valid INT8
            'datatype':'INT8','shape':[2],'data':[[],1]               | is ragged
            'datatype':'UINT64','shape':[1],'data':[1.5]              | 1.5 is not a valid UINT64
            'datatype':'BYTES','shape':[1],'data':[7]                 | 7 is not a valid BYTES
            'datatype':'BOOL','shape':[1],'data':['yes']              | yes is not a valid BOOL
            'datatype':'BOOL','shape':[1],'data':[2]                  | 2 is out of the range of BOOL
            'datatype':'INT8','shape':[1],'parameters':[]             | "parameters" is not an object
            'datatype':'INT8','shape':[1],'data':[1],'parameters':{'binary_data_size':1} | must have either data or
            'datatype':'INT8','shape':[1],'parameters':{'binary_data_size':4294967297}   | claims 4294967297 bytes
            'datatype':'INT8','shape':[1],'parameters':{'binary_data_size':-4294967295}  | must be a whole number from 0
            """)
    void aWrongInputIsRefusedWithItsReason(String fields, String reason) {
        assertRefused(reason, () -> request(withInput(fields)));
    }

    @Test
    void inputsMustBeObjectsWithDistinctNamesThatTheModelTakes() {
        String a = "{'name':'a','datatype':'INT8','shape':[1],'data':[1]}";
        assertRefused("something that is not an object", () -> request("{'inputs':[1]}"));
        assertRefused("\"a\" is given twice", () -> request("{'inputs':[" + a + "," + a + "]}"));
        assertRefused(
                "\"b\" is unknown: the model takes [a]",
                () -> decode(
                        "{'inputs':[" + a + "," + a.replace("'a'", "'b'") + "]}",
                        ModelSignature.none().input("a", Datatype.INT8, 1)));
    }

    @Test
    void theLengthOfTheHeaderMustLieWithinTheBody() {
        byte[] body = "{}".getBytes(UTF_8);
        for (int length : new int[] {-1, 3})
            assertRefused(
                    "is " + length + ", but the body has 2 bytes",
                    () -> InferDecoder.decode(body, length, ModelSignature.none()));
        assertRefused("not a JSON object", () -> InferDecoder.decode(body, 0, ModelSignature.none()));
    }

    @Test
    void dataMayPrecedeItsShapeAndBeNestedDeeply() {
        Tensor deep = request(withInput("'datatype':'INT8','data':[[[[[[1,2]]]]],[[[[[3,4]]]]]],'shape':[2,1,1,1,1,2]"))
                .input("a");
        assertArrayEquals(new int[] {1, 2, 3, 4}, deep.ints());
    }

    @Test
    void zeroAndOneAreBooleansAndANullParameterIsMissing() {
        Tensor flags = request(withInput("'datatype':'BOOL','shape':[2],'data':[0,1],'parameters':{'k':null}"))
                .input("a");
        assertArrayEquals(new boolean[] {false, true}, flags.booleans());
        assertEquals(Map.of(), flags.parameters());
    }

    @Test
    void aTimeoutMayExceed32BitsAndZeroMeansNone() {
        for (long micros : new long[] {0, 7_200_000_000L}) {
            byte[] body = ("{\"parameters\":{\"timeout\":" + micros + "}}").getBytes(UTF_8);
            assertEquals(
                    micros == 0 ? Optional.empty() : Optional.of(Duration.ofHours(2)),
                    RequestTimeout.of(body, body.length));
        }
    }

    @Test
    void parametersOfAResponseKeepTheirTypes() {
        String json =
                encoded(new InferResponse(Map.of("b", true, "s", "7", "f", 0.1f, "l", Long.MAX_VALUE), List.of()));
        assertEquals(
                JsonMapper.shared().readTree("{\"b\":true,\"s\":\"7\",\"f\":0.1,\"l\":9223372036854775807}"),
                JsonMapper.shared().readTree(json).get("parameters"));
    }

    @Test
    void aNumberThatJsonCannotHoldIsRefusedAndNotReplaced() {
        long[] one = {1};
        assertRefused("holds NaN", () -> encoded(InferResponse.of(Tensor.fp32("t", one, Float.NaN))));
        assertRefused(
                "holds -Infinity", () -> encoded(InferResponse.of(Tensor.fp64("t", one, Double.NEGATIVE_INFINITY))));
        assertThrows(
                IllegalArgumentException.class, () -> encoded(new InferResponse(Map.of("p", Double.NaN), List.of())));
    }
}
