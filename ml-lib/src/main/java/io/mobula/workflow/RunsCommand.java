package io.mobula.workflow;

import io.mobula.api.Mobula;
import io.mobula.api.spi.CommandProvider;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RunClient;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code mobula runs}, which shows and steers runs. It needs none of their classes. */
public final class RunsCommand implements CommandProvider {
    /** How long the command waits to hear whether a waiting step accepts a signal. */
    private static final long VERDICT_SECONDS = 5;

    @Override
    public String name() {
        return "runs";
    }

    @Override
    public String summary() {
        return "Show and steer the runs of workflows.";
    }

    @Override
    public List<String> usage() {
        return """

                Actions:
                  [list] [--all] [--json]         list the deployments and the newest runs
                  show RUN [--all] [--json]       show what each step does or waits for
                  logs RUN [STEP]                 print the output and exceptions of steps
                  graph RUN [--svg]               print the graph for Mermaid, or as an image
                  artifacts RUN [--json]          list the artifacts that steps have saved
                  lineage RUN [NAME] [--json]     show what the artifacts were made from
                  signal RUN NAME JSON [--id ID]  send a signal; a repeated ID is ignored
                  pause RUN, resume RUN           start no more tasks; continue
                  cancel RUN                      interrupt tasks, undo and clean up
                  kill RUN                        interrupt tasks, and run nothing more
                  retry RUN [--from STEP]         continue an ended run
                  delete RUN                      delete an ended run with its results
                  export RUN FILE                 write the run's records to a new file
                  upgrade RUN --dry-run --jar JAR --workflow CLASS.FIELD
                                                  tell whether new code fits the run

                With --local, or without a cluster, these are the runs of embedded programs.

                Example: mobula runs signal release-3 approve '{"by": "ops"}'""".lines().toList();
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        var words = new RunsArguments(arguments);
        boolean local = words.flag("--local");
        ToIntFunction<RunReports> action = parse(words, terminal);
        words.checkAllUsed();
        if (!local && !terminal.hasCluster())
            terminal.err().println("(No cluster is running; using the runs of embedded programs.)");
        terminal.err().flush();
        Mobula mobula = local || !terminal.hasCluster() ? terminal.embedded() : terminal.mobula();
        int exitCode =
                action.applyAsInt(new RunReports(mobula, RunClient.of(mobula, WorkflowLoader.INSTANCE), terminal));
        terminal.out().flush();
        return exitCode;
    }

    private static ToIntFunction<RunReports> parse(RunsArguments words, Terminal terminal) {
        String action = words.next().orElse("list");
        if (action.equals("upgrade")) return UpgradeCheck.parse(words)::run;
        Consumer<RunReports> parsed = parse(action, words, terminal);
        return reports -> {
            parsed.accept(reports);
            return 0;
        };
    }

    private static Consumer<RunReports> parse(String action, RunsArguments words, Terminal terminal) {
        return switch (action) {
            case "list" -> {
                RunReports.Form form = form(words);
                yield reports -> reports.list(form);
            }
            case "show" -> {
                RunReports.Form form = form(words);
                String id = words.require("RUN");
                yield reports -> reports.show(id, form);
            }
            case "logs" -> {
                String id = words.require("RUN");
                String step = words.next().orElse("");
                yield onRun(id, (reports, run) -> reports.logs(run, step));
            }
            case "graph" -> {
                boolean svg = words.flag("--svg");
                yield onRun(
                        words.require("RUN"),
                        (_, run) -> terminal.out().print(svg ? SvgGraph.of(run) : Mermaid.of(Graph.of(run))));
            }
            case "export" -> {
                String id = words.require("RUN");
                Path file = Path.of(words.require("FILE"));
                yield onRun(id, (_, run) -> {
                    try {
                        run.export(file);
                    } catch (UncheckedIOException unwritable) {
                        throw new IllegalArgumentException(unwritable.getMessage(), unwritable);
                    }
                    terminal.out().println(PrintableText.of("Run " + id + " is exported to " + file));
                });
            }
            case "artifacts" -> {
                var report = new ArtifactReports(terminal, words.flag("--json"));
                yield onRun(words.require("RUN"), (_, run) -> report.list(run));
            }
            case "lineage" -> {
                var report = new ArtifactReports(terminal, words.flag("--json"));
                String id = words.require("RUN");
                Optional<String> name = words.next();
                yield onRun(
                        id,
                        (reports, run) -> report.lineage(
                                new ArtifactLineage(reports.client().store()), run, name));
            }
            case "signal" -> signal(words);
            case "pause" -> request(words, Run::pause, "starts no more tasks");
            case "resume" -> request(words, Run::resume, "may start tasks");
            case "cancel" -> request(words, Run::cancel, "is being cancelled");
            case "kill" -> request(words, Run::kill, "is being killed");
            case "retry" -> {
                Optional<String> from = words.option("--from");
                yield request(words, run -> from.ifPresentOrElse(run::retryFrom, run::retry), "is being retried");
            }
            case "delete" -> request(words, Run::delete, "is deleted");
            default -> throw new IllegalArgumentException("Unknown action '" + PrintableText.of(action) + "'");
        };
    }

    private static RunReports.Form form(RunsArguments words) {
        RunReports.Form table = words.flag("--all") ? RunReports.Form.ALL : RunReports.Form.BRIEF;
        return words.flag("--json") ? RunReports.Form.JSON : table;
    }

    private static Consumer<RunReports> onRun(String id, BiConsumer<RunReports, Run<?>> action) {
        return reports -> action.accept(reports, reports.find(id));
    }

    private static Consumer<RunReports> request(RunsArguments words, Consumer<Run<?>> request, String effect) {
        return onRun(words.require("RUN"), (reports, run) -> {
            request.accept(run);
            reports.confirm(run, effect);
        });
    }

    private static Consumer<RunReports> signal(RunsArguments words) {
        String id = words.require("RUN");
        String name = StepPaths.checkName(words.require("NAME"));
        String json = words.require("JSON");
        String signalId = words.option("--id").orElseGet(() -> UUID.randomUUID().toString());
        try {
            JsonMapper.shared().readValue(json, Object.class);
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException(
                    "The payload is not JSON. Write, for example: true, 5, '\"text\"' or '{\"by\": \"ops\"}'",
                    malformed);
        }
        return onRun(id, (reports, run) -> {
            RunClient client = reports.client();
            List<String> names = reports.notes().awaitedSignals(id);
            boolean awaited = names.contains(name);
            String instead = names.isEmpty() ? "" : ". It waits for " + String.join(", ", names);
            var signal = new RunCommand.Send(
                    name, signalId, new Value(client.storage().save(json, "the payload"), false), true);
            run.send(signal);
            boolean executed = client.store()
                    .find(id)
                    .filter(stored -> !client.isOrphaned(stored.summary()))
                    .isPresent();
            Optional<String> problem = awaited && executed ? verdict(client.store(), id, signal) : Optional.empty();
            if (problem.filter(text -> !text.isEmpty()).isPresent())
                throw new IllegalArgumentException(
                        "Run " + id + " has refused the signal: " + PrintableText.of(problem.get()));
            reports.confirm(
                    run,
                    awaited
                            ? "has got the signal " + name
                            : "does not wait for a signal " + name + " now, and keeps it for later" + instead);
        });
    }

    /** Why the run has refused the signal, or an empty text if it has accepted it. Empty if it does not answer soon. */
    private static Optional<String> verdict(RunStore store, String id, RunCommand.Send signal) {
        int number = store.commands(id).ofType(RunCommand.Send.class).stream()
                .filter(sent -> sent.name().equals(signal.name()))
                .map(RunCommand.Send::id)
                .distinct()
                .toList()
                .indexOf(signal.id());
        var problem = new AtomicReference<String>();
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(VERDICT_SECONDS);
        for (long next = 0; problem.get() == null && System.nanoTime() - endNanos < 0; Threads.pause(20))
            next = store.events(id, next, event -> {
                if (event instanceof RunEvent.SignalTaken taken
                        && taken.name().equals(signal.name())
                        && taken.number() == number) problem.set(taken.problem());
            });
        return Optional.ofNullable(problem.get());
    }
}
