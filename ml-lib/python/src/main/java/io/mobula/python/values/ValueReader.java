package io.mobula.python.values;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads the JSON of a message from Python as plain values; {@link Received} lists their classes. */
record ValueReader(Value source) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES) // keys are data, and may be very many
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    @Nullable
    Object read() {
        try (JsonParser parser = JSON.createParser(
                ObjectReadContext.empty(), new String(source.data().orElseThrow(), US_ASCII))) {
            parser.nextToken();
            return value(parser);
        }
    }

    private @Nullable Object value(JsonParser json) {
        return switch (json.currentToken()) {
            case START_ARRAY -> list(json);
            case START_OBJECT -> object(json);
            case VALUE_STRING -> json.getString();
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_NUMBER_INT ->
                json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? json.getBigIntegerValue()
                        : (Object) json.getLongValue();
            default -> null;
        };
    }

    private List<?> list(JsonParser json) {
        var list = new ArrayList<@Nullable Object>();
        while (json.nextToken() != JsonToken.END_ARRAY) list.add(value(json));
        return list;
    }

    private Object object(JsonParser json) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        for (String name; (name = json.nextName()) != null; ) {
            json.nextToken();
            map.put(name, value(json));
        }
        return map.get(Tags.KEY) instanceof List<?> tag ? tagged(tag) : map;
    }

    private Object tagged(List<?> tag) {
        return switch ((String) tag.getFirst()) {
            case "pickle" -> new PythonValue((String) tag.get(2), blob(tag));
            case "held" -> source.held().get(index(tag, 1));
            case "objects" -> source.held().subList(index(tag, 1), index(tag, 2));
            case "packed" -> source.pickle(index(tag, 1), source.held().subList(index(tag, 2), index(tag, 3)));
            case "bytes" -> blob(tag).toArray(ValueLayout.JAVA_BYTE);
            case "decimal" -> new BigDecimal((String) tag.get(1));
            case "array" -> {
                int[] shape = ((List<?>) tag.get(3))
                        .stream()
                                .mapToInt(length -> Math.toIntExact((Long) length))
                                .toArray();
                yield ArrayType.valueOf(((String) tag.get(2)).toUpperCase(Locale.ROOT))
                        .read(blob(tag), shape);
            }
            default -> dict((List<?>) tag.get(1));
        };
    }

    private static Object dict(List<?> entries) {
        var map = new LinkedHashMap<Object, Object>();
        for (Object entry : entries) map.put(((List<?>) entry).getFirst(), ((List<?>) entry).getLast());
        if (map.size() == entries.size()) return map;
        throw new PythonException(
                PythonException.Code.PYTHON_VALUE_UNFIT,
                "Two keys of a dict from Python are equal in Java. Use keys of one type, or take a PythonValue",
                null);
    }

    private MemorySegment blob(List<?> tag) {
        return source.blobs().get(index(tag, 1));
    }

    private static int index(List<?> tag, int position) {
        return Math.toIntExact((Long) tag.get(position));
    }
}
