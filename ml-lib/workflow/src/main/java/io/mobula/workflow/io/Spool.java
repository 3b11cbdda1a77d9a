package io.mobula.workflow.io;

import io.mobula.workflow.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/** Collects a stream of unknown length in a temporary file, and stops an endless one before it fills the disk. */
public final class Spool {
    /** Larger contents are read in place from their files. */
    public static final int MAX_HEAP_BYTES = 1 << 20;

    private static final long MAX_BYTES = 16L << 30;

    /** Disk space that stays free, because the journal may be on the same disk. */
    private static final long MIN_FREE_BYTES = 256L << 20;

    private static final Duration UNMAP_TIME = Duration.ofSeconds(1);

    private Spool() {}

    /** @param name describes the stream at the beginning of a sentence */
    public static Content read(InputStream from, String name) throws IOException {
        byte[] piece = from.readNBytes(MAX_HEAP_BYTES);
        if (piece.length < MAX_HEAP_BYTES) return Content.of(piece);
        Path file = Files.createTempFile("mobula-content-", ".tmp");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int count = piece.length; count > 0; count = from.readNBytes(piece, 0, piece.length)) {
                    out.write(piece, 0, count);
                    checkRoom(file, name);
                }
            }
            return take(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Throws if a growing file has become too large for a result or for its disk. */
    public static void checkRoom(Path file, String name) throws IOException {
        long sizeBytes = Files.size(file);
        if (sizeBytes > MAX_BYTES)
            throw new IOException(name + " has more than " + (MAX_BYTES >> 30) + " GiB, the limit of a result."
                    + " Write such data to a shared folder or to S3, and pass on its path");
        if (sizeBytes > MAX_HEAP_BYTES && isDiskFull(file))
            throw new IOException(String.format(
                    Locale.ROOT,
                    "%s has %,d bytes so far, and the disk of %s is nearly full. Free space there, or set java.io.tmpdir to another folder",
                    name,
                    sizeBytes,
                    System.getProperty("java.io.tmpdir")));
    }

    /** The deleted files of earlier contents keep their space until the collector has unmapped them. */
    private static boolean isDiskFull(Path file) {
        if (file.toFile().getUsableSpace() >= MIN_FREE_BYTES) return false;
        System.gc();
        LockSupport.parkNanos(UNMAP_TIME.toNanos());
        return file.toFile().getUsableSpace() < MIN_FREE_BYTES;
    }

    /** The bytes of a file that nobody changes any more. It may be deleted afterwards. */
    static Content take(Path file) throws IOException {
        if (Files.size(file) <= MAX_HEAP_BYTES) return new Content(MemorySegment.ofArray(Files.readAllBytes(file)));
        try (FileChannel channel = FileChannel.open(file)) {
            return new Content(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto()));
        }
    }
}
