package io.mobula.controlapi;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.apirelay.ServerProcess;
import io.mobula.config.ApiConfig;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.PerProject;
import io.mobula.notification.exec.NotificationWorker;
import io.mobula.notification.lineage.exec.LineageWorker;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duties;
import io.mobula.run.duty.Duty;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.refresh.RefreshSource;
import io.mobula.trigger.exec.BackfillSource;
import io.mobula.trigger.exec.TriggerWorker;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs triggers, backfills, notifications and OpenLineage of all projects while the node says that this server is in charge. */
final class DutyHost implements AutoCloseable {
    private static final List<Duty> ALL = List.of(
            TriggerWorker.DUTY, BackfillSource.DUTY, RefreshSource.DUTY, NotificationWorker.DUTY, LineageWorker.DUTY);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(DutyHost.class);

    private final PerProject<Backend> backends;
    private final Optional<Path> pauseFile;
    /** Only {@link #thread} changes it. */
    private final Map<ProjectName, Duties> running = new ConcurrentHashMap<>();

    private final Thread thread;
    private volatile boolean inCharge;
    private volatile boolean closed;

    /** @param pauseFile see {@link ApiConfig#PAUSE_FILE} */
    DutyHost(PerProject<Backend> backends, Optional<Path> pauseFile) {
        this.pauseFile = pauseFile;
        this.backends = backends;
        this.thread = Thread.ofVirtual().name("api-duties").unstarted(this::follow);
    }

    boolean isInCharge() {
        return inCharge;
    }

    /** Reads the node's orders until it closes them. */
    void obey(InputStream orders) throws IOException {
        thread.start();
        for (int order = orders.read(); order >= 0; order = orders.read()) {
            inCharge = order == ServerProcess.IN_CHARGE;
            if (!inCharge) running.values().forEach(Duties::close); // the thread may be waiting for the journal
            LockSupport.unpark(thread);
        }
    }

    /** Duties end with their session, so they are started again when the cluster has given it up. */
    private void follow() {
        for (; !closed; LockSupport.parkNanos(INTERVAL.toNanos())) {
            try {
                boolean works = inCharge;
                if (works && running.isEmpty()) pauseIfRestored();
                runOnly(works ? backends.names() : List.of());
            } catch (IOException | RuntimeException failure) {
                if (!closed) LOG.warn("Triggers wait for a connection to the cluster: {}", failure.toString());
            }
        }
        runOnly(List.of());
    }

    /** The triggers would repeat the work that the saved cluster has done since its backup. */
    private void pauseIfRestored() throws IOException {
        if (pauseFile.filter(Files::exists).isEmpty()) return;
        for (ProjectName project : backends.names()) {
            var triggers = new TriggerStore(
                    RecordJournal.of(RunStorage.of(backends.of(project).session())));
            for (StoredTrigger trigger : triggers.list())
                triggers.setPaused(trigger.name(), true, System.currentTimeMillis());
        }
        Files.deleteIfExists(pauseFile.orElseThrow());
    }

    private void runOnly(List<ProjectName> wanted) {
        running.forEach((project, duties) -> {
            if (!wanted.contains(project)) duties.close();
        });
        running.values().removeIf(Duties::isClosed);
        for (ProjectName project : wanted) if (inCharge && !running.containsKey(project)) start(project);
    }

    private void start(ProjectName project) {
        try {
            Mobula session = backends.of(project).session();
            var _ = Workflows.on(session);
            running.put(project, Duties.start(RunClient.of(session), ALL));
        } catch (RuntimeException failure) {
            if (!closed) LOG.warn("The triggers of project {} cannot start yet: {}", project, failure.toString());
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
