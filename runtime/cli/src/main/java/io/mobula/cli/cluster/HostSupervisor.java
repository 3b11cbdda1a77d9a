package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.FileErrors;
import io.mobula.config.ConfigInvalidException;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.output.JobProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Main class of the process that keeps the node of a host running, with the rules of a cluster on one machine. Its
 * working folder has the node's settings, and its arguments are the node's main class and name.
 *
 * <p>Later releases read and write its files over SSH, so their meaning must stay.
 */
public final class HostSupervisor {
    public static final String SETTINGS = "node.conf";

    /** The file that names the {@link Installation} from which the node runs. */
    public static final String INSTALLATION = "installation";

    /** The file that exists once the node has joined its cluster. */
    private static final String JOINED = "joined";

    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    private final ClusterFolder folder = new ClusterFolder(Path.of(""));
    private final Map<String, Installation> installationsById = new HashMap<>();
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
            var _ = Installation.takeRequest(folder, node); // left by an upgrade of an earlier run
            Installation first = Installation.read(file(INSTALLATION)).orElseThrow();
            supervisor.setUpgrades(this::changedLaunch);
            supervisor.start(List.of(launch(first, new RollingLog(folder.nodeLog(node), RollingLog.MAX_FILE_BYTES))));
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
        while (supervisor.pump(Duration.ofMinutes(1)) == Supervisor.Condition.WATCHING) {
            Installation present = installationsById.get(supervisor.installation(node));
            try {
                if (!Installation.read(file(INSTALLATION)).equals(Optional.of(present)))
                    AtomicFile.at(file(INSTALLATION)).write(present.text());
            } catch (IOException full) { // the node goes on, and the next round tries again
                console.line("Cannot write " + file(INSTALLATION) + ": " + FileErrors.reason(full));
            }
        }
    }

    /** The node's next start, if an upgrade or a setting such as {@code node.heap} has changed its command. */
    private Optional<Supervisor.Launch> changedLaunch(Supervisor.Launch before) {
        try {
            config = readSettings();
        } catch (ConfigInvalidException invalid) { // the node decides, because its release may know more settings
            console.line("The JVM of " + node + " keeps its flags: " + invalid.getMessage());
        }
        Installation next = Installation.takeRequest(folder, node).orElse(installationsById.get(before.installation()));
        return Optional.of(launch(next, before.log()))
                .filter(launch -> !launch.command().equals(before.command()));
    }

    private Supervisor.Launch launch(Installation installation, RollingLog log) {
        installationsById.put(installation.id(), installation);
        List<String> arguments = List.of("--config", file(SETTINGS).toString(), "--until-stdin-ends");
        List<String> command = JvmCommand.node(config).nodeOf(installation).running(nodeMain, arguments);
        return new Supervisor.Launch(node, command, log, installation.id(), "", false);
    }

    private MobulaConfig readSettings() {
        return MobulaConfig.load(ConfigSources.ofProcess().withFile(file(SETTINGS)));
    }

    private Path file(String name) {
        return folder.dir().resolve(name);
    }
}
