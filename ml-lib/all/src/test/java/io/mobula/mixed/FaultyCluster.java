package io.mobula.mixed;

import static io.mobula.mixed.Workload.LIMIT;

import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.control.ControlReport;
import io.mobula.cli.job.Target;
import io.mobula.cluster.TestCluster;
import io.mobula.cluster.Until;
import io.mobula.services.ControlService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Three control nodes with TLS, and the kills of each round. */
final class FaultyCluster implements AutoCloseable {
    static final int NODES = 3;

    /** Each node has one of this resource, so that it gets one replica. */
    static final String REPLICA = "replica";

    private final ControlService control = new ControlService();
    private final ClusterFolder folder;
    private final TestCluster cluster;

    FaultyCluster() throws Exception {
        folder = new ClusterFolder(Files.createTempDirectory("mobula-mixed"));
        var settings =
                new ArrayList<>(List.of("tls.mode=on", "node.unix-socket=off", "api.port=off", "executor.spares=0"));
        // A slow process must not count as dead. The end of a process is noticed without these limits.
        settings.addAll(List.of("control.node-timeout=20 s", "driver.grace=3 min"));
        settings.add("executor.heap=384MiB"); // a leak fills it soon
        settings.add("node.resources." + REPLICA + "=1");
        cluster = TestCluster.start(
                folder.dir(),
                TestCluster.WITH_LIBRARY,
                NODES,
                List.of("--control", "3"),
                settings.toArray(String[]::new));
    }

    static String nodeName(int index) {
        return "node-" + (index + 1);
    }

    Path dir() {
        return folder.dir();
    }

    Mobula connect() throws Exception {
        return cluster.connect();
    }

    /** Waits until all nodes have the control log, and makes the victim of {@link Round#LEADER} its leader. */
    private void awaitWhole() throws Exception {
        String leader = Round.LEADER.victim().orElseThrow();
        var target = new Target(
                cluster.node(leader).address(), Files.readString(folder.token()).strip(), folder.ca());
        Until.value("the control log is whole", LIMIT, () -> obstacle(target, leader), Optional::isEmpty);
    }

    private Optional<String> obstacle(Target target, String leader) {
        try {
            ControlReport report = control.report(target);
            if (!report.isWhole()) return Optional.of(report.toString());
            if (report.leader().equals(leader)) return Optional.empty();
            return Optional.of(control.transfer(target, leader).toString());
        } catch (MobulaException electing) {
            return Optional.of(electing.toString());
        }
    }

    /** The executors and Python workers of a node. */
    Set<Long> processesOf(String node) {
        return cluster.process(node).descendants().map(ProcessHandle::pid).collect(Collectors.toSet());
    }

    /** Kills these processes, with their node if the round says so. That node stays away until the result is closed. */
    AutoCloseable kill(Round round, Set<Long> processes) throws Exception {
        if (round == Round.FOLLOWER || round == Round.LEADER) {
            awaitWhole();
            return cluster.keepDead(round.victim().orElseThrow());
        }
        if (round == Round.EXECUTORS) cluster.killExecutors(round.victim().orElseThrow());
        else for (long pid : processes) ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        return () -> {};
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
