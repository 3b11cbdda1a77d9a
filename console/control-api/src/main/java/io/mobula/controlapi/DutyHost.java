package io.mobula.controlapi;

import io.mobula.api.Mobula;
import io.mobula.apirelay.ServerProcess;
import io.mobula.controlapi.operation.Backend;
import io.mobula.notification.exec.NotificationWorker;
import io.mobula.notification.lineage.exec.LineageWorker;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duties;
import io.mobula.run.duty.Duty;
import io.mobula.run.refresh.RefreshWorker;
import io.mobula.trigger.exec.BackfillWorker;
import io.mobula.trigger.exec.TriggerWorker;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs triggers, backfills, notifications and OpenLineage while the node says that this server is in charge. */
final class DutyHost implements AutoCloseable {
    private static final List<Duty> ALL = List.of(
            TriggerWorker.DUTY, BackfillWorker.DUTY, RefreshWorker.DUTY, NotificationWorker.DUTY, LineageWorker.DUTY);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(DutyHost.class);

    private final Backend backend;
    private final Thread thread;
    private volatile boolean inCharge;
    private volatile boolean closed;

    DutyHost(Backend backend) {
        this.backend = backend;
        this.thread = Thread.ofVirtual().name("api-duties").unstarted(this::follow);
    }

    /** Reads the node's orders until it closes them. */
    void obey(InputStream orders) throws IOException {
        thread.start();
        for (int order = orders.read(); order >= 0; order = orders.read()) {
            inCharge = order == ServerProcess.IN_CHARGE;
            LockSupport.unpark(thread);
        }
    }

    /** Duties end with their session, so they are started again when the cluster has given it up. */
    private void follow() {
        Optional<Duties> running = Optional.empty();
        for (; !closed; LockSupport.parkNanos(INTERVAL.toNanos())) {
            if (!inCharge) running.ifPresent(Duties::close);
            running = running.filter(duties -> !duties.isClosed());
            if (inCharge && running.isEmpty()) running = start();
        }
        running.ifPresent(Duties::close);
    }

    private Optional<Duties> start() {
        try {
            Mobula session = backend.session();
            var _ = Workflows.on(session);
            return Optional.of(Duties.start(RunClient.of(session), ALL));
        } catch (RuntimeException failure) {
            if (!closed) LOG.warn("Triggers wait for a connection to the cluster: {}", failure.toString());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
