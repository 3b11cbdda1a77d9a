package io.mobula.node;

import io.mobula.system.Threads;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/** A counter in a file that an executor increments and its node reads. It needs no connection, and has its own thread, which user code cannot occupy. */
final class HeartbeatFile {
    static final String FILE = "pulse";
    private static final long BEAT_NANOS = 500_000_000;

    private HeartbeatFile() {}

    /** @param folder the executor's data folder */
    static void start(Path folder) throws IOException {
        Files.createDirectories(folder);
        MemorySegment file;
        try (FileChannel channel = FileChannel.open(
                folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            file = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES, Arena.global());
        }
        Threads.daemon("mobula-pulse").start(() -> beat(file));
    }

    private static void beat(MemorySegment file) {
        for (long beats = 1; ; beats++) {
            file.set(ValueLayout.JAVA_LONG_UNALIGNED, 0, beats);
            LockSupport.parkNanos(BEAT_NANOS);
        }
    }

    /** The counter; 0 before the first heartbeat. */
    static long read(Path folder) {
        try {
            byte[] file = Files.readAllBytes(folder.resolve(FILE));
            return file.length < Long.BYTES ? 0 : MemorySegment.ofArray(file).get(ValueLayout.JAVA_LONG_UNALIGNED, 0);
        } catch (IOException notYet) {
            return 0;
        }
    }
}
