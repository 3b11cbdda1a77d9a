package io.mobula.compatibility;

import static io.mobula.compatibility.Programs.assertEnds;
import static io.mobula.compatibility.Programs.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.boot.ControlService;
import io.mobula.boot.StatusService;
import io.mobula.cli.NodeMain;
import io.mobula.cli.cluster.SupervisorState;
import io.mobula.cli.job.Target;
import io.mobula.cluster.TestCluster;
import io.mobula.release.ThisRelease;
import io.mobula.report.ClusterStatus;
import io.mobula.serve.Serve;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Moves three control nodes to the {@link NextRelease} under load. This JVM stays a driver of the old release. */
@Tag("upgrade")
@Tag("slow")
@EnabledIfSystemProperty(
        named = "tests.product",
        matches = ".+",
        disabledReason = "Run it with: mobula verify --part upgrade")
class UpgradeProcessIT {
    private static final String OLD = TestCluster.CLASS_PATH;
    private static final String[] UPGRADE = {"cluster", "upgrade", "--deadline", "5m"};

    @TempDir
    private Path dir;

    private Programs programs;
    private TestCluster cluster;
    private Target target;

    @BeforeEach
    void prepare() {
        programs = new Programs(folder());
    }

    @AfterEach
    void stop() throws IOException {
        programs.close();
        if (cluster != null) cluster.close();
    }

    @Test
    @Timeout(value = 12, unit = TimeUnit.MINUTES)
    void aClusterMovesToTheNextReleaseWithNothingLost() throws Exception {
        String next = NextRelease.install(OLD, dir.resolve("next"), Set.of());
        String broken = NextRelease.install(OLD, dir.resolve("broken"), Set.of("io/mobula/cli/NodeMain.class"));
        // On a crowded machine, a false death would cost work that the upgrade does not.
        cluster = TestCluster.start(
                Files.createDirectory(folder()),
                OLD,
                3,
                List.of("--control", "3"),
                "executor.spares=0",
                "api.port=off",
                "control.node-timeout=20 s");
        String addresses =
                cluster.nodes().stream().map(SupervisorState.Node::address).collect(Collectors.joining(","));
        target = new Target(
                addresses, Files.readString(folder().resolve("token")).strip(), Optional.empty());

        try (Mobula first = cluster.connect()) {
            KeptDeployment.deploy(first);
        }
        try (Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula)) {
            var load = new MixedLoad(mobula, serve, dir);
            aBrokenInstallationLeavesTheClusterAsItWas(broken);
            aKilledCommandLeavesAMixedCluster(next);
            theNextCommandWaitsForASubmittedJobAndFinishes(next);
            load.finish();
            KeptDeployment.assertMovedToTheNextRelease(mobula, serve);
        }
        theOldReleaseRunsProgramsButNoNode();
    }

    private void aBrokenInstallationLeavesTheClusterAsItWas(String broken) throws Exception {
        assertEnds(1, "runs from its earlier installation again", programs.mobula(broken, UPGRADE));
        assertEquals(List.of(), upgraded());
    }

    private void aKilledCommandLeavesAMixedCluster(String next) throws Exception {
        Process upgrade = programs.mobula(next, UPGRADE);
        Path jars = dir.resolve("next");
        await(
                upgrade,
                () -> cluster.nodes().stream()
                        .anyMatch(node -> node.installation().startsWith(jars.toString())));
        upgrade.destroyForcibly().waitFor();
        Trace.until(() -> !upgraded().isEmpty());

        assertEnds(
                0,
                NextRelease.NAME + ": " + upgraded().getFirst(),
                programs.mobula(OLD, "status", "--address", target.address()));
        assertEquals(
                ThisRelease.newestProtocol(),
                new ControlService().report(target).protocol());
    }

    private void theNextCommandWaitsForASubmittedJobAndFinishes(String next) throws Exception {
        String old = nodes(node -> node.uptimeMillis() > 0 && !node.release().equals(NextRelease.NAME))
                .getFirst();
        Path gate = dir.resolve("gate");
        assertEnds(
                0,
                "",
                programs.mobula(
                        OLD,
                        "submit",
                        "--detach",
                        "--node",
                        old,
                        "--main",
                        GatedJob.class.getName(),
                        jobJar().toString(),
                        "--",
                        gate.toString()));

        Process upgrade = programs.mobula(next, UPGRADE);
        await(
                upgrade,
                () -> !nodes(node -> node.leaving().contains("submitted job")).isEmpty());
        assertFalse(upgraded().contains(old));
        Files.createFile(gate);

        assertEnds(0, "speaks protocol version " + NextRelease.PROTOCOL, upgrade);
        assertEnds(0, "already run release " + NextRelease.NAME, programs.mobula(next, UPGRADE));
        assertEnds(0, "SUCCEEDED", programs.mobula(next, "jobs", "--all", "--json"));
    }

    private void theOldReleaseRunsProgramsButNoNode() throws Exception {
        try (Mobula mobula = cluster.connect()) {
            assertEquals(7, mobula.submit(() -> 7).get());
        }
        assertEnds(1, "cannot go back", programs.mobula(OLD, UPGRADE));
        var arguments = new ArrayList<>(
                List.of("--config", folder().resolve("nodes/node-1.conf").toString()));
        for (String setting : List.of(
                "node.name=late",
                "node.data-dir=" + dir.resolve("late"),
                "node.port=0",
                "control.pekko-port=0",
                "control.raft-port=0")) arguments.addAll(List.of("--set", setting));
        assertEnds(1, "it is too old", programs.start(OLD, NodeMain.class, arguments));
    }

    private Path folder() {
        return dir.resolve("cluster");
    }

    private List<String> upgraded() {
        return nodes(node -> node.release().equals(NextRelease.NAME));
    }

    /** The names of these nodes. Asks again if the node that is asked stops meanwhile. */
    private List<String> nodes(Predicate<ClusterStatus.Node> wanted) {
        while (true) {
            try {
                return new StatusService()
                        .status(target).nodes().stream()
                                .filter(wanted)
                                .map(ClusterStatus.Node::name)
                                .toList();
            } catch (MobulaException stopping) {
                if (Thread.currentThread().isInterrupted()) throw stopping;
            }
        }
    }

    private Path jobJar() throws IOException {
        Path jar = dir.resolve("job.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream code = GatedJob.class.getResourceAsStream("GatedJob.class")) {
            out.putNextEntry(new JarEntry(GatedJob.class.getName().replace('.', '/') + ".class"));
            code.transferTo(out);
        }
        return jar;
    }
}
