package io.mobula.store.memory;

import io.mobula.api.spi.SharedMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The arena of another process, mapped read-only. It has its own file descriptor, so its bytes and its places stay valid
 * after that process has ended.
 */
public final class BorrowedArena implements AutoCloseable {
    private final Arena scope = Arena.ofShared();
    private final FileChannel channel;
    private final ArenaAddress own;
    private final MemorySegment map;

    private BorrowedArena(FileChannel channel, String name) throws IOException {
        this.channel = channel;
        this.own = addressOf(channel, name);
        this.map = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), scope);
    }

    /** Empty unless the address leads to that very arena, and it belongs to this user. */
    public static Optional<BorrowedArena> open(ArenaAddress address) {
        try {
            if (!address.leadsToArena() || !userOf(address.path()).equals(userOf(Path.of("/proc/self"))))
                return Optional.empty();
            FileChannel channel = FileChannel.open(address.path(), StandardOpenOption.READ);
            try {
                return Optional.of(new BorrowedArena(channel, address.name()));
            } catch (IOException | RuntimeException failed) {
                channel.close();
                throw failed;
            }
        } catch (IOException | UnsupportedOperationException readersCopy) {
            return Optional.empty();
        }
    }

    private static Object userOf(Path file) throws IOException {
        return Files.getAttribute(file, "unix:uid");
    }

    /** Another session of this process may have the same file open, so a random position marks the channel's descriptor. */
    private static ArenaAddress addressOf(FileChannel channel, String name) throws IOException {
        long mark = ThreadLocalRandom.current().nextLong(1, 1L << 40);
        channel.position(mark);
        for (ArenaAddress address : ArenaAddress.inThisProcess(name))
            if (Files.readAllLines(Path.of("/proc/self/fdinfo/" + address.descriptor()))
                    .contains("pos:\t" + mark)) return address;
        throw new IOException("the opened file is not " + name);
    }

    public String name() {
        return own.name();
    }

    /** Empty if the range is not inside the arena. */
    public Optional<MemorySegment> slice(long offset, long sizeBytes) {
        return offset <= map.byteSize() - sizeBytes ? Optional.of(map.asSlice(offset, sizeBytes)) : Optional.empty();
    }

    public Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return own.placeOf(bytes, map);
    }

    @Override
    public void close() {
        scope.close();
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
