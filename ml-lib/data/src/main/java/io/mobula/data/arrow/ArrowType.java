package io.mobula.data.arrow;

import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the struct {@code ArrowSchema}: the name and type of a column, or of all columns of a batch.
 *
 * @param format the type, such as {@code i} for 32-bit integers or {@code +s} for a struct
 * @param metadata the encoded keys and values, one character for each byte; they name extension types
 * @param dictionary the type of the values, if the column holds indexes into them
 */
public record ArrowType(
        String name,
        String format,
        String metadata,
        long flags,
        List<ArrowType> children,
        @Nullable ArrowType dictionary) {
    static final int STRUCT_BYTES = 72;
    private static final int NAME = 8;
    private static final int METADATA = 16;
    private static final int FLAGS = 24;
    private static final int CHILD_COUNT = 32;
    private static final int CHILDREN = 40;
    private static final int DICTIONARY = 48;
    private static final int RELEASE = 56;

    private static final Set<String> NARROW_OFFSETS = Set.of("u", "z", "+l", "+m");
    private static final Set<String> WIDE_OFFSETS = Set.of("U", "Z", "+L");

    private static final long MARK_RELEASED = Native.callback(MethodHandles.lookup(), "markReleased", Native.RELEASE);

    /** The type of batches with these columns. */
    public static ArrowType struct(List<ArrowType> columns) {
        return new ArrowType("", "+s", "", 0, List.copyOf(columns), null);
    }

    public ArrowType named(String other) {
        return new ArrowType(other, format, metadata, flags, children, dictionary);
    }

    public List<String> childNames() {
        return children.stream().map(ArrowType::name).toList();
    }

    /** Whether this is a text, a binary value, a map, or a list whose length is not fixed. */
    public boolean hasOffsets() {
        return hasWideOffsets() || NARROW_OFFSETS.contains(format);
    }

    public boolean hasWideOffsets() {
        return WIDE_OFFSETS.contains(format);
    }

    /** The length of each list of a format such as {@code +w:768}. */
    public int listWidth() {
        return Integer.parseInt(format.substring("+w:".length()));
    }

    /** Whether the metadata names this extension type, or this type of DuckDB. */
    public boolean isExtension(String type) {
        return metadata.contains("\0" + type) || metadata.contains('"' + type + '"');
    }

    /** Copies the struct at this address, and releases it. */
    static ArrowType take(long address) {
        try {
            return read(address);
        } finally {
            Native.release(Native.getLong(address + RELEASE), address);
        }
    }

    private static ArrowType read(long address) {
        List<ArrowType> children = new ArrayList<>();
        for (long i = 0; i < Native.getLong(address + CHILD_COUNT); i++)
            children.add(read(Native.getLong(Native.getLong(address + CHILDREN) + i * Native.POINTER)));
        long dictionary = Native.getLong(address + DICTIONARY);
        return new ArrowType(
                Native.text(Native.getLong(address + NAME)),
                Native.text(Native.getLong(address)),
                metadata(Native.getLong(address + METADATA)),
                Native.getLong(address + FLAGS),
                List.copyOf(children),
                dictionary == 0 ? null : read(dictionary));
    }

    /** Metadata is a count of pairs, and then each key and value after its length. */
    private static String metadata(long address) {
        if (address == 0) return "";
        long end = address + Integer.BYTES;
        for (int texts = 2 * intAt(address); texts > 0; texts--) end += Integer.BYTES + intAt(end);
        return new String(Native.bytes(address, end - address), ISO_8859_1);
    }

    private static int intAt(long address) {
        return Native.at(address, Integer.BYTES).get(JAVA_INT_UNALIGNED, 0);
    }

    /** Returns the address of a struct that is valid until the buffers are closed. */
    long write(Buffers buffers) {
        return buffers.longs(
                buffers.text(format),
                buffers.text(name),
                metadata.isEmpty() ? 0 : buffers.copy(MemorySegment.ofArray(metadata.getBytes(ISO_8859_1))),
                flags,
                children.size(),
                buffers.longs(children.stream()
                        .mapToLong(child -> child.write(buffers))
                        .toArray()),
                dictionary == null ? 0 : dictionary.write(buffers),
                MARK_RELEASED,
                0);
    }

    @SuppressWarnings("UnusedMethod") // called from C
    private static void markReleased(long address) {
        Native.setLong(address + RELEASE, 0);
    }
}
