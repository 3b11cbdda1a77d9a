package io.mobula.project;

import io.mobula.access.RecentCopy;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Projects;
import java.time.Duration;
import java.time.InstantSource;

/** Tells whether the cluster has projects besides the default one. Thread safety: any thread. */
public final class OtherProjects {
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final RecentCopy<Boolean> registry;
    private final JobProjects jobs;

    public OtherProjects(Journal journal, JobProjects jobs) {
        this.registry = new RecentCopy<>(
                () -> new Projects(journal.monotonic()).list().size() > 1, InstantSource.system(), MAX_WAIT);
        this.jobs = jobs;
    }

    /**
     * Reads the journal. Plain tasks must also run while that has no leader, so the wait is short. Without an
     * answer, any earlier sign of another project counts.
     */
    public boolean exist() {
        try {
            var _ = registry.reload();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
        return registry.fresh().orElseGet(() -> registry.last().orElse(false) || jobs.hasSeenOtherProject());
    }
}
