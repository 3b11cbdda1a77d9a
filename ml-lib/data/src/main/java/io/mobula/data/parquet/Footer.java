package io.mobula.data.parquet;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.file.InputFile;
import io.mobula.data.parquet.ArrowDurations.Unit;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The columns and the row groups of one Parquet file.
 *
 * @param withoutValues the names of the columns whose statistics count only nulls
 * @param losesNanos whether {@code columns} would cut an INT96 time
 */
record Footer(InputFile file, FileColumns columns, List<RowGroup> groups, Set<String> withoutValues, boolean losesNanos)
        implements Serializable {
    /** Spark names itself in the metadata. It has only microseconds, so its many INT96 files need no search for more. */
    private static final String SPARK = "org.apache.spark";

    /** In GeoParquet, this property turns columns of bytes into geometries. */
    private static final String GEO = "geo";

    /** @param bytes an estimate of the size in memory */
    record RowGroup(long rows, long bytes) implements Serializable {}

    /** The columns of a file as DuckDB reads them, and those of them that have INT96 times. */
    private record Fields(FileColumns columns, List<Column> int96) {
        static Fields of(Session session, InputFile file, Path path, List<Unit> units, boolean withNanos) {
            var rows =
                    session.rows("SELECT " + FieldTree.COLUMNS + " FROM parquet_schema(" + Sql.fileToRead(path) + ")");
            FieldTree tree = FieldTree.read(rows.iterator(), file.name());
            FileColumns columns = FileColumns.of(session, path, units, withNanos);
            return new Fields(columns, int96Columns(tree, columns.schema()));
        }
    }

    /** Asks DuckDB only about the first file of each schema, because a query costs more than a footer. */
    static List<Footer> read(Session session, List<InputFile> files, boolean withNanos) {
        var known = new HashMap<Object, Fields>();
        var footers = new ArrayList<Footer>();
        for (InputFile file : files) {
            try {
                footers.add(read(session, file, known, withNanos));
            } catch (IOException e) {
                file.verify();
                throw unreadable(
                        file.name(),
                        e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString(),
                        e);
            } catch (TableException e) {
                if (e.code() != TableException.Code.TABLE_QUERY_FAILED) throw e;
                file.verify();
                throw unreadable(file.name(), e.detail(), e);
            }
        }
        return footers;
    }

    private static Footer read(Session session, InputFile file, Map<Object, Fields> known, boolean withNanos)
            throws IOException {
        Path path = file.fetch(session);
        FileMetadata metadata = FileMetadata.read(path);
        List<Unit> units = ArrowDurations.of(metadata.properties().getOrDefault(ArrowDurations.KEY, ""));
        Fields fields = known.computeIfAbsent(
                List.of(metadata.encodedSchema(), units, metadata.properties().getOrDefault(GEO, "")),
                _ -> Fields.of(session, file, path, units, withNanos));
        var times = new Int96Times(session, path, fields.int96());
        if (withNanos) times.requireNearYears(file.name());
        boolean isFromSpark = metadata.properties().keySet().stream().anyMatch(key -> key.startsWith(SPARK));
        return new Footer(
                file,
                fields.columns(),
                metadata.groups(),
                fields.columns().schema().names().stream()
                        .filter(metadata::hasOnlyNulls)
                        .collect(Collectors.toCollection(TreeSet::new)),
                !withNanos && !isFromSpark && times.haveNanos());
    }

    private static List<Column> int96Columns(FieldTree tree, Schema schema) {
        return IntStream.range(
                        0, Math.min(tree.children().size(), schema.columns().size()))
                .filter(i -> tree.children().get(i).hasInt96())
                .mapToObj(schema.columns()::get)
                .toList();
    }

    Schema schema() {
        return columns.schema();
    }

    static TableException unreadable(String file, String reason, @Nullable Throwable cause) {
        return new TableException(
                TableException.Code.TABLE_BAD_FILE,
                "The file " + file + " is cut off, damaged, or not Parquet: " + reason
                        + ". Copy it again, or use a pattern that leaves it out, such as *.parquet.",
                cause);
    }

    long rows() {
        return groups.stream().mapToLong(RowGroup::rows).sum();
    }

    long bytes() {
        return groups.stream().mapToLong(RowGroup::bytes).sum();
    }
}
