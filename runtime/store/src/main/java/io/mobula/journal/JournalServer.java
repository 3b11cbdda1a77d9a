package io.mobula.journal;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.SavedValue;
import io.mobula.journal.MessageChannel.Message;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Answers the requests of {@link ClusterJournal}s on a node. Thread safety: any thread. */
public final class JournalServer implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(JournalServer.class);
    private static final String NOT_LEADING = "it does not lead the journal";

    /** The upper end of {@code store.spill.capacity}. */
    private static final long MAX_SPILLED_BYTES = 1L << 50;

    /** Writes the result of a request. The store is empty if the cluster has no journal. */
    private interface Result {
        void write(Optional<SegmentStore> store, Encoder out) throws IOException;
    }

    private static final Result NOTHING = (_, _) -> {};

    private record Client(MessageChannel connection, JournalGuard guard) {}

    /** A request that can be answered now. */
    private record Ready(Optional<JournalReplica> replica, Result result) {}

    private final Supplier<Optional<JournalLog>> logs;
    private final Supplier<StorageSpace> spaces;
    private final FileShares shares;
    private final SpillReports spills = new SpillReports();
    private final Set<MessageChannel> connections = ConcurrentHashMap.newKeySet();
    private volatile Optional<JournalExports> exports = Optional.empty();
    private volatile boolean closed;

    /**
     * @param logs empty while this node keeps no replica of the control log
     * @param keepers makes an empty table
     */
    public JournalServer(
            Supplier<Optional<JournalLog>> logs, Supplier<StorageSpace> spaces, Supplier<FileKeepers> keepers) {
        this.logs = logs;
        this.spaces = spaces;
        this.shares = new FileShares(keepers);
    }

    /** Serves a client until its connection ends. */
    public void serve(ByteChannel channel, JournalGuard guard) {
        var connection = new MessageChannel(channel);
        var client = new Client(connection, guard);
        connections.add(connection);
        try (connection) {
            while (!closed) handle(connection.receive(), client);
        } catch (IOException e) {
            LOG.debug("A client of the journal has left: {}", e.toString());
        } finally {
            connections.remove(connection);
            spills.remove(connection);
        }
    }

    /** Lets clients make a {@link JournalExport}. */
    public void offer(JournalExports offered) {
        exports = Optional.of(offered);
    }

    private void handle(Message request, Client client) {
        MessageChannel connection = client.connection;
        long id = request.id();
        Optional<JournalLog> log = logs.get();
        if (log.isEmpty()) {
            connection.send(() -> refusal(id, Protocol.ASK_ELSEWHERE, "it keeps no replica"));
            return;
        }
        try {
            RequestCheck.check(request, client.guard);
            var _ = begin(request, client, log.get())
                    .whenComplete((ready, failure) -> connection.send(() ->
                            failure == null ? answer(id, ready, log.get()) : askAnotherNode(id, failure, log.get())));
        } catch (ConnectionException denied) {
            connection.send(() -> Message.of(id, Protocol.DENIED, out -> {
                out.putText(denied.code().name());
                out.putText(denied.detail());
            }));
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            connection.send(() -> refusal(id, Protocol.INVALID, e.toString()));
        }
    }

    private CompletionStage<Ready> begin(Message request, Client client, JournalLog log) {
        var in = ByteBuffer.wrap(request.body());
        Optional<JournalReplica> leading = log.leading();
        if (leading.isEmpty() && Protocol.needsLeader(request.kind())) return notLeading();
        return switch (request.kind()) {
            case Protocol.PROBE, Protocol.PROBE_LEADER -> {
                if (leading.isPresent()) yield CompletableFuture.completedFuture(new Ready(leading, NOTHING));
                yield request.kind() == Protocol.PROBE
                        ? read(log, Protocol.NEWEST, NOTHING)
                        : log.create().thenCompose(_ -> notLeading());
            }
            case Protocol.WRITE -> write(log, leading.orElseThrow(), Encoder.getBytes(in));
            case Protocol.WATCH ->
                Watch.read(in).beginIn(leading.orElseThrow().store()).thenApply(_ -> new Ready(leading, NOTHING));
            case Protocol.FIND -> read(log, in.getLong(), find(Encoder.getText(in)));
            case Protocol.LIST -> read(log, in.getLong(), list(Encoder.getText(in), Encoder.getText(in), client));
            case Protocol.CHANGES ->
                read(log, in.getLong(), changes(Encoder.getText(in), Encoder.getText(in), in.getLong(), client));
            case Protocol.READ -> read(log, in.getLong(), records(Encoder.getText(in), in.getLong()));
            case Protocol.STORED -> read(log, in.getLong(), stored(log, Protocol.getProject(in)));
            case Protocol.ROOM ->
                read(
                        log,
                        in.getLong(),
                        room(log, Protocol.getProject(in), in.get() != 0, Encoder.getList(in, Encoder::getFile)));
            case Protocol.SPILLED ->
                read(
                        log,
                        in.getLong(),
                        spilled(log, client.connection, Protocol.getProject(in), in.getLong(), in.getLong()));
            case Protocol.KEPT_SHARE ->
                read(log, Protocol.NEWEST, keptShare(Encoder.getText(in), in.getLong(), Encoder.getFile(in)));
            case Protocol.KEPT_AMONG -> read(log, Protocol.NEWEST, keptAmong(Encoder.getList(in, Encoder::getText)));
            case Protocol.EXPORT, Protocol.EXPORT_READ, Protocol.EXPORT_END ->
                exports.orElseThrow(() -> new IllegalArgumentException("it makes no exports"))
                        .handle(request.kind(), in, log)
                        .thenApply(answer -> new Ready(leading, (_, out) -> answer.accept(out)));
            default -> throw new IllegalArgumentException("unknown kind of request " + request.kind());
        };
    }

    /** If a project's limits refuse transactions, the reasons follow the result. */
    private CompletionStage<Ready> write(JournalLog log, JournalReplica leading, byte[] batch) {
        var refusals = new ArrayList<String>();
        return log.append(entry(batch, log, leading.store(), refusals))
                .thenApply(result -> new Ready(Optional.of(leading), (_, out) -> {
                    out.putBytes(result);
                    if (!refusals.isEmpty()) out.putList(refusals, out::putText);
                }));
    }

    /**
     * Turns a client's batch into a log entry. Checks the batch first, because an entry that cannot be applied would
     * stop every replica.
     */
    private byte[] entry(byte[] bytes, JournalLog log, SegmentStore store, List<String> refusals) {
        WriteBatch batch = WriteBatch.decode(bytes);
        batch.transactions().forEach(one -> one.ifPresent(Transactions::checkedSize));
        StorageSpace space = spaces.get();
        if (space.diskIsNearlyFull()) return batch.onlyDeletions().encode();
        if (!store.hasStreams(Projects.PREFIX)) return bytes;
        WriteBatch accepted = batch.within(new StorageLimits(store, space, () -> use(log, store)), refusals);
        if (refusals.stream().allMatch(String::isEmpty)) refusals.clear();
        return refusals.isEmpty() ? bytes : accepted.encode();
    }

    /** Answers at once if this leader has the wanted transaction; otherwise after it has confirmed its lead (JRN-6). */
    private static CompletionStage<Ready> read(JournalLog log, long wantedTransaction, Result result) {
        Optional<JournalReplica> recent =
                log.leading().filter(replica -> replica.store().lastTransaction() >= wantedTransaction);
        if (recent.isPresent()) return CompletableFuture.completedFuture(new Ready(recent, result));
        return log.latest().thenApply(replica -> new Ready(replica, result));
    }

    private static CompletionStage<Ready> notLeading() {
        return CompletableFuture.failedFuture(new IOException(NOT_LEADING));
    }

    private static Result find(String name) {
        return (store, out) -> Protocol.putStreams(
                store.flatMap(open -> open.find(name)).map(List::of).orElse(List.of()), out);
    }

    private static Result list(String prefix, String after, Client client) {
        return (store, out) -> Protocol.putStreams(
                store.map(open -> ShownStreams.list(open, client.guard, prefix, after))
                        .orElse(List.of()),
                out);
    }

    private static Result changes(String prefix, String after, long transaction, Client client) {
        return (store, out) -> Protocol.putChanges(
                store.map(open -> ShownStreams.of(open.changes(prefix, after, transaction), client.guard))
                        .orElseGet(() -> new Journal.Changes(List.of(), 0, Optional.empty(), Journal.ABSENT)),
                out);
    }

    private static Result records(String name, long from) {
        return (store, out) ->
                out.putList(store.isEmpty() ? List.<byte[]>of() : store.get().read(name, from), out::putBytes);
    }

    private Result room(JournalLog log, ProjectName project, boolean isNewWork, List<SavedValue.File> files) {
        return (store, out) ->
                putRefusal(store.flatMap(open -> limits(log, open).refusal(project, files, isNewWork)), out);
    }

    /** Checks and reserves in one step, so that two executors never get the same room. */
    private Result spilled(JournalLog log, MessageChannel sender, ProjectName project, long bytes, long wantedBytes) {
        if (Math.min(bytes, wantedBytes) < 0 || Math.max(bytes, wantedBytes) > MAX_SPILLED_BYTES)
            throw new IllegalArgumentException("no process has %d bytes and wants %d".formatted(bytes, wantedBytes));
        return (store, out) -> {
            synchronized (spills) {
                spills.set(sender, project, bytes, System.nanoTime());
                Optional<String> refusal =
                        store.flatMap(open -> limits(log, open).refusal(project, wantedBytes, false));
                if (refusal.isEmpty()) spills.set(sender, project, bytes + wantedBytes, System.nanoTime());
                putRefusal(refusal, out);
            }
        };
    }

    private static void putRefusal(Optional<String> reason, Encoder out) {
        out.putList(reason.stream().toList(), out::putText);
    }

    private Result stored(JournalLog log, ProjectName project) {
        return (store, out) ->
                out.putLong(store.map(open -> use(log, open).of(project)).orElse(0L));
    }

    private StorageLimits limits(JournalLog log, SegmentStore store) {
        return new StorageLimits(store, spaces.get(), () -> use(log, store));
    }

    private StorageUse use(JournalLog log, SegmentStore store) {
        return new StorageUse(store, log.actorFiles(), spills.byProject(System.nanoTime()));
    }

    private Result keptShare(String node, long fingerprint, SavedValue.File after) {
        return (store, out) -> {
            Optional<List<SavedValue.File>> page =
                    store.isEmpty() ? Optional.of(List.of()) : shares.page(store.get(), node, fingerprint, after);
            out.putByte(page.isEmpty() ? 1 : 0);
            page.ifPresent(files -> out.putList(files, out::putFile));
        };
    }

    private Result keptAmong(List<String> hashes) {
        if (hashes.size() > StreamIndex.PAGE_ITEMS)
            throw new IllegalArgumentException(
                    "it names " + hashes.size() + " files, and the limit is " + StreamIndex.PAGE_ITEMS);
        return (store, out) -> {
            // A node deletes no copy without this answer.
            if (exports.filter(JournalExports::isAnyOpen).isPresent())
                throw new IllegalArgumentException("a backup may need any file");
            out.putList(store.map(open -> open.keptFilesAmong(hashes)).orElse(List.of()), out::putFile);
            out.putLong(store.map(SegmentStore::releaseStamp).orElse(0L));
        };
    }

    private static Message answer(long id, Ready ready, JournalLog log) {
        Optional<SegmentStore> store = ready.replica().map(JournalReplica::store);
        try {
            var out = new Encoder();
            ready.result().write(store, out);
            // Taken after the result, so that it covers every transaction that the result shows.
            out.putLong(store.map(SegmentStore::lastTransaction).orElse(0L));
            return new Message(id, Protocol.DONE, out.toBytes());
        } catch (ObjectLostException e) {
            return refusal(
                    id,
                    Protocol.DAMAGED,
                    "its file " + e.context().get("file") + " is damaged. " + log.remedyForDamage());
        } catch (IllegalArgumentException e) {
            return refusal(id, Protocol.INVALID, e.toString());
        } catch (IOException | SessionException e) {
            return askAnotherNode(id, e, log);
        }
    }

    private static Message askAnotherNode(long id, Throwable failure, JournalLog log) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return Message.of(id, Protocol.ASK_ELSEWHERE, out -> {
            out.putText(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
            out.putList(log.replicaNodes(), out::putText);
        });
    }

    private static Message refusal(long id, int kind, String reason) {
        return Message.of(id, kind, out -> out.putText(reason));
    }

    @Override
    public void close() {
        closed = true;
        connections.forEach(MessageChannel::close);
    }
}
