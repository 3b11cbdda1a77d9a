package io.mobula.durable;

import io.mobula.code.Blob;
import io.mobula.code.BlobFiles;
import io.mobula.code.Sha256;
import io.mobula.core.message.DurableValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A node's folder of durable values. Each value is a file whose name is its hash.
 *
 * <p>Thread safety: any thread, but the caller must not write the same value from two threads at once.
 */
final class ValueFolder {
    /**
     * The disk space that the folder may use.
     *
     * @param capacityBytes most bytes of all values together
     * @param minFreeBytes disk space that must stay free, above all for the control log
     */
    record Limits(long capacityBytes, long minFreeBytes) {}

    /** Size and change time of a file. They reveal that its bytes may have changed. */
    private record Stamp(long sizeBytes, FileTime changed) {
        static final Stamp UNKNOWN = new Stamp(-1, FileTime.fromMillis(0));

        /** Uses the file's change time, which no program can set back, or the modification time if the file system has no change time. */
        static Stamp of(Path file) throws IOException {
            try {
                return new Stamp(Files.size(file), (FileTime) Files.getAttribute(file, "unix:ctime"));
            } catch (UnsupportedOperationException | IllegalArgumentException elsewhere) {
                return new Stamp(Files.size(file), Files.getLastModifiedTime(file));
            }
        }
    }

    /** A value in the folder. */
    private static final class Held {
        final long sizeBytes;
        /** The file's stamp when its hash was last verified. A file with another stamp is hashed again. */
        volatile Stamp verified;

        long claimedNanos;
        boolean damaged;

        Held(long sizeBytes, long claimedNanos, Stamp verified) {
            this.sizeBytes = sizeBytes;
            this.claimedNanos = claimedNanos;
            this.verified = verified;
        }
    }

    private final Path folder;
    private final BlobFiles files;
    private final Limits limits;
    private final LongSupplier clock;

    // Guarded by this.
    private final Map<String, Held> held = new HashMap<>();
    /** Disk space reserved for values that are being written. */
    private long reservedBytes;

    private long usedBytes;

    private ValueFolder(Path folder, Limits limits, LongSupplier clock) {
        this.folder = folder;
        this.files = new BlobFiles(folder);
        this.limits = limits;
        this.clock = clock;
    }

    /** Opens the folder. Values from before the start count as claimed now, because this node does not know yet which ones log entries name. */
    static ValueFolder open(Path folder, Limits limits, LongSupplier clock) throws IOException {
        Files.createDirectories(folder);
        var opened = new ValueFolder(folder, limits, clock);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(BlobFiles.TEMPORARY)) Files.deleteIfExists(file);
                else if (Sha256.isName(name))
                    opened.hold(name, new Held(Files.size(file), clock.getAsLong(), Stamp.UNKNOWN));
            }
        }
        return opened;
    }

    /** Finds a copy for another node, which verifies the bytes itself. */
    synchronized Optional<Blob> find(String sha256) {
        Held there = held.get(sha256);
        return there == null || there.damaged
                ? Optional.empty()
                : Optional.of(new Blob.InFile(files.path(sha256), there.sizeBytes));
    }

    /** The time of the last claim of each undamaged copy, by hash. */
    synchronized Map<String, Long> claimedNanos() {
        var claimed = new HashMap<String, Long>();
        held.forEach((sha256, there) -> {
            if (!there.damaged) claimed.put(sha256, there.claimedNanos);
        });
        return claimed;
    }

    private synchronized void hold(String sha256, Held copy) {
        Held replaced = held.put(sha256, copy);
        usedBytes += copy.sizeBytes - (replaced == null ? 0 : replaced.sizeBytes);
    }

    private synchronized void forget(String sha256, Held copy) {
        if (held.remove(sha256, copy)) usedBytes -= copy.sizeBytes;
    }

    synchronized long roomBytes() {
        long onDisk = folder.toFile().getUsableSpace() - limits.minFreeBytes();
        return Math.max(0, Math.min(limits.capacityBytes() - usedBytes, onDisk) - reservedBytes);
    }

    /** Claims the value and returns true if the folder has an undamaged copy. Reads the file if it may have changed since it was last verified. */
    boolean claim(DurableValue value) throws IOException {
        Held there;
        synchronized (this) {
            there = held.get(value.sha256());
            if (there == null || there.damaged) return false;
            there.claimedNanos = clock.getAsLong();
        }
        try {
            Stamp now = Stamp.of(files.path(value.sha256()));
            if (now.equals(there.verified)) return true;
            boolean whole = files.isWhole(value.sha256());
            there.verified = now;
            synchronized (this) {
                there.damaged = !whole;
            }
            return whole;
        } catch (NoSuchFileException removedByHand) {
            forget(value.sha256(), there);
            return false;
        }
    }

    /** Lets the copy's last claim count as this old. */
    synchronized void backdateClaim(String sha256, long ageNanos) {
        Held there = held.get(sha256);
        if (there != null) there.claimedNanos = clock.getAsLong() - ageNanos;
    }

    /** Stores the value, replacing a damaged copy. Returns when the hash is verified and the file is forced to disk. */
    void write(DurableValue value, BlobFiles.Writer content) throws IOException {
        reserve(value);
        try {
            files.write(value.sha256(), value.sizeBytes(), content);
            var written = new Held(value.sizeBytes(), clock.getAsLong(), Stamp.of(files.path(value.sha256())));
            hold(value.sha256(), written);
        } catch (IOException e) {
            if (freeBytes() < limits.minFreeBytes())
                throw noSpace(freeBytes()); // other programs have filled the disk meanwhile
            throw e;
        } finally {
            synchronized (this) {
                reservedBytes -= value.sizeBytes();
            }
        }
    }

    private synchronized void reserve(DurableValue value) throws IOException {
        long used = usedBytes + reservedBytes;
        if (used + value.sizeBytes() > limits.capacityBytes())
            throw new NoRoomException(
                    "%,d of its %,d bytes for durable values are used. Raise durable.capacity on that node, or remove deployments"
                            .formatted(used, limits.capacityBytes()));
        long free = freeBytes() - reservedBytes;
        if (free - value.sizeBytes() < limits.minFreeBytes()) throw noSpace(free);
        reservedBytes += value.sizeBytes();
    }

    private long freeBytes() throws IOException {
        return Files.getFileStore(folder).getUsableSpace();
    }

    private NoRoomException noSpace(long free) {
        return new NoRoomException(
                "its disk has %,d bytes free, of which durable.min-free keeps %,d for the control log. Free space under %s"
                        .formatted(free, limits.minFreeBytes(), folder));
    }

    /** Deletes a copy, unless it was claimed after {@code claimedNanos}. Processes that have mapped the file can still read it. */
    synchronized void delete(String sha256, long claimedNanos) throws IOException {
        Held there = held.get(sha256);
        if (there == null || there.claimedNanos != claimedNanos) return;
        forget(sha256, there);
        Files.deleteIfExists(files.path(sha256));
    }
}
