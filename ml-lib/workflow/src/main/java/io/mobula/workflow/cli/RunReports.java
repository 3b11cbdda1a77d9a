package io.mobula.workflow.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RolloutNames;
import io.mobula.run.RunClient;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.cli.Console;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.CommandExits;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunNotes;
import io.mobula.run.view.RunProgress;
import io.mobula.run.view.RunView;
import io.mobula.run.view.StepLog;
import io.mobula.run.view.Words;
import io.mobula.workflow.Graph;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code mobula runs}. */
record RunReports(Mobula mobula, Workflows workflows, RunClient client, Console console, RunsAccess access) {
    private static final int MOST_ROWS = 30;

    enum Form {
        BRIEF,
        ALL,
        JSON
    }

    private record Details(RunStatus run, Optional<Integer> version, List<StepStatus> steps) {}

    Run<?> find(String id) {
        return workflows
                .find(id)
                .orElseThrow(() -> access.refusal(
                        WorkflowException.Code.RUN_UNKNOWN,
                        deployment(id)
                                .map(found -> id + " is a deployment, not a run. " + found.pointer())
                                .orElseGet(() ->
                                        "There is no run '" + PrintableText.of(id) + "' " + place() + suggestion(id))));
    }

    /** Lists the deployments, and then the runs. */
    void list(Form form) {
        list(form, ListedDeployment.all(mobula, console), all(form == Form.BRIEF), "runs");
    }

    void list(Form form, Predicate<RunStatus> which) {
        list(form, List.of(), all(false).stream().filter(which).toList(), "such runs");
    }

    /** Adds the unsaved sweeps and training runs. Those that have ended would crowd a brief list. */
    private List<RunStatus> all(boolean isBrief) {
        Stream<RunStatus> unsaved = client.store().list().stream()
                .map(RunStore.Stored::summary)
                .filter(run -> UnsavedRuns.isUnsaved(run)
                        && (!isBrief || client.attached().isExecuted(run)))
                .flatMap(run -> workflows.find(run.id()).stream())
                .map(Run::status);
        return Stream.concat(workflows.list().stream(), unsaved)
                .sorted(Comparator.comparing(RunStatus::started).reversed())
                .toList();
    }

    /** @param what names the runs if there are none */
    private void list(Form form, List<ListedDeployment> deployments, List<RunStatus> runs, String what) {
        if (form == Form.JSON) {
            console.printJson(Stream.concat(deployments.stream(), runs.stream()).toList());
            return;
        }
        // A row is made only if it is shown, because the note of a run needs its events.
        List<Supplier<List<String>>> rows = new ArrayList<>();
        for (ListedDeployment listed : deployments)
            rows.add(() -> List.of(listed.id(), "", Words.of(listed.state()), "", "", listed.note()));
        // Runs that have not ended come first, so that a short list never hides them behind newer ones.
        for (RunStatus run : runs.stream()
                .sorted(Comparator.comparing(run -> run.state().hasEnded()))
                .toList())
            rows.add(() -> List.of(
                    run.id(),
                    run.key(),
                    Words.of(run.state()),
                    age(run.started()) + " ago",
                    time(run),
                    oneLine(note(run))));
        if (rows.isEmpty())
            console.print("There are no " + what + " " + place()
                    + ". Runs are workflows, sweeps and training; `mobula jobs` lists programs.");
        else table(List.of("RUN", "KEY", "STATE", "STARTED", "TIME", "NOTE"), rows, form, Supplier::get);
    }

    /** Shows the run with this id, or else the deployment. */
    void show(String id, Form form) {
        Optional<ListedDeployment> found = workflows.find(id).isPresent() ? Optional.empty() : deployment(id);
        if (found.isEmpty()) show(find(id), form);
        else if (form == Form.JSON) console.printJson(found.get());
        else {
            console.print(id + ": " + Words.of(found.get().state()) + " "
                    + found.get().note());
            console.print("  " + found.get().pointer() + ".");
        }
    }

    private Optional<ListedDeployment> deployment(String id) {
        if (!id.startsWith(ListedDeployment.PREFIX)) return Optional.empty();
        return ListedDeployment.all(mobula, console).stream()
                .filter(listed -> listed.id().equals(id))
                .findFirst();
    }

    private void show(Run<?> run, Form form) {
        RunStatus status = run.status();
        List<StepStatus> steps = run.steps();
        if (form == Form.JSON) {
            console.printJson(new Details(status, run.version(), steps));
            return;
        }
        console.print("Run %s: %s%s, started %s ago"
                .formatted(
                        run.id(),
                        Words.of(status.state()),
                        status.state().hasEnded() ? " after " + time(status) : "",
                        age(status.started())));
        String note = note(status);
        note.lines().limit(1).forEach(line -> console.print("  " + line));
        note.lines().skip(1).forEach(line -> console.print("    " + line.replace("\t", "    ")));
        Optional<RunSummary> summary = client.store().find(run.id()).map(RunStore.Stored::summary);
        if (!status.state().hasEnded() && steps.stream().anyMatch(step -> step.state() == StepStatus.State.WAITING))
            summary.flatMap(hints(run)::signal).ifPresent(hint -> console.print("  " + hint));
        notes().pausedLoops(run.id()).forEach(line -> console.print("  " + line));
        notes().cause(run.id()).ifPresent(cause -> console.print("  " + cause));
        notes().interval(run.id()).ifPresent(interval -> console.print("  " + interval));
        notes().interventions(run.id()).forEach(line -> console.print("  " + line));
        notes().retries(run.id()).ifPresent(retries -> console.print("  " + retries));
        notes().changedSteps(run.id()).ifPresent(changed -> console.print("  " + changed));
        progress(run).summary().forEach(line -> console.print("  " + line));
        notes().sweepPointer(run.id()).ifPresent(pointer -> console.print("  " + pointer));
        notes().version(run.id()).ifPresent(version -> console.print("  " + version));
        notes().code(run.id()).ifPresent(code -> console.print("  " + code));
        summary.filter(stored -> status.state() == RunStatus.State.FAILED && !AttachedRuns.isAttached(stored))
                .ifPresent(failed -> remedy(run, failed).forEach(line -> console.print("  " + line)));
        printNotStarted(run.graph(), steps);
        if (form == Form.BRIEF && steps.size() > MOST_ROWS) {
            printCounts(steps);
            steps = steps.stream()
                    .filter(step -> urgency(step) > 0)
                    .sorted(Comparator.comparingInt(step -> -urgency(step)))
                    .toList();
        }
        if (steps.isEmpty()) return;
        console.print("");
        table(
                List.of("STEP", "STATE", "ATTEMPTS", "TIME", "NOTE"),
                steps,
                form,
                step -> List.of(
                        step.path(),
                        Words.of(step.state()),
                        Integer.toString(step.attempts()),
                        time(step),
                        oneLine(step.note())));
    }

    /** Keeps the first line and the last, where the traceback of a script has its error. */
    private static String oneLine(String note) {
        List<String> lines = note.strip().lines().toList();
        return lines.size() < 2
                ? note.strip()
                : lines.getFirst() + " … " + lines.getLast().strip();
    }

    private List<String> remedy(Run<?> run, RunSummary failed) {
        RunHints hints = hints(run);
        if (RolloutNames.isRollout(failed.identity()))
            return List.of(
                    hints.runs("logs") + " has the details. A rollout cannot be retried: deploy a corrected version.");
        boolean hasProgram = !client.storage().isEmbedded() || client.storage().isOpen(failed.program());
        boolean hasNewerCode = run.hasNewerCode();
        String retry = hasNewerCode
                ? hints.runs("retry", "--latest") + " continues the run with the newer code."
                : hints.runs("retry")
                        + (!hasProgram
                                ? " stores a retry for the next program that takes the run up."
                                : " continues the run with its own code.");
        Optional<RunHints.FileOptions> file = hints.fileToFillIn();
        if (file.isEmpty()) return List.of(hints.failureLog() + " has the details; " + retry);
        var lines = new ArrayList<>(hints.afterFailure(file.get()));
        if (hasProgram || hasNewerCode) lines.add(retry);
        return lines;
    }

    /** If the run's file is not registered, throws with the command that gives the run a new version of it. */
    void checkFileIsRegistered(Run<?> run) {
        RunStatus status = run.status();
        RunHints hints = hints(run);
        Optional<RunHints.FileOptions> file = hints.fileToFillIn();
        var registered = new RegisteredWorkflows(client);
        if (file.isEmpty()
                || registered
                        .find(status.workflow())
                        .filter(registered::isStartable)
                        .isPresent()) return;
        String remedy = "Register it with `mobula apply`";
        if (status.state().hasEnded()) remedy = hints.retryWith(file.get()) + " retries the run with the file as it is";
        else if (client.storage().isEmbedded())
            remedy = hints.continueWith(file.get()) + " continues an interrupted run with the file as it is";
        throw new IllegalArgumentException("Workflow " + status.workflow() + " is not registered. " + remedy);
    }

    /** @param step a path, or a path without the numbers of items; empty for all steps */
    void logs(Run<?> run, String step) {
        notes().sweepPointer(run.id()).ifPresent(console::warn);
        var found = new AtomicBoolean(step.isEmpty());
        Commands commands = client.store().commands(run.id());
        List<RunCommand.Define> codes = commands.ofType(RunCommand.Define.class);
        boolean hasSeveralVersions =
                codes.stream().map(RunCommand.Define::version).distinct().count() > 1;
        var exits = new CommandExits();
        client.store().events(run.id(), 0, event -> {
            if (!StepLog.isSelected(event.path(), step)) return;
            found.set(true);
            Optional<String> exit = exits.read(event);
            StepLog.of(event)
                    .ifPresent(entry ->
                            printLines(entry.step().isEmpty() ? run.id() : entry.step(), exit.orElse(entry.text())));
            if (hasSeveralVersions
                    && event instanceof RunEvent.Began began
                    && began.step().kind().runsOnHost()) {
                String version = commands.versionOf(began).map(String::valueOf).orElse("not registered");
                printLines(event.path(), "Version: " + version);
            }
        });
        List<StepLog> progress = progress(run).log();
        for (StepLog entry : progress) {
            if (!step.isEmpty() && !step.equals(entry.step())) continue;
            found.set(true);
            printLines(entry.step(), entry.text());
        }
        if (!found.get())
            throw access.refusal(
                    WorkflowException.Code.STEP_UNKNOWN,
                    "Run %s has no step '%s'.%s %s"
                            .formatted(
                                    run.id(),
                                    PrintableText.of(step),
                                    access.suggestPath(run, step),
                                    progress.isEmpty()
                                            ? hints(run).runs("show") + " lists its steps"
                                            : hints(run).runs("logs")
                                                    + " prints all its lines, each after a name such as "
                                                    + progress.getFirst().step()));
        if (step.isEmpty())
            client.store().ending(run.id()).flatMap(StepLog::of).ifPresent(entry -> printLines(run.id(), entry.text()));
    }

    private RunProgress progress(Run<?> run) {
        return new RunProgress(client.store().journal(), run.id());
    }

    void confirm(Run<?> run, String effect) {
        console.print(notes().confirmation(run.id(), effect));
    }

    /** Lists the registered workflows. */
    void registrations(List<String> labels) {
        Predicate<Metadata> selector = Metadata.selector(labels);
        var registered = new RegisteredWorkflows(client);
        List<Registration> all = registered.list().stream()
                .filter(one -> selector.test(one.metadata()))
                .toList();
        if (all.isEmpty())
            console.print("No " + (labels.isEmpty() ? "" : "such ") + "workflows are registered " + place() + ".");
        else
            table(
                    List.of("WORKFLOW", "VERSION", "REGISTERED", "INPUT", "LABELS", "NOTE"),
                    all,
                    Form.ALL,
                    one -> List.of(
                            one.workflow(),
                            one.number().map(String::valueOf).orElse("-"),
                            age(Instant.ofEpochMilli(one.registeredMillis())) + " ago",
                            one.exampleInput(),
                            one.metadata().labelText(),
                            registered.isStartable(one) ? "" : "its program has ended"));
    }

    private String note(RunStatus run) {
        return client.store()
                .find(run.id())
                .map(stored -> notes().of(RunView.of(stored.summary(), client)))
                .orElse(run.note());
    }

    void warnOfChangedSteps(Run<?> retried) {
        notes().awaitChangedSteps(retried.id()).ifPresent(changed -> console.warn(changed + "."));
    }

    private RunNotes notes() {
        return new RunNotes(client);
    }

    /** Names the newest run that has this text as its key or as the name of its workflow, sweep or training run. */
    private String suggestion(String text) {
        return workflows.list().stream()
                .filter(run ->
                        !text.isEmpty() && (run.key().equals(text) || ("." + run.workflow()).endsWith("." + text)))
                .findFirst()
                .map(run -> ". Did you mean " + run.id() + "?")
                .orElse("");
    }

    private void printNotStarted(Graph graph, List<StepStatus> steps) {
        var started = new HashSet<String>();
        for (StepStatus step : steps) {
            String label = StepPaths.label(step.path()) + "/";
            for (int end = 0; end < label.length(); end++)
                if ("/!".indexOf(label.charAt(end)) >= 0) started.add(label.substring(0, end));
        }
        // Only the run and its blocks are certain to start all their steps.
        var scopes = new HashSet<>(Set.of(""));
        for (Graph.Node node : graph.nodes())
            if (node.kind() == Graph.Kind.BLOCK && started.contains(node.path())) scopes.add(node.path() + "/");
        List<String> names = graph.nodes().stream()
                .map(Graph.Node::path)
                .filter(path -> scopes.contains(path.substring(0, path.lastIndexOf('/') + 1)))
                .filter(path -> !started.contains(path))
                .toList();
        if (!names.isEmpty())
            console.print("  Not started: "
                    + (names.size() > MOST_ROWS ? names.size() + " steps" : String.join(", ", names)));
    }

    private void printCounts(List<StepStatus> steps) {
        var counts = new LinkedHashMap<String, Map<StepStatus.State, Integer>>();
        for (StepStatus step : steps)
            counts.computeIfAbsent(StepPaths.label(step.path()), _ -> new TreeMap<>())
                    .merge(step.state(), 1, Integer::sum);
        console.print("");
        table(
                List.of("STEPS", "STATES"),
                List.copyOf(counts.entrySet()),
                Form.BRIEF,
                row -> List.of(
                        row.getKey(),
                        row.getValue().entrySet().stream()
                                .map(count -> count.getValue() + " " + Words.of(count.getKey()))
                                .collect(Collectors.joining(", "))));
    }

    private static int urgency(StepStatus step) {
        return switch (step.state()) {
            case FAILED -> 3;
            case RETRYING -> 2;
            case RUNNING, WAITING -> 1;
            case QUEUED, SUCCEEDED, CACHED, SKIPPED, CANCELLED -> 0;
        };
    }

    private <T> void table(List<String> titles, List<T> items, Form form, Function<T, List<String>> row) {
        int shown = form == Form.BRIEF ? Math.min(items.size(), MOST_ROWS) : items.size();
        console.table(titles, items.subList(0, shown).stream().map(row).toList());
        if (shown < items.size()) console.print("and " + (items.size() - shown) + " more; --all shows them");
    }

    private void printLines(String source, String text) {
        text.lines().forEach(line -> console.print("(" + source + ") " + line.replace("\t", "    ")));
    }

    RunHints hints(Run<?> run) {
        return new RunHints(client, run.id());
    }

    private String place() {
        return client.storage().isEmbedded()
                ? "of embedded programs in this Mobula folder"
                : "on this cluster (--local selects the runs of embedded programs)";
    }

    private String time(RunStatus run) {
        return run.state().hasEnded() ? Words.time(Duration.between(run.started(), run.since())) : age(run.started());
    }

    /** The whole time of a step that has ended; otherwise the time in its present state. */
    private String time(StepStatus step) {
        return switch (step.state()) {
            case QUEUED, RUNNING, WAITING, RETRYING -> age(step.since());
            case SUCCEEDED, CACHED, SKIPPED, FAILED, CANCELLED ->
                Words.time(Duration.between(step.started(), step.since()));
        };
    }

    private String age(Instant since) {
        return Words.time(Duration.between(since, Instant.ofEpochMilli(client.now())));
    }
}
