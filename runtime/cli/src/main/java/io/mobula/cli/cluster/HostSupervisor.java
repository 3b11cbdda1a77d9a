package io.mobula.cli.cluster;

import io.mobula.cli.text.Console;
import io.mobula.config.ConfigInvalidException;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.SupervisorLock;
import io.mobula.output.JobProcesses;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Main class of the process that keeps the node of a host running, with the rules of a cluster on one machine. Its
 * working folder has the node's settings, and its arguments are the node's main class and name.
 *
 * <p>{@code mobula cluster upgrade} reads its files over SSH, so their meaning must stay.
 */
public final class HostSupervisor {
    public static final String SETTINGS = "node.conf";

    /** The file that exists once the node has joined its cluster. */
    private static final String JOINED = "joined";

    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    private final ClusterFolder folder = new ClusterFolder(Path.of(""));
    private final String nodeMain;
    private final String node;
    private final Console console;
    private final Supervisor supervisor;
    private MobulaConfig config;

    private HostSupervisor(String nodeMain, String node, Console console) {
        this.nodeMain = nodeMain;
        this.node = node;
        this.console = console;
        supervisor = new Supervisor(RestartBudget.NONE, System::nanoTime, console::line);
        config = readSettings();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Console console = Console.system(System.getenv());
        try {
            new HostSupervisor(arguments[0], arguments[1], console).run();
        } catch (CommandFailed | ConfigInvalidException failure) {
            console.line(String.valueOf(failure.getMessage()));
            System.exit(1);
        }
    }

    private void run() throws IOException, InterruptedException {
        try (var _ = new StopSignal(supervisor, console);
                var _ = SupervisorLock.take(folder)) {
            supervisor.setBeforeRestart(this::withPresentSettings);
            supervisor.start(List.of(launch(new RollingLog(folder.nodeLog(node), RollingLog.MAX_FILE_BYTES))));
            if (awaitJoin()) watch();
            JobProcesses.awaitEnd(config.node().dataDir(), ClusterRun.JOBS_GRACE);
        }
    }

    /** Returns false if a stop was requested meanwhile. */
    private boolean awaitJoin() throws IOException, InterruptedException {
        while (supervisor.nodesUp() == 0) {
            if (supervisor.pump(POLL_EVERY) == Supervisor.Condition.STOPPED) return false;
            if (supervisor.ends().containsKey(node))
                throw new CommandFailed("%s ended with %s. The last lines of its log:%n%s"
                        .formatted(node, supervisor.ends().get(node), String.join("\n", supervisor.lastLines(node))));
        }
        Files.writeString(file(JOINED), "");
        return true;
    }

    private void watch() throws InterruptedException {
        supervisor.allowRestarts(RestartBudget.DEFAULT);
        Supervisor.Condition condition;
        do {
            condition = supervisor.pump(Duration.ofMinutes(1));
        } while (condition == Supervisor.Condition.WATCHING);
    }

    /** A setting such as {@code node.heap} may have changed the node's command. */
    private Supervisor.Launch withPresentSettings(Supervisor.Launch last) {
        try {
            config = readSettings();
        } catch (ConfigInvalidException invalid) { // the node reports it too, in its own log
            console.line("The JVM of " + node + " keeps its flags: " + invalid.getMessage());
        }
        return launch(last.log()).after(last.endBefore());
    }

    private Supervisor.Launch launch(RollingLog log) {
        List<String> arguments = List.of("--config", file(SETTINGS).toString(), "--until-stdin-ends");
        return new Supervisor.Launch(node, JvmCommand.node(config).running(nodeMain, arguments), log);
    }

    private MobulaConfig readSettings() {
        return MobulaConfig.load(ConfigSources.ofProcess().withFile(file(SETTINGS)));
    }

    private Path file(String name) {
        return folder.dir().resolve(name);
    }
}
