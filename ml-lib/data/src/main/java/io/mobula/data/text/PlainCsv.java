package io.mobula.data.text;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file that carries rows from Java into DuckDB, which reads it with all its guessing turned off. Each value
 * is text that DuckDB converts exactly; a {@code BLOB} is hexadecimal.
 */
public final class PlainCsv implements Closeable {
    private static final long MIN_BUFFER_BYTES = 4 << 20;
    private static final int MAX_BYTES_PER_CHAR = 3;

    private final Schema schema;
    private final Path file;
    private final Writer out;
    private final StringBuilder line = new StringBuilder();
    private long longestLineChars;

    public PlainCsv(Session session, Schema schema) throws IOException {
        this.schema = schema;
        this.file = session.newFile(".csv");
        this.out = Files.newBufferedWriter(file);
    }

    /** A comma follows each value, so that a row with one null is not an empty line. */
    public void add(List<@Nullable String> values) throws IOException {
        line.setLength(0);
        for (String value : values) {
            if (value != null)
                line.append('"').append(value.replace("\"", "\"\"")).append('"');
            line.append(',');
        }
        longestLineChars = Math.max(longestLineChars, line.length());
        out.append(line.append('\n'));
    }

    /** Ends the file, and returns the query that reads it. */
    public String query() throws IOException {
        close();
        if (longestLineChars == 0) return Sql.empty(schema);
        long bufferBytes = Math.min(MAX_BYTES_PER_CHAR * longestLineChars, Files.size(file)) + MIN_BUFFER_BYTES;
        var values = new StringJoiner(", ");
        var types = new StringJoiner(", ");
        for (int i = 0; i < schema.columns().size(); i++) {
            Column column = schema.columns().get(i);
            boolean isBlob = column.type().equals("BLOB");
            values.add((isBlob ? "unhex(c" + i + ")" : "c" + i) + " AS " + Sql.name(column.name()));
            types.add("c" + i + ": " + Sql.text(isBlob ? "VARCHAR" : column.type()));
        }
        return "SELECT " + values + " FROM read_csv(" + Sql.fileToRead(file) + ", columns = {" + types
                + ", unused: 'VARCHAR'}, auto_detect = false, header = false, delim = ',', quote = '\"', escape = '\"',"
                + " new_line = '\\n', allow_quoted_nulls = false, hive_partitioning = false, parallel = false,"
                + " max_line_size = " + bufferBytes + ", buffer_size = " + bufferBytes + ")";
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
