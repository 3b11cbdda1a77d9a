package io.mobula.cli;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.command.CommandOutcome;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.cli.job.Interrupts;
import io.mobula.cli.job.Target;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** A command that a library adds to the command line through {@link CommandProvider}. */
@Command
final class ProvidedCommand implements Callable<Integer> {
    private final CommandProvider provider;
    private final ChangeRecorder changes;
    private final Console console;
    private final CommandOutcome outcome;

    @Mixin
    private ProjectTargetOption cluster;

    @Unmatched
    private List<String> arguments = new ArrayList<>(); // picocli adds to it

    @Spec
    private CommandSpec spec;

    private ProvidedCommand(CommandProvider provider, ChangeRecorder changes, Console console, CommandOutcome outcome) {
        this.outcome = outcome;
        this.changes = changes;
        this.provider = provider;
        this.console = console;
    }

    /** Adds the provider's command to {@code mobula}, unless a built-in command has the same name. */
    static void add(
            CommandProvider provider, CommandLine tool, Services services, Console console, CommandOutcome outcome) {
        if (tool.getSubcommands().containsKey(provider.name())) return;
        var line =
                new CommandLine(new ProvidedCommand(provider, new ChangeRecorder(services, console), console, outcome));
        line.setPosixClusteredShortOptionsAllowed(false); // a value such as -hotfix does not ask for help
        line.getCommandSpec().usageMessage().description(provider.summary());
        tool.addSubcommand(provider.name(), line);
    }

    /** Prints the help that the provider has for these arguments. */
    void printHelp(List<String> given) {
        CommandLine.Help help = spec.commandLine().getHelp();
        Optional<String> own = provider.help(new CommandProvider.HelpRequest(
                given, spec.usageMessage().width(), help.ansi().enabled()));
        if (own.isPresent()) {
            console.out().printf("%s%nOptions of all actions:%n%s", own.get(), help.optionList());
        } else {
            spec.usageMessage().footer(provider.usage().toArray(String[]::new));
            spec.commandLine().usage(console.out());
        }
        console.out().flush();
    }

    @Override
    public Integer call() {
        try (var terminal = new ProvidedTerminal(Optional.empty())) {
            return provider.run(arguments, terminal);
        } catch (IllegalArgumentException misused) {
            throw new ParameterException(spec.commandLine(), String.valueOf(misused.getMessage()), misused);
        }
    }

    private final class ProvidedTerminal implements ClusterTerminal, AutoCloseable {
        /** Replaces the project of the options. */
        private final Optional<ProjectName> project;

        private final List<ProvidedTerminal> others = new ArrayList<>();
        private Optional<Mobula> session = Optional.empty();
        private Optional<Path> offered = Optional.empty();
        private boolean isEmbedded;

        ProvidedTerminal(Optional<ProjectName> project) {
            this.project = project;
        }

        @Override
        public Optional<ProjectName> chosenProject() {
            return project.or(cluster::project);
        }

        @Override
        public ProvidedTerminal another(Optional<ProjectName> other) {
            others.add(new ProvidedTerminal(other.or(() -> project)));
            others.getLast().offered = offered;
            return others.getLast();
        }

        @Override
        public PrintWriter out() {
            return console.out();
        }

        @Override
        public PrintWriter err() {
            return console.err();
        }

        @Override
        public CommandOutcome outcome() {
            return outcome;
        }

        @Override
        public void table(List<String> titles, List<List<String>> rows) {
            Column[] columns = IntStream.range(0, titles.size())
                    .mapToObj(i -> column(titles.get(i), rows, i))
                    .toArray(Column[]::new);
            Table table = new Table(columns);
            for (List<String> row : rows) table.row(row.toArray(String[]::new));
            table.print(console);
        }

        /** The first column has the ids, and a column of single words has states: neither may be cut. */
        private static Column column(String title, List<List<String>> rows, int index) {
            if (isFigures(rows, index)) return Column.figure(title);
            boolean kept =
                    index == 0 || rows.stream().noneMatch(row -> row.get(index).contains(" "));
            return kept ? Column.word(title) : Column.text(title);
        }

        private static boolean isFigures(List<List<String>> rows, int column) {
            return !rows.isEmpty()
                    && rows.stream().allMatch(row -> row.get(column).matches("-|[0-9][0-9.,]*( ?[A-Za-z%/]+)?"));
        }

        @Override
        public void offer(Path folder) {
            offered = Optional.of(folder);
        }

        @Override
        public Mobula mobula() {
            if (session.isPresent()) return session.get();
            // Standard output is for the command's result, and lines of tasks could arrive until the session closes.
            ConnectOptions options =
                    inProject(cluster.connectOptions()).withTaskOutput(ConnectOptions.TaskOutput.LEFT_ON_NODES);
            session = Optional.of(
                    offered.isEmpty()
                            ? Mobula.connect(options)
                            : Providers.get().connectWithFolder(options, offered.get()));
            return session.get();
        }

        @Override
        public void recordChange(String operation, String subject) {
            if (!isEmbedded) changes.record(target(), operation, subject);
        }

        @Override
        public Target target() {
            return project.map(cluster.target()::withProject).orElseGet(cluster::target);
        }

        private ConnectOptions inProject(ConnectOptions options) {
            return project.map(name -> options.withProject(name.text())).orElse(options);
        }

        @Override
        public Path folder() {
            return cluster.folder().dir();
        }

        @Override
        public void refuseOption(String name, String reason) {
            if (spec.commandLine().getParseResult().hasMatchedOption(name))
                throw new IllegalArgumentException("%s Leave out %s.".formatted(reason, name));
        }

        @Override
        public Map<String, String> sessionVariables() {
            var variables = new HashMap<String, String>();
            variables.put("MOBULA_ADDRESS", isEmbedded ? "embedded" : target().address());
            variables.put("MOBULA_DIR", folder().toString());
            chosenProject().ifPresent(name -> variables.put(ProjectName.VARIABLE, name.text()));
            return variables;
        }

        @Override
        public void onInterrupt(Runnable action) {
            Interrupts.onInterrupt(action);
        }

        @Override
        public boolean hasCluster() {
            return cluster.hasCluster();
        }

        @Override
        public Mobula embedded() {
            isEmbedded = true;
            if (session.isEmpty()) session = Optional.of(Mobula.connect(inProject(cluster.embedded())));
            return session.get();
        }

        @Override
        public void close() {
            others.forEach(ProvidedTerminal::close);
            session.ifPresent(Mobula::close);
        }
    }
}
