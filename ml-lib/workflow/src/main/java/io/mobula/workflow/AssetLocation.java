package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.catalog.CatalogPaths;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The place and the format of an asset's data: one entry of a {@link Catalog}.
 *
 * @param path a file, a folder or an {@code s3://} address. That of a source may have {@code *}, {@code **} and {@code ?}
 * @param csv the options of a CSV file, by the keys of a catalog file. Values are texts, lists of texts or maps of texts
 */
@CheckReturnValue
public record AssetLocation(String path, Format format, Map<String, Object> csv) {
    /** The keys of {@link #csv}. */
    public static final List<String> CSV_KEYS = List.of(
            "delimiter",
            "quote",
            "encoding",
            "titleRows",
            "headerRows",
            "footerRows",
            "header",
            "names",
            "decimal",
            "dates",
            "nulls",
            "types",
            "keepEmptyRows",
            "skipBadRows");

    public enum Format {
        CSV,
        JSON_LINES,
        PARQUET,
        /** Files of any kind, such as images. */
        BYTES;

        /** The format that the end of a file's name stands for; {@link #BYTES} if it is unknown. */
        public static Format of(String path) {
            String name = path.toLowerCase(Locale.ROOT);
            if (name.matches("(?s).*\\.[ct]sv(\\.gz)?")) return CSV;
            if (name.matches("(?s).*\\.(jsonl|ndjson)(\\.gz)?")) return JSON_LINES;
            return name.endsWith(".parquet") ? PARQUET : BYTES;
        }

        /** The name in a catalog file, such as {@code json-lines}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public AssetLocation {
        CatalogPaths.check(path);
        if (format != Format.CSV && !csv.isEmpty())
            throw new IllegalArgumentException("A location with the format " + format.word() + " takes no CSV options");
        var options = new TreeMap<String, Object>();
        csv.forEach((key, value) -> {
            if (!CSV_KEYS.contains(key))
                throw new IllegalArgumentException(
                        "'" + PrintableText.of(key) + "' is not a CSV option. They are " + String.join(", ", CSV_KEYS));
            options.put(key, texts(value));
        });
        csv = Collections.unmodifiableMap(options);
    }

    private static Object texts(Object value) {
        if (value instanceof List<?> items)
            return items.stream().map(Object::toString).toList();
        if (!(value instanceof Map<?, ?> entries)) return value.toString();
        var sorted = new TreeMap<String, String>();
        entries.forEach((key, text) -> sorted.put(key.toString(), text.toString()));
        return Collections.unmodifiableMap(sorted);
    }

    /** A location with the format that the end of its path stands for. */
    public static AssetLocation of(String path) {
        return new AssetLocation(path, Format.of(path), Map.of());
    }

    public AssetLocation format(Format other) {
        return new AssetLocation(path, other, csv);
    }

    /** Sets the format to CSV, with a further option, such as {@code csv("delimiter", ";")}. */
    public AssetLocation csv(String option, Object value) {
        var all = new TreeMap<>(csv);
        all.put(option, value);
        return new AssetLocation(path, Format.CSV, all);
    }

    /** The path for Java's file methods. Throws {@link IllegalStateException} for an {@code s3://} address. */
    public Path file() {
        if (CatalogPaths.isUrl(path))
            throw new IllegalStateException(
                    path + " is not on a disk. Read it as a table, or pass path() to a client of S3");
        return Path.of(path);
    }
}
