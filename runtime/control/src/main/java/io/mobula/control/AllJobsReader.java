package io.mobula.control;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ExecutorChange;
import io.mobula.core.control.JobProgress;
import io.mobula.core.directory.DirectoryView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Reads the executors, actors and groups of all jobs from the leader, for listings. The directory is kept for a minute, so that repeated listings fetch only its changes.
 *
 * <p>Thread safety: any thread.
 */
final class AllJobsReader {
    private static final Duration KEPT = Duration.ofMinutes(1);

    private final Function<JobProgress, CompletableFuture<ToAgent.Answer.Read>> leader;

    /** Replaced by an empty copy when its time is over. Guarded by this. */
    private Copy copy = new Copy();

    private static final class Copy {
        DirectoryView directory = DirectoryView.EMPTY;
        boolean used;
    }

    AllJobsReader(Function<JobProgress, CompletableFuture<ToAgent.Answer.Read>> leader) {
        this.leader = leader;
    }

    /** All living executors, sorted by id. */
    CompletableFuture<List<ClusterView.Executor>> executors() {
        return executorsAfter(0, new ArrayList<>());
    }

    private CompletableFuture<List<ClusterView.Executor>> executorsAfter(long known, List<ClusterView.Executor> all) {
        return leader.apply(new JobProgress(known, Long.MAX_VALUE)).thenCompose(read -> {
            ExecutorChange change = read.change().executors();
            all.addAll(change.added());
            if (!read.last()) return executorsAfter(change.version(), all);
            all.sort(Comparator.comparing(ClusterView.Executor::process));
            return CompletableFuture.completedFuture(all);
        });
    }

    synchronized CompletableFuture<DirectoryView> directory() {
        Copy present = copy;
        if (!present.used)
            CompletableFuture.delayedExecutor(KEPT.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(this::drop);
        present.used = true;
        return complete(present.directory).thenApply(newer -> keep(present, newer));
    }

    private CompletableFuture<DirectoryView> complete(DirectoryView known) {
        // Asynchronous, so that the actor that delivers the answer does not have to apply it.
        return leader.apply(new JobProgress(Long.MAX_VALUE, known.version()))
                .thenComposeAsync(
                        read -> {
                            DirectoryView more = known.learn(read.change().directory());
                            return read.last() ? CompletableFuture.completedFuture(more) : complete(more);
                        },
                        Thread::startVirtualThread);
    }

    private synchronized DirectoryView keep(Copy in, DirectoryView newer) {
        if (newer.version() > in.directory.version()) in.directory = newer;
        return newer;
    }

    private synchronized void drop() {
        copy = new Copy();
    }
}
