package io.mobula.journal;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.AtomicFile;
import io.mobula.system.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One file of a journal: a header, then frames, each with its length and checksum. A frame without contents seals the
 * file; the journal then continues in the segment with the next number.
 *
 * <p>A <em>position</em> has the number of a segment in its upper half and an offset in its lower half.
 *
 * <p>Thread safety: any thread may read. Reads use no channel, because an interrupt would close it.
 */
final class Segment implements Closeable {
    static final int HEADER_BYTES = 24;
    static final int FRAME_PREFIX_BYTES = 8;

    private static final long MAGIC = 0x4d6f62756c614a6cL; // "MobulaJl"
    private static final int FORMAT = 2;

    /** The same frames, with records that need the {@link JournalMigration}. */
    private static final int OLD_FORMAT = 1;

    private static final Pattern NAME = Pattern.compile("\\d{9}\\.segment");

    /**
     * The block of zeros that extends the file in advance. Forcing a write to disk is faster if the file's size does
     * not change.
     */
    private static final byte[] ZEROS = new byte[256 << 10];

    private final int number;
    private final Path path;
    private final RandomAccessFile file;

    /**
     * The channel for writing, opened with the first change. Used only by the writing thread, which nobody interrupts.
     */
    private volatile @Nullable FileChannel output;

    /** The size of the file after this process last changed it. */
    private long allocatedBytes;

    private long transactionBefore;
    private boolean isOld;

    private Segment(int number, Path path) throws IOException {
        this.number = number;
        this.path = path;
        this.file = new RandomAccessFile(path.toFile(), "r");
    }

    static long position(int segment, int offset) {
        return (long) segment << 32 | offset;
    }

    static long start(int segment) {
        return position(segment, HEADER_BYTES);
    }

    static int numberOf(long position) {
        return (int) (position >>> 32);
    }

    static int offsetOf(long position) {
        return (int) position;
    }

    static Path path(Path folder, int number) {
        return folder.resolve(String.format(Locale.ROOT, "%09d.segment", number));
    }

    /** The numbers of the folder's segments, ascending. */
    static List<Integer> numbersIn(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(NAME.asMatchPredicate())
                    .map(name -> Integer.valueOf(name.substring(0, name.indexOf('.'))))
                    .sorted()
                    .toList();
        }
    }

    /** Creates an empty segment atomically. It replaces one that a crashed process left behind. */
    static void create(Path folder, int number, long lastTransaction) throws IOException {
        var header = new Encoder();
        header.putLong(MAGIC);
        header.putInt(FORMAT);
        header.putLong(lastTransaction);
        header.putInt(Encoder.checksum(number, header.toBytes()));
        AtomicFile.at(path(folder, number))
                .withDraft("segment.new")
                .durable()
                .write(out -> out.write(header.toBytes()));
    }

    /** Copies the head and these segments, which end with the active one. The sealed ones never change, so they become hard links. */
    static void copy(Path from, Path to, List<Integer> numbers) throws IOException {
        Files.copy(from.resolve(HeadFile.NAME), to.resolve(HeadFile.NAME));
        for (int number : numbers) {
            if (number < numbers.getLast()) FileTrees.linkOrCopy(path(from, number), path(to, number));
            else Files.copy(path(from, number), path(to, number));
        }
    }

    static Segment open(Path folder, int number) throws IOException {
        return new Segment(number, path(folder, number));
    }

    /** Verifies the header, and returns the number of the last transaction before this segment. */
    long readHeader() throws IOException {
        byte[] bytes = read(0, HEADER_BYTES);
        var header = ByteBuffer.wrap(bytes);
        int summed = HEADER_BYTES - Integer.BYTES;
        if (bytes.length < HEADER_BYTES
                || header.getLong() != MAGIC
                || header.getInt(summed) != Encoder.checksum(number, Arrays.copyOf(bytes, summed)))
            throw JournalErrors.damaged(path, "has a damaged header");
        int format = header.getInt();
        isOld = format == OLD_FORMAT;
        if (format != FORMAT && !isOld) throw JournalErrors.tooNew(path, format);
        transactionBefore = header.getLong();
        return transactionBefore;
    }

    /** Call it after {@link #readHeader}. */
    boolean isOld() {
        return isOld;
    }

    int number() {
        return number;
    }

    /** Call it after {@link #readHeader}. */
    boolean beginsBefore(long transaction) {
        return transactionBefore < transaction;
    }

    /** Reads bytes of the file; fewer than requested only if the file ends. */
    synchronized byte[] read(int offset, int length) throws IOException {
        // A damaged length must not exhaust the heap.
        var bytes = new byte[length <= ZEROS.length ? length : Math.clamp(file.length() - offset, 0, length)];
        file.seek(offset);
        for (int filled = 0; filled < bytes.length; ) {
            int count = file.read(bytes, filled, bytes.length - filled);
            if (count < 0) return Arrays.copyOf(bytes, filled);
            filled += count;
        }
        return bytes;
    }

    /** The contents of the frame at this offset; empty if it is incomplete or has a wrong checksum. */
    Optional<byte[]> findFrame(int offset) throws IOException {
        var prefix = ByteBuffer.wrap(read(offset, FRAME_PREFIX_BYTES));
        if (prefix.remaining() < FRAME_PREFIX_BYTES || prefix.getInt(0) < FRAME_PREFIX_BYTES) return Optional.empty();
        int length = prefix.getInt() - FRAME_PREFIX_BYTES;
        byte[] contents = read(offset + FRAME_PREFIX_BYTES, length);
        return contents.length == length && prefix.getInt() == Encoder.checksum(position(number, offset), contents)
                ? Optional.of(contents)
                : Optional.empty();
    }

    /** The contents of a frame that was acknowledged. */
    byte[] frame(int offset) throws IOException {
        Optional<byte[]> found = findFrame(offset);
        if (found.isEmpty()) throw damagedAt(offset);
        return found.get();
    }

    /** The length that the frame at this offset claims to have, with its prefix; 0 if nothing was written there. */
    int frameLength(int offset) throws IOException {
        return ByteBuffer.wrap(Arrays.copyOf(read(offset, Integer.BYTES), Integer.BYTES))
                .getInt();
    }

    ObjectLostException damagedAt(int offset) throws IOException {
        return JournalErrors.damaged(
                path,
                "is damaged or cut short: the data at byte %,d of %,d does not match its checksum"
                        .formatted(offset, file.length()));
    }

    void writeFrame(int offset, byte[] contents) throws IOException {
        int length = FRAME_PREFIX_BYTES + contents.length;
        write(
                ByteBuffer.allocate(length)
                        .putInt(length)
                        .putInt(Encoder.checksum(position(number, offset), contents))
                        .put(contents)
                        .flip(),
                offset);
    }

    /** Extends the file with zeros if it has no space left after the last frame, which ends at this offset. */
    void allocateAfter(int offset) throws IOException {
        if (offset < allocatedBytes) return;
        if (offset >= output().size()) write(ByteBuffer.wrap(ZEROS), offset);
        allocatedBytes = output().size();
    }

    private void write(ByteBuffer bytes, long offset) throws IOException {
        while (bytes.hasRemaining()) output().write(bytes, offset + bytes.position());
    }

    void truncate(int length) throws IOException {
        output().truncate(length);
        allocatedBytes = length;
    }

    void force() throws IOException {
        output().force(false);
    }

    private FileChannel output() throws IOException {
        FileChannel open = output;
        if (open == null || !open.isOpen()) {
            open = FileChannel.open(path, StandardOpenOption.WRITE);
            output = open;
        }
        return open;
    }

    void closeOutput() throws IOException {
        FileChannel open = output;
        if (open != null) open.close();
    }

    @Override
    public synchronized void close() throws IOException {
        try (file) {
            closeOutput();
        }
    }
}
