package io.mobula.journal;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.HeadFile.Head;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The segments of one folder and their index.
 *
 * <p>Thread safety: any thread may read and {@link #catchUp}. Only the <em>writer</em> calls the other methods: one
 * thread among all processes at a time. It forces commits outside the monitor, so readers do not wait for them.
 */
final class SegmentStore implements Closeable {
    static final int SEGMENT_BYTES = 16 << 20;

    private static final byte[] SEAL = {};
    private static final long RECENT_NANOS = 1_000_000;

    /** When frames are forced to disk. */
    enum Forcing {
        EVERY_FRAME,
        /** For a store whose latest transactions are safe in another log. */
        SEALED_SEGMENTS
    }

    private final Path folder;
    private final int segmentBytes;
    private final Forcing forcing;
    private final HeadFile headFile;
    private final Watches watches = new Watches();

    // Guarded by this.
    private final NavigableMap<Integer, Segment> segments = new TreeMap<>();
    /** The sizes of the sealed segments, by number. */
    private final Map<Integer, Integer> sealedSizes = new HashMap<>();

    private long sealedBytes;
    private StreamIndex index = new StreamIndex();
    /** The position after the last frame that the index includes. */
    private long end;

    private long lastTransaction;
    private boolean closed;
    /** The time at which {@link #catchUp} last began. */
    private volatile long caughtUpNanos = System.nanoTime() - RECENT_NANOS;

    /** The position up to which this process has copied live items. Used by the writer alone. */
    private long reclaimedUpTo;

    private SegmentStore(Path folder, int segmentBytes, Forcing forcing) throws IOException {
        this.folder = folder;
        this.segmentBytes = segmentBytes;
        this.forcing = forcing;
        this.headFile = new HeadFile(folder);
    }

    /** Reads the acknowledged frames, which needs no lock. The writer must call {@link #recover} next. */
    static SegmentStore open(Path folder, int segmentBytes, Forcing forcing) throws IOException {
        var store = new SegmentStore(folder, segmentBytes, forcing);
        try {
            if (store.headFile.read().isPresent()) store.catchUp();
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Begins a journal in an empty folder, or clears up after a crash or a power failure. */
    synchronized void recover() throws IOException {
        List<Integer> numbers = Segment.numbersIn(folder);
        if (headFile.read().isEmpty()) {
            if (numbers.isEmpty()) Segment.create(folder, 1, 0);
            int first = numbers.isEmpty() ? 1 : numbers.getFirst();
            headFile.write(new Head(first, Segment.start(first)));
        }
        catchUp();
        recoverTail();
        for (int number : numbers) if (number < segments.firstKey()) Files.deleteIfExists(Segment.path(folder, number));
    }

    /** Reads all that earlier writers have left. A process calls this each time that it becomes the writer. */
    synchronized void takeOver() throws IOException {
        catchUp();
        if (active().frameLength(Segment.offsetOf(end)) != 0) recoverTail();
    }

    /** Accepts the whole frames after the head's end, and drops a torn one. */
    private void recoverTail() throws IOException {
        active().force(); // a killed writer may have left a frame that is only in the page cache
        while (true) {
            Optional<byte[]> frame = active().findFrame(Segment.offsetOf(end));
            if (frame.isEmpty()) break;
            apply(frame.get());
            if (frame.get().length == 0) active().force();
        }
        // Only the last write can be torn.
        int offset = Segment.offsetOf(end);
        int next = offset + active().frameLength(offset);
        if ((next > offset && active().findFrame(next).isPresent())
                || Segment.path(folder, Segment.numberOf(end) + 1).toFile().length() > Segment.HEADER_BYTES)
            throw active().damagedAt(offset);
        active().truncate(offset);
        headFile.write(head());
    }

    /** Reads the frames that other processes have acknowledged. */
    synchronized void catchUp() throws IOException {
        requireOpen();
        long startNanos = System.nanoTime();
        while (true) {
            Head head = headFile.readWhole();
            try {
                readUpTo(head);
                caughtUpNanos = startNanos;
                return;
            } catch (ObjectLostException e) {
                // A segment may be missing because another process has just reclaimed it.
                if (headFile.readWhole().firstSegment() == head.firstSegment()) throw e;
            }
        }
    }

    /** Whether this store has all frames that other processes acknowledged until a millisecond ago. */
    boolean isRecent() {
        return System.nanoTime() - caughtUpNanos < RECENT_NANOS;
    }

    private void readUpTo(Head head) throws IOException {
        if (Segment.numberOf(end) + 1 < head.firstSegment() || segments.isEmpty()) {
            // Segments that this process has never read are gone.
            moveToSegment(head.firstSegment());
            index = new StreamIndex();
            watches.markAllChanged();
        }
        while (end < head.end()) apply(active().frame(Segment.offsetOf(end)));
        closeBefore(head.firstSegment());
    }

    private void moveToSegment(int number) throws IOException {
        Segment segment;
        try {
            segment = Segment.open(folder, number);
        } catch (FileNotFoundException e) {
            if (Files.exists(Segment.path(folder, number))) throw e;
            throw JournalErrors.damaged(Segment.path(folder, number), "is missing");
        }
        try {
            lastTransaction = segment.readHeader();
        } catch (IOException | RuntimeException e) {
            segment.close();
            throw e;
        }
        segments.put(number, segment);
        end = Segment.start(number);
    }

    private void closeBefore(int number) throws IOException {
        while (!segments.isEmpty() && segments.firstKey() < number) {
            sealedBytes -= Objects.requireNonNullElse(sealedSizes.remove(segments.firstKey()), 0);
            segments.pollFirstEntry().getValue().close();
        }
    }

    /** Adds the frame at {@link #end} to the index. */
    private void apply(byte[] frame) throws IOException {
        long position = end;
        if (frame.length == 0) {
            active().closeOutput();
            moveToSegment(Segment.numberOf(position) + 1);
            sealedSizes.put(Segment.numberOf(position), Segment.offsetOf(position));
            sealedBytes += Segment.offsetOf(position);
            return;
        }
        long last = Frame.lastTransaction(frame);
        Frame.read(frame, position, (stream, version, item, at) -> {
            index.apply(stream, version, item, at);
            watches.markChanged(stream, version, last);
        });
        lastTransaction = last;
        end = position + Segment.FRAME_PREFIX_BYTES + frame.length;
    }

    synchronized Segment oldest() {
        return segments.firstEntry().getValue();
    }

    synchronized Segment active() {
        return segments.lastEntry().getValue();
    }

    private synchronized Head head() {
        return new Head(segments.firstKey(), end);
    }

    int firstSegment() {
        return head().firstSegment();
    }

    synchronized long lastTransaction() {
        return lastTransaction;
    }

    /** Writes the transactions as one frame, and returns the answer to each. */
    List<OptionalLong> commit(List<Transaction> transactions) throws IOException {
        return commit(transactions, false);
    }

    List<OptionalLong> commit(List<Transaction> transactions, boolean areOld) throws IOException {
        var answers = new ArrayList<OptionalLong>(transactions.size());
        CommitPlan plan;
        synchronized (this) {
            plan = new CommitPlan(index, lastTransaction, areOld);
            for (Transaction transaction : transactions) answers.add(plan.add(transaction));
        }
        if (answers.stream().anyMatch(OptionalLong::isPresent)) append(plan.finish());
        return answers;
    }

    private void append(byte[] frame) throws IOException {
        long position = head().end();
        if (Segment.offsetOf(position) >= segmentBytes) seal();
        write(frame);
    }

    void seal() throws IOException {
        Segment.create(folder, Segment.numberOf(head().end()) + 1, lastTransaction());
        write(SEAL);
    }

    /** Seals the active segment early if it is more than twice as large as all live items. Only sealed ones are reclaimed. */
    synchronized boolean sealIfMostlyDead() throws IOException {
        if (Segment.offsetOf(end) <= 2 * index.liveBytes()) return false;
        seal();
        return true;
    }

    private void write(byte[] frame) throws IOException {
        Segment segment = active();
        int offset = Segment.offsetOf(head().end());
        int after = offset + Segment.FRAME_PREFIX_BYTES + frame.length;
        try {
            segment.writeFrame(offset, frame);
            if (frame.length == 0) {
                segment.truncate(after);
                segment.force();
            } else if (forcing == Forcing.EVERY_FRAME) {
                segment.allocateAfter(after);
                segment.force();
            }
        } catch (IOException e) {
            segment.truncate(offset); // after a failed force, the frame may look whole without being on disk
            throw e;
        }
        synchronized (this) {
            apply(frame);
            headFile.write(head());
        }
    }

    /** Whether the sealed segments take more than this multiple of the space that the live items need. */
    synchronized boolean exceeds(double multiple) {
        return sealedBytes > multiple * index.liveBytes();
    }

    /**
     * Reads about this many bytes of the oldest segment, which must be sealed, and copies their live items to the end.
     * Deletes the segment when all of it is read. Deletions need no copy, because no older item exists.
     */
    void reclaim(int bytes) throws IOException {
        var copies = new Frame();
        int number = firstSegment();
        long from = Math.max(reclaimedUpTo, Segment.start(number));
        long position = from;
        boolean finished = false;
        while (!finished && position - from < bytes) {
            int length = copyLiveItems(position, copies);
            finished = length == 0;
            if (!finished) position += Segment.FRAME_PREFIX_BYTES + length;
        }
        if (!copies.isEmpty()) append(copies.finish(lastTransaction()));
        reclaimedUpTo = position;
        if (!finished) return;
        synchronized (this) {
            headFile.write(new Head(number + 1, end));
            closeBefore(number + 1);
        }
        headFile.force();
        Files.delete(Segment.path(folder, number));
    }

    /** Whether a segment from before the last {@link Erasure} is left. */
    synchronized boolean isErasing() {
        return oldest().beginsBefore(Erasure.lastTransaction(this));
    }

    /** Takes one step while the store {@link #isErasing}. */
    void erase(int bytes) throws IOException {
        if (active().beginsBefore(Erasure.lastTransaction(this))) seal();
        else reclaim(bytes);
    }

    /**
     * Adds the live items of one frame of the oldest segment to {@code copies}. Returns the length of the frame's
     * contents.
     */
    private synchronized int copyLiveItems(long framePosition, Frame copies) throws IOException {
        byte[] frame = oldest().frame(Segment.offsetOf(framePosition));
        boolean isOld = oldest().isOld();
        Frame.read(frame, framePosition, (stream, _, item, position) -> {
            if (index.isLive(stream, item, position))
                copies.add(stream, index.version(stream), isOld ? JournalMigration.migrate(stream, item) : item);
        });
        return frame.length;
    }

    synchronized Optional<Journal.Stream> find(String name) {
        return index.find(name);
    }

    /** The sum over all projects. */
    synchronized long storedBytes() {
        return index.storedBytes();
    }

    synchronized long storedBytes(ProjectName project) {
        return index.storedBytes(project);
    }

    synchronized boolean keeps(ProjectName project, SavedValue.File file) {
        return index.keeps(project, file);
    }

    synchronized boolean hasStreams(String prefix) {
        return index.hasStreams(prefix);
    }

    synchronized List<Journal.Stream> list(String prefix, String after) {
        return index.list(prefix, after);
    }

    synchronized Journal.Changes changes(String prefix, String after, long transaction) {
        return index.changes(prefix, after, transaction, lastTransaction);
    }

    synchronized List<byte[]> read(String name, long from) throws IOException {
        if (from < 0) throw JournalErrors.negativeIndex(from);
        requireOpen();
        var page = new ArrayList<byte[]>();
        int bytes = 0;
        for (long position : index.recordPositions(name, from)) {
            Segment segment = segments.get(Segment.numberOf(position));
            if (segment == null)
                throw JournalErrors.damaged(Segment.path(folder, segments.firstKey() - 1), "is missing");
            page.add(Frame.readRecord(segment, Segment.offsetOf(position), (int) from + page.size()));
            bytes += page.getLast().length;
            if (bytes >= StreamIndex.PAGE_BYTES) break;
        }
        return page;
    }

    synchronized Set<SavedValue.File> keptFiles() {
        return index.keptFiles();
    }

    synchronized List<SavedValue.File> keptFilesAmong(List<String> hashes) {
        return index.keptFilesAmong(hashes);
    }

    synchronized List<SavedValue.File> trackKeptFiles() {
        return index.trackKeptFiles();
    }

    synchronized Map<SavedValue.File, Boolean> takeKeptChanges() {
        return index.takeKeptChanges();
    }

    synchronized long releaseStamp() {
        return index.releaseStamp();
    }

    synchronized CompletableFuture<Void> changedIn(String folder, long transaction) {
        return closed ? CompletableFuture.completedFuture(null) : watches.addFolder(folder, transaction);
    }

    synchronized CompletableFuture<Void> changed(String name, long version) {
        return closed || index.version(name) != version
                ? CompletableFuture.completedFuture(null)
                : watches.add(name, version);
    }

    /** Completes the futures of {@link #changed} that are due. Any thread, without a lock. */
    void wakeWatchers() {
        watches.wake();
    }

    private void requireOpen() {
        if (closed) throw JournalErrors.closed();
    }

    @Override
    public void close() throws IOException {
        try (headFile) {
            synchronized (this) {
                closed = true;
                watches.markAllChanged();
                closeBefore(Integer.MAX_VALUE);
            }
        } finally {
            watches.wake();
        }
    }
}
