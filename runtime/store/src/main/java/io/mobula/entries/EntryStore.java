package io.mobula.entries;

import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Entries sorted by name, in layers: the recent changes in memory, and the older ones in files, which are merged in the
 * background.
 *
 * <p>Thread safety: any thread. Only one image may be unfinished at a time.
 *
 * <p>Cost: a read searches each layer, of which there are O(log size).
 */
public final class EntryStore implements AutoCloseable {
    static final Executor NEW_THREAD = merge -> Threads.daemon("mobula-merge").start(merge);

    private static final Logger LOG = LazyLogger.of(EntryStore.class);
    private static final byte[] FIRST = {};

    private final LayerFiles files;
    private final Executor merges;

    /** The newest first: the layer that takes changes, those that wait to be written, and the files. Replaced under the lock. */
    private volatile List<Layer> layers;

    private final Set<Layer> merging = new HashSet<>();
    private volatile boolean closed;

    /** Failure: {@code ObjectLostException} if no node has one of the files. */
    public EntryStore(Image image, DurableValues values) {
        this(image, values, NEW_THREAD);
    }

    EntryStore(Image image, DurableValues values, Executor merges) {
        this.files = new LayerFiles(values);
        this.merges = merges;
        var recent = new MemoryLayer();
        image.recent().forEach(recent::put);
        this.layers = Stream.<Layer>concat(
                        Stream.of(recent), image.files().stream().map(files::open))
                .toList();
    }

    public byte @Nullable [] get(byte[] name) {
        return get(name, layers);
    }

    private static byte @Nullable [] get(byte[] name, List<Layer> layers) {
        for (Layer layer : layers) {
            Entry entry = layer.find(name);
            if (entry != null) return entry.value();
        }
        return null;
    }

    /** The entries whose names have the prefix, read one by one. They may or may not show changes that are made meanwhile. */
    public Stream<Entry> withPrefix(byte[] prefix) {
        return withPrefix(prefix, prefix);
    }

    /** @param from the first name, or a name before it that has the prefix */
    public Stream<Entry> withPrefix(byte[] prefix, byte[] from) {
        return MergedEntries.from(from, layers)
                .takeWhile(entry -> entry.startsWith(prefix))
                .filter(entry -> entry.value() != null);
    }

    public synchronized void apply(Changes changes) {
        List<Layer> older = layers.subList(1, layers.size());
        for (Entry entry : changes) {
            if (entry.value() == null && get(entry.name(), older) == null) recent().drop(entry.name());
            else recent().put(entry);
        }
    }

    private MemoryLayer recent() {
        return (MemoryLayer) layers.getFirst();
    }

    /**
     * Fixes an image of the present entries, without blocking.
     *
     * @param maxRecentBytes if the recent changes take more, they become a file
     * @return writes that file and returns the image. It blocks, and throws {@code ObjectStoreFullException} without room
     */
    public synchronized Supplier<Image> beginImage(long maxRecentBytes) {
        if (recent().sizeBytes() > maxRecentBytes)
            layers =
                    Stream.concat(Stream.of(new MemoryLayer()), layers.stream()).toList();
        Changes recent = recent().copy();
        return () -> finishImage(recent);
    }

    private Image finishImage(Changes recent) {
        sortedFiles().forEach(files::renew);
        List<Layer> all = layers;
        for (Layer layer : all.subList(1, all.size()).reversed())
            if (layer instanceof MemoryLayer) replace(List.of(layer), write(List.of(layer)));
        return new Image(files(), recent);
    }

    /** Call it when a log names the files of the image. It blocks unless {@link #areNamed} is true. */
    public void named(List<DurableValue> ofImage) {
        files.named(ofImage);
    }

    public boolean areNamed(List<DurableValue> ofImage) {
        return files.areAllNamed(ofImage);
    }

    /** The files that the next image will have, unless it needs a new one. */
    List<DurableValue> files() {
        return sortedFiles().stream().map(SortedFile::value).toList();
    }

    private List<SortedFile> sortedFiles() {
        var found = new ArrayList<SortedFile>();
        for (Layer layer : layers) if (layer instanceof SortedFile file) found.add(file);
        return found;
    }

    /** Removals are left out if there is no older layer whose values they could hide. */
    private SortedFile write(List<? extends Layer> neighbours) {
        boolean hasOldest = neighbours.contains(layers.getLast());
        return files.save(MergedEntries.from(FIRST, neighbours).filter(entry -> {
            if (closed) throw new IllegalStateException("The actor has ended");
            return entry.value() != null || !hasOldest;
        }));
    }

    private synchronized void replace(List<? extends Layer> neighbours, SortedFile by) {
        var next = new ArrayList<>(layers);
        next.add(next.indexOf(neighbours.getFirst()), by);
        next.removeAll(neighbours);
        files.added(by);
        layers = List.copyOf(next);
        // A long merge of old files does not hold up that of newer ones.
        List<SortedFile> free = sortedFiles().stream()
                .takeWhile(file -> !merging.contains(file))
                .toList();
        List<SortedFile> chosen = free.subList(
                0, MergeRule.count(free.stream().map(SortedFile::sizeBytes).toList()));
        if (chosen.isEmpty()) return;
        merging.addAll(chosen);
        merges.execute(() -> {
            try {
                merge(chosen);
            } catch (RuntimeException failure) {
                if (!closed)
                    LOG.warn("Files with the state of an actor could not be merged. They stay as they are", failure);
            }
        });
    }

    /** Throws {@code ObjectStoreFullException} if an image would now fail for lack of room. Blocks. */
    public void requireRoomForImage() {
        files.requireRoom(EntryLog.MAX_LOGGED_BYTES);
    }

    /** Replaces all files by one without their hidden values. Blocks, and throws {@code ObjectStoreFullException} without room. */
    public void mergeAll() throws InterruptedException {
        LayerFiles.deleteAbandonedDrafts();
        List<SortedFile> all;
        synchronized (this) {
            while (!merging.isEmpty()) wait();
            all = sortedFiles();
            if (all.size() < 2) return;
            merging.addAll(all);
        }
        merge(all);
    }

    private void merge(List<SortedFile> chosen) {
        try {
            replace(chosen, write(chosen));
        } finally {
            synchronized (this) {
                chosen.forEach(merging::remove);
                notifyAll();
            }
        }
    }

    /** Ends the merges. */
    @Override
    public void close() {
        closed = true;
    }
}
