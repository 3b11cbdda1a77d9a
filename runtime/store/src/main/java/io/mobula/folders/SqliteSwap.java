package io.mobula.folders;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Prepares the replacement of both the main file and the write-ahead log of a SQLite database. After each rename, the two
 * hold either the old rows or the new ones (FILE-11). That works because a main file that already contains the pages of a log
 * means the same with and without this log.
 *
 * <p>Source: the section on the write-ahead log in SQLite's description of its file format.
 *
 * @param drafts a folder for temporary files
 */
record SqliteSwap(Path main, Path drafts, Replacer replacer) {
    private static final int MAGIC = 0x377f0682;
    private static final int HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;
    private static final int MAX_PAGE_BYTES = 1 << 16;

    interface Replacer {
        /** Gives the place the bytes of the draft in one step. */
        void replace(Path place, Path draft) throws IOException;
    }

    /** Afterwards, write the new log, then the new main file, and only then delete a log that is not wanted. */
    void prepare(Path newMain, Optional<Path> newLog) throws IOException {
        Path log = SqliteFiles.logOf(main);
        Path draft = drafts.resolve(UUID.randomUUID() + Drafts.ENDING);
        try {
            if (log.toFile().length() > 0) {
                replacer.replace(main, merge(main, log, draft));
                replacer.replace(log, Files.write(draft, new byte[0]));
            }
            if (newLog.isPresent()) replacer.replace(main, merge(newMain, newLog.get(), draft));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Writes the database with the committed pages of its log into the target, and returns that. */
    private static Path merge(Path database, Path log, Path target) throws IOException {
        Files.deleteIfExists(target);
        Files.copy(database, target);
        FolderWriter.setPermissions(target, FileStatus.OF_OWNER);
        long frames = committedFrames(log);
        if (frames == 0) return target;
        try (InputStream in = Files.newInputStream(log);
                var out = FileChannel.open(target, WRITE)) {
            int pageBytes = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES)).getInt(8);
            long pages = 0;
            for (long number = 0; number < frames; number++) {
                var frame = ByteBuffer.wrap(in.readNBytes(FRAME_HEADER_BYTES + pageBytes));
                out.position((Integer.toUnsignedLong(frame.getInt()) - 1) * pageBytes);
                pages = Integer.toUnsignedLong(frame.getInt());
                for (frame.position(FRAME_HEADER_BYTES); frame.hasRemaining(); ) out.write(frame);
            }
            out.truncate(pages * pageBytes);
        }
        return target;
    }

    /** Counts the frames up to the last commit. The valid frames end where the salt or the running checksum does not fit. */
    private static long committedFrames(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            var header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
            if (header.limit() < HEADER_BYTES || (header.getInt(0) & ~1) != MAGIC) return 0;
            ByteOrder order = (header.getInt(0) & 1) == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
            int pageBytes = header.getInt(8);
            long sum = checksum(0, header.slice(0, 24).order(order));
            if (sum != header.getLong(24) || pageBytes <= 0 || pageBytes > MAX_PAGE_BYTES) return 0;
            long committed = 0;
            for (long number = 1; ; number++) {
                var frame = ByteBuffer.wrap(in.readNBytes(FRAME_HEADER_BYTES + pageBytes));
                if (frame.limit() < FRAME_HEADER_BYTES + pageBytes || frame.getLong(8) != header.getLong(16))
                    return committed;
                sum = checksum(sum, frame.slice(0, 8).order(order));
                sum = checksum(sum, frame.slice(FRAME_HEADER_BYTES, pageBytes).order(order));
                if (sum != frame.getLong(16) || frame.getInt(0) == 0) return committed;
                if (frame.getInt(4) != 0) committed = number;
            }
        }
    }

    /** Continues a checksum, whose two halves are packed into one number as in the log. */
    private static long checksum(long before, ByteBuffer words) {
        int first = (int) (before >>> 32);
        int second = (int) before;
        while (words.remaining() >= Long.BYTES) {
            first += words.getInt() + second;
            second += words.getInt() + first;
        }
        return ((long) first << 32) | Integer.toUnsignedLong(second);
    }
}
