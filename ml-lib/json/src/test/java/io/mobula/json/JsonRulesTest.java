package io.mobula.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

class JsonRulesTest {
    private static final JsonRules ROUTES = JsonRules.ofRoutes();
    private static final JsonRules RUNS = JsonRules.ofRuns();
    private static final JsonRules ARTIFACTS = JsonRules.ofArtifacts();
    private static final List<JsonRules> ALL = List.of(ROUTES, RUNS, ARTIFACTS);

    record Order(int count, @Nullable String note) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int                     | 99.9
            int                     | 3000000000
            byte                    | 200
            java.lang.Byte          | "200"
            double[]                | ["1e400"]
            float[]                 | [1, "1e39"]
            java.lang.Number        | "0x1.8p1"
            java.time.Duration      | 1e30
            java.time.Duration      | -9223372036854775809.5
            java.time.Instant       | 1e30
            java.time.Instant       | -1772366400000
            java.time.Instant       | 1.7723664e12
            java.time.Instant       | "-18446744073709551617.0"
            java.lang.Integer       | ""
            java.lang.Integer       | " "
            java.lang.Integer       | "null"
            float                   | 1e39
            double                  | 1e400
            double                  | "1e400"
            java.lang.Float         | "-1e39"
            java.util.UUID          | ""
            java.nio.file.Path      | ""
            java.lang.Object        | 1e400
            java.lang.Object        | 1 2
            java.time.Instant       | ""
            java.time.Instant       | "20260301"
            java.time.Instant       | 1772366400000
            java.time.ZonedDateTime | "2026"
            java.time.ZonedDateTime | "20260301120000"
            java.time.LocalTime     | "2026-03-01T12:00:00"
            java.time.LocalDate     | 20260301
            java.time.LocalDate     | "2026-03-01T12:00:00"
            java.time.LocalDateTime | "2026-03-01T12:00:00Z"
            """)
    void allRulesRefuseWhatWouldBeRoundedOrGuessed(Class<?> type, String json) {
        for (JsonRules rules : ALL)
            assertThrows(JacksonException.class, () -> rules.binder(type).read(json));
    }

    @Test
    void routesAndRunsRefuseRepeatedFieldsAndNumbersForNames() {
        for (JsonRules rules : List.of(ROUTES, RUNS)) {
            assertThrows(
                    JacksonException.class, () -> rules.binder(Object.class).read("{\"a\": 1, \"a\": 2}"));
            assertThrows(
                    JacksonException.class, () -> rules.binder(boolean.class).read("1"));
            assertThrows(
                    JacksonException.class, () -> rules.binder(DayOfWeek.class).read("1"));
        }
    }

    record Months(Map<Integer, Map<Integer, String>> days) {}

    @Test
    void twoKeysForOneNumberAreRefused() {
        for (JsonRules rules : ALL) {
            JsonBinder months = rules.binder(Months.class);
            assertEquals(
                    new Months(Map.of(1, Map.of(1, "a"), 2, Map.of(1, "b"))),
                    months.read("{\"days\": {\"01\": {\"1\": \"a\"}, \"2\": {\"01\": \"b\"}}}"));
            assertThrows(JacksonException.class, () -> months.read("{\"days\": {\"1\": {}, \"01\": {}}}"));
        }
    }

    record Times(
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
            @JsonFormat(pattern = "'day' yyyy-MM-dd HH:mm") LocalDateTime time,

            @JsonFormat(pattern = "yyyy-MM-dd HH:mm", timezone = "UTC")
            Instant instant,

            @JsonFormat(pattern = "MM/yyyy") List<YearMonth> months,

            @JsonFormat(pattern = "yyyy-MM-dd", timezone = "UTC")
            Date old) {}

    @Test
    void allRulesFollowThePatternOfATimeAndRefuseADayThatDoesNotExist() {
        String json = """
                {"day":"28.02.2026","time":"day 2026-03-01 12:30","instant":"2026-03-01 12:30",\
                "months":["03/2026"],"old":"2026-03-01"}""";
        Object expected = JsonMapper.shared().readValue(json, Times.class);
        for (JsonRules rules : ALL) {
            JsonBinder times = rules.binder(Times.class);
            assertEquals(expected, times.read(json));
            assertEquals(json, new String(rules.write(expected), UTF_8));
            assertThrows(JacksonException.class, () -> times.read(json.replace("28.02", "30.02")));
        }
    }

    record Digits(
            Instant number,
            Instant text,

            @JsonFormat(pattern = "yyyyMMddHHmmss", timezone = "UTC")
            Instant pattern,

            @JsonFormat(without = JsonFormat.Feature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
            Instant millis) {}

    @Test
    void digitsAreSecondsUnlessTheFieldDeclaresAnotherForm() {
        Instant noon = Instant.parse("2026-03-01T12:00:00Z");
        String json = """
                {"number": 1772366400, "text": "1772366400", "pattern": "20260301120000", "millis": 1772366400000}""";
        for (JsonRules rules : ALL)
            assertEquals(
                    new Digits(noon, noon, noon, noon),
                    rules.binder(Digits.class).read(json));
    }

    @Test
    void aStoredTimeKeepsItsZone() {
        var time = ZonedDateTime.parse("2026-03-28T12:00+01:00[Europe/Berlin]");
        String json = JsonRules.writerForStorage().writeValueAsString(time);
        for (JsonRules rules : ALL)
            assertEquals(time, rules.binder(ZonedDateTime.class).read(json));
    }

    @JsonNaming
    record OfJackson2(int count) {}

    record Card(@JsonSerialize String number) {}

    record Wallet(Map<String, List<Card>> cards) {}

    record OfBoth(
            @JsonSerialize @tools.jackson.databind.annotation.JsonSerialize
            int count) {}

    @Test
    void anAnnotationOfJackson2IsRefusedWhereItWouldBeIgnored() {
        List<Executable> uses = List.of(
                () -> ROUTES.write(new OfJackson2(1)),
                () -> ROUTES.binder(OfJackson2.class).read("{\"count\":1}"),
                () -> ROUTES.write(List.of(new Card("1234"))),
                () -> JsonRules.writerForStorage().writeValueAsString(new Card("1234")),
                () -> Jackson2Annotations.checkInput(ROUTES, OfJackson2[].class),
                () -> Jackson2Annotations.checkOutput(ROUTES, Wallet.class));
        for (Executable use : uses) {
            String message =
                    String.valueOf(assertThrows(RuntimeException.class, use).getMessage());
            assertTrue(message.contains("Use tools.jackson.databind.annotation.Json"), message);
        }
        assertEquals(new Card("1"), ROUTES.binder(Card.class).read("{\"number\":\"1\"}"));
        assertEquals("{\"count\":1}", new String(ROUTES.write(new OfBoth(1)), UTF_8));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    record Typed(String type) {}

    record Annotated(
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) DayOfWeek day,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) boolean flag,
            @JsonFormat(shape = JsonFormat.Shape.NUMBER_INT) LocalDate date,
            Typed typed,
            List<Double> losses) {}

    @Test
    void anArtifactIsReadAsJacksonHasWrittenIt() {
        var value = new Annotated(
                DayOfWeek.FRIDAY,
                true,
                LocalDate.of(2026, 3, 1),
                new Typed("a"),
                List.of(Double.NaN, Double.POSITIVE_INFINITY, 0.1));
        assertEquals(
                value,
                ARTIFACTS.binder(Annotated.class).read(JsonMapper.shared().writeValueAsString(value)));
    }

    @Test
    void aMapWithTwoKeysOfOneTextIsNotWritten() {
        for (Map<?, ?> map : List.of(Map.of(1, "a", "1", "b"), Map.of(DayOfWeek.MONDAY, 1, "MONDAY", 2))) {
            String message = assertThrows(JacksonException.class, () -> ROUTES.write(map))
                    .getMessage();
            assertTrue(message.contains("two keys of its map"), message);
        }
        assertEquals(
                "[{\"1\":{\"1\":2}},{\"1\":3}]",
                new String(ROUTES.write(List.of(Map.of(1, Map.of(1, 2)), Map.of(1, 3))), UTF_8));
    }

    @Test
    void allRulesAcceptAValueWhoseMeaningIsCertain() {
        for (JsonRules rules : ALL) {
            assertEquals(12, rules.binder(int.class).read("\"12\""));
            assertEquals(0.1, rules.binder(Number.class).read("\"0.1\""));
            assertEquals(Duration.ofMillis(1_500), rules.binder(Duration.class).read("1.5"));
            for (String bytes : List.of("[127, -56]", "[127, 200]", "[\"127\", \"-56\"]", "\"f8g=\""))
                assertArrayEquals(new byte[] {127, -56}, (byte[])
                        rules.binder(byte[].class).read(bytes));
            assertArrayEquals(new double[] {1, 0.5, Double.NaN}, (double[])
                    rules.binder(double[].class).read("[1, \"0.5\", \"NaN\"]"));
            assertEquals(DayOfWeek.MONDAY, rules.binder(DayOfWeek.class).read("\"MONDAY\""));
            assertEquals(
                    OffsetDateTime.parse("2026-03-01T12:00+02:00"),
                    rules.binder(OffsetDateTime.class).read("\"2026-03-01T12:00+02:00\""));
        }
    }

    @Test
    void aDoubleStaysADoubleHoweverManyDigitsItsSenderPrints() {
        var random = new SplittableRandom(1);
        JsonBinder any = ROUTES.binder(Object.class);
        for (int i = 0; i < 1_000; i++) {
            double value = random.nextGaussian() * Math.pow(10, random.nextInt(-30, 30));
            assertEquals(value, any.read(Double.toString(value)));
            for (int digits : List.of(17, 19)) { // like %.17g and %.18e of C
                BigDecimal printed = new BigDecimal(value, new MathContext(digits, RoundingMode.HALF_EVEN));
                assertEquals(value, any.read(printed.unscaledValue() + "e" + -printed.scale()));
            }
        }
        assertEquals(List.of(0.0, -0.0), any.read("[0.0, -0.0]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1234567890123456.7", "9007199254740993.0", "0.12345678901234567890123", "1e-400"})
    void aDecimalThatNoDoubleHoldsKeepsItsDigits(String json) {
        for (JsonRules rules : ALL)
            assertEquals(new BigDecimal(json), rules.binder(Object.class).read(json));
        for (JsonRules rules : ALL)
            assertEquals(new BigDecimal(json), rules.binder(Number.class).read('"' + json + '"'));
    }

    @Test
    void halfOfASurrogatePairComesBackAsItWasWritten() {
        String text = "a\ud83d b\ude00 \ud83d";
        assertEquals(
                text,
                ARTIFACTS.binder(String.class).read(JsonRules.writerForStorage().writeValueAsBytes(text)));
    }

    @Test
    void aDecimalIsADoubleOnlyIfThatPrintsTheSameDigits() {
        var random = new SplittableRandom(2);
        JsonBinder any = ROUTES.binder(Object.class);
        for (int i = 0; i < 20_000; i++) {
            long bound = Math.powExact(10L, random.nextInt(1, 19));
            var written = BigDecimal.valueOf(random.nextLong(-bound, bound), random.nextInt(1, 26));
            double nearest = written.doubleValue();
            var printed = new BigDecimal(nearest, new MathContext(written.precision(), RoundingMode.HALF_EVEN));
            boolean same = printed.compareTo(written) == 0
                    || BigDecimal.valueOf(nearest).compareTo(written) == 0;
            assertEquals(same ? (Object) nearest : written, any.read(written.toPlainString()));
        }
    }

    @Test
    void theRulesDifferInMissingFieldsUnknownFieldsAndNumbersForTexts() {
        String missing = "{\"count\": 1}";
        assertEquals(new Order(1, null), ROUTES.binder(Order.class).read(missing));
        assertEquals("the field \"note\" is missing", problem(RUNS, missing));

        String number = "{\"count\": 1, \"note\": 1.50}";
        assertEquals(new Order(1, "1.50"), RUNS.binder(Order.class).read(number));
        assertEquals("the field \"note\" does not fit: it is 1.5, and must be text", problem(ROUTES, number));

        String unknown = "{\"count\": 1, \"note\": null, \"old\": 2}";
        assertEquals(new Order(1, null), ARTIFACTS.binder(Order.class).read(unknown));
        assertEquals("the field \"old\" is unknown: the input has [count, note]", problem(RUNS, unknown));
    }

    private static String problem(JsonRules rules, String json) {
        return JsonErrors.ofValue(assertThrows(
                JacksonException.class, () -> rules.binder(Order.class).read(json)));
    }
}
