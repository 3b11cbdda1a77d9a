package io.mobula.controlapi;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.cli.ClusterTerminal;
import io.mobula.cli.Services;
import io.mobula.cli.watch.WatchSource.Event;
import io.mobula.controlapi.access.AuditEntry;
import io.mobula.controlapi.access.AuditHistory;
import io.mobula.controlapi.access.AuditLog;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.system.CommandFailed;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The command {@code mobula audit}. */
public final class AuditCommand implements CommandProvider {
    private static final class Options {
        @Option(names = "--subject")
        Optional<String> subject = Optional.empty();

        @Option(names = "--user")
        Optional<String> user = Optional.empty();

        @Option(names = "--limit")
        int limit = 100;

        @Option(names = "--json")
        boolean json;
    }

    @Override
    public String name() {
        return "audit";
    }

    @Override
    public String summary() {
        return "Show who changed what through the dashboard, the control API and the command line.";
    }

    @Override
    public List<String> usage() {
        return List.of(
                "",
                "  --subject NAME   Only entries about this run, job, node, token or secret.",
                "  --user NAME      Only entries of this token.",
                "  --limit N        Show the newest N entries. Default: 100.",
                "  --json           Print one line of JSON for each entry.");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        Options options = CommandOptions.parse(new Options(), arguments);
        if (options.limit < 1) throw new IllegalArgumentException("--limit must be at least 1.");
        List<AuditEntry> entries = read(terminal).stream()
                .filter(entry -> entry.matches(options.subject, options.user))
                .limit(options.limit)
                .toList()
                .reversed();
        if (options.json) entries.forEach(entry -> terminal.out().println(ApiJson.MAPPER.writeValueAsString(entry)));
        else if (entries.isEmpty()) terminal.err().println("The audit log has no such entries.");
        else
            terminal.table(
                    List.of("TIME", "USER", "FROM", "OPERATION", "SUBJECT", "STATUS"),
                    entries.stream().map(AuditCommand::row).toList());
        return 0;
    }

    private static List<AuditEntry> read(Terminal terminal) {
        try {
            var history =
                    new AuditHistory(new AuditLog(() -> CommandOptions.journal(terminal)), () -> events(terminal));
            Optional<ProjectName> project = terminal.chosenProject();
            return project.isPresent() ? history.entriesOf(project.get()) : history.read();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed("The command was interrupted.", e);
        }
    }

    private static List<Event> events(Terminal terminal) {
        if (!terminal.hasCluster()) return List.of();
        return Services.installed()
                .watch()
                .get()
                .events(((ClusterTerminal) terminal).target(), Instant.EPOCH)
                .next();
    }

    private static List<String> row(AuditEntry entry) {
        return List.of(
                entry.time().truncatedTo(ChronoUnit.SECONDS).toString(),
                entry.user(),
                entry.from().map(PrintableText::of).orElse("-"),
                entry.operation(),
                entry.subject().map(PrintableText::of).orElse("-"),
                Integer.toString(entry.status()));
    }
}
