package io.mobula.python.values;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mobula.api.error.CodedException;
import io.mobula.json.JsonErrors;
import io.mobula.python.PythonException;
import io.mobula.python.remote.Pickled;
import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** Writes Java values as data for Python. Not thread-safe. */
final class ValueWriter {

    static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII) // UTF-8 cannot hold half of a surrogate pair
            .build();

    private static final ScopedValue<List<MemorySegment>> BLOBS = ScopedValue.newInstance();

    private final List<Object> held = new ArrayList<>(0);
    private final List<MemorySegment> blobs = new ArrayList<>(0);
    private final JsonGenerator json;

    private ValueWriter(JsonGenerator json) {
        this.json = json;
    }

    /** @param subject names the values in a message */
    static Value write(@Nullable Object value, String subject) {
        var text = new ByteArrayOutputStream();
        var writer = new ValueWriter(JSON.createGenerator(ObjectWriteContext.empty(), text));
        try (JsonGenerator _ = writer.json) {
            writer.write(value);
        } catch (JacksonException unfit) {
            if (unfit.getCause() instanceof CodedException ofRef) throw ofRef;
            throw new PythonException(
                    PythonException.Code.PYTHON_VALUE_UNFIT,
                    "Cannot send " + subject + " to Python: " + JsonErrors.words(unfit)
                            + ". Pass numbers, texts, arrays, lists, maps, records or a PythonValue",
                    unfit);
        }
        return new Value(writer.held, writer.blobs, Optional.of(text.toByteArray()));
    }

    private void write(@Nullable Object value) {
        switch (value) {
            case null -> json.writeNull();
            case String text -> json.writeString(text);
            case Boolean truth -> json.writeBoolean(truth);
            case Long _, Integer _ -> json.writeNumber(((Number) value).longValue());
            case Double number -> json.writeNumber(number.doubleValue());
            case List<?> list -> {
                json.writeStartArray();
                for (Object element : list) write(element);
                json.writeEndArray();
            }
            case Map<?, ?> map
            when Tags.hasTextKeys(map) -> {
                json.writeStartObject();
                for (var field : map.entrySet()) {
                    json.writeName((String) field.getKey());
                    write(field.getValue());
                }
                json.writeEndObject();
            }
            case byte[] bytes -> {
                tag(List.of("bytes", blobs.size()));
                blobs.add(MemorySegment.ofArray(bytes));
            }
            case Held object -> {
                tag(List.of("held", held.size()));
                held.add(object.object());
            }
            case Pickled pickle -> {
                tag(List.of(
                        "packed",
                        blobs.size(),
                        held.size(),
                        held.size() + pickle.held().size()));
                blobs.add(pickle.bytes());
                held.addAll(pickle.held());
            }
            default ->
                json.writeRawValue(ScopedValue.where(BLOBS, blobs)
                        .call(() -> new String(JavaTypes.MAPPER.writeValueAsBytes(value), US_ASCII)));
        }
    }

    private void tag(List<?> parts) {
        json.writeStartObject().writeName(Tags.KEY);
        write(parts);
        json.writeEndObject();
    }

    /** Adds a blob to the value that {@link JavaTypes} is writing, and returns its position. */
    static int blob(MemorySegment bytes) {
        BLOBS.get().add(bytes);
        return BLOBS.get().size() - 1;
    }
}
