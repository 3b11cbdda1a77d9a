package io.mobula.cli;

import io.mobula.cli.cluster.JvmCommand;
import io.mobula.cli.cluster.UpRequest.Lifetime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "node",
        description = {
            "Run one node of a cluster in the foreground.",
            "",
            "Use this command for a cluster of several machines, for example under systemd or in a container. For a cluster on one machine, use `mobula cluster up`, which starts all nodes. "
                    + "SIGTERM drains the node and stops it within node.termination-grace. A second SIGTERM or Ctrl-C stops it at once."
                    + " A SIGTERM within a second of the first one does not count."
                    + " If an executor gets SIGTERM and its node does not, the executor exits after 15 s."
        })
final class NodeCommand extends Subcommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "File with the node's settings; docs/configuration.md lists them. Default: MOBULA_CONFIG, else built-in defaults.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting that overrides all other sources. Can be repeated.")
    private List<String> overrides = List.of();

    @Option(names = "--until-stdin-ends", hidden = true)
    private boolean untilStdinEnds;

    @Option(names = "--command-to", hidden = true)
    private Optional<Path> commandFile = Optional.empty();

    @Override
    public Integer call() throws InterruptedException, IOException {
        Optional<Path> chosen = file.or(
                () -> Optional.ofNullable(System.getenv("MOBULA_CONFIG")).map(Path::of));
        Lifetime lifetime = untilStdinEnds ? Lifetime.UNTIL_STDIN_ENDS : Lifetime.UNTIL_STOPPED;
        var run = new NodeRun(services, console);
        if (commandFile.isEmpty()) return run.run(chosen, overrides, lifetime);
        // This JVM has the flags for short commands. The `mobula` script replaces it by a JVM with the flags for nodes.
        List<String> command = JvmCommand.node(NodeRun.settings(chosen, overrides))
                .running(NodeMain.class.getName(), NodeMain.arguments(chosen, overrides, lifetime));
        Files.writeString(commandFile.get(), String.join("\0", command) + "\0");
        return Main.OK;
    }
}
