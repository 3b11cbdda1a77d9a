package io.mobula.store.memory;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.mobula.system.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The file behind an arena. It lies in memory (tmpfs) and is mapped completely, but its pages are reserved step by step with {@link #back}. Only reserved addresses are used: touching an address for
 * which the system has no page would end the process with SIGBUS.
 *
 * <p>On Linux, {@code DELETE_ON_CLOSE} deletes the file's name as soon as it is open. So the system frees the file when the last process that uses it has ended, even after a crash.
 */
final class ArenaFile {
    private static final String PREFIX = "mobula-";
    private static final String SUFFIX = ".arena";

    /** Bytes to reserve at a time while somebody waits. */
    private static final long STEP_BYTES = 16L << 20;

    /** Bytes to reserve in the background beyond those in use. */
    private static final long AHEAD_BYTES = 64L << 20;

    private final Arena scope = Arena.ofShared();
    private final FileChannel channel;
    private final MemorySegment map;
    private final ArenaAddress address;
    private final long capacityBytes;
    private final Object growing = new Object();
    private final AtomicBoolean growsAhead = new AtomicBoolean();
    private volatile long backedBytes;
    private volatile boolean closed;

    private ArenaFile(Path file, FileChannel channel, long capacityBytes) throws IOException {
        this.channel = channel;
        this.capacityBytes = capacityBytes;
        try {
            map = channel.map(FileChannel.MapMode.READ_WRITE, 0, capacityBytes, scope);
            address = ArenaAddress.inThisProcess(file.getFileName().toString()).getFirst();
            Libc.require();
        } catch (IOException | RuntimeException | Error failed) {
            scope.close();
            channel.close();
            throw failed;
        }
    }

    /**
     * Creates the file, and deletes files that a crash of the same owner has left.
     *
     * @param owner part of the file's name: the same for every start of a node, and different for each node. Letters, digits, '-' and '_'
     */
    static ArenaFile create(Path folder, String owner, long capacityBytes) throws ArenaUnavailableException {
        if (!Files.isDirectory(folder))
            throw new ArenaUnavailableException("the folder " + folder
                    + " does not exist. Set mobula.store.arena to a folder in memory (tmpfs), or to off");
        removeLeft(folder, owner);
        try {
            long free = Files.getFileStore(folder).getUsableSpace();
            if (free < capacityBytes) throw tooSmall(folder, free, capacityBytes);
            String name = PREFIX + owner + "-"
                    + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "-"
                    + ProcessHandle.current().pid() + SUFFIX;
            Path file = folder.toRealPath().resolve(name);
            FileChannel channel = FileChannel.open(
                    file,
                    Set.of(CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return new ArenaFile(file, channel, capacityBytes);
        } catch (IOException | UnsupportedOperationException e) {
            throw new ArenaUnavailableException(
                    "cannot create a file in " + folder + ": " + e
                            + ". Make the folder writable, or set mobula.store.arena to another folder in memory, or to off",
                    e);
        } catch (LinkageError | RuntimeException e) {
            throw new ArenaUnavailableException(
                    "this system cannot reserve memory pages (" + e + "). Set mobula.store.arena to off", e);
        }
    }

    static boolean isArenaName(String name) {
        return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
    }

    private static ArenaUnavailableException tooSmall(Path folder, long free, long wanted) {
        return new ArenaUnavailableException(
                "%s has %d MiB free, but %d MiB are needed. Make it larger (in a container --shm-size, or a volume in memory), or lower mobula.store.memory"
                        .formatted(folder, free >> 20, wanted >> 20));
    }

    /**
     * Deletes the arena files that earlier processes of this owner left behind. Processes that still have a file open
     * can go on using it.
     */
    private static void removeLeft(Path folder, String owner) {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(folder, PREFIX + owner + "-*" + SUFFIX)) {
            for (Path file : left) Files.deleteIfExists(file);
        } catch (IOException e) {
            // The file belongs to another user. It does no harm.
        }
    }

    MemorySegment map() {
        return map;
    }

    ArenaAddress address() {
        return address;
    }

    long backedBytes() {
        return backedBytes;
    }

    /** Reserves all pages up to this offset. Returns false if the system has no memory left; pages that were reserved before stay so. */
    boolean back(long upTo) {
        if (backedBytes >= upTo) return true;
        synchronized (growing) {
            while (backedBytes < upTo) { // another thread may have reserved them meanwhile
                long step = Math.min(Math.max(STEP_BYTES, upTo - backedBytes), capacityBytes - backedBytes);
                if (closed || !(reserve(step) || reserve(upTo - backedBytes))) return false;
            }
        }
        return true;
    }

    private boolean reserve(long length) {
        long from = backedBytes;
        if (Libc.fallocate(address.descriptor(), from, length) != 0) return false;
        if (length < ParallelCopy.MIN_BYTES) Libc.populate(map.asSlice(from, length));
        else ParallelCopy.populate(map.asSlice(from, length));
        backedBytes = from + length;
        return true;
    }

    /** Reserves more pages in the background, so that the next writer beyond {@code taken} need not wait. */
    void growAhead(long taken) {
        long wanted = Math.min(capacityBytes, taken + AHEAD_BYTES);
        if (wanted <= backedBytes || taken + AHEAD_BYTES / 2 <= backedBytes || !growsAhead.compareAndSet(false, true))
            return;
        Threads.daemon("mobula-arena-growth").start(() -> {
            try {
                boolean _ = stepwise(wanted);
            } finally {
                growsAhead.set(false);
            }
        });
    }

    /** Reserves pages in small steps, so that a writer that needs some of them now need not wait for all. */
    private boolean stepwise(long wanted) {
        boolean more = true;
        while (more && backedBytes < wanted) more = back(Math.min(wanted, backedBytes + STEP_BYTES));
        return more;
    }

    void close() {
        synchronized (growing) {
            if (closed) return;
            closed = true;
        }
        scope.close();
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
