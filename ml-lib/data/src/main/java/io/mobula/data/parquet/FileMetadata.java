package io.mobula.data.parquet;

import static io.mobula.data.parquet.ThriftReader.END;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the sizes and the properties in a Parquet file's footer. DuckDB's {@code parquet_metadata} has them too, but it
 * is slow, because it also decodes all statistics.
 *
 * <p>Source: {@code parquet.thrift} of the Parquet format, which gives the numbers of the fields.
 */
final class FileMetadata {
    private static final String MAGIC = "PAR1";
    private static final int TAIL_BYTES = Integer.BYTES + MAGIC.length();

    private static final int FILE_SCHEMA = 2;
    private static final int FILE_GROUPS = 4;
    private static final int FILE_PROPERTIES = 5;
    private static final int PROPERTY_KEY = 1;
    private static final int PROPERTY_VALUE = 2;
    private static final int GROUP_CHUNKS = 1;
    private static final int GROUP_ROWS = 3;
    private static final int CHUNK_COLUMN = 3;
    private static final int COLUMN_PATH = 3;
    private static final int COLUMN_VALUES = 5;
    private static final int COLUMN_UNCOMPRESSED_BYTES = 6;
    private static final int COLUMN_STATISTICS = 12;
    private static final int STATISTICS_NULLS = 3;

    /** The values of one column, or of one nested field, in one row group. */
    private record Chunk(List<String> path, long values, long nulls, long bytes) {}

    private final ThriftReader in;
    private final List<Footer.RowGroup> groups = new ArrayList<>();
    private final Map<String, String> properties = new HashMap<>();
    private String encodedSchema = "";

    /** The columns that have only nulls in the groups so far. It is null until a group has rows. */
    private @Nullable Set<String> onlyNulls;

    static FileMetadata read(Path path) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            long end = file.length() - TAIL_BYTES;
            if (end < MAGIC.length()) throw new IOException("it has only " + file.length() + " bytes");
            file.seek(end);
            int length = Integer.reverseBytes(file.readInt());
            if (!MAGIC.equals(file.readLine())) throw new IOException("it does not end with an unencrypted footer");
            if (length < 0 || length > end - MAGIC.length())
                throw new IOException("its footer would be longer than the file");
            byte[] footer = new byte[length];
            file.seek(end - length);
            file.readFully(footer);
            return new FileMetadata(footer);
        }
    }

    FileMetadata(byte[] footer) throws IOException {
        in = new ThriftReader(footer);
        boolean hasGroups = false;
        for (int field = in.firstField(); field != END; field = in.nextField(field)) {
            switch (field) {
                case FILE_SCHEMA -> {
                    int start = in.position();
                    in.skip();
                    encodedSchema = new String(footer, start, in.position() - start, ISO_8859_1);
                }
                case FILE_GROUPS -> {
                    hasGroups = true;
                    for (int left = in.list(); left > 0; left--) readGroup();
                }
                case FILE_PROPERTIES -> {
                    for (int left = in.list(); left > 0; left--) readProperty();
                }
                default -> in.skip();
            }
        }
        in.require(hasGroups && !encodedSchema.isEmpty());
    }

    /** One character for each byte. Files with equal texts have equal fields. */
    String encodedSchema() {
        return encodedSchema;
    }

    /** All row groups in order, also those without rows. */
    List<Footer.RowGroup> groups() {
        return List.copyOf(groups);
    }

    Map<String, String> properties() {
        return properties;
    }

    /** Whether the file has no rows, or its statistics count a null for each row. Nested fields do not count. */
    boolean hasOnlyNulls(String column) {
        return onlyNulls == null || onlyNulls.contains(column);
    }

    private void readProperty() throws IOException {
        String key = "";
        String value = "";
        for (int field = in.firstField(); field != END; field = in.nextField(field)) {
            switch (field) {
                case PROPERTY_KEY -> key = in.text();
                case PROPERTY_VALUE -> value = in.text();
                default -> in.skip();
            }
        }
        properties.put(key, value);
    }

    private void readGroup() throws IOException {
        var chunks = new ArrayList<Chunk>();
        long rows = -1;
        for (int field = in.firstField(); field != END; field = in.nextField(field)) {
            switch (field) {
                case GROUP_CHUNKS -> {
                    for (int left = in.list(); left > 0; left--) readChunkInto(chunks);
                }
                case GROUP_ROWS -> rows = in.number();
                default -> in.skip();
            }
        }
        in.require(rows == 0 || (rows > 0 && !chunks.isEmpty()));
        addGroup(rows, chunks);
    }

    private void addGroup(long rows, List<Chunk> chunks) {
        long bytes = 0;
        var nulls = new HashSet<String>();
        for (Chunk chunk : chunks) {
            // Dictionaries make the stored size far smaller than the rows, so each value counts at least 8 bytes.
            bytes += Math.max(chunk.bytes, Long.BYTES * chunk.values);
            if (chunk.nulls == rows && chunk.values == rows && chunk.path.size() == 1) nulls.addAll(chunk.path);
        }
        groups.add(new Footer.RowGroup(rows, bytes));
        if (rows == 0) return;
        if (onlyNulls != null) nulls.retainAll(onlyNulls);
        onlyNulls = nulls;
    }

    private void readChunkInto(List<Chunk> chunks) throws IOException {
        for (int field = in.firstField(); field != END; field = in.nextField(field)) {
            if (field == CHUNK_COLUMN) chunks.add(readColumn());
            else in.skip();
        }
    }

    private Chunk readColumn() throws IOException {
        var path = new ArrayList<String>();
        long values = 0;
        long nulls = 0;
        long bytes = 0;
        for (int field = in.firstField(); field != END; field = in.nextField(field)) {
            switch (field) {
                case COLUMN_PATH -> {
                    for (int left = in.list(); left > 0; left--) path.add(in.text());
                }
                case COLUMN_VALUES -> values = in.number();
                case COLUMN_UNCOMPRESSED_BYTES -> bytes = in.number();
                case COLUMN_STATISTICS -> nulls = readNullCount();
                default -> in.skip();
            }
        }
        return new Chunk(path, values, nulls, bytes);
    }

    private long readNullCount() throws IOException {
        long nulls = 0;
        for (int field = in.firstField(); field != END; field = in.nextField(field)) {
            if (field == STATISTICS_NULLS) nulls = in.number();
            else in.skip();
        }
        return nulls;
    }
}
