package io.mobula.cli;

import io.mobula.cli.watch.TraceFile;
import io.mobula.cli.watch.WatchSource.NodeSpans;
import io.mobula.cli.watch.WatchSource.Trace;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import io.mobula.system.FileErrors;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "timeline",
        description = {
            "Write a timeline of tasks on nodes and threads to a file for Chrome or Perfetto.",
            "",
            "The file has the tasks, actor calls and object transfers of every node, the latest 16,384 of each node. Open it at https://ui.perfetto.dev, or in Chrome at chrome://tracing."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula timeline -o sweep.json",
            "  mobula timeline -o - | gzip > sweep.json.gz",
            "",
            "Exit codes: 0 success, 1 the cluster did not answer or the file cannot be written, 2 wrong usage."
        })
final class TimelineCommand extends ProjectTargetedCommand {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "File to write, or - for standard output. Default: timeline-DATE-TIME.json in the current folder.")
    private Optional<String> file = Optional.empty();

    @Override
    public Integer call() {
        Trace trace = services.watch().get().trace(cluster.target());
        String name = file.orElseGet(
                () -> "timeline-" + LocalDateTime.now(ZoneId.systemDefault()).format(NAME) + ".json");
        if (name.equals("-")) TraceFile.write(trace, System.out);
        else write(trace, Path.of(name));
        for (NodeSpans node : trace.nodes()) {
            if (node.forgotten() > 0)
                console.err()
                        .println("%s has deleted its oldest %,d entries; the timeline has its latest %,d."
                                .formatted(
                                        node.node(),
                                        node.forgotten(),
                                        node.spans().size()));
        }
        if (!trace.silent().isEmpty())
            console.failure(
                    "No answer from %s: what ran there is missing.".formatted(String.join(", ", trace.silent())));
        return Main.OK;
    }

    private void write(Trace trace, Path path) {
        try (OutputStream to = new BufferedOutputStream(Files.newOutputStream(path))) {
            TraceFile.write(trace, to);
        } catch (IOException unwritable) {
            throw new CommandFailed(
                    "Cannot write %s: %s. Choose another file with -o.".formatted(path, FileErrors.reason(unwritable)),
                    unwritable);
        }
        int spans = trace.nodes().stream().mapToInt(node -> node.spans().size()).sum();
        console.line("%s: %s of %s. Open it in https://ui.perfetto.dev"
                .formatted(
                        path, Counts.of(spans, "span"), Counts.of(trace.nodes().size(), "node")));
    }
}
