package io.mobula.project;

import io.mobula.api.spi.ProjectName;
import io.mobula.journal.ClusterJournal;
import io.mobula.store.spill.SpillQuota;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Keeps the objects that an executor moves to disk within its project's quota and share of storage (JRN-13). It sends nothing
 * before the first file. Thread safety: any thread.
 */
public final class ProjectSpill implements SpillQuota, AutoCloseable {
    private static final Duration REPORT_EVERY = Duration.ofSeconds(1);

    private record Source(ClusterJournal journal, Supplier<Optional<ProjectName>> project) {}

    private final AtomicLong heldBytes = new AtomicLong();
    private volatile Optional<Source> source = Optional.empty();

    /** False while the journal has no leader. Files are then written without a question, so that tasks need not wait. */
    private volatile boolean isAnswered = true;

    private volatile boolean closed;

    // Guarded by this.
    private boolean isReporting;

    /** @param project empty in a process whose objects belong to no single project */
    public void start(ClusterJournal journal, Supplier<Optional<ProjectName>> project) {
        source = Optional.of(new Source(journal, project));
    }

    @Override
    public Optional<String> reserve(long bytes) {
        long before = heldBytes.getAndAdd(bytes);
        Optional<String> refusal = isAnswered ? report(before, bytes) : Optional.empty();
        if (refusal.isPresent()) release(bytes);
        startReports();
        return refusal;
    }

    @Override
    public void release(long bytes) {
        heldBytes.addAndGet(-bytes);
    }

    private synchronized void startReports() {
        if (isReporting) return;
        isReporting = true;
        Threads.virtual("mobula-spill-reports").start(() -> {
            long reportedBytes;
            do {
                LockSupport.parkNanos(REPORT_EVERY.toNanos());
                reportedBytes = heldBytes.get();
                var _ = report(reportedBytes, 0);
            } while (continuesAfter(reportedBytes));
        });
    }

    private synchronized boolean continuesAfter(long reportedBytes) {
        isReporting = !closed && (reportedBytes > 0 || heldBytes.get() > 0 || !isAnswered);
        return isReporting;
    }

    private Optional<String> report(long bytes, long wantedBytes) {
        Optional<CompletableFuture<Optional<String>>> answer = source.flatMap(
                known -> known.project.get().map(project -> known.journal.reportSpilled(project, bytes, wantedBytes)));
        return answer.flatMap(pending -> pending.whenComplete((_, failure) -> isAnswered = failure == null)
                .exceptionally(_ -> Optional.empty())
                .join());
    }

    @Override
    public void close() {
        closed = true;
    }
}
