package io.mobula.data.csv;

import io.mobula.data.Schema;
import io.mobula.data.plan.Shard;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts pieces of files into one plain temporary file, which DuckDB reads with all its guessing turned off. */
record CsvShard(List<CsvPiece> pieces, Schema schema) implements Shard {
    private static final long MIN_BUFFER_BYTES = 4 << 20;

    @Override
    public String open(Session session) throws IOException {
        Path plain = session.newFile(".csv");
        long lineBytes;
        try (var out = new LongestLine(Files.newBufferedWriter(plain))) {
            for (CsvPiece piece : pieces) {
                var _ = piece.convert(out);
            }
            lineBytes = 3 * out.chars; // the most that UTF-8 needs
        }
        long size = Files.size(plain);
        if (size == 0) return Sql.empty(schema);
        long bufferBytes = Math.min(lineBytes, size) + MIN_BUFFER_BYTES;
        var values = IntStream.range(0, schema.columns().size()).boxed().toList();
        return "SELECT "
                + values.stream().map(i -> "c" + i + " AS " + Sql.name(schema.columns().get(i).name())).collect(Collectors.joining(", "))
                + " FROM read_csv(" + Sql.fileToRead(plain) + ", columns = {"
                + values.stream().map(i -> "c" + i + ": " + Sql.text(schema.columns().get(i).type())).collect(Collectors.joining(", "))
                + ", nothing: 'VARCHAR'}, auto_detect = false, header = false, delim = ',', quote = '\"', escape = '\"',"
                + " new_line = '\\n', allow_quoted_nulls = false, hive_partitioning = false, parallel = false,"
                + " max_line_size = " + bufferBytes + ", buffer_size = " + bufferBytes + ")";
    }

    @Override
    public OptionalLong rows() {
        return pieces.getFirst().options().skipBadRows()
                ? OptionalLong.empty()
                : OptionalLong.of(pieces.stream().mapToLong(piece -> piece.span().rows()).sum());
    }

    @Override
    public Optional<String> version() {
        return Optional.of(pieces.stream()
                .map(piece -> piece.layout().file().input().version() + piece)
                .collect(Collectors.joining("\n")));
    }

    @Override
    public void verify() {
        pieces.forEach(piece -> piece.layout().file().input().verify());
    }

    /** DuckDB needs a buffer for the longest line. Pieces append one line at a time. */
    private static final class LongestLine extends FilterWriter {
        long chars;

        LongestLine(Writer out) {
            super(out);
        }

        @Override
        public Writer append(CharSequence line) throws IOException {
            chars = Math.max(chars, line.length());
            return super.append(line);
        }
    }
}
