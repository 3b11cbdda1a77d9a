package io.mobula.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.text.Console.Style;
import io.mobula.cli.watch.Since;
import io.mobula.cli.watch.WatchSource;
import io.mobula.cli.watch.WatchSource.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.json.JsonMapper;

@Command(
        name = "events",
        description = {
            "Show the events of a cluster.",
            "",
            "Events are, for example: a node joined or died, a job started or ended, an actor was restarted, a"
                    + " placement group is ready, an object store is full. Every node keeps its latest 2,000 events of each kind,"
                    + " also over restarts."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula events --since 10m",
            "  mobula events --follow",
            "  mobula events --json | jq -r 'select(.severity == \"ERROR\") | .text'",
            "",
            "Exit codes: 0 success, 1 the cluster did not answer, 2 wrong usage, 130 ended by Ctrl-C."
        })
final class EventsCommand extends ProjectTargetedCommand {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final Duration LOOK_AGAIN_AFTER = Duration.ofMillis(500);

    @Option(
            names = {"-f", "--follow"},
            description = "Keep running and print new events.")
    private boolean follow;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Show events from this time on: an age such as 90s, 10m, 2h or 1d, or a time such as 2026-11-30T21:45:00Z. Default: all events.")
    private Optional<String> since = Optional.empty();

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    /** A line of {@code --json}. */
    public record Shown(long epochMillis, String severity, String source, String subject, String text) {
        static Shown of(Event event) {
            return new Shown(event.epochMillis(), event.severity(), event.source(), event.subject(), event.text());
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        WatchSource.EventReader reader = services.watch().get().events(cluster.target(), begin());
        print(reader.next());
        List<String> silent = reader.silent();
        reportSilent(silent);
        while (follow && !console.out().checkError()) {
            Thread.sleep(LOOK_AGAIN_AFTER);
            print(reader.next());
            if (reader.silent().equals(silent)) continue;
            silent = reader.silent();
            reportSilent(silent);
        }
        return Main.OK;
    }

    private Instant begin() {
        try {
            return since.map(text -> Since.parse(text, Instant.now())).orElse(Instant.EPOCH);
        } catch (IllegalArgumentException misused) {
            throw new ParameterException(spec.commandLine(), misused.getMessage(), misused);
        }
    }

    private void reportSilent(List<String> silent) {
        if (!silent.isEmpty())
            console.failure("No answer from %s: events that no other node has recorded are missing."
                    .formatted(String.join(", ", silent)));
    }

    private void print(List<Event> events) {
        for (Event event : events)
            console.line(json ? JsonMapper.shared().writeValueAsString(Shown.of(event)) : line(event));
    }

    /** Formats an event, such as {@code 2026-11-30 21:45:01  ERROR    node-1  node-2 (node-2.1) died: …}. */
    private String line(Event event) {
        String time = Instant.ofEpochMilli(event.epochMillis())
                .atZone(ZoneId.systemDefault())
                .format(TIME);
        String severity = "%-7s".formatted(event.severity());
        if (!event.severity().equals("INFO")) severity = console.styled(Style.BAD, severity);
        return "%s  %s  %-8s  %s"
                .formatted(
                        console.styled(Style.FAINT, time),
                        severity,
                        PrintableText.of(event.source()),
                        PrintableText.of(event.text()));
    }
}
