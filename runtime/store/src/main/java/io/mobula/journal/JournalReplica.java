package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.Transaction;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * One node's copy of a cluster's journal: the sum of the entries of a replicated log.
 *
 * <p>Its working folder need not survive a crash: each start builds it from a snapshot and the log. A snapshot shares
 * the sealed segments with the working folder through hard links, so its cost hardly grows with the journal.
 *
 * <p>Thread safety: any thread that is not interrupted. The monitor's owner is the writer of the store.
 */
public final class JournalReplica implements Closeable {
    /** The latest snapshot keeps the erased segments on the disk. After so many, erasing waits for the next snapshot. */
    private static final int MAX_ERASED_PER_SNAPSHOT = 4;

    private final Path folder;
    private final SpaceRule rule;
    private final SegmentStore store;
    private final ClientTable clients;
    /** The leader has refused a transaction for lack of disk space, and has accepted none that grows since. */
    private boolean spaceIsShort;

    private int firstSegmentOfSnapshot;
    private boolean closed;

    private JournalReplica(Path folder, SpaceRule rule, SegmentStore store, ClientTable clients) {
        this.folder = folder;
        this.rule = rule;
        this.store = store;
        this.clients = clients;
        this.firstSegmentOfSnapshot = store.firstSegment();
    }

    /** @param folder the working folder, which must be empty */
    public static JournalReplica open(Path folder, Optional<Path> snapshot) throws IOException {
        return open(folder, snapshot, SpaceRule.DEFAULT);
    }

    static JournalReplica open(Path folder, Optional<Path> snapshot, SpaceRule rule) throws IOException {
        ClientTable clients = snapshot.isPresent() ? ClientTable.load(snapshot.get()) : new ClientTable();
        if (snapshot.isPresent()) Segment.copy(snapshot.get(), folder, Segment.numbersIn(snapshot.get()));
        boolean wasOld = JournalMigration.isNeeded(folder);
        if (wasOld) JournalMigration.ofWorkingFolder(folder, rule);
        var store = SegmentStore.open(folder, rule.segmentBytes(), SegmentStore.Forcing.SEALED_SEGMENTS);
        try {
            store.recover();
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
        var replica = new JournalReplica(folder, rule, store, clients);
        if (wasOld) replica.snapshotIsOld();
        return replica;
    }

    /** Applies an entry of the log, and returns the answer for its client. */
    public synchronized byte[] apply(byte[] entry) throws IOException {
        WriteBatch batch = WriteBatch.decode(entry);
        Optional<BatchResult> earlier = clients.earlierResult(batch);
        BatchResult result = earlier.isPresent() ? earlier.get() : commit(batch, WriteBatch.isOld(entry));
        store.wakeWatchers();
        reclaim(entry.length);
        var answer = new Encoder();
        result.encode(answer);
        return answer.toBytes();
    }

    /** Asks for a new snapshot, so that the next start need not migrate again. */
    private synchronized void snapshotIsOld() {
        firstSegmentOfSnapshot = Math.min(firstSegmentOfSnapshot, store.firstSegment() - 1);
    }

    private BatchResult commit(WriteBatch batch, boolean isOld) throws IOException {
        if (isOld) snapshotIsOld();
        var result = new BatchResult(
                store.lastTransaction(), new byte[batch.transactions().size()]);
        List<Transaction> accepted =
                batch.transactions().stream().flatMap(Optional::stream).toList();
        var numbers = store.commit(accepted, isOld).iterator();
        for (int i = 0; i < result.outcomes().length; i++) {
            if (batch.transactions().get(i).isEmpty()) result.outcomes()[i] = BatchResult.NO_SPACE;
            else result.outcomes()[i] = numbers.next().isPresent() ? BatchResult.COMMITTED : BatchResult.OTHER_VERSION;
        }
        clients.remember(batch, result);
        spaceIsShort = accepted.size() < result.outcomes().length
                || (spaceIsShort && accepted.stream().allMatch(Transactions::onlyDeletes));
        return result;
    }

    /** Takes one short step to reclaim the space of deleted streams. Returns false if none was due. */
    public synchronized boolean reclaim() throws IOException {
        if (reclaim(0)) return true;
        if (closed || !store.isErasing() || store.firstSegment() - firstSegmentOfSnapshot >= MAX_ERASED_PER_SNAPSHOT)
            return false;
        store.erase(rule.stepBytes(0));
        return true;
    }

    public Optional<Erasure> lastErasure() {
        return Erasure.lastIn(store);
    }

    /** The entry of the log that sets this mark. Empty unless it {@link Erasure#isDue is due}. */
    public Optional<byte[]> entryIfDue(Erasure mark, long firstMillis) {
        if (!mark.isDue(store, firstMillis)) return Optional.empty();
        return Optional.of(
                new WriteBatch(UUID.randomUUID(), 1, store.lastTransaction(), List.of(Optional.of(mark.transaction())))
                        .encode());
    }

    /** Reclaims the space of a journal that is smaller than a segment, if most of it is dead. */
    public synchronized void compactIfSmall() throws IOException {
        boolean reclaiming = store.sealIfMostlyDead();
        while (reclaiming) reclaiming = reclaim();
    }

    private boolean reclaim(int committedBytes) throws IOException {
        if (closed || !rule.shouldReclaim(store, spaceIsShort ? 0 : Long.MAX_VALUE)) return false;
        store.reclaim(rule.stepBytes(committedBytes));
        return true;
    }

    /** Writes the state into an empty folder. The caller forces the files to disk. */
    public synchronized void snapshot(Path target) throws IOException {
        copyState(target);
        firstSegmentOfSnapshot = store.firstSegment();
    }

    /** Whether a segment was deleted since the last snapshot. Its space is free only after the next snapshot. */
    public synchronized boolean hasReclaimedSinceSnapshot() {
        return !closed && store.firstSegment() > firstSegmentOfSnapshot;
    }

    private void copyState(Path target) throws IOException {
        Segment.copy(folder, target, Segment.numbersIn(folder));
        clients.save(target);
    }

    /** Writes the files of a {@link JournalExport}. No entry is applied meanwhile, so both logs are of one moment. */
    synchronized void export(Path target, JournalExports.ControlLog control) throws IOException {
        copyState(target);
        var kept = new Encoder();
        kept.putList(List.copyOf(store.keptFiles()), kept::putFile);
        Files.write(target.resolve(JournalExport.KEPT_FILES), kept.toBytes());
        Files.write(target.resolve(JournalExport.CONTROL_STATE), control.newestState());
    }

    /** Commits outside of any log. Only for a copy from which a new log will begin. */
    public synchronized void amend(Transaction change) throws IOException {
        var _ = store.commit(List.of(change));
    }

    /** One page of all streams, from the first one after this name. */
    public List<Journal.Stream> list(String after) {
        return store.list("", after);
    }

    /** Whether the view of any project has a stream whose name begins with the prefix. */
    public boolean anyProjectHasStreams(String prefix) {
        return store.hasStreams(prefix)
                || store.list(Projects.PREFIX, "").stream()
                        .anyMatch(
                                project -> store.hasStreams(ProjectJournal.prefix(Projects.nameOf(project)) + prefix));
    }

    public boolean hasStreams(String prefix) {
        return store.hasStreams(prefix);
    }

    SegmentStore store() {
        return store;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        store.close();
    }
}
