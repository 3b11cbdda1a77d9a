package io.mobula.store.spill;

import io.mobula.api.resource.Bytes;
import io.mobula.core.store.FolderRotation;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;

/**
 * Writes objects to files on disk, in one or several folders, and reads them back.
 *
 * <p>Thread safety: call {@link #write}, {@link #deleteReleased} and {@link #close} from one thread, the other methods from any.
 *
 * <p>Failure: a folder that is full, read-only or missing is logged once and tried again later. A write fails only if no folder accepts the file.
 *
 * <p>Files are not forced to disk, because they are useless after the process has ended.
 */
public final class SpillFiles {
    private static final Logger LOG = LazyLogger.of(SpillFiles.class);

    private final SpillSettings settings;
    private final SpillQuota quota;
    private final List<SpillFolder> folders;
    private final FolderRotation rotation;
    private final ConcurrentLinkedQueue<SpillFile> released = new ConcurrentLinkedQueue<>();
    private final LongAdder readBack = new LongAdder();
    private long lastNumber;
    private boolean saidFull;

    // Guarded by this.
    private long liveBytes;
    private long fileBytes;
    private int files;
    private long written;

    public SpillFiles(SpillSettings settings) {
        this(settings, SpillQuota.NONE);
    }

    /** Opens the folders and deletes the files that an earlier process of the same owner left there. */
    public SpillFiles(SpillSettings settings, SpillQuota quota) {
        this(
                settings,
                quota,
                settings.folders().stream()
                        .map(folder -> new SpillFolder(folder.resolve("mobula-" + settings.owner()), settings.disk()))
                        .toList());
        long now = System.nanoTime();
        for (int i = 0; i < folders.size(); i++) room(i, now);
    }

    private SpillFiles(SpillSettings settings, SpillQuota quota, List<SpillFolder> folders) {
        this.settings = settings;
        this.quota = quota;
        this.folders = folders;
        this.rotation = new FolderRotation(folders.size(), settings.retry().toNanos());
    }

    /**
     * The files of a program, limited only by the disk. Their subfolder is made at the first write, and only this user can
     * read it. Deletes the subfolders that dead programs have left.
     */
    public static SpillFiles ofProgram(Path folder) {
        ProgramFolders.removeLeft(folder);
        var settings = SpillSettings.of(List.of(folder), "program", Bytes.of(Long.MAX_VALUE));
        return new SpillFiles(settings, SpillQuota.NONE, List.of(ProgramFolders.next(folder)));
    }

    /** Writes the objects into one new file. Returns their places in the same order. */
    public List<SpillRecord> write(List<MemorySegment> objects) throws SpillRefusedException {
        long bytes = objects.stream().mapToLong(MemorySegment::byteSize).sum();
        requireCapacity(bytes);
        Optional<String> refusal = quota.reserve(bytes);
        if (refusal.isPresent()) throw new SpillRefusedException(refusal.get());
        try {
            return writeToAnyFolder(bytes, objects);
        } catch (SpillRefusedException | RuntimeException | Error failed) {
            quota.release(bytes);
            throw failed;
        }
    }

    private List<SpillRecord> writeToAnyFolder(long bytes, List<MemorySegment> objects) throws SpillRefusedException {
        long now = System.nanoTime();
        long[] room = new long[folders.size()];
        for (int i = 0; i < room.length; i++) room[i] = room(i, now);
        for (OptionalInt next = rotation.next(room, bytes, now);
                next.isPresent();
                next = rotation.next(room, bytes, now)) {
            int folder = next.getAsInt();
            Path file = folders.get(folder).path.resolve(SpillFolder.PREFIX + ++lastNumber);
            try {
                List<SpillRecord> records = write(file, bytes, objects);
                worked(folder);
                return records;
            } catch (IOException | UnsupportedOperationException failed) {
                remove(file);
                refused(folder, now, failed);
                room[folder] = 0;
            }
        }
        throw new SpillRefusedException("no folder of mobula.store.spill.folders has room for " + (bytes >> 20)
                + " MiB more: " + settings.folders());
    }

    private void requireCapacity(long bytes) throws SpillRefusedException {
        long capacity = settings.capacity().count();
        synchronized (this) {
            if (bytes <= capacity - fileBytes) {
                saidFull = false;
                return;
            }
        }
        String what = "mobula.store.spill.capacity (" + settings.capacity() + ") is used up";
        if (!saidFull)
            LOG.warn(
                    "Objects are not written to disk any more: {}. Raise it, or drop refs that are no longer needed",
                    what);
        saidFull = true;
        throw new SpillRefusedException(what);
    }

    /** Free space in a folder; 0 if the folder cannot be used. */
    private long room(int folder, long now) {
        try {
            folders.get(folder).open();
            return folders.get(folder).roomBytes();
        } catch (IOException | UnsupportedOperationException failed) {
            refused(folder, now, failed);
            return 0;
        }
    }

    private void refused(int folder, long now, Exception why) {
        if (rotation.refused(folder, now))
            LOG.warn(
                    "Cannot write objects to {}: {}. Trying again every {} s. Make the folder writable, free its"
                            + " disk, or remove it from mobula.store.spill.folders",
                    folders.get(folder).path,
                    why.toString(),
                    settings.retry().toSeconds());
    }

    private void worked(int folder) {
        if (rotation.worked(folder)) LOG.info("Objects can be written to {} again", folders.get(folder).path);
    }

    private List<SpillRecord> write(Path path, long bytes, List<MemorySegment> objects) throws IOException {
        var records = new ArrayList<SpillRecord>(objects.size());
        var file = new SpillFile(path, bytes, objects.size());
        try (FileChannel channel = settings.disk().create(path)) {
            long at = 0;
            for (MemorySegment object : objects) {
                records.add(new SpillRecord(file, at, object.byteSize(), ChecksummedBlocks.write(channel, object)));
                at += object.byteSize();
            }
        }
        synchronized (this) {
            liveBytes += bytes;
            fileBytes += bytes;
            written += bytes;
            files++;
        }
        return records;
    }

    /** Reads and verifies a whole object. Returns {@code into}. */
    public MemorySegment read(SpillRecord record, MemorySegment into) throws IOException {
        reading(record, channel -> {
            for (int i = 0; i < record.checksums.length; i++)
                ChecksummedBlocks.read(channel, record, i, ChecksummedBlocks.block(into, i));
        });
        readBack.add(record.sizeBytes);
        return into;
    }

    /**
     * Verifies a whole object and maps it from its file, read-only. This uses only memory that the system can reclaim. The mapping stays valid until it is garbage-collected, even if the file is
     * deleted.
     */
    public MemorySegment map(SpillRecord record) throws IOException {
        var block = MemorySegment.ofArray(new byte[ChecksummedBlocks.BLOCK_BYTES]);
        reading(record, channel -> {
            for (int i = 0; i < record.checksums.length; i++) {
                long left = record.sizeBytes - (long) i * ChecksummedBlocks.BLOCK_BYTES;
                ChecksummedBlocks.read(
                        channel, record, i, block.asSlice(0, Math.min(left, ChecksummedBlocks.BLOCK_BYTES)));
            }
        });
        readBack.add(record.sizeBytes);
        try (FileChannel channel = open(record)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, record.offset, record.sizeBytes, Arena.ofAuto());
        }
    }

    /** Reads a part of an object until the buffer is full, and returns the buffer. Reads and verifies all blocks that the part touches. */
    public ByteBuffer read(SpillRecord record, long offset, ByteBuffer into) throws IOException {
        long end = offset + into.remaining();
        readBack.add(into.remaining());
        reading(record, channel -> {
            for (int i = (int) (offset / ChecksummedBlocks.BLOCK_BYTES); i < ChecksummedBlocks.blocks(end); i++) {
                long from = (long) i * ChecksummedBlocks.BLOCK_BYTES;
                long to = Math.min(from + ChecksummedBlocks.BLOCK_BYTES, record.sizeBytes);
                MemorySegment block = MemorySegment.ofArray(new byte[(int) (to - from)]);
                ChecksummedBlocks.read(channel, record, i, block);
                long first = Math.max(from, offset);
                into.put(block.asSlice(first - from, Math.min(to, end) - first).asByteBuffer());
            }
        });
        return into;
    }

    @FunctionalInterface
    private interface Reading {
        void from(FileChannel channel) throws IOException;
    }

    private void reading(SpillRecord record, Reading how) throws IOException {
        try (FileChannel channel =
                open(record)) { // an error here, such as too many open files, does not mean that the object is lost
            try {
                how.from(channel);
            } catch (ClosedByInterruptException | SpillLostException e) {
                throw e;
            } catch (IOException e) {
                throw new SpillLostException(record.path(), "cannot be read: " + e.getMessage(), e);
            }
        }
    }

    private FileChannel open(SpillRecord record) throws IOException {
        try {
            return settings.disk().open(record.path());
        } catch (NoSuchFileException e) {
            throw new SpillLostException(record.path(), "does not exist any more", e);
        }
    }

    /** Frees an object. Its file is deleted later, by {@link #deleteReleased}, when it has no other object. */
    public void release(SpillRecord record) {
        synchronized (this) {
            liveBytes -= record.sizeBytes;
            if (--record.file.live > 0) return;
        }
        released.add(record.file);
    }

    /** True if there are files to delete. */
    public boolean hasReleased() {
        return !released.isEmpty();
    }

    public void deleteReleased() {
        for (SpillFile file = released.poll(); file != null; file = released.poll()) {
            remove(file.path);
            quota.release(file.sizeBytes);
            synchronized (this) {
                fileBytes -= file.sizeBytes;
                files--;
            }
        }
    }

    private void remove(Path file) {
        try {
            settings.disk().delete(file);
        } catch (IOException e) {
            LOG.warn("Could not delete {}: {}. The next start of this node tries again", file, e.toString());
        }
    }

    public synchronized SpillStats stats() {
        return new SpillStats(liveBytes, fileBytes, files, settings.capacity().count(), written, readBack.sum());
    }

    public void close() {
        for (SpillFolder folder : folders) {
            try {
                folder.close();
            } catch (IOException e) {
                LOG.warn("Could not empty {}: {}. The next start of this node tries again", folder.path, e.toString());
            }
        }
    }
}
