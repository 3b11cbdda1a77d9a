package io.mobula.serve.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.infer.BadRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class RouteInputTest {
    private static final String NAMED = "Content-Disposition: form-data; name=\"a\"\r\n";

    record Line(String item) {}

    static final class Order {
        public static String currency = "EUR";
        public String buyer;
        public Line[] lines;
        public Map<String, Line> extras;
        public List<?> notes;
        public Object anything;
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Search(String[] tags, List<Integer> years, byte[] cursor, String word) {}

    private static Optional<String> blamed(String exception, String json) {
        return new JsonInput(Order.class)
                .missing(
                        new NullPointerException(exception),
                        json.replace('\'', '"').getBytes(UTF_8))
                .map(BadRequest::getMessage);
    }

    private static Form form(String boundary, String body) {
        return Forms.read(new Media("multipart/form-data; boundary=" + boundary, body.getBytes(UTF_8)));
    }

    private static void assertRefused(String end, Executable action) {
        String message = assertThrows(BadRequest.class, action).getMessage();
        assertTrue(message.endsWith(end), message);
    }

    @Test
    void aNullPointerIsBlamedOnTheAbsentFieldThatItNames() {
        String json =
                "{'byer':'Al','lines':[{'item':'tea'},{'item':null}],'extras':{'gift':{}},'notes':[{}],'anything':{}}";
        assertEquals(
                Optional.of("Field \"buyer\" is missing (the request has [byer])"),
                blamed("\"order.buyer\" is null", json));
        assertEquals(
                Optional.of("Field \"lines[1].item\" is null"), blamed("the value of \"Line.item()\" is null", json));
        assertEquals(Optional.empty(), blamed("\"this.model\" is null", json));
    }

    @Test
    void aNullPointerWithoutANameIsBlamedOnAllAbsentFieldsButNotOnStaticOnes() {
        String json = "{'buyer':'Al','lines':[],'anything':[1]}";
        var both = Optional.of("Field \"extras\" is missing, field \"notes\" is missing");
        assertEquals(both, blamed(null, json));
        assertEquals(both, blamed("\"<local4>\" is null", json));
    }

    @Test
    void aBodyOfMoreThanOneMebibyteIsNotSearchedForAbsentFields() {
        assertEquals(Optional.empty(), blamed(null, "{'buyer':'" + "x".repeat(1 << 20) + "'}"));
    }

    @Test
    void arraysAndListsOfAQueryCollectTheirParametersButBytesAreOneValue() {
        var search = (Search) new QueryInput(Search.class).read("tags=a&cursor=AQI%3D&word&tags=b".getBytes(UTF_8));
        assertArrayEquals(new String[] {"a", "b"}, search.tags());
        assertEquals(List.of(), search.years());
        assertArrayEquals(new byte[] {1, 2}, search.cursor());
        assertEquals("", search.word());
    }

    @Test
    void theTextBeforeTheFirstBoundaryIsNoPartOfAForm() {
        Form form = form("b", "For old clients\r\n--b\r\n" + NAMED + "\r\none\r\n--b--");
        assertEquals(new Media("text/plain", "one".getBytes(UTF_8)), form.file("a"));
        assertEquals(1, form.parts().size());
    }

    @Test
    void aMalformedFormIsRefusedWithItsReason() {
        String part = "--b\r\n" + NAMED + "\r\none\r\n";
        assertRefused("has no boundary", () -> form("\"\"", part + "--b--"));
        assertRefused("headers of a part do not end", () -> form("b", "--b\r\n" + NAMED + part + "--b--"));
        assertRefused(
                "headers of a part do not end", () -> form("b", "--b\r\n" + NAMED.repeat(200) + "\r\none\r\n--b--"));
        assertRefused(
                "not a media type", () -> form("b", "--b\r\n" + NAMED + "Content-Type: text\r\n\r\none\r\n--b--"));
        assertRefused(
                "\"a\" is repeated", () -> form("b", part + part + "--b--").text("a"));
    }

    @Test
    void mediaAreEqualIfTheirTypesAndBytesAre() {
        var png = new Media("image/png", new byte[] {1});
        assertEquals(png, new Media("image/png", new byte[] {1}));
        for (Object other :
                List.of(new Media("image/gif", new byte[] {1}), new Media("image/png", new byte[] {2}), "image/png"))
            assertNotEquals(png, other);
    }
}
