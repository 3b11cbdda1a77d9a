package io.mobula.cli.cluster;

import io.mobula.api.error.CodedException;
import io.mobula.cli.text.Console;
import io.mobula.config.ConfigInvalidException;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.SupervisorLock;
import io.mobula.discovery.SupervisorState;
import io.mobula.discovery.SupervisorState.Phase;
import io.mobula.output.JobProcesses;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a cluster on this machine in the foreground: plans the nodes, starts them, waits until all have joined, then supervises them until it is asked to stop.
 *
 * <p>The run ends on SIGTERM or SIGINT, or when every node has ended. It stops all nodes before it ends.
 */
public final class ClusterRun {
    /** Words of the line that a node prints when it has joined its cluster and listens. */
    public static final String NODE_IS_UP = ") is up at ";

    static final String WARNING = "  Warning: ";

    /** Time for the processes of jobs to end after their nodes have ended. */
    static final Duration JOBS_GRACE = Duration.ofSeconds(6);

    private static final Duration POLL_EVERY = Duration.ofMillis(50);

    /** Asks the cluster how many nodes have joined; 0 if the asked node does not answer yet. */
    @FunctionalInterface
    public interface NodeCounter {
        int nodesInView(String address, String token);
    }

    private final UpRequest request;
    private final NodeCounter nodeCounter;
    private final StoredWorkWait stored;
    private final Console console;
    private StartReport report = StartReport.EMPTY;

    public ClusterRun(UpRequest request, NodeCounter nodeCounter, StoredWorkWait stored, Console console) {
        this.stored = stored;
        this.request = request;
        this.nodeCounter = nodeCounter;
        this.console = console;
    }

    /** Returns when the cluster has stopped. */
    public void run() throws InterruptedException {
        ClusterFolder folder = request.folder();
        folder.initialiseIfNew();
        SupervisorLock lock = SupervisorLock.take(folder);
        try (lock) {
            SupervisorState.delete(folder); // left by a supervisor that was killed
            try {
                supervise(folder);
            } catch (CommandFailed | ConfigInvalidException | CodedException failure) {
                save(report.withFailure(String.valueOf(failure.getMessage())));
                throw failure;
            }
        }
    }

    private void warn(String line) {
        console.line(line);
        save(report.withWarning(line));
    }

    private void save(StartReport next) {
        report = next;
        try {
            next.write(request.folder());
        } catch (IOException unwritable) {
            // The cluster can run without the report, and the log has the same messages.
        }
    }

    private void supervise(ClusterFolder folder) throws InterruptedException {
        MobulaConfig base = base(folder);
        base.notes().forEach(note -> console.line("  " + note));
        List<NodePlan> plans =
                new ClusterPlanner(folder, base).plan(request.nodes(), request.keepers(), request.cpusPerNode());
        PerNodeSettings.warnings(base, plans.getFirst()).forEach(this::warn);
        if (base.tls().on()) MissingCertificates.make(folder, base, plans);
        Supervisor supervisor = new Supervisor(RestartBudget.NONE, System::nanoTime, line -> console.line("  " + line));
        var signal = new StopSignal(supervisor, console);
        if (request.lifetime() == UpRequest.Lifetime.UNTIL_STDIN_ENDS)
            ParentWatcher.onEnd(System.in, supervisor::requestStop);
        try {
            try (var progress = new StartProgress(console)) {
                if (!startAll(plans, base, supervisor, progress)) return;
            }
            supervisor.allowRestarts(RestartBudget.DEFAULT);
            folder.rememberSize(plans.size());
            new LastOptions(folder).save(request.cpusPerNode(), request.overrides());
            SupervisorState ready = state(Phase.READY, folder, plans, supervisor.pids());
            ready.write(folder);
            // On another thread, because this one must restart nodes meanwhile.
            Thread.ofPlatform().daemon().name("report").start(() -> stored.awaitAndReport(folder, ready, console));
            watch(folder, plans, supervisor);
        } finally {
            supervisor.stopAll();
            for (NodePlan plan : plans) JobProcesses.awaitEnd(folder.nodeData(plan.name()), JOBS_GRACE);
            SupervisorState.delete(folder);
            signal.close();
        }
    }

    private MobulaConfig base(ClusterFolder folder) {
        return MobulaConfig.load(
                ConfigSources.ofProcess().withFile(folder.conf()).withOverrides(request.overrides()));
    }

    private Supervisor.Launch launch(MobulaConfig base, String node) {
        List<String> arguments = new ArrayList<>(request.nodeArguments());
        arguments.addAll(List.of("--config", request.folder().nodeConf(node).toString(), "--until-stdin-ends"));
        for (String override : PerNodeSettings.without(request.overrides()))
            arguments.addAll(List.of("--set", override));
        var log = new RollingLog(request.folder().nodeLog(node), RollingLog.MAX_FILE_BYTES);
        return new Supervisor.Launch(node, JvmCommand.node(base).running(request.nodeMain(), arguments), log)
                .with(base);
    }

    /** Starts the nodes, a few at a time, and waits until all have joined the cluster. Returns false if a stop was requested meanwhile. */
    private boolean startAll(List<NodePlan> plans, MobulaConfig base, Supervisor supervisor, StartProgress progress)
            throws InterruptedException {
        ClusterFolder folder = request.folder();
        String token = Tokens.read(folder.token());
        var timeout = new StartTimeout(System.nanoTime());
        // No node can join before the keepers of the control log run. The first node is the one that is asked.
        List<NodePlan> order = plans.stream()
                .sorted(Comparator.comparing(plan -> !plan.keepsControlLog() && !plan.equals(plans.getFirst())))
                .toList();
        int keepers = (int) plans.stream().filter(NodePlan::keepsControlLog).count();
        int launched = 0;
        int seen = 0;
        while (seen < plans.size()) {
            int due = Math.min(plans.size(), Math.max(keepers + 1, seen + Supervisor.STARTS_TOGETHER));
            if (due > launched) {
                supervisor.start(order.subList(launched, due).stream()
                        .map(plan -> launch(base, plan.name()))
                        .toList());
                launched = due;
                state(Phase.STARTING, folder, plans, supervisor.pids()).write(folder);
            }
            switch (supervisor.pump(POLL_EVERY)) {
                case STOPPED -> {
                    return false;
                }
                case NOTHING_LEFT, WATCHING -> refuseEnded(supervisor, folder);
            }
            seen = supervisor.nodesUp();
            // The first node must have heard of all. Asking it involves every node, so that waits for the last starts.
            if (launched == plans.size() && (seen == launched || launched <= Supervisor.STARTS_TOGETHER))
                seen = Math.min(seen, nodeCounter.nodesInView(plans.getFirst().address(), token));
            if (seen < plans.size()) checkTimeout(timeout, seen, plans.size(), supervisor, progress);
        }
        return true;
    }

    /** Prints from time to time how many nodes are missing. Throws if the start takes too long. */
    private void checkTimeout(StartTimeout timeout, int seen, int all, Supervisor supervisor, StartProgress progress) {
        ClusterFolder folder = request.folder();
        long now = System.nanoTime();
        long seconds = timeout.waited(now).toSeconds();
        switch (timeout.next(seen, supervisor.printedLines(), now)) {
            case WAIT -> {}
            case WAIT_AND_TELL -> {
                String line = StartProgress.WAITING
                        + "%d of %s to join the cluster, for %d s so far"
                                .formatted(all - seen, Counts.of(all, "node"), seconds);
                progress.show(line);
                save(report.withProgress(line));
            }
            case FAIL_STALLED ->
                throw tooSlow(
                        seen,
                        all,
                        seconds,
                        "made no progress for " + StartTimeout.STALL_LIMIT.toSeconds() + " s",
                        folder);
            case FAIL_TOO_LONG -> throw tooSlow(seen, all, seconds, "are still starting", folder);
        }
    }

    static CommandFailed tooSlow(int seen, int all, long seconds, String others, ClusterFolder folder) {
        return new CommandFailed(
                "The cluster did not start: after %d s only %d of %s had joined it, and the others %s. Read their logs in %s."
                        .formatted(seconds, seen, Counts.of(all, "node"), others, folder.logs()));
    }

    static void refuseEnded(Supervisor supervisor, ClusterFolder folder) {
        supervisor.ends().forEach((node, end) -> {
            DiskCheck.requireRoom(folder.nodeData(node));
            throw new CommandFailed("The cluster did not start: %s ended with %s. The last lines of its log:%n    %s"
                    .formatted(node, end, String.join("\n    ", supervisor.lastLines(node))));
        });
    }

    private void watch(ClusterFolder folder, List<NodePlan> plans, Supervisor supervisor) throws InterruptedException {
        Map<String, Long> known = supervisor.pids();
        while (true) {
            switch (supervisor.pump(Duration.ofMinutes(1))) {
                case STOPPED -> {
                    return;
                }
                case NOTHING_LEFT ->
                    throw new CommandFailed(
                            "All nodes have ended, so the cluster is down. To see why, read the logs in %s."
                                    .formatted(folder.logs()));
                case WATCHING -> {
                    Map<String, Long> now = new HashMap<>(known); // a node that waits for its restart stays listed
                    now.putAll(supervisor.pids());
                    now.keySet().removeAll(supervisor.ends().keySet());
                    if (!now.equals(known) && wrote(state(Phase.READY, folder, plans, now), folder)) known = now;
                }
            }
        }
    }

    /** Saves the state. If that fails, for example because the disk is full, the nodes go on and the next change tries again. */
    private boolean wrote(SupervisorState state, ClusterFolder folder) {
        try {
            state.write(folder);
            return true;
        } catch (CommandFailed full) {
            console.line("  " + full.getMessage());
            return false;
        }
    }

    private static SupervisorState state(
            Phase phase, ClusterFolder folder, List<NodePlan> plans, Map<String, Long> pids) {
        List<SupervisorState.Node> nodes = plans.stream()
                .filter(plan -> pids.containsKey(plan.name()))
                .map(plan -> new SupervisorState.Node(
                        plan.name(),
                        plan.address(),
                        plan.share().cpus(),
                        plan.keepsControlLog(),
                        pids.get(plan.name()),
                        folder.nodeLog(plan.name()).toString()))
                .toList();
        return new SupervisorState(
                ProcessHandle.current().pid(), phase, plans.getFirst().address(), nodes);
    }
}
