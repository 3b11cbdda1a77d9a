package io.mobula.python.values;

import io.mobula.api.Ref;
import io.mobula.api.spi.ThisProgram;
import io.mobula.json.Jackson2Annotations;
import io.mobula.python.PythonValue;
import io.mobula.workflow.Content;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Writes records, beans and the values that JSON lacks. Its first use takes long, so {@link ValueWriter} writes plain values itself. */
final class JavaTypes {

    static final JsonMapper MAPPER = JsonMapper.builder(ValueWriter.JSON.copy())
            .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .addModule(module())
            .addModule(Jackson2Annotations.refusal())
            .build();

    static {
        ThisProgram.resetAtEachEnd(MAPPER::clearCaches);
    }

    private JavaTypes() {}

    private static SimpleModule module() {
        var module = new SimpleModule("python");
        replace(module, PythonValue.class, value -> tag("pickle", ValueWriter.blob(value.bytes())));
        replace(
                module,
                Writable.class,
                copy -> tag("writable", ValueWriter.blob(copy.value().bytes())));
        replace(module, MemorySegment.class, bytes -> tag("view", ValueWriter.blob(bytes)));
        replace(module, Content.class, content -> tag("view", ValueWriter.blob(content.memory())));
        replace(module, byte[].class, bytes -> tag("bytes", ValueWriter.blob(MemorySegment.ofArray(bytes))));
        replace(module, BigDecimal.class, number -> tag("decimal", number.toString()));
        replace(module, Received.class, Received::value);
        replace(module, Ref.class, ref -> ((Ref<?>) ref).get());
        replace(module, Map.class, JavaTypes::fields);
        module.addSerializer(TextKeys.class, new TextKeysWriter());
        for (ArrayType type : ArrayType.values()) {
            replace(module, type.arrayClass(), row -> array(type, new Object[] {row}, Array.getLength(row)));
            replace(module, type.arrayClass().arrayType(), rows -> matrix(type, (Object[]) rows));
        }
        return module;
    }

    private static <T> void replace(SimpleModule module, Class<T> type, Function<T, @Nullable Object> standIn) {
        module.addSerializer(type, new ValueSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializationContext context) {
                context.writeValue(json, standIn.apply(value));
            }
        });
    }

    /** Jackson would turn every key into a text. */
    private static Object fields(Map<?, ?> map) {
        if (Tags.hasTextKeys(map)) return new TextKeys(map);
        return tag(
                "dict",
                map.entrySet().stream()
                        .map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
                        .toList());
    }

    /** Rows of different lengths become a list of arrays. */
    private static Object matrix(ArrayType type, Object[] rows) {
        boolean isRectangle = rows.length > 0
                && Arrays.stream(rows).allMatch(row -> row != null && Array.getLength(row) == Array.getLength(rows[0]));
        return isRectangle ? array(type, rows, rows.length, Array.getLength(rows[0])) : Arrays.asList(rows);
    }

    private static Object array(ArrayType type, Object[] rows, Integer... shape) {
        return tag("array", ValueWriter.blob(type.write(rows)), type.code(), shape);
    }

    private static TextKeys tag(Object... parts) {
        return new TextKeys(Map.of(Tags.KEY, parts));
    }

    private record TextKeys(Map<?, ?> map) {}

    private static final class TextKeysWriter extends ValueSerializer<TextKeys> {
        @Override
        public void serialize(TextKeys fields, JsonGenerator json, SerializationContext context) {
            json.writeStartObject();
            fields.map().forEach((name, value) -> context.writeValue(json.writeName((String) name), value));
            json.writeEndObject();
        }
    }
}
