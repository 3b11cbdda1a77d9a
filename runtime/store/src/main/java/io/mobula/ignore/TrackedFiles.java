package io.mobula.ignore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.FileStamp;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The paths in Git's index, whose format is in {@code gitformat-index(5)}. A path that is missing here at worst needs
 * consent. That is so for a damaged index, and for the shared part of a split one.
 */
record TrackedFiles(Optional<String> stamp, NavigableSet<String> paths) {
    private static final int SIGNATURE = 0x44495243;
    private static final int STATUS_BYTES = 40;
    private static final int HAS_MORE_FLAGS = 0x4000;
    private static final int MAX_CACHED = 16;

    /** A program asks again after each change of an ignored file. */
    private static final Map<Path, TrackedFiles> CACHE = new ConcurrentHashMap<>();

    static TrackedFiles of(Path index, int hashBytes) {
        try {
            Optional<String> stamp = FileStamp.of(index);
            TrackedFiles known = CACHE.get(index);
            if (known != null && stamp.isPresent() && known.stamp.equals(stamp)) return known;
            var read = new TrackedFiles(stamp, pathsIn(ByteBuffer.wrap(Files.readAllBytes(index)), hashBytes));
            if (CACHE.size() >= MAX_CACHED) CACHE.clear();
            CACHE.put(index, read);
            return read;
        } catch (IOException
                | BufferUnderflowException
                | IllegalArgumentException
                | IndexOutOfBoundsException unusable) {
            return new TrackedFiles(Optional.empty(), new TreeSet<>());
        }
    }

    private static NavigableSet<String> pathsIn(ByteBuffer index, int hashBytes) throws IOException {
        int signature = index.getInt();
        int version = index.getInt();
        if (signature != SIGNATURE || version < 2 || version > 4) throw new IOException("unknown format");
        var paths = new TreeSet<String>();
        byte[] path = new byte[0];
        for (int left = index.getInt(); left > 0; left--) {
            int start = index.position();
            index.position(start + STATUS_BYTES + hashBytes);
            if ((index.getShort() & HAS_MORE_FLAGS) != 0) index.position(index.position() + Short.BYTES);
            // Version 4 has no padding, and leaves out the beginning that a path shares with the one before it.
            int shared = version == 4 ? path.length - variableNumber(index) : 0;
            int from = index.position();
            int length = 0;
            while (index.get() != 0) length++;
            if (shared < 0) throw new IOException("damaged");
            path = Arrays.copyOf(path, shared + length);
            index.get(from, path, shared, length);
            if (version < 4) index.position(start + Math.ceilDiv(index.position() - start, 8) * 8);
            paths.add(new String(path, UTF_8));
        }
        return paths;
    }

    private static int variableNumber(ByteBuffer index) {
        byte next = index.get();
        int number = next & 0x7f;
        while (next < 0) {
            next = index.get();
            number = ((number + 1) << 7) | (next & 0x7f);
        }
        return number;
    }

    /** Whether it has this path or one below it. */
    boolean has(String path) {
        String below = paths.ceiling(path + "/");
        return paths.contains(path) || (below != null && below.startsWith(path + "/"));
    }
}
