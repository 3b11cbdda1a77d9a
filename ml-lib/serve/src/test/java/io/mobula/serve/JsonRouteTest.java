package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.replica.RouteInput;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the answers of JSON routes to valid and invalid requests. */
@ExtendWith(ErrorLog.class)
class JsonRouteTest {
    private static final RouteKey KEY = Samples.jsonRoute("/route");

    enum Kind {
        FLAT,
        HOUSE
    }

    record Room(double size, String name) {}

    record House(
            String city,
            Double area,
            int rooms,
            boolean sold,
            float price,
            long id,
            Kind kind,
            List<Room> all,
            Map<String, Object> more) {}

    private static Answer send(JsonRoute.Applied route, Class<?> input, String body) {
        return new JsonRoute.Single(KEY, RouteInput.of(KEY, input), route).one(Samples.posted(body));
    }

    @Test
    void theRepeatOfABatchGetsInputsThatItsFirstRunHasNotChanged() throws InterruptedException {
        JsonRoute.Applied halvesInPlace = batch -> {
            var firsts = new ArrayList<Integer>();
            for (Object input : (List<?>) batch) firsts.add(((int[]) input)[0] /= 2);
            return firsts;
        };
        List<RouteRequest> bodies = Stream.of("[8]", "no JSON", "[16]", "[]", "[32]")
                .map(Samples::posted)
                .toList();

        List<Answer> answers =
                new JsonRoute.Batched(KEY, RouteInput.of(KEY, int[].class), halvesInPlace).many(bodies, Repeat.ALLOWED);

        assertEquals(
                List.of("4", "400", "8", "500", "16"),
                answers.stream()
                        .map(answer ->
                                answer.status() == 200 ? text(answer).substring(4) : Integer.toString(answer.status()))
                        .toList());
    }

    @Test
    void theRepeatOfABatchGetsBodiesThatItsFirstRunHasNotChanged() throws InterruptedException {
        JsonRoute.Applied countsInPlace = batch -> ((List<?>) batch)
                .stream().map(input -> ++((Media) input).bytes()[0]).toList();
        List<Answer> answers = new JsonRoute.Batched(KEY, RouteInput.of(KEY, Media.class), countsInPlace)
                .many(List.of(Samples.posted("a"), Samples.posted("")), Repeat.ALLOWED);
        assertEquals("200 98", text(answers.getFirst()));
        assertEquals(500, answers.getLast().status());
    }

    private static String text(Answer answer) {
        return answer.status() + " " + new String(answer.body(), StandardCharsets.UTF_8);
    }

    private static String house(String fields) {
        return Stream.concat(
                        Stream.of("\"rooms\":1", "\"sold\":false", "\"price\":1", "\"id\":1")
                                .filter(usual -> !fields.startsWith(usual.substring(0, usual.indexOf(':')))),
                        Stream.of(fields).filter(given -> !given.isEmpty()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String refusal(String body) {
        Answer answer = send(_ -> "taken", House.class, body);
        String text = text(answer);
        assertTrue(text.startsWith("400 {\"error\":\"") && text.endsWith("\"}"), text);
        String message = text.substring(14, text.length() - 2).replace("\\\"", "'");
        assertFalse(message.contains("Feature") || message.contains("Coercion") || message.contains("`"), message);
        return message.replaceFirst(" at line \\d+, column \\d+", "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"city\":5|Field 'city' does not fit: it is 5, and must be text",
                "\"city\":true|Field 'city' does not fit: it is true, and must be text",
                "\"city\":[]|Field 'city' does not fit: it must be text",
                "\"kind\":1|Field 'kind' does not fit: it is 1, and must be one of [FLAT, HOUSE]",
                "\"kind\":\"HUT\"|Field 'kind' does not fit: it is 'HUT', and must be one of [FLAT, HOUSE]",
                "\"sold\":1|Field 'sold' does not fit: it is 1, and must be true or false",
                "\"rooms\":1.5|Field 'rooms' does not fit: it is 1.5, and must be a whole number",
                "\"rooms\":\"many\"|Field 'rooms' does not fit: it is 'many', and must be a whole number",
                "\"rooms\":3000000000|Field 'rooms' is out of range: it must be from -2147483648 to 2147483647",
                "\"id\":1e400|Field 'id' is out of range: it must be from -1.7976931348623157E308 to"
                        + " 1.7976931348623157E308",
                "\"area\":1e400|Field 'area' is out of range: it must be from -1.7976931348623157E308 to"
                        + " 1.7976931348623157E308",
                "\"price\":1e39|Field 'price' is out of range: it must be from -3.4028235E38 to" + " 3.4028235E38",
                "\"more\":{\"x\":[1e400]}|Field 'more.x' is out of range: it must be from -1.7976931348623157E308"
                        + " to 1.7976931348623157E308",
                "\"rooms\":null|Field 'rooms' does not fit: it must be a whole number",
                "\"all\":{}|Field 'all' does not fit: it must be a list",
                "\"all\":[{\"size\":1},{\"name\":\"b\"}]|Field 'all[1].size' is missing",
                "\"area\":NaN|Malformed JSON: Non-standard token 'NaN'",
            })
    void namesTheFieldAndWhatItMustBe(String field, String message) {
        assertEquals(message, refusal(house(field)));
    }

    @SuppressWarnings("ArrayRecordComponent") // only read from JSON
    record Features(double[] row, int[][] rows) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"row\":[1,null]}|row[1]|a number",
                "{\"row\":[[1]]}|row[0]|a number",
                "{\"row\":[true]}|row[0]|a number",
                "{\"row\":1}|row|a list",
                "{\"rows\":[[1],[null]]}|rows[1][0]|a whole number",
                "{\"rows\":[1]}|rows[0]|a list",
            })
    void namesTheElementOfAnArrayAndWhatItMustBe(String body, String field, String kind) {
        String answer = text(send(_ -> "taken", Features.class, body));
        assertTrue(answer.startsWith("400 {\"error\":\"Field \\\"" + field + "\\\" at line"), answer);
        assertTrue(answer.endsWith("must be " + kind + "\"}"), answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n "})
    void anEmptyBodyIsSaidToBeEmpty(String body) {
        assertEquals(
                "400 {\"error\":\"The body is empty: send an input as JSON\"}",
                text(send(_ -> "taken", House.class, body)));
        assertEquals(
                "400 {\"error\":\"The body is empty: send an input as JSON\"}",
                text(send(_ -> "taken", String.class, body)));
    }

    @Test
    void aMissingNumberIsSaidToBeMissing() {
        assertEquals("Field 'rooms' is missing", refusal("{\"sold\":true,\"price\":1,\"id\":1}"));
    }

    @Test
    void aMisspeltFieldIsNamedBesideTheMissingOne() {
        assertEquals(
                "Field 'rooms' is missing (the request has [roms])",
                refusal("{\"roms\":2,\"sold\":true,\"price\":1,\"id\":1}"));
        assertEquals(
                "Field 'all[1].size' is missing (the request has [sise])",
                refusal(house("\"all\":[{\"size\":1},{\"name\":\"hall\",\"sise\":1}]")));
        assertEquals(
                "400 {\"error\":\"Field \\\"name\\\" is missing (the request has [nane])\"}",
                text(send(_ -> "ok", Strict.class, "{\"nane\":\"a\"}")));
    }

    @Test
    void aMissingFieldThatTheRouteNeedsIsTheClientsMistake() {
        JsonRoute.Applied needsArea = input -> ((House) input).area() * 2;
        assertEquals(
                "400 {\"error\":\"Field \\\"area\\\" is missing\"}", text(send(needsArea, House.class, house(""))));
        assertEquals(
                "400 {\"error\":\"Field \\\"area\\\" is null\"}",
                text(send(needsArea, House.class, house("\"area\":null"))));
        assertEquals("200 4.0", text(send(needsArea, House.class, house("\"area\":2"))));
        JsonRoute.Applied inARoom =
                input -> ((House) input).all().getFirst().name().length();
        assertEquals(
                "400 {\"error\":\"Field \\\"all[0].name\\\" is missing\"}",
                text(send(inARoom, House.class, house("\"all\":[{\"size\":1}]"))));
    }

    @Test
    void aMissingFieldThatNobodyNeedsIsAllowed() {
        assertEquals("200 \"ok\"", text(send(_ -> "ok", House.class, house(""))));
    }

    record Named(@JsonProperty(required = true) String name) {}

    @Test
    void aRequiredFieldIsRefusedIfItIsMissing() {
        String answer = text(send(_ -> "ok", Named.class, "{}"));
        assertTrue(answer.startsWith("400 ") && answer.contains("name"), answer);
    }

    @Test
    void aNullOfTheModelsOwnIsNotBlamedOnTheClient() {
        Map<String, String> weights = Map.of();
        String answer = text(send(_ -> weights.get("bias").length(), House.class, house("")));
        assertTrue(answer.startsWith("500 "), answer);
    }

    @Test
    void theStackOfAFailureIsLoggedWithItsErrorId() {
        String answer = text(send(input -> Integer.parseInt((String) input), String.class, "\"x\""));
        assertOnlyLogged("For input string", answer);
        String stack = ErrorLog.of(answer);
        assertTrue(stack.startsWith("java.lang.NumberFormatException") && stack.contains("JsonRouteTest"), stack);
        assertFalse(stack.contains("java.lang.reflect."), stack);
    }

    record Strict(String name, @Nullable Integer top) {
        Strict {
            Objects.requireNonNull(name, "name");
        }
    }

    @Test
    void aMissingFieldThatTheConstructorNeedsIsSaidToBeMissing() {
        assertEquals(
                "400 {\"error\":\"Field \\\"name\\\" is missing\"}",
                text(send(_ -> "ok", Strict.class, "{\"top\":1}")));
    }

    @SuppressWarnings("ArrayRecordComponent") // only written
    record Score(String label, double[] all, Object more) {}

    @Test
    void numbersThatJsonCannotSayAreNotTurnedIntoText() {
        String one = text(send(_ -> new Score("a", new double[] {1, Double.NaN}, 1), String.class, "\"x\""));
        assertOnlyLogged("Field \"all", one);
        assertOnlyLogged("NaN", one);
        String other = text(send(
                _ -> new Score("a", new double[0], Map.of("loss", Float.POSITIVE_INFINITY)), String.class, "\"x\""));
        assertOnlyLogged("Field \"more.loss\" of the answer", other);
    }

    @Test
    void textOfManyMegabytesIsTaken() {
        String text = "x".repeat(30 << 20);
        assertEquals(
                "200 " + text.length(),
                text(send(input -> ((String) input).length(), String.class, "\"" + text + "\"")));
    }

    @Test
    void aRowThatFailsInABatchFailsAlone() throws Exception {
        var route = new JsonRoute.Batched(KEY, RouteInput.of(KEY, House.class), inputs -> {
            return ((List<?>) inputs)
                    .stream().map(input -> ((House) input).area() + 1).toList();
        });
        List<RouteRequest> bodies = java.util.stream.Stream.of("\"area\":1", "", "\"area\":\"x\"", "\"area\":3")
                .map(field -> Samples.posted(house(field)))
                .toList();
        List<String> answers = route.many(bodies, Repeat.ALLOWED).stream()
                .map(JsonRouteTest::text)
                .toList();
        assertEquals("200 2.0", answers.get(0));
        assertEquals("400 {\"error\":\"Field \\\"area\\\" is missing\"}", answers.get(1));
        assertTrue(answers.get(2).startsWith("400 "), answers.get(2));
        assertEquals("200 4.0", answers.get(3));
    }

    record Exact(Byte small, Integer count, Boolean sure, LocalDate day, LocalDateTime local, OffsetDateTime time) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'small':200",
                "'small':'200'",
                "'count':''",
                "'count':' '",
                "'sure':''",
                "'count':1,'count':2",
                "'day':20260301",
                "'day':'2026-03-01T23:30:00'",
                "'local':'2026-03-01T00:30:00Z'"
            })
    void aValueThatWouldBeChangedOrDroppedIsRefused(String field) {
        String said = text(send(input -> input, Exact.class, "{" + field.replace('\'', '"') + "}"));
        assertTrue(said.startsWith("400 ") && said.contains(field.split("'", -1)[1]), said);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'small':-128",
                "'day':'2026-03-01'",
                "'local':'2026-03-01T00:30:00'",
                "'time':'2026-03-01T00:30:00+01:00'"
            })
    void bytesDatesAndOffsetsComeBackAsTheyWereSent(String field) {
        String json = field.replace('\'', '"');
        String said = text(send(input -> input, Exact.class, "{" + json + "}"));
        assertTrue(said.startsWith("200 ") && said.contains(json), said);
    }

    record Boxes(Integer count, Double area, BigDecimal price, Boolean sold, String name) {}

    @ParameterizedTest
    @ValueSource(strings = {"count", "area", "price", "sold"})
    void theTextNullIsNoNumberAndNoBoolean(String field) {
        String refused = text(send(_ -> "taken", Boxes.class, "{\"" + field + "\":\"null\"}"));
        assertTrue(refused.startsWith("400") && refused.contains(field) && refused.contains("must be"), refused);
        assertEquals(
                "200 \"taken\"", text(send(_ -> "taken", Boxes.class, "{\"" + field + "\":null,\"name\":\"null\"}")));
    }
}
