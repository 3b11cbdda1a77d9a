package io.mobula.python.worker;

import io.mobula.api.Ref;
import io.mobula.api.error.CodedException;
import io.mobula.json.JsonErrors;
import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import io.mobula.workflow.Content;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Writes Java values for Python. Jackson writes records and beans; this class adds the values that JSON lacks. */
final class ValueWriter {
    private static final ScopedValue<List<MemorySegment>> BLOBS = ScopedValue.newInstance();
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII) // UTF-8 cannot hold half of a surrogate pair
            .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .addModule(module())
            .build();

    /** The JSON of a message, and the blobs that it names by their index. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Written(byte[] json, List<MemorySegment> blobs) {}

    private ValueWriter() {}

    /** @param subject names the values in a message */
    static Written write(@Nullable Object body, String subject) {
        var blobs = new ArrayList<MemorySegment>(0);
        try {
            return new Written(ScopedValue.where(BLOBS, blobs).call(() -> MAPPER.writeValueAsBytes(body)), blobs);
        } catch (JacksonException unfit) {
            if (unfit.getCause() instanceof CodedException ofRef) throw ofRef;
            throw new PythonException(
                    PythonException.Code.PYTHON_VALUE_UNFIT,
                    "Cannot send " + subject + " to Python: " + JsonErrors.words(unfit)
                            + ". Pass numbers, texts, arrays, lists, maps, records or a PythonValue",
                    unfit);
        }
    }

    private static SimpleModule module() {
        var module = new SimpleModule("python");
        replace(module, PythonValue.class, value -> tag("pickle", blob(value.bytes())));
        replace(
                module,
                Writable.class,
                copy -> tag("writable", blob(copy.value().bytes())));
        replace(module, MemorySegment.class, bytes -> tag("view", blob(bytes)));
        replace(module, Content.class, content -> tag("view", blob(content.memory())));
        replace(module, byte[].class, bytes -> tag("bytes", blob(MemorySegment.ofArray(bytes))));
        replace(module, BigDecimal.class, number -> tag("decimal", number.toString()));
        replace(module, Received.class, Received::value);
        replace(module, Ref.class, ref -> ((Ref<?>) ref).get());
        replace(module, Map.class, ValueWriter::fields);
        module.addSerializer(Fields.class, new FieldsWriter());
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
        if (Tags.hasTextKeys(map)) return new Fields(map);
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
        return tag("array", blob(type.write(rows)), type.code(), shape);
    }

    private static int blob(MemorySegment bytes) {
        BLOBS.get().add(bytes);
        return BLOBS.get().size() - 1;
    }

    private static Fields tag(Object... parts) {
        return new Fields(Map.of(Tags.KEY, parts));
    }

    private record Fields(Map<?, ?> map) {}

    private static final class FieldsWriter extends ValueSerializer<Fields> {
        @Override
        public void serialize(Fields fields, JsonGenerator json, SerializationContext context) {
            json.writeStartObject();
            fields.map().forEach((name, value) -> context.writeValue(json.writeName((String) name), value));
            json.writeEndObject();
        }
    }
}
