package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A process without the classes of a workflow asks for its input, and refuses none that the run would take. */
class InputFormTest {
    public enum Size {
        SMALL,
        LARGE
    }

    public record Tree(String name, Tree child) {}

    public record Order(
            long count,
            BigDecimal price,
            boolean urgent,
            LocalDate day,
            Instant at,
            Size size,
            List<String> tags,
            Map<String, Integer> limits,
            Object extra,
            Tree tree) {}

    public static final class Settings {
        public int depth = 3;
    }

    public static final class FromText {
        public FromText(String text) {}
    }

    public static final class FromInt {
        public FromInt(int number) {}
    }

    public static final class FromLong {
        public FromLong(long number) {}
    }

    public static final class FromDouble {
        public FromDouble(double number) {}
    }

    public static final class FromBoolean {
        public FromBoolean(boolean flag) {}
    }

    public static final class FromList {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public FromList(List<String> items) {}
    }

    private static FormField form(Class<?> type) {
        return JsonCheck.parse(JsonCheck.toText(JsonShape.ofInput(type)))
                .orElseThrow()
                .form();
    }

    private static Map<String, FormField.Type> types(FormField form) {
        return form.fields().stream().collect(Collectors.toMap(FormField::name, FormField::type));
    }

    @Test
    void eachComponentOfARecordHasAFieldOfItsType() {
        FormField form = form(Order.class);
        assertEquals(
                Map.of(
                        "count",
                        FormField.Type.INTEGER,
                        "price",
                        FormField.Type.NUMBER,
                        "urgent",
                        FormField.Type.BOOLEAN,
                        "day",
                        FormField.Type.DATE,
                        "at",
                        FormField.Type.TIME,
                        "size",
                        FormField.Type.TEXT,
                        "tags",
                        FormField.Type.LIST,
                        "limits",
                        FormField.Type.OBJECT,
                        "extra",
                        FormField.Type.ANY,
                        "tree",
                        FormField.Type.RECORD),
                types(form));
        for (FormField field : form.fields()) {
            assertTrue(field.required());
            assertEquals(field.name().equals("size") ? List.of("\"SMALL\"", "\"LARGE\"") : List.of(), field.choices());
        }
    }

    @Test
    void aRecordWithinItselfIsAskedForAsJson() {
        assertEquals(Map.of("name", FormField.Type.TEXT, "child", FormField.Type.OBJECT), types(form(Tree.class)));
    }

    @Test
    void aFieldOfAClassIsOptionalAndVoidAsksForNothing() {
        assertFalse(form(Settings.class).fields().getFirst().required());
        assertEquals(FormField.Type.NOTHING, form(Void.class).type());
    }

    static Stream<Arguments> otherThanObjects() {
        return Stream.of(
                Arguments.of(FromText.class, "\"a\""),
                Arguments.of(FromInt.class, "1"),
                Arguments.of(FromLong.class, "10000000000"),
                Arguments.of(FromDouble.class, "1.5"),
                Arguments.of(FromBoolean.class, "true"),
                Arguments.of(FromList.class, "[\"a\"]"),
                Arguments.of(byte[].class, "\"AQI=\""),
                Arguments.of(char[].class, "\"ab\""));
    }

    @ParameterizedTest
    @MethodSource("otherThanObjects")
    void aClassThatIsMadeFromAnotherValueGetsThatValue(Class<?> type, String json) {
        JsonShape.ofInput(type).check(json);
        assertInstanceOf(type, JsonInput.of(type).convert(json));
        assertEquals(FormField.Type.ANY, form(type).type());
    }
}
