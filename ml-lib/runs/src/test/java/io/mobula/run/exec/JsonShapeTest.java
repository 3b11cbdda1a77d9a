package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonShapeTest {
    record Box<T>(T a) {
        public int getC() {
            return 1;
        }
    }

    record Tree(int a, List<Tree> b) {}

    record Renamed(@JsonProperty("a") int other) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(int a) {}

    public static final class Bean {
        public int a;

        public int getB() {
            return a;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // only the types are used
    record Types(
            int whole,
            Long boxed,
            byte small,
            double real,
            float single,
            boolean flag,
            String text,
            BigDecimal decimal,
            DayOfWeek day,
            Month month,
            LocalDate date,
            Instant time,
            OffsetDateTime offset,
            Duration length,
            UUID id,
            URI uri,
            Object any,
            List<Integer> list,
            Set<Integer> set,
            List<DayOfWeek> days,
            int[] array,
            Map<String, Integer> map,
            Map<DayOfWeek, Integer> byDay,
            Map<Integer, String> byNumber,
            Optional<Integer> optional,
            Box<Integer> box,
            Box<Optional<DayOfWeek>> maybe,
            Tree tree,
            Renamed renamed,
            Bean bean) {}

    private static final List<String> VALUES = List.of(
            "null",
            "0",
            "1",
            "200",
            "99.9",
            "5.0",
            "3000000000",
            "1e999",
            "true",
            "'5'",
            "'x'",
            "''",
            "'MONDAY'",
            "'monday'",
            "'MARCH'",
            "'2026-01-31'",
            "'2026-02-30'",
            "'2026-01-31T23:00:00+01:00'",
            "'PT5M'",
            "[]",
            "[1]",
            "[1.5]",
            "[null]",
            "['MONDAY']",
            "{}",
            "{'a': 1}",
            "{'a': null}",
            "{'a': 1.5}",
            "{'a': 'MONDAY'}",
            "{'a': 1, 'a': 2}",
            "{'a': 1, 'b': []}",
            "{'a': 1, 'b': [{'a': 2, 'b': [{'a': 'x', 'b': []}]}]}",
            "{'c': 1}",
            "{'MONDAY': 1}",
            "{'7': 'x'}",
            "1 2");

    /** The check after it was stored and read. */
    private static JsonCheck stored(Type type) {
        return JsonCheck.parse(JsonCheck.toText(JsonShape.ofInput(type))).orElseThrow();
    }

    private static boolean accepts(Runnable reading) {
        try {
            reading.run();
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    record Nested(int z, Renamed renamed, Box<Boolean> box) {}

    @Test
    void theExampleHasTheNamesThatJacksonReads() {
        assertEquals(
                "{\"z\":0,\"renamed\":{\"a\":0},\"box\":{\"a\":false}}",
                JsonInput.of(Nested.class).example());
    }

    @Test
    void theDescriptionAcceptsExactlyWhatTheClassesDo() {
        var differences = new ArrayList<String>();
        for (RecordComponent field : Types.class.getRecordComponents()) {
            JsonCheck check = stored(field.getGenericType());
            JsonInput input = JsonInput.of(field.getGenericType());
            for (String value : VALUES) {
                String json = value.replace('\'', '"');
                boolean converts = accepts(() -> {
                    var _ = input.convert(json);
                });
                if (converts != accepts(() -> check.check(json)))
                    differences.add(field.getName() + " " + value + " " + converts);
            }
        }
        assertEquals(List.of(), differences);
    }

    @Test
    void aTypeWithItsOwnRulesIsLeftToTheRun() {
        String json = "{\"a\": 1, \"other\": 2}";
        stored(Tolerant.class).check(json);
        assertEquals(new Tolerant(1), JsonInput.of(Tolerant.class).convert(json));
        assertEquals(Optional.empty(), JsonCheck.parse("io.mobula.Later {}"));
    }

    record Order(int cents, DayOfWeek day, boolean paid, LocalDate due, Integer count, List<Box<Byte>> lines) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            "cents":0      | "cents":99.9                   | "cents" must be a whole number (int), but it is 99.9
            "day":"MONDAY" | "day":2                        | "day" must be one of MONDAY, TUESDAY
            "paid":false   | "paid":2                       | "paid" must be true or false
            "2026-01-31"   | "2026-01-31T23:00:00Z"         | "due" must be
            "2026-01-31"   | 20260131                       | "due" must be
            "count":0      | "count":""                     | "count" must be a whole number
            "a":0          | "a":200                        | "lines[0].a" must be a whole number (Byte)
            "cents":0,     | ^^                             | "cents" is missing
            "cents":0      | "cents":0,"cnets":1            | "cnets" is unknown
            """)
    void aValueThatWouldBeChangedIsRefusedWithItsField(String right, String wrong, String message) {
        JsonInput input = JsonInput.of(Order.class);
        String json = input.example().replace(right, wrong);
        assertThrows(IllegalArgumentException.class, () -> input.convert(json));
        String refusal = assertThrows(
                        IllegalArgumentException.class,
                        () -> stored(Order.class).check(json))
                .getMessage();
        assertTrue(refusal.contains(message), refusal);
    }

    @Test
    void digitsAndOffsetsStay() {
        String digits = "12345678901234567890.123456789";
        String json = "[0.50, " + digits + "]";
        assertEquals(
                List.of(0.5, new BigDecimal(digits)), JsonInput.of(Object.class).convert(json));
        assertEquals(new BigDecimal(digits), JsonInput.of(Number.class).convert(digits));
        String exact = JsonInput.of(Object.class).keepingDecimals().typeName();
        assertEquals(
                List.of(new BigDecimal("0.50"), new BigDecimal(digits)),
                JsonInput.of(exact, getClass().getClassLoader()).convert(json));
        String time = "2026-03-01T00:30+01:00";
        assertEquals(
                OffsetDateTime.parse(time), JsonInput.of(OffsetDateTime.class).convert('"' + time + '"'));
        assertTrue(JsonInput.areSame("{\"a\": 1.0}", "{\"a\":1.00}") && !JsonInput.areSame(digits, digits + "1"));
    }

    @Test
    void aCheckOfTheLastReleaseStillChecksAndOneWithAnUnknownRuleIsLeftToTheRun() {
        String stored = """
                io.mobula.run.exec.JsonShape {"title":"The input","typeName":"String","example":"\\"\\"",\
                "root":"java.lang.String","types":{"java.lang.String":{"kind":"SCALAR","names":[],"parts":{}}}}""";
        JsonCheck check = JsonCheck.parse(stored).orElseThrow();
        assertEquals(JsonShape.ofInput(String.class), check);
        assertThrows(IllegalArgumentException.class, () -> check.check("[]"));
        assertEquals(Optional.empty(), JsonCheck.parse(stored.replace("\"kind\"", "\"later\":1,\"kind\"")));
    }
}
