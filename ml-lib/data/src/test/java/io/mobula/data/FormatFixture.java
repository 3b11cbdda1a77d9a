package io.mobula.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Saves files, and shows the rows of tables as plain DuckDB reads them. */
abstract class FormatFixture extends TableFixture {
    /** Values that a careless format changes. */
    static final String AWKWARD = """
            FROM (VALUES
              (9223372036854775807, 0.1::DOUBLE, true, 'a,"b"' || chr(10) || 'ü😀'),
              (-1, 1e-300, false, ''),
              (NULL, NULL, NULL, NULL),
              (0, 1.234, true, ' NA ')) t(id, share, ok, note)""";

    private int outputs;

    String save(String name, String text) {
        return save(name, text.getBytes(UTF_8));
    }

    String save(String name, byte[] bytes) {
        try {
            Files.createDirectories(folder.resolve(name).resolveSibling(""));
            return Files.write(folder.resolve(name), bytes).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<List<@Nullable Object>> rows(DataTable table) {
        return query(stored(table));
    }

    /** The rows with all values as text, such as {@code [[1, a], [2, null]]}. */
    String text(DataTable table) {
        return query("SELECT COLUMNS(*)::VARCHAR " + stored(table)).toString();
    }

    private String stored(DataTable table) {
        String output = path("rows-" + outputs++);
        var _ = table.writeParquet(mobula, output);
        return "FROM read_parquet(" + Sql.text(output + "/*.parquet") + ")";
    }
}
