package io.mobula.node;

import io.mobula.access.Confinement;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.system.Account;
import io.mobula.attach.client.PrintedSenders;
import io.mobula.call.BoundSockets;
import io.mobula.code.CodeStore;
import io.mobula.config.MobulaConfig;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.Draining;
import io.mobula.core.control.Operation;
import io.mobula.core.host.CapacityMode;
import io.mobula.core.host.HostDrainBlockers;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.durable.NodeValues;
import io.mobula.gpu.GpuWatch;
import io.mobula.gpu.MachineGpus;
import io.mobula.output.NodeLogs;
import io.mobula.output.OutputLog;
import io.mobula.process.LocalProcess;
import io.mobula.project.ProjectSpill;
import io.mobula.project.ProjectWatch;
import io.mobula.store.ObjectStore;
import io.mobula.submit.SubmittedJobs;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of a cluster, or an executor of a node, in this JVM. The constructor shows its parts in the order in which they start: membership in the cluster, records of what happens, connections to peers, the hosting of
 * tasks, submitted jobs, and the server that others connect to.
 */
public final class NodeDaemon implements AutoCloseable {
    /** The system property with which a test gives the process of a node the effect of {@link #startWithoutExecutors}. */
    private static final String WITHOUT_EXECUTORS = "tests.without-executors";

    /** Starts the logging before other threads need it. */
    private static final Logger LOG = LoggerFactory.getLogger(NodeDaemon.class);

    private final NodeSetup setup;
    private final ProcessRole role;
    private final ControlClient control;
    private final ProjectSpill spill = new ProjectSpill();
    private final ObjectStore store;
    private final NodeRecords records;
    private final PeerLinks peers;
    private final Optional<NodeValues> durable;
    private final TaskHosting tasks;
    private final Optional<JobExecutors> executors;
    private final SubmittedJobs submitted;
    private final Optional<MemoryGuard> memoryGuard;
    private final NodeDrain drain;
    private final Optional<DiskWatch> disks;
    private final Optional<GpuWatch> gpus;
    private final Optional<ProjectWatch> projects;
    private final NodeServer server;
    private final NodeApi api;
    private volatile Optional<NodeTermination> termination = Optional.empty();
    private volatile boolean restarts;
    private volatile boolean leavesBodiesBehind;
    private final CountDownLatch stopped = new CountDownLatch(1);
    /** Completed when the node has started: {@link #close} may run from then on. */
    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile Optional<String> declaredDead = Optional.empty();

    /**
     * Starts a node and returns when it is in its cluster and listens.
     *
     * <p>Failure: {@code ConnectionException} with the code and remedy of what is wrong: a port taken, no control node, another cluster, a wrong token.
     */
    public static NodeDaemon start(MobulaConfig config) {
        return start(config, Optional.empty(), UnaryOperator.identity());
    }

    /** Starts a node that runs the work of all jobs in this JVM. Only for tests: such work can read the cluster's token. */
    public static NodeDaemon startWithoutExecutors(MobulaConfig config) {
        return start(config, Optional.empty(), NodeSetup::withoutExecutors);
    }

    /**
     * As {@link #start(MobulaConfig)}.
     *
     * @param output the lines that this process prints, for {@code mobula logs}
     */
    public static NodeDaemon start(MobulaConfig config, OutputLog output) {
        boolean isTested = Boolean.getBoolean(WITHOUT_EXECUTORS);
        return start(config, Optional.of(output), isTested ? NodeSetup::withoutExecutors : UnaryOperator.identity());
    }

    private static NodeDaemon start(MobulaConfig config, Optional<OutputLog> output, UnaryOperator<NodeSetup> change) {
        var gpus = MachineGpus.find(
                System.getenv(), Optional.ofNullable(config.node().resources().get(Resources.GPU)));
        NodeSetup.setLibraryProperties(config);
        gpus.problem().ifPresent(LOG::warn);
        NodeSetup setup = change.apply(NodeSetup.ofNode(Capacity.withGpus(config, gpus)));
        return start(setup, new NodeRole(setup), output, Optional.of(new GpuWatch(gpus)));
    }

    /**
     * Makes this process an executor of the node that has started it. Returns when it runs bodies.
     *
     * @param bundle the capacity of the bundle that it was started for; empty if it was started for a job
     * @param assignments waits until the process has a job
     */
    static NodeDaemon executor(MobulaConfig config, Optional<Demand> bundle, Supplier<Assignment> assignments) {
        NodeSetup setup = NodeSetup.ofExecutor(config, bundle);
        CapacityMode capacityMode = bundle.isPresent() ? CapacityMode.OWN : CapacityMode.SHARED;
        return start(setup, new ExecutorRole(setup, capacityMode, assignments), Optional.empty(), Optional.empty());
    }

    private static NodeDaemon start(
            NodeSetup setup, ProcessRole role, Optional<OutputLog> output, Optional<GpuWatch> gpus) {
        try {
            return new NodeDaemon(setup, role, output, gpus);
        } catch (RuntimeException failed) {
            setup.place().bound().ifPresent(BoundSockets::close);
            throw failed;
        }
    }

    private NodeDaemon(NodeSetup setup, ProcessRole role, Optional<OutputLog> output, Optional<GpuWatch> gpus) {
        long startNanos = System.nanoTime();
        this.setup = setup;
        this.role = role;
        this.gpus = gpus;
        MobulaConfig config = setup.config();
        Map<ProjectName, Account> accounts = role.isNode() ? AccountFolders.prepare(config) : Map.of();
        store = NodeStore.open(config, spill);
        control = join();
        try {
            records = NodeRecords.open(config, role);
            CodeStore code = ClusterAccess.openCode(config.code());
            peers = new PeerLinks(setup, control, store, code);
            spill.start(peers.journal(), () -> records.ownJob().flatMap(records.jobs()::of));
            var printed = new PrintedSenders(peers.drivers(), records.outputs());
            records.outputs().setSender(printed);
            durable = role.isNode() ? Optional.of(NodeDurables.open(config, peers, control, code)) : Optional.empty();
            tasks = new TaskHosting(
                    new TaskHosting.NodeParts(setup, role, control, store, code, peers, records), durable);
            var confinement = new Confinement(setup.token(), accounts);
            executors = role.isNode() ? Optional.of(startExecutors(confinement)) : Optional.empty();
            projects = executors.map(this::watchProjects);
            submitted = JobDrivers.open(setup, confinement, code, new NodeLogs(output, records.outputs()));
            submitted.setListener(records::submitted);
            projects.ifPresent(known -> {
                submitted.setProjects(known::settings);
                records.outputs().setProjects(known::settingsOfJob);
            });
            drain = new NodeDrain(control.self(), new DrainActions());
            role.onHandover(drain::replaced);
            api = new NodeApi(setup, records.events());
            disks = role.isNode()
                    ? Optional.of(new DiskWatch(config, records.events(), DiskWatch::usableBytes))
                    : Optional.empty();
            var answering = new NodeAttachHost.Node(
                    setup,
                    peers,
                    tasks.process(),
                    store,
                    code,
                    records,
                    submitted,
                    executors,
                    drain,
                    printed,
                    api,
                    disks,
                    gpus,
                    projects);
            server = new NodeServer(
                    setup, control, peers, durable, new NodeAttachHost(answering, startNanos, this::close));
            followLog();
            server.listen(executors);
        } catch (IOException e) {
            store.close();
            control.close();
            throw ClusterAccess.unusableFolders(config, e);
        } catch (RuntimeException e) {
            store.close();
            control.close();
            throw e;
        }
        memoryGuard = executors.map(jobs -> MemoryGuard.of(config.executor().memoryFloor(), jobs, submitted));
        disks.ifPresent(DiskWatch::start);
        projects.ifPresent(ProjectWatch::start);
        gpus.ifPresent(GpuWatch::start);
        control.onFirstReplica(() -> {
            api.listen(control::journal);
            api.recordLoginProjects(peers.journal());
        });
        reportStarted();
        begun.complete(null);
    }

    private ControlClient join() {
        try {
            return role.join(setup.description(), this::declaredDead);
        } catch (RuntimeException refused) {
            store.close();
            throw refused;
        }
    }

    private JobExecutors startExecutors(Confinement confinement) {
        LocalProcess process = tasks.process();
        var node = new JobExecutors.Node(
                setup.config(),
                setup.description(),
                setup.place().nearest(),
                records.events(),
                records.outputs(),
                records.spans(),
                (project, name) -> peers.secrets().of(project).read(name),
                confinement,
                request -> {
                    var _ = process.directory().askForLong(request);
                });
        var started = new JobExecutors(node, control);
        started.loans.serve(process);
        process.setProcessStarter(started::startFor);
        process.onExecutorWanted(started::wanted);
        return started;
    }

    private ProjectWatch watchProjects(JobExecutors jobs) {
        return new ProjectWatch(peers.journal(), setup.cluster(), control, jobs.loans.shares, records.jobs());
    }

    private void followLog() {
        var jobEnds = new JobEndTracker(new JobCleanup(tasks, records, executors));
        records.isProcess(control.self());
        control.subscribe(event -> heard(event, jobEnds));
        control.subscribe(event -> {
            // On the feed's thread, the first listener has heard the whole batch by then.
            if (!(event instanceof ControlEvent.EarlierDeaths)) records.batchEnded();
        });
    }

    private void reportStarted() {
        if (role.isNode()) records.joined(setup.name(), control.self(), address());
        if (role.isNode()) setup.tls().ifPresent(own -> records.watchCertificate(setup.name(), own));
        LOG.info("{} is {} of cluster {} and listens at {}", setup.name(), control.self(), setup.cluster(), address());
    }

    private void heard(ControlEvent event, JobEndTracker jobEnds) {
        peers.heard(event);
        switch (event) {
            case ControlEvent.Viewed(var view) -> {
                if (view.isReplaced(control.self())) drain.replaced();
                else drain.viewed(view);
            }
            case ControlEvent.Died died -> {
                if (isWorthRecording(died)) LOG.info("{} is dead: {}", died.process(), died.detail());
            }
            case ControlEvent.Directed(var change) -> {
                if (role.isObsolete(change, control.self())) drain.retire();
            }
            case ControlEvent.HeardUpTo _, ControlEvent.Settled _, ControlEvent.EarlierDeaths _ -> {}
        }
        // An executor hears only what its node has heard, but hears the past of jobs as news.
        if (role.isNode() && (!(event instanceof ControlEvent.Died died) || isWorthRecording(died)))
            records.heard(event);
        tasks.process().handleControlEvent(event instanceof ControlEvent.Viewed(var view) ? ofJob(view) : event);
        if (event instanceof ControlEvent.Died died) store.freeAllOf(died.process());
        jobEnds.heard(event);
        if (event instanceof ControlEvent.Directed(var change)) executors.ifPresent(jobs -> jobs.heard(change));
    }

    /** The normal ends of drivers and executors are recorded only where the control log is kept, so that they do not fill the logs of all nodes. */
    private boolean isWorthRecording(ControlEvent.Died died) {
        return died.process().isNodeItself()
                || died.cause() != ControlEvent.Cause.LEFT
                || control.journal().isPresent();
    }

    /** The cluster view for this process's job, in which the job's executors replace their nodes. */
    private ControlEvent ofJob(ClusterView view) {
        return new ControlEvent.Viewed(view.of(role.job(control.self())));
    }

    /**
     * Called when the cluster has declared this process dead. The cluster runs the work of this process elsewhere. The
     * process ends, and its supervisor starts it again.
     */
    private void declaredDead(String reason) {
        declaredDead = Optional.of(reason);
        LOG.error(
                "The cluster has declared this node dead ({}): it stops, and may come back as a new incarnation",
                reason);
        var _ = begun.thenRunAsync(this::close, Threads.platform("mobula-declared-dead")::start);
    }

    public String address() {
        return setup.place().address();
    }

    public ProcessId process() {
        return control.self();
    }

    /** The reason why the cluster has declared this node dead; empty if it has not. */
    public Optional<String> declaredDead() {
        return declaredDead;
    }

    /** The exit code with which this node's process should end. */
    int exitCode() {
        return leavesBodiesBehind ? ExecutorRole.OVERDUE : 0;
    }

    /** Whether this node was stopped in order to be started again. */
    public boolean restarts() {
        return restarts;
    }

    /** Begins to drain this node, and stops it within this time. Call it at most once. */
    public void terminate(Duration grace) {
        var started = new NodeTermination(setup.name(), control, new DrainActions(), grace);
        termination = Optional.of(started);
        if (!closing.get()) started.start();
    }

    boolean isDraining() {
        return tasks.process().isDraining();
    }

    /** Drains this executor on the order of its node. */
    void retire() {
        drain.retire();
    }

    public void awaitStopped() throws InterruptedException {
        stopped.await();
    }

    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) return;
        termination.ifPresent(NodeTermination::close);
        drain.close();
        memoryGuard.ifPresent(MemoryGuard::close);
        disks.ifPresent(DiskWatch::close);
        projects.ifPresent(ProjectWatch::close);
        spill.close();
        gpus.ifPresent(GpuWatch::close);
        api.close();
        submitted.close(); // first, because drivers say goodbye to a node that still answers
        executors.ifPresent(JobExecutors::close);
        durable.ifPresent(NodeValues::close);
        server.close();
        peers.close();
        if (!role.isNode()) tasks.process().disconnected();
        tasks.close();
        store.close();
        records.close();
        control.close();
        role.close();
        stopped.countDown();
    }

    /** Performs the orders of {@link NodeDrain} and {@link NodeTermination}. */
    private final class DrainActions implements NodeDrain.Node, NodeTermination.Node {
        @Override
        public void drainAlone() {
            drain.retire();
            executors.ifPresent(jobs -> jobs.processes().forEach(ExecutorProcess::retire));
        }

        @Override
        public void draining(boolean wanted) {
            tasks.process().setDraining(wanted);
            executors.ifPresent(jobs -> jobs.draining(wanted));
        }

        @Override
        public Optional<String> blockers() {
            LocalProcess process = tasks.process();
            int runningExecutors = executors.map(JobExecutors::running).orElse(0);
            HostDrainBlockers hosted = process.reports().drainBlockers();
            var remaining = new DrainBlockers.Remaining(
                    hosted.open(),
                    DrainBlockers.running(process),
                    DrainBlockers.labels(hosted.actors(), process),
                    process.openTasks(),
                    store.primaries(),
                    submitted.runningNames(),
                    runningExecutors,
                    durable.map(NodeValues::alone).orElse(0));
            return DrainBlockers.describe(remaining).or(() -> termination.flatMap(NodeTermination::blocker));
        }

        @Override
        public void undrain() {
            var _ = control.operate(new Operation.Undrain(setup.name())).whenComplete((_, failure) -> {
                if (failure != null)
                    LOG.warn("Could not cancel the drain of this node in the control log: {}", failure.toString());
            });
        }

        @Override
        public void collectGarbage() {
            System.gc();
        }

        @Override
        public boolean mayIgnoreBlockers() {
            LocalProcess process = tasks.process();
            return !process.overdue().list().isEmpty()
                    && process.reports().drainBlockers().irreplaceable().isEmpty();
        }

        @Override
        public void leave(Draining.Aim aim) {
            restarts = aim == Draining.Aim.RESTART;
            List<HostedTask> overdue = tasks.process().overdue().list();
            if (!overdue.isEmpty()) {
                role.recordOverdueBodies(overdue);
                leavesBodiesBehind = true;
            }
            Threads.platform("mobula-leave").start(NodeDaemon.this::close);
        }
    }
}
