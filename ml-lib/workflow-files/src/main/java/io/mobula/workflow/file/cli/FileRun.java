package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.run.RunClient;
import io.mobula.run.cli.Console;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Values;
import io.mobula.run.record.DryStart;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunNotes;
import io.mobula.run.view.Words;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.cli.SliceOptions;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.loaded.AttachedNotification;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.library.ChosenChange;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts, continues or retries a run of a file, shows its progress on standard error, and prints
 * its result.
 *
 * @param detaches whether it prints only the id, as soon as the run is on disk
 */
record FileRun(
        Console console,
        LoadedFile file,
        Optional<String> environment,
        RunRequest request,
        ResultPrinter printer,
        boolean detaches) {
    private static final Duration POLL = Duration.ofMillis(100);

    /** Starts a run, and returns the exit code. */
    int execute() {
        try (var _ = new HiddenStepOutput()) {
            return start();
        }
    }

    /** Returns the exit code. A retry without further choices also continues a run that was interrupted. */
    int retryOrContinue() {
        String id = request.id().orElseThrow();
        boolean isPlain = request.from().isEmpty()
                && request.kept().isEmpty()
                && request.ifChanged().isEmpty();
        try (var _ = new HiddenStepOutput()) {
            return isPlain && client().isOrphaned(summary(id))
                    ? new FileRun(console, file, environment, RunRequest.toContinue(id), printer, detaches).takeUp(id)
                    : takeUp(id);
        }
    }

    private int start() {
        Object input = input();
        Optional<ZonedDateTime> time = time();
        Workflows timed = time.map(workflows()::scheduledFor).orElseGet(this::workflows);
        Workflows workflows =
                SliceOptions.slice(request.slice()).map(timed::slice).orElse(timed);
        Function<Workflow<Object, Object>, Run<Object>> start = workflow -> {
            var optionalInput = (Workflow<@Nullable Object, Object>) workflow; // a file without inputs takes null
            Run<Object> run = request.key()
                    .map(key -> workflows.<@Nullable Object, Object>startOnce(key, optionalInput, input))
                    .orElseGet(() -> workflows.<@Nullable Object, Object>start(optionalInput, input));
            console.terminal().recordChange("startRun", run.id());
            return run;
        };
        Optional<String> known = request.key().flatMap(key -> client().findKey(file.name(), key));
        if (known.isEmpty()) {
            warnOfUnsetNotifications();
            Run<Object> run = start.apply(file.workflow());
            if (detaches) return printId(run);
            console.warn("Run " + run.id() + " runs " + place());
            return await(run, new RunProgress(hints(run.id())));
        }
        time.ifPresent(given -> checkSameTime(known.get(), given));
        try {
            return rejoin(summary(known.get()), start);
        } catch (WorkflowException refusal) {
            if (refusal.code() != WorkflowException.Code.RUN_KEY_TAKEN) throw refusal;
            console.warn(
                    "Run %s has this key and another input or slice. Use another key for a new run. %s takes up that run with its own input. [RUN_KEY_TAKEN]"
                            .formatted(known.get(), hints(known.get()).continueWith(fileOptions())));
            console.terminal().outcome().addCodeOf(refusal);
            return 1;
        }
    }

    /** Otherwise a user would take the silence of a failure's notification for a success. */
    private void warnOfUnsetNotifications() {
        var unset = new TreeSet<String>();
        for (Attachment one : file.attachments()) if (one instanceof AttachedNotification) unset.add(one.name());
        if (!unset.isEmpty() && !console.isLocal())
            AttachedNotification.all(mobula()).forEach(stored -> unset.remove(stored.name()));
        if (!unset.isEmpty())
            console.warn(
                    "These notifications of the file will not be sent: %s. They work only on a cluster, after `mobula apply`."
                            .formatted(String.join(", ", unset)));
    }

    /** Throws {@link IllegalArgumentException} unless the input fits the file. */
    @Nullable
    Object input() {
        InputCheck check = file.input();
        Object input;
        try {
            input = Data.parse(request.input().orElse("null"), "The input", repeated -> {
                throw new IllegalArgumentException(repeated);
            });
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    malformed.getMessage()
                            + (check.fields().isEmpty()
                                    ? ". This file has no inputs"
                                    : ". Start a run with one like '" + check.example() + "'"),
                    malformed);
        }
        file.checkInput().accept(input);
        return input;
    }

    private Optional<ZonedDateTime> time() {
        FileZone zone = file.zone();
        // A run by hand stands for one of the file's triggers, so the time moves into their zone.
        var time = request.scheduledFor().map(new FileZone(zone.id(), !zone.equals(FileZone.NONE))::time);
        if (time.filter(given -> given.getNano() % 1_000_000 != 0).isPresent())
            throw new IllegalArgumentException("--scheduled-for must be in whole milliseconds");
        return time;
    }

    /** Otherwise the result of another day would be printed as that of this one. */
    private void checkSameTime(String id, ZonedDateTime time) {
        var stored = Instant.ofEpochMilli(client().store().commands(id).start().scheduledForMillis());
        if (!stored.equals(time.toInstant()))
            throw new IllegalArgumentException(PrintableText.of(
                    "Run %s has the key '%s' and is scheduled for %s. Use another key, or leave out --scheduled-for to continue that run"
                            .formatted(id, request.key().orElseThrow(), Data.text(stored.atZone(time.getZone())))));
    }

    private int takeUp(String id) {
        Workflows workflows = workflows();
        RunSummary before = summary(id);
        if (request.retried().isPresent() && !before.state().hasEnded())
            throw new IllegalArgumentException(
                    PrintableText.of("Run %s cannot be retried, because it has not ended. Use %s"
                            .formatted(id, hints(id).continueWith(fileOptions()))));
        if (request.retried().isPresent()
                && before.state() == RunSummary.State.SUCCEEDED
                && request.from().isEmpty())
            throw new IllegalArgumentException("Run " + id + " has succeeded. Add `--from STEP` to run a step again");

        return rejoin(before, workflow -> {
            Run<Object> run = workflows.find(workflow, id).orElseThrow();
            if (request.retried().isEmpty()) return run;
            ChosenChange.retryWith(mobula(), id, request.ifChanged(), () -> {
                if (request.kept().isPresent()) run.retryKeeping(request.kept().get());
                else request.from().ifPresentOrElse(run::retryFrom, run::retry);
            });
            console.terminal().recordChange("retryRun", id);
            return run;
        });
    }

    private RunSummary summary(String id) {
        return client().store()
                .find(id)
                .map(RunStore.Stored::summary)
                .filter(run -> run.identity().workflow().equals(file.name()))
                .orElseThrow(() -> new IllegalArgumentException(
                        PrintableText.of("Workflow %1$s has no run '%2$s'. `mobula runs list %1$s%3$s` lists its runs"
                                .formatted(
                                        file.name(),
                                        id,
                                        client().storage().project().asOption()
                                                + (console.isLocal() ? " --local" : "")))));
    }

    /** Follows a run that existed before this command, without repeating its earlier output. */
    private int rejoin(RunSummary before, Function<Workflow<Object, Object>, Run<Object>> takeUp) {
        String id = before.id();
        boolean isTaken = request.retried().isPresent() || client().isOrphaned(before);
        Optional<Workflow<Object, Object>> own = ownVersion(id);
        boolean hasChanged = !own.map(workflow -> workflow.fingerprint().hash())
                .equals(Optional.of(file.workflow().fingerprint().hash()));
        // An edit of the file must not keep a cancel from running the finally steps.
        Optional<Workflow<Object, Object>> kept =
                own.filter(_ -> request.retried().isEmpty()
                        && client().store().commands(id).stop().isPresent());
        var progress = new RunProgress(hints(id));
        List<String> underWay = progress.skipToNow();
        Run<Object> run = takeUp.apply(kept.orElse(file.workflow()));
        if (DryStart.isOn())
            throw DryStart.end(List.of("Nothing would run: run %s has %s."
                    .formatted(id, before.state().hasEnded() ? "ended" : "not stopped, and keeps its own version")));
        if (detaches) {
            if (hasChanged && !isTaken) console.warn("The file has changed. Run " + id + " keeps its own version.");
            if (request.retried().isPresent())
                new RunNotes(client()).awaitChangedSteps(id).ifPresent(changed -> console.warn(changed + "."));
            return printId(run);
        }
        if (!isTaken && before.state().hasEnded()) return repeatOutcome(run, before, hasChanged);
        console.warn("Run " + id + " continues " + (console.isLocal() && !isTaken ? "in another process." : place()));
        if (hasChanged)
            console.warn("The file has changed. The run "
                    + (isTaken && kept.isEmpty() ? "uses the new version." : "keeps its own version."));
        console.warn(hints(id).runs("logs") + " has its earlier output.");
        if (!before.state().hasEnded()) underWay.forEach(line -> console.warn("  (earlier) " + line));
        return await(run, progress);
    }

    /** The workflow that is stored with the run; empty if the classes of this command cannot load it. */
    @SuppressWarnings("unchecked") // a file's workflow checks its input itself
    private Optional<Workflow<Object, Object>> ownVersion(String id) {
        try {
            var own = (Workflow<Object, Object>) Objects.requireNonNull(
                    values().load(client().store().commands(id).definition().definition()));
            var _ = own.graph(); // reads the stored file, which finds the classes of its records
            return Optional.of(own);
        } catch (RuntimeException needsOtherClasses) {
            return Optional.empty();
        }
    }

    private int repeatOutcome(Run<Object> run, RunSummary ended, boolean hasChanged) {
        Instant time = Instant.ofEpochMilli(ended.changedMillis()).truncatedTo(ChronoUnit.SECONDS);
        console.warn("Nothing has run: run %s had already %s%s at %s%s."
                .formatted(
                        run.id(),
                        ended.state() == RunSummary.State.CANCELLED ? "been " : "",
                        Words.of(ended.state()),
                        time,
                        hasChanged ? ", with another version of the file" : ""));
        if (ended.state() != RunSummary.State.SUCCEEDED) {
            if (ended.state() == RunSummary.State.FAILED) warnWithTraceback("Its earlier failure: " + cause(run));
            tellRemedy(run.id(), ended.state() == RunSummary.State.CANCELLED);
            return 1;
        }
        boolean isOutdated = hasChanged && request.key().isPresent();
        console.warn((isOutdated
                        ? "Its result is not that of this file. Use another key"
                        : "The result is the earlier one. Start a new run")
                + ", or add `--from STEP` to " + hints(run.id()).retryWith(fileOptions()) + " to run a step again.");
        return isOutdated ? 1 : printer.print(run.result());
    }

    private int printId(Run<?> run) {
        console.print(run.id());
        console.terminal().outcome().setRun(run.id());
        return 0;
    }

    private int await(Run<Object> run, RunProgress progress) {
        String interruption = interruption(hints(run.id()));
        Object result;
        try (var _ = ShutdownTask.register("workflow-run", Duration.ofSeconds(1), () -> console.warn(interruption))) {
            result = result(run, progress);
        } catch (WorkflowException noResult) {
            boolean isCancelled = noResult.code() == WorkflowException.Code.RUN_CANCELLED;
            warnWithTraceback("Run " + run.id() + (isCancelled ? " was cancelled." : " has failed: " + cause(run)));
            tellRemedy(run.id(), isCancelled);
            return 1;
        }
        console.warn("Run " + run.id() + " has succeeded.");
        new RunNotes(client()).changedSteps(run.id()).ifPresent(changed -> console.warn(changed + "."));
        return printer.print(result);
    }

    private @Nullable Object result(Run<Object> run, RunProgress progress) {
        while (true) {
            try {
                return run.result(POLL);
            } catch (WorkflowException noResult) {
                if (noResult.code() != WorkflowException.Code.RUN_NOT_ENDED) throw noResult;
            } finally {
                progress.newLines().forEach(line -> console.warn("  " + line));
            }
        }
    }

    private String interruption(RunHints hints) {
        String takeUp = hints.continueWith(fileOptions());
        return console.isLocal()
                ? "Run %s has not ended. %s continues it. To cancel it and run its finally steps, call %s before that."
                        .formatted(hints.id(), takeUp, hints.runs("cancel"))
                : "Run %s continues on the cluster. %s waits for its result, and %s cancels it."
                        .formatted(hints.id(), takeUp, hints.runs("cancel"));
    }

    private void tellRemedy(String id, boolean isCancelled) {
        if (isCancelled) console.warn("  " + hints(id).retryWith(fileOptions()) + " continues it.");
        else hints(id).afterFailure(fileOptions()).forEach(line -> console.warn("  " + line));
    }

    private static String cause(Run<?> run) {
        return run.status().note().replaceFirst("\\.$", "") + ".";
    }

    /** Other line breaks are escaped, because they may come from data. */
    private void warnWithTraceback(String text) {
        String[] parts = text.split("\\s(?=Traceback \\(most recent)", 2);
        console.warn(parts[0]);
        if (parts.length > 1) parts[1].lines().forEach(line -> console.warn("  | " + line));
    }

    private String place() {
        return console.isLocal() ? "in this process." : "on the cluster, also if you end this command.";
    }

    private RunHints.FileOptions fileOptions() {
        return new RunHints.FileOptions(file.path().toString(), environment);
    }

    private Mobula mobula() {
        return console.isLocal()
                ? console.terminal().embedded()
                : console.terminal().mobula();
    }

    private Workflows workflows() {
        return Workflows.on(mobula());
    }

    private RunClient client() {
        var _ = workflows(); // creates the client
        return RunClient.of(mobula());
    }

    private Values values() {
        return new Values(client().storage(), Thread.currentThread().getContextClassLoader());
    }

    private RunHints hints(String id) {
        return new RunHints(client(), id);
    }
}
