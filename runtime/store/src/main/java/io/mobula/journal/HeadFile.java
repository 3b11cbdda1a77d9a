package io.mobula.journal;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A small file that says where the acknowledged frames begin and end. It tells other processes of new frames, and it
 * distinguishes a damaged frame from one that was never finished.
 *
 * <p>The file is written after the frames are forced, and is rarely forced itself. After a power failure its end may be
 * too low, but never too high. Not thread-safe.
 */
final class HeadFile implements Closeable {
    static final String NAME = "head";
    private static final int MAX_READS = 1_000;
    private static final int SUMMED_BYTES = Integer.BYTES + Long.BYTES;

    /**
     * The range of the acknowledged frames.
     *
     * @param end the position after the last acknowledged frame
     */
    record Head(int firstSegment, long end) {}

    private final Path path;
    private final RandomAccessFile file;

    HeadFile(Path folder) throws IOException {
        path = folder.resolve(NAME);
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /** Reads the file. Empty if the file is new or damaged, or if another process is writing it at this moment. */
    Optional<Head> read() throws IOException {
        var bytes = new byte[SUMMED_BYTES + Integer.BYTES];
        file.seek(0);
        if (file.read(bytes) < bytes.length) return Optional.empty();
        var in = ByteBuffer.wrap(bytes);
        var head = new Head(in.getInt(), in.getLong());
        return in.getInt() == Encoder.checksum(0, Arrays.copyOf(bytes, SUMMED_BYTES))
                ? Optional.of(head)
                : Optional.empty();
    }

    /** Like {@link #read}, but waits for a process that is writing the file. */
    Head readWhole() throws IOException {
        for (int attempt = 0; attempt < MAX_READS; attempt++) {
            Optional<Head> head = read();
            if (head.isPresent()) return head.get();
            LockSupport.parkNanos(1_000_000);
        }
        throw JournalErrors.damaged(path, "does not match its checksum");
    }

    void write(Head head) throws IOException {
        var out = new Encoder();
        out.putInt(head.firstSegment());
        out.putLong(head.end());
        out.putInt(Encoder.checksum(0, out.toBytes()));
        file.seek(0);
        file.write(out.toBytes());
    }

    void force() throws IOException {
        file.getFD().sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
