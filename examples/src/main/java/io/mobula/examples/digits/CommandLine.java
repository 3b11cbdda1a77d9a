package io.mobula.examples.digits;

import io.mobula.api.ConnectOptions;
import io.mobula.examples.digits.Options.After;
import io.mobula.examples.digits.Options.Size;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Parses the program's arguments into {@link Options}. */
final class CommandLine {
    static final String CLUSTER_VARIABLE = "MOBULA_DIR";
    private static final String ADDRESS_VARIABLE = "MOBULA_ADDRESS";
    private static final int MOST_KEY_CHARS = 200;

    static final String HELP = Text.format("""
            Usage: digits [options]

            Runs a workflow that finds the best configuration of a small neural network on 1,797 handwritten digits,
            trains it on two workers, checks it, and serves it as two replicas behind HTTP. It runs on the cluster named
            by MOBULA_ADDRESS, or else on a node in this process.

              --seed N     fixes the parts of the data, the configurations and all training (default %d)
              --local      a node in this process with a cluster's semantics, whatever MOBULA_ADDRESS says
              --small      fewer trials and requests
              --json FILE  also write the summary to FILE, as JSON
              --kill-node  kill -9 a node in each stage; needs the cluster's folder in %s
              --key KEY    the key of the run; if this program is killed, a start with the same key continues the run
              --die-in S   kill -9 this program in the stage S: tune, train, check or serve; needs --key
              --keep       keep the run, and leave the deployment serving; needs a cluster
              --help       this text

            Exit status: 0 done, 1 a stage failed or a request was not answered, 2 wrong usage, 130 interrupted.
            """, Options.DEFAULT_SEED, CLUSTER_VARIABLE);

    sealed interface Parsed {
        record Run(Options options) implements Parsed {}

        record Help() implements Parsed {}

        record Wrong(String message) implements Parsed {}
    }

    private final Map<String, String> environment;

    @Option(names = "--seed")
    private long seed = Options.DEFAULT_SEED;

    @Option(names = "--local")
    private boolean local;

    @Option(names = "--small")
    private boolean small;

    @Option(names = "--json", paramLabel = "FILE")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--kill-node")
    private boolean killNode;

    @Option(names = "--key", paramLabel = "KEY")
    private Optional<String> key = Optional.empty();

    @Option(names = "--die-in", paramLabel = "S")
    private Optional<String> dieIn = Optional.empty();

    @Option(names = "--keep")
    private boolean keep;

    private CommandLine(Map<String, String> environment) {
        this.environment = environment;
    }

    static Parsed parse(List<String> arguments, Map<String, String> environment) {
        if (arguments.contains("--help") || arguments.contains("-h")) return new Parsed.Help();
        var given = new CommandLine(environment);
        try {
            new picocli.CommandLine(given)
                    .setOverwrittenOptionsAllowed(true)
                    .setExpandAtFiles(false)
                    .parseArgs(arguments.toArray(String[]::new));
            return new Parsed.Run(given.options());
        } catch (ParameterException | IllegalArgumentException wrong) {
            return new Parsed.Wrong(wrong.getMessage());
        }
    }

    private Options options() {
        key.ifPresent(text -> require(
                !text.isEmpty() && text.length() <= MOST_KEY_CHARS,
                "--key needs 1 to " + MOST_KEY_CHARS + " characters"));
        dieIn.ifPresent(stage -> require(
                List.of(Pipeline.TUNE, Pipeline.TRAIN, Pipeline.CHECK, Pipeline.SERVE)
                        .contains(stage),
                "--die-in needs tune, train, check or serve, not \"" + stage + "\""));
        json.ifPresent(file -> require(
                !Files.isDirectory(file)
                        && Files.isDirectory(file.toAbsolutePath().getParent()),
                "--json needs a file in a folder that exists, not \"" + file + "\""));
        String variable = environment.getOrDefault(CLUSTER_VARIABLE, "");
        Path folder = Path.of(variable).toAbsolutePath();
        require(
                !killNode || (!variable.isEmpty() && Files.isRegularFile(NodeKiller.supervisor(folder))),
                "--kill-node needs a cluster on this machine: name its folder in %s, not \"%s\""
                        .formatted(CLUSTER_VARIABLE, variable));
        require(!(local && killNode), "--kill-node needs a cluster: leave out --local");
        require(!(local && keep), "--keep needs a cluster: leave out --local");
        require(
                !keep || !environment.getOrDefault(ADDRESS_VARIABLE, "").isBlank(),
                "--keep needs a cluster: name one of its nodes in " + ADDRESS_VARIABLE);
        require(dieIn.isEmpty() || key.isPresent(), "--die-in needs --key, so that the next start finds the run");
        ConnectOptions connect = local ? ConnectOptions.strict() : ConnectOptions.defaults();
        return new Options(
                variable.isEmpty() ? connect : connect.withDirectory(folder),
                seed,
                small ? Size.SMALL : Size.FULL,
                killNode ? Optional.of(folder) : Optional.empty(),
                key,
                dieIn,
                keep ? After.KEEP : After.REMOVE,
                json.map(Path::toAbsolutePath));
    }

    private static void require(boolean holds, String message) {
        if (!holds) throw new IllegalArgumentException(message);
    }
}
