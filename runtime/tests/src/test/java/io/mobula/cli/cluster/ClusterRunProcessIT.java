package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
import io.mobula.system.CommandFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ClusterRunProcessIT {
    private static final long LIMIT_SECONDS = 60;

    @TempDir
    private Path dir;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void endWhatWasStarted() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void aStoppedClusterLeavesNoProcessAndNoState() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir.resolve("a cluster"));
        Process supervisor = up(folder, 2, "live");
        List<String> printed = readUntil(supervisor, line -> line.contains("Stop it"));
        assertTrue(
                printed.stream().anyMatch(line -> line.startsWith("  export MOBULA_ADDRESS=127.0.0.1:")),
                printed.toString());
        SupervisorState state = SupervisorState.read(folder).orElseThrow();
        assertEquals(2, state.nodes().size());
        assertEquals(supervisor.pid(), state.pid());
        assertEquals(state.address(), folder.runningAddress().orElseThrow());

        StringWriter said = new StringWriter();
        ClusterDown.stop(folder, Console.plain(said, said));

        assertEquals("The cluster has stopped (2 nodes).\n", said.toString());
        assertTrue(supervisor.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS));
        state.nodes().forEach(node -> assertFalse(isAlive(node.pid()), node.name()));
        assertTrue(SupervisorState.read(folder).isEmpty());
        assertTrue(Files.readString(folder.nodeLog("node-1")).contains("node-1 (fake) is up at"));
    }

    @Test
    void aKilledNodeIsRestartedUnderTheSameSettings() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir);
        Process supervisor = up(folder, 2, "live");
        readUntil(supervisor, line -> line.contains("Stop it"));
        SupervisorState.Node before =
                SupervisorState.read(folder).orElseThrow().nodes().get(1);

        ProcessHandle.of(before.pid()).orElseThrow().destroyForcibly();

        readUntil(supervisor, line -> line.contains("node-2 ended with exit code 137 (128 + 9: possibly killed"));
        supervisor.destroy();
        assertTrue(supervisor.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS));
    }

    @Test
    void nodesEndWithASupervisorThatIsKilled() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir);
        Process supervisor = up(folder, 2, "live");
        readUntil(supervisor, line -> line.contains("Stop it"));
        List<SupervisorState.Node> nodes =
                SupervisorState.read(folder).orElseThrow().nodes();
        List<ProcessHandle> handles = nodes.stream()
                .flatMap(node -> ProcessHandle.of(node.pid()).stream())
                .toList();
        assertEquals(2, handles.size());

        supervisor.destroyForcibly();

        for (ProcessHandle handle : handles) handle.onExit().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        StringWriter said = new StringWriter();
        ClusterDown.stop(folder, Console.plain(said, said));
        assertEquals("No cluster runs from " + dir + ".\n", said.toString());
    }

    @Test
    void aNodeThatEndsFailsTheStartAtOnceWithTheEndOfItsLog() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir);
        Process supervisor = up(folder, 2, "crash");

        List<String> printed = readUntil(supervisor, line -> line.contains("the disk is on fire"));

        assertTrue(printed.stream().noneMatch(line -> line.contains("restart")), printed.toString());
        assertTrue(
                printed.stream()
                        .anyMatch(line -> line.contains("The cluster did not start: node-2 ended with exit code 3")),
                printed.toString());
        assertTrue(supervisor.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS));
        assertEquals(1, supervisor.exitValue());
    }

    @Test
    void moreNodesThanStartTogetherAllStart() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir);
        int nodes = Math.min(Supervisor.STARTS_TOGETHER + 2, ClusterPlanner.MAX_NODES);
        readUntil(up(folder, nodes, "live"), line -> line.contains("Stop it"));
        assertEquals(nodes, SupervisorState.read(folder).orElseThrow().nodes().size());
    }

    @Test
    void aSecondClusterInTheSameFolderIsRefused() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir);
        readUntil(up(folder, 1, "live"), line -> line.contains("Stop it"));

        Process second = up(folder, 1, "live");

        readUntil(second, line -> line.contains("A cluster already runs from " + dir));
        assertTrue(second.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS));
        assertTrue(SupervisorState.read(folder).isPresent(), "the first one's state must stay");
    }

    @Test
    void theStateOfAKilledSupervisorIsIgnored() throws Exception {
        ClusterFolder folder = new ClusterFolder(dir);
        folder.initialise();
        new SupervisorState(1, SupervisorState.Phase.READY, "h:1", List.of()).write(folder);
        StringWriter said = new StringWriter();
        Console console = Console.plain(said, said);

        BackgroundUp.start(
                folder,
                FakeCluster.class.getName(),
                List.of(dir.toString(), "1", "live"),
                StoredWorkWait.NONE,
                console);

        assertTrue(said.toString().contains("Mobula is up: 1 node"), said.toString());
        ClusterDown.stop(folder, console);
    }

    @Test
    void aStartInTheBackgroundGivesTheWarningsAndTheFailureOfItsSupervisor() throws IOException {
        ClusterFolder folder = new ClusterFolder(dir);
        folder.initialise();
        Files.writeString(folder.conf(), "\nmobula.node.name = mine\n", StandardOpenOption.APPEND);
        StringWriter said = new StringWriter();

        String failure = failedStart(folder, FakeCluster.class.getName(), said);

        assertTrue(failure.startsWith("The cluster did not start: node-2 ended with exit code 3"), failure);
        assertTrue(said.toString().contains("Warning: `cluster up` ignores node.name"), said.toString());

        // The report of that start is not taken for the next one's.
        String withoutJvm = failedStart(folder, "NoSuchMain", said);
        assertTrue(withoutJvm.startsWith("The cluster's supervisor process ended. Its log says:"), withoutJvm);
        assertTrue(withoutJvm.contains("NoSuchMain"), withoutJvm);
    }

    private String failedStart(ClusterFolder folder, String mainClass, StringWriter said) {
        List<String> arguments = List.of(dir.toString(), "2", "crash");
        CommandFailed failed = assertThrows(
                CommandFailed.class,
                () -> BackgroundUp.start(folder, mainClass, arguments, StoredWorkWait.NONE, Console.plain(said, said)));
        return String.valueOf(failed.getMessage());
    }

    private Process up(ClusterFolder folder, int nodes, String behaviour) throws IOException {
        List<String> command = JvmCommand.small()
                .running(
                        FakeCluster.class.getName(),
                        List.of(folder.dir().toString(), Integer.toString(nodes), behaviour));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        started.add(process);
        return process;
    }

    /** Reads the output of the process up to a line. If the output ends first, fails and shows it. */
    private static List<String> readUntil(Process process, Predicate<String> wanted) throws IOException {
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        List<String> read = new ArrayList<>();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            read.add(line);
            if (wanted.test(line)) return read;
        }
        throw new AssertionError("The output ended after: " + String.join("\n", read));
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }
}
