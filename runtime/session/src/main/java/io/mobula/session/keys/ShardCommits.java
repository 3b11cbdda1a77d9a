package io.mobula.session.keys;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryLog;
import io.mobula.entries.EntryStore;
import io.mobula.system.Threads;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Commits the changes of a shard's calls, and holds back each answer until then (KEY-2). All calls that end during one
 * commit share the next.
 *
 * <p>Thread safety: any thread.
 */
final class ShardCommits {
    /** An answer that waits for a commit. */
    interface Held {
        void saved();

        /** The commit has certainly changed nothing, and so will none after it. */
        void refused(RuntimeException cause);
    }

    private final EntryLog log;
    private final Consumer<String> lost;
    private List<Held> waiting = new ArrayList<>();
    private boolean writing;
    private boolean closed;

    /** @param lost is told the reason when the store has changes that cannot be committed */
    ShardCommits(EntryLog log, Consumer<String> lost) {
        this.log = log;
        this.lost = lost;
    }

    EntryStore store() {
        return log.store();
    }

    /** Does nothing after {@link #close}. */
    void add(Changes changes, Held answer) {
        synchronized (this) {
            if (closed) return;
            log.apply(changes);
            waiting.add(answer);
            if (writing) return;
            writing = true;
        }
        Threads.virtual("mobula-key-commits").start(this::writeAll);
    }

    /** Completes when the changes are saved. It may never complete after {@link #close}. */
    CompletableFuture<Void> add(Changes changes) {
        var saved = new CompletableFuture<Void>();
        add(changes, new Held() {
            @Override
            public void saved() {
                saved.complete(null);
            }

            @Override
            public void refused(RuntimeException cause) {
                saved.completeExceptionally(cause);
            }
        });
        return saved;
    }

    /** Makes changes that the next commit saves, without causing one. No other change comes between the reads and these. */
    synchronized <R> R decide(Function<Changes, R> decision) {
        var changes = new Changes();
        R result = decision.apply(changes);
        if (!changes.isEmpty()) log.apply(changes);
        return result;
    }

    /** Like {@link #decide}, without a result. */
    void change(Consumer<Changes> change) {
        var _ = decide(changes -> {
            change.accept(changes);
            return true;
        });
    }

    void removeLater(byte[] name) {
        change(changes -> changes.remove(name));
    }

    /** See {@link EntryLog#replaceRecordsNext}. */
    synchronized void replaceRecordsNext() {
        log.replaceRecordsNext();
    }

    private void writeAll() {
        while (true) {
            List<Held> answers;
            BooleanSupplier commit;
            synchronized (this) {
                writing = !closed && !waiting.isEmpty();
                if (!writing) return;
                answers = waiting;
                waiting = new ArrayList<>();
                commit = log.beginCommit();
            }
            if (write(commit, answers)) answers.forEach(Held::saved);
        }
    }

    private boolean write(BooleanSupplier commit, List<Held> answers) {
        String why = "another life has taken over its keys";
        try {
            if (commit.getAsBoolean()) return true;
        } catch (RuntimeException | Error failure) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            why = "its state could not be saved: " + cause;
            if (cause instanceof ObjectStoreFullException full) refuse(answers, full);
            else if (failure instanceof UncheckedIOException noFile) refuse(answers, noFile);
        }
        close();
        lost.accept(why);
        return false;
    }

    private void refuse(List<Held> answers, RuntimeException cause) {
        synchronized (this) {
            closed = true;
            answers.addAll(waiting);
        }
        answers.forEach(answer -> answer.refused(cause));
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Starts no further commit. */
    synchronized void close() {
        closed = true;
        log.store().close();
    }
}
