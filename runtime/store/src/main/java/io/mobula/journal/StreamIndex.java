package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The streams of a journal, with the positions of their items. It is the sum of all frames. Not thread-safe. */
final class StreamIndex {
    static final int PAGE_BYTES = Journal.PAGE_BYTES;
    static final int PAGE_ITEMS = Journal.PAGE_ITEMS;
    /** The most streams that one search for changes examines. Commits wait meanwhile. */
    private static final int MOST_EXAMINED = 20_000;
    /** A prefix gets a {@link VersionOrder} when a search has examined this many of its streams. */
    private static final int MIN_ORDERED_STREAMS = 1_000;
    /** Each change of a stream is compared with the prefixes of all orders. */
    private static final int MAX_ORDERS = 32;

    /** Most bytes that an item takes on disk beside its contents and its stream's name. */
    private static final int ITEM_OVERHEAD_BYTES = 48;

    private static final byte[] NO_HEADER = {};
    private static final long[] NO_RECORDS = {};

    /** Stands for a missing position. No item has this position, because segments are numbered from 1. */
    static final long NOWHERE = 0;

    private static final class Entry {
        long version;
        byte[] header = NO_HEADER;
        long headerPosition;
        /**
         * The position of each record. Has gaps while the segments are read, because copied records come after newer
         * ones.
         */
        long[] recordPositions = NO_RECORDS;

        int records;
        /** Null if the stream keeps no file. */
        @Nullable
        FilePositions filePositions;

        long sizeBytes;
        long diskBytes;

        Journal.Stream describe(String name) {
            return new Journal.Stream(name, version, header, records, sizeBytes);
        }
    }

    /** A kept file. All streams that keep it share its object. */
    private static final class Kept {
        final SavedValue.File file;
        int streams;

        Kept(SavedValue.File file) {
            this.file = file;
        }
    }

    private final NavigableMap<String, Entry> streams = new TreeMap<>();
    private final Map<String, VersionOrder> orders = new HashMap<>();
    private final NavigableMap<SavedValue.File, Kept> keptFiles = new TreeMap<>((one, other) -> {
        int byHash = one.sha256().compareTo(other.sha256());
        return byHash != 0 ? byHash : Long.compare(one.sizeBytes(), other.sizeBytes());
    });

    /** Starts at a random number, so that two indexes have different stamps. */
    private long releaseStamp = ThreadLocalRandom.current().nextLong();

    /** The next result of {@link #takeKeptChanges}. Null if nobody tracks the kept files. */
    private @Nullable Map<SavedValue.File, Boolean> keptChanges;

    private long liveBytes;
    private final ProjectSizes sizes = new ProjectSizes();

    void apply(String name, long version, Item item, long position) {
        Entry entry = streams.computeIfAbsent(name, _ -> new Entry());
        if (entry.version != version && !orders.isEmpty()) reorder(name, entry.version, version);
        entry.version = version;
        switch (item) {
            case Item.Header(byte[] bytes) -> {
                if (entry.headerPosition == NOWHERE) grow(name, entry, overhead(name));
                grow(name, entry, bytes.length - entry.header.length);
                entry.header = bytes;
                entry.headerPosition = position;
            }
            case Item.RecordAt(int index, byte[] bytes) -> {
                if (index >= entry.recordPositions.length)
                    entry.recordPositions = Arrays.copyOf(entry.recordPositions, index + index / 2 + 2);
                if (entry.recordPositions[index] == NOWHERE) {
                    entry.sizeBytes += bytes.length;
                    grow(name, entry, overhead(name) + bytes.length);
                }
                entry.recordPositions[index] = position;
                entry.records = Math.max(entry.records, index + 1);
            }
            case Item.KeptFile(SavedValue.File file) -> {
                if (entry.filePositions == null) entry.filePositions = new FilePositions();
                Kept kept = keptFiles.computeIfAbsent(file, Kept::new);
                if (entry.filePositions.put(kept.file, position)) {
                    sizes.keep(name, kept.file, 1, kept.streams);
                    if (++kept.streams == 1) keptChanged(file, true);
                    entry.sizeBytes += file.sizeBytes();
                    grow(name, entry, overhead(name) + file.sha256().length());
                }
            }
            case Item.Deletion() -> {
                streams.remove(name);
                liveBytes -= entry.diskBytes;
                sizes.add(name, -entry.diskBytes);
                if (entry.filePositions != null) entry.filePositions.forEach(file -> release(name, file));
            }
        }
    }

    private void reorder(String name, long from, long to) {
        orders.forEach((prefix, order) -> {
            if (name.startsWith(prefix)) order.move(name, from, to);
        });
    }

    private void release(String name, SavedValue.File file) {
        sizes.keep(name, file, -1, keptFiles.get(file).streams);
        if (keptFiles.computeIfPresent(file, (_, kept) -> --kept.streams == 0 ? null : kept) == null)
            keptChanged(file, false);
    }

    private void keptChanged(SavedValue.File file, boolean kept) {
        if (!kept) releaseStamp++;
        // Two changes of a file cancel each other, so the map stays bounded if nobody takes it any more.
        if (keptChanges != null && keptChanges.remove(file) == null) keptChanges.put(file, kept);
    }

    private static int overhead(String name) {
        return ITEM_OVERHEAD_BYTES + name.getBytes(StandardCharsets.UTF_8).length;
    }

    private void grow(String name, Entry entry, int bytes) {
        sizes.add(name, bytes);
        entry.diskBytes += bytes;
        liveBytes += bytes;
    }

    /** Whether the item at this position was neither replaced, copied nor deleted. */
    boolean isLive(String name, Item item, long position) {
        Entry entry = streams.get(name);
        return entry != null
                && switch (item) {
                    case Item.Header _ -> entry.headerPosition == position;
                    case Item.RecordAt at ->
                        at.index() < entry.records && entry.recordPositions[at.index()] == position;
                    case Item.KeptFile kept ->
                        entry.filePositions != null && entry.filePositions.get(kept.file()) == position;
                    case Item.Deletion _ -> false;
                };
    }

    /** An upper bound of the disk space that copies of all live items would take. */
    long liveBytes() {
        return liveBytes;
    }

    long storedBytes() {
        return sizes.total();
    }

    long storedBytes(ProjectName project) {
        return sizes.of(project);
    }

    boolean keeps(ProjectName project, SavedValue.File file) {
        Kept kept = keptFiles.get(file);
        return kept != null && sizes.streams(Optional.of(project), file, kept.streams) > 0;
    }

    long version(String name) {
        Entry entry = streams.get(name);
        return entry == null ? Journal.ABSENT : entry.version;
    }

    Optional<Journal.Stream> find(String name) {
        return Optional.ofNullable(streams.get(name)).map(entry -> entry.describe(name));
    }

    boolean hasStreams(String prefix) {
        String first = streams.ceilingKey(prefix);
        return first != null && first.startsWith(prefix);
    }

    List<Journal.Stream> list(String prefix, String after) {
        var page = new ArrayList<Journal.Stream>();
        int bytes = 0;
        for (Map.Entry<String, Entry> next : tail(prefix, after).entrySet()) {
            if (!next.getKey().startsWith(prefix) || page.size() == PAGE_ITEMS || bytes >= PAGE_BYTES) break;
            page.add(next.getValue().describe(next.getKey()));
            bytes += next.getKey().length() + next.getValue().header.length;
        }
        return page;
    }

    Journal.Changes changes(String prefix, String after, long transaction, long lastTransaction) {
        VersionOrder order = after.isEmpty() ? orders.get(prefix) : null;
        if (order != null) {
            Optional<List<Journal.Stream>> few =
                    order.changedAfter(transaction, PAGE_ITEMS).flatMap(this::asOnePage);
            if (few.isPresent()) return new Journal.Changes(few.get(), order.size(), Optional.empty(), lastTransaction);
        }
        Journal.Changes found = examine(prefix, after, transaction, lastTransaction);
        if (found.streams() >= MIN_ORDERED_STREAMS && orders.size() < MAX_ORDERS)
            orders.computeIfAbsent(prefix, this::order);
        return found;
    }

    private Optional<List<Journal.Stream>> asOnePage(List<String> names) {
        List<Journal.Stream> page =
                names.stream().flatMap(name -> find(name).stream()).toList();
        long bytes = page.stream()
                .mapToLong(stream -> stream.name().length() + stream.header().length)
                .sum();
        return bytes < PAGE_BYTES ? Optional.of(page) : Optional.empty();
    }

    private VersionOrder order(String prefix) {
        var order = new VersionOrder();
        for (Map.Entry<String, Entry> next : tail(prefix, "").entrySet()) {
            if (!next.getKey().startsWith(prefix)) break;
            order.move(next.getKey(), Journal.ABSENT, next.getValue().version);
        }
        return order;
    }

    private Journal.Changes examine(String prefix, String after, long transaction, long lastTransaction) {
        var changed = new ArrayList<Journal.Stream>();
        int examined = 0;
        int bytes = 0;
        for (Map.Entry<String, Entry> next : tail(prefix, after).entrySet()) {
            if (!next.getKey().startsWith(prefix)) break;
            if (next.getValue().version > transaction) {
                changed.add(next.getValue().describe(next.getKey()));
                bytes += next.getKey().length() + next.getValue().header.length;
            }
            if (++examined == MOST_EXAMINED || changed.size() == PAGE_ITEMS || bytes >= PAGE_BYTES)
                return new Journal.Changes(changed, examined, Optional.of(next.getKey()), lastTransaction);
        }
        return new Journal.Changes(changed, examined, Optional.empty(), lastTransaction);
    }

    private Map<String, Entry> tail(String prefix, String after) {
        return after.compareTo(prefix) < 0 ? streams.tailMap(prefix, true) : streams.tailMap(after, false);
    }

    /** The positions of at most {@link #PAGE_ITEMS} records. */
    long[] recordPositions(String name, long from) {
        Entry entry = streams.get(name);
        if (entry == null || from >= entry.records) return NO_RECORDS;
        return Arrays.copyOfRange(entry.recordPositions, (int) from, (int) Math.min(entry.records, from + PAGE_ITEMS));
    }

    /** A number that changes whenever a file is no longer kept. */
    long releaseStamp() {
        return releaseStamp;
    }

    static long fingerprint(Stream<SavedValue.File> files) {
        return files.mapToLong(StreamIndex::fingerprint).sum();
    }

    /** A 64-bit hash that is the same in every process. */
    private static long fingerprint(SavedValue.File file) {
        long hash = file.sizeBytes();
        for (int i = 0; i < file.sha256().length(); i++)
            hash = Long.rotateLeft(hash * 0x9e3779b97f4a7c15L, 29)
                    + file.sha256().charAt(i);
        hash *= 0x9e3779b97f4a7c15L;
        return (hash ^ (hash >>> 32)) * 0x9e3779b97f4a7c15L;
    }

    List<SavedValue.File> keptFilesAmong(List<String> hashes) {
        var kept = new ArrayList<SavedValue.File>();
        for (String sha256 : hashes) {
            SavedValue.File file = keptFiles.ceilingKey(new SavedValue.File(sha256, Long.MIN_VALUE));
            if (file != null && file.sha256().equals(sha256)) kept.add(file);
        }
        return kept;
    }

    /** Returns all kept files, and records their changes from now on. */
    List<SavedValue.File> trackKeptFiles() {
        keptChanges = new HashMap<>();
        return new ArrayList<>(keptFiles.keySet());
    }

    /** The files that were added (true) or released (false) since this method or {@link #trackKeptFiles} was last called. */
    Map<SavedValue.File, Boolean> takeKeptChanges() {
        Map<SavedValue.File, Boolean> taken = keptChanges == null ? Map.of() : keptChanges;
        keptChanges = new HashMap<>();
        return taken;
    }

    Set<SavedValue.File> keptFiles() {
        return new HashSet<>(keptFiles.keySet());
    }
}
