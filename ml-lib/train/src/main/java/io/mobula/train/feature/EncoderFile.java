package io.mobula.train.feature;

import io.mobula.json.JsonErrors;
import io.mobula.json.JsonRules;
import io.mobula.train.feature.EncoderException.Code;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** The stored form of an encoder: JSON with one line for each column. Models hold the hash of this text, so it stays as it is. */
final class EncoderFile {
    private static final int FORMAT = 1;
    private static final JsonRules JSON = JsonRules.ofRoutes();

    private record Content(int format, @Nullable List<@Nullable Entry> columns) {}

    private record Entry(
            @Nullable String column,
            @Nullable String encoding,
            @Nullable Double offset,
            @Nullable Double scale,
            @Nullable String unknown,
            @Nullable String missing,
            @Nullable Object fill,
            @Nullable List<@Nullable Object> categories) {}

    private EncoderFile() {}

    static String write(List<ColumnEncoder> columns) {
        return columns.stream()
                .map(column -> new String(JSON.write(fields(column)), StandardCharsets.UTF_8))
                .collect(Collectors.joining(",\n  ", "{\"format\":" + FORMAT + ",\"columns\":[\n  ", "\n]}\n"));
    }

    private static Map<String, Object> fields(ColumnEncoder column) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("column", column.column());
        switch (column) {
            case NumberEncoder number -> {
                fields.put("encoding", "number");
                fields.put("offset", number.offset());
                fields.put("scale", number.scale());
                fields.put("missing", number.missing().name().toLowerCase(Locale.ROOT));
                if (number.missing() == MissingRule.FILL) fields.put("fill", number.fill());
            }
            case CategoryEncoder category -> {
                CategoryEncoder.Rules rules = category.rules();
                fields.put("encoding", rules.isOneHot() ? "one-hot" : "category");
                fields.put("unknown", rules.allowsUnknown() ? "missing" : "refuse");
                fields.put("missing", rules.missing().name().toLowerCase(Locale.ROOT));
                rules.fill().ifPresent(fill -> fields.put("fill", fill));
                fields.put("categories", category.categories());
            }
        }
        return fields;
    }

    static FeatureEncoder read(byte[] json, String source) {
        try {
            int format = JSON.mapper().readTree(json).path("format").asInt(0);
            if (format != FORMAT)
                throw new IllegalArgumentException("its format is " + format + ", and Mobula reads " + FORMAT);
            var content =
                    (Content) Objects.requireNonNull(JSON.binder(Content.class).read(json));
            List<ColumnEncoder> columns = required(content.columns, "columns").stream()
                    .map(entry -> column(required(entry, "column")))
                    .toList();
            if (columns.isEmpty()) throw new IllegalArgumentException("it has no columns");
            return new FeatureEncoder(columns);
        } catch (JacksonException e) {
            throw invalid(source, JsonErrors.words(e), e);
        } catch (EncoderException e) {
            throw invalid(source, e.detail(), e);
        } catch (IllegalArgumentException e) {
            throw invalid(source, String.valueOf(e.getMessage()), e);
        }
    }

    private static ColumnEncoder column(Entry entry) {
        String column = required(entry.column, "column");
        String encoding = oneOf(entry.encoding, "encoding", "number", "category", "one-hot");
        var missing = MissingRule.valueOf(
                oneOf(entry.missing, "missing", "refuse", "keep", "fill").toUpperCase(Locale.ROOT));
        Object fill = missing == MissingRule.FILL ? required(entry.fill, "fill") : null;
        if (encoding.equals("number"))
            return new NumberEncoder(
                    column,
                    required(entry.offset, "offset"),
                    required(entry.scale, "scale"),
                    missing,
                    Values.number(column, fill));
        return new CategoryEncoder(
                column,
                required(entry.categories, "categories").stream()
                        .<Object>map(category -> required(Values.category(column, category), "category"))
                        .toList(),
                new CategoryEncoder.Rules(
                        encoding.equals("one-hot"),
                        oneOf(entry.unknown, "unknown", "refuse", "missing").equals("missing"),
                        missing,
                        Optional.ofNullable(Values.category(column, fill))));
    }

    private static String oneOf(@Nullable String value, String field, String... allowed) {
        String given = required(value, field);
        if (List.of(allowed).contains(given)) return given;
        throw new IllegalArgumentException(field + " is " + Values.quote(given) + ", not one of " + List.of(allowed));
    }

    private static <T> T required(@Nullable T value, String field) {
        if (value == null) throw new IllegalArgumentException("\"" + field + "\" is missing");
        return value;
    }

    private static EncoderException invalid(String source, String problem, Exception cause) {
        return new EncoderException(
                Code.ENCODER_FILE_INVALID, source + " is not a valid encoder: " + problem + ". Save it again", cause);
    }
}
