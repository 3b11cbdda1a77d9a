package io.mobula.journal;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A process's client of its cluster's journal. Drivers, executors and nodes use it alike.
 *
 * <p>Failure: a read throws {@code WAIT_INTERRUPTED} if its thread is interrupted; {@code SESSION_CLOSED} after
 * {@link #close}.
 *
 * <p>Cost: none before the first call. Each call is a round trip to the leader. With several replicas a read also waits
 * for an entry of the log, which all reads of that moment share; a {@linkplain #monotonic() monotonic} read does not.
 */
public final class ClusterJournal implements Journal, AutoCloseable {
    private static final long FLUSH_SECONDS = 2;
    private static final long ROOM_SECONDS = 2;

    private final LeaderConnection connection;
    private final BatchWriter writer;
    /** The transaction that a read must reflect. */
    private final LongSupplier wantedTransaction;

    public ClusterJournal(JournalNodes nodes) {
        connection = new LeaderConnection(nodes);
        writer = new BatchWriter(connection);
        wantedTransaction = () -> Protocol.NEWEST;
    }

    private ClusterJournal(LeaderConnection connection, BatchWriter writer) {
        this.connection = connection;
        this.writer = writer;
        wantedTransaction = connection::highestTransaction;
    }

    @Override
    public Journal monotonic() {
        return new ClusterJournal(connection, writer);
    }

    @Override
    public CompletableFuture<OptionalLong> write(Transaction transaction) {
        return writer.write(transaction);
    }

    @Override
    public Optional<Stream> find(String name) {
        List<Stream> found = Protocol.getStreams(query(Protocol.FIND, out -> out.putText(name)));
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }

    @Override
    public List<Stream> list(String prefix, String after) {
        return Protocol.getStreams(query(Protocol.LIST, out -> {
            out.putText(prefix);
            out.putText(after);
        }));
    }

    @Override
    public Changes changes(String prefix, String after, long transaction) {
        return Protocol.getChanges(query(Protocol.CHANGES, out -> {
            out.putText(prefix);
            out.putText(after);
            out.putLong(transaction);
        }));
    }

    @Override
    public List<byte[]> read(String name, long from) {
        if (from < 0) throw JournalErrors.negativeIndex(from);
        return Encoder.getList(query(Protocol.READ, encodeNameAndNumber(name, from)), Encoder::getBytes);
    }

    @Override
    public CompletableFuture<Void> changed(String name, long version) {
        return watch(new Watch.OfStream(name, version));
    }

    @Override
    public CompletableFuture<Void> changedIn(String folder, long transaction) {
        return watch(new Watch.OfFolder(folder, transaction));
    }

    private CompletableFuture<Void> watch(Watch watch) {
        // The leader ends a watch after its longest wait. This limit is for times without a leader.
        return connection
                .ask(Protocol.WATCH, encodeNameAndNumber(watch.name(), watch.number()))
                .orTimeout(2 * Watches.LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS)
                .handle((_, _) -> null);
    }

    private ByteBuffer query(int kind, Consumer<Encoder> arguments) {
        long wanted = wantedTransaction.getAsLong();
        return await(connection.ask(kind, out -> {
            out.putLong(wanted);
            arguments.accept(out);
        }));
    }

    private static Consumer<Encoder> encodeNameAndNumber(String name, long number) {
        return out -> {
            out.putText(name);
            out.putLong(number);
        };
    }

    /** Begins an export, which needs an admin of the whole cluster. The caller closes it. */
    public JournalExport export() throws IOException {
        return new JournalExport(connection);
    }

    public long storedBytes(ProjectName project) {
        return query(Protocol.STORED, out -> out.putText(Projects.PREFIX + project))
                .getLong();
    }

    /**
     * The reason, for users, if a project's quota or share has no room for these files. Also empty without a quick answer, because
     * values must be saved while the journal has no leader.
     *
     * @param isNewWork whether they are for a new actor, which may not use the reserve of started runs
     */
    public Optional<String> refusal(ProjectName project, List<SavedValue.File> files, boolean isNewWork) {
        return askForRoom(Protocol.ROOM, project, out -> {
                    out.putByte(isNewWork ? 1 : 0);
                    out.putList(files, out::putFile);
                })
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    /**
     * Reports the bytes that this process has moved to disk, and reserves more. Completes with the reason if those are refused,
     * and fails without a quick answer.
     */
    public CompletableFuture<Optional<String>> reportSpilled(ProjectName project, long bytes, long wantedBytes) {
        return askForRoom(Protocol.SPILLED, project, out -> {
            out.putLong(bytes);
            out.putLong(wantedBytes);
        });
    }

    private CompletableFuture<Optional<String>> askForRoom(int kind, ProjectName project, Consumer<Encoder> arguments) {
        CompletableFuture<ByteBuffer> answer = connection.ask(kind, out -> {
            out.putLong(ABSENT);
            out.putText(Projects.PREFIX + project);
            arguments.accept(out);
        });
        return answer.orTimeout(ROOM_SECONDS, TimeUnit.SECONDS)
                .thenApply(in -> Encoder.getList(in, Encoder::getText).stream().findFirst());
    }

    /** A new reader of the files that streams keep, which waits this long for each answer. */
    public KeptFiles keptFiles(Duration limit) {
        return new KeptFiles(connection, limit);
    }

    private static ByteBuffer await(CompletableFuture<ByteBuffer> answer) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            answer.cancel(false);
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED,
                    "The thread was interrupted while it read the journal of runs. Read again.",
                    e);
        }
    }

    /** Waits up to two seconds for the answers to open transactions. The outcome of the rest is unknown. */
    @Override
    public void close() {
        writer.flushed()
                .completeOnTimeout(null, FLUSH_SECONDS, TimeUnit.SECONDS)
                .join();
        connection.close();
    }
}
