package io.mobula.node;

import io.mobula.api.Cluster.Traffic;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.code.CodeStore;
import io.mobula.code.JobLoaders;
import io.mobula.config.MobulaConfig;
import io.mobula.control.client.ControlClient;
import io.mobula.core.id.ProcessId;
import io.mobula.core.process.ProcessCore;
import io.mobula.durable.NodeValues;
import io.mobula.durable.ProcessValues;
import io.mobula.executor.BodyInvoker;
import io.mobula.process.DirectoryClient;
import io.mobula.process.LocalProcess;
import io.mobula.runstorage.ClusterRunStorage;
import io.mobula.session.setup.NodeSessions;
import io.mobula.session.stored.StoredValues;
import io.mobula.store.ObjectStore;
import io.mobula.store.StoreStats;
import io.mobula.store.TransferLimits;
import io.mobula.store.Transfers;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import io.mobula.trace.SpanExporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Runs tasks and actors in this process: decides about them, loads the code of their jobs, and fetches their stored arguments. */
final class TaskHosting implements AutoCloseable {
    /** The parts of the node that tasks need. */
    record NodeParts(
            NodeSetup setup,
            ProcessRole role,
            ControlClient control,
            ObjectStore store,
            CodeStore code,
            PeerLinks peers,
            NodeRecords records) {
        private ProcessCore.Settings core() {
            MobulaConfig config = setup.config();
            return new ProcessCore.Settings(
                    control.self(),
                    setup.capacity(),
                    config.store().argumentBytes(),
                    ClusterAccess.SHARDS,
                    config.placement().infeasibleGrace().toNanos(),
                    config.task().lineageBytes(),
                    role.capacityMode());
        }

        private NodeSessions.Limits limits() {
            MobulaConfig config = setup.config();
            return new NodeSessions.Limits(
                    config.driver().submitQueueBytes(), config.store().inlineLimitBytes());
        }

        private NodeSessions.ClusterConnection sight() {
            return new NodeSessions.ClusterConnection(
                    setup.name(), control::view, this::traffic, DirectoryClient.of(control::ask, control::follow));
        }

        private Traffic traffic() {
            StoreStats stats = store.stats();
            return new Traffic(stats.movedOutBytes(), stats.movedInBytes());
        }

        private BodyInvoker around(BodyInvoker bodies) {
            try {
                return role.wrapInvoker(bodies);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final Logger LOG = LazyLogger.of(TaskHosting.class);

    private final JobLoaders loaders;
    private final JobFolders folders;
    private final NodeSessions sessions;
    private final Optional<SpanExporter> spans;
    private volatile @Nullable Thread preparation;

    /** @param durable the durable values on this node's disk; none in an executor, which uses those of its node */
    TaskHosting(NodeParts node, Optional<NodeValues> durable) {
        loaders = new JobLoaders(
                node.code(), job -> node.control().published().deaths().contains(job));
        ProcessValues values = values(node, durable);
        StoredValues stored = stored(node, values);
        var runs = new ClusterRunStorage.Services(
                stored,
                node.peers().journal(),
                node.peers().secrets(),
                ClusterRunStorage.JobStarter.NONE,
                Optional.empty());
        folders = new JobFolders(node, runs);
        var code = new JobCode(node, loaders, folders, runs, values);

        sessions = new NodeSessions(
                node.core(), node.peers().sessions(), stored, code, node.limits(), node.sight(), node::around);
        sessions.setSockets(node.setup().sockets());
        ProcessRole role = node.role();
        role.prepare(process());
        if (!role.isNode())
            process().setPreparation(done -> loadCode(role.job(process().self()), done));
        sessions.onOverdueBody(
                role.interruptGrace(),
                body -> role.onOverdue(body, node.records().events()));
        sessions.onOutOfMemory(role.heapSetting(), role::ranOutOfMemory);
        node.records().observe(sessions, stored);
        ProcessId self = node.control().self();
        Map<String, String> traces = NodeTraces.variables(node.setup());
        spans = traces.isEmpty() ? Optional.empty() : SpanExporter.start(traces, self.toString());
        if (spans.isPresent()) sessions.setSpanExporter(spans.get());
        node.peers().sessions().serve(process());
        sessions.watchCapacity(node.setup().name(), node.peers().capacityQuestions(self));
        process().onDeathsHandled(index -> node.control().confirm(self, index));
    }

    private void loadCode(ProcessId job, Runnable done) {
        preparation = Threads.daemon("mobula-prepare").start(() -> {
            try {
                while (!tryToLoad(job)) LOG.warn("Still waiting for the control log to describe {}", job);
            } catch (RuntimeException | LinkageError e) {
                LOG.debug("Could not load the code of {}; its first task tries again", job, e);
            } finally {
                done.run();
            }
        });
    }

    /** False if the control log did not answer. The executor must not get tasks then, because they would fail too. */
    private boolean tryToLoad(ProcessId job) {
        try {
            var _ = sessions.of(job);
            return true;
        } catch (IllegalStateException failure) {
            if (failure.getCause() instanceof ConnectionException cause
                    && cause.code() == ErrorCode.CONNECTION_TIMED_OUT) return false;
            throw failure;
        }
    }

    private static ProcessValues values(NodeParts node, Optional<NodeValues> durable) {
        ControlClient control = node.control();
        PeerLinks peers = node.peers();
        return durable.map(own -> ProcessValues.ofNode(peers.nodes(), control.self(), own))
                .orElseGet(() -> !node.setup().config().executor().accounts().isEmpty()
                        ? ProcessValues.ofDriver(peers.nodes(), control.self()) // the folder is closed to its account
                        : ProcessValues.ofExecutor(
                                peers.nodes(),
                                control.self(),
                                node.setup().config().durable().folder()));
    }

    private static StoredValues stored(NodeParts node, ProcessValues values) {
        PeerLinks peers = node.peers();
        peers.served().setDurableValues(values);
        // Between nodes and executors, copies save values that would be lost with their holder (REF-12).
        var transfers = new Transfers(
                node.store(),
                peers.bulk()::peer,
                TransferLimits.DEFAULT,
                holder -> !holder.isNode(),
                Transfers.Loans.READ_IN_PLACE);
        var stored = new StoredValues(node.store(), node.control()::self, transfers);
        stored.setDurableStorage(new StoredValues.DurableStorage(values, peers.bulk()::peer));
        return stored;
    }

    NodeSessions sessions() {
        return sessions;
    }

    LocalProcess process() {
        return sessions.process();
    }

    @Override
    public void close() {
        Thread loading = preparation;
        if (loading != null) loading.interrupt();
        sessions.beforeClose();
        process().close();
        if (spans.isPresent()) spans.get().close();
        loaders.close();
        folders.close();
    }
}
