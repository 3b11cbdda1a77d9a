package io.mobula.run.view;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.OptionalModules;
import io.mobula.api.spi.ShellWords;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RolloutNames;
import io.mobula.run.RunClient;
import io.mobula.run.exec.JsonChecks;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Values;
import java.util.List;
import java.util.Optional;

/** The commands that messages name for a run. They have {@code --local} and {@code --project} where another run may have the same id. */
public record RunHints(RunClient client, String id) {
    /** The values of {@code --file} and {@code --env} in a command. */
    public record FileOptions(String path, Optional<String> environment) {}

    /** For example {@code `mobula runs logs job-1`}. The options follow the id. */
    public String runs(String action, String... options) {
        return command(("mobula runs " + action + " " + id + " " + String.join(" ", options)).strip());
    }

    /** The command that takes up an interrupted run of this file. It repeats nothing if the run has ended meanwhile. */
    public String continueWith(FileOptions file) {
        return command(retry(file) + " --unless-ended");
    }

    public String retryWith(FileOptions file) {
        return command(retry(file));
    }

    /** The sentences that say how a failed run of this file goes on. */
    public List<String> afterFailure(FileOptions file) {
        if (client.store().ending(id).orElse(null) instanceof Ending.Failed(Failure why, var _)
                && why.reason() == Failure.Reason.CODE_CHANGED)
            return List.of(
                    "The file does not fit the recorded steps, so the run has stopped without its on-failure and finally steps. [STEP_CODE_CHANGED]",
                    retryWith(file) + " continues it and keeps all results, with this file or with the restored one.",
                    "Add `--from %1$s` to run that step again, or `--keep %1$s` to keep its result although its values differ."
                            .formatted(ShellWords.quoteIfNeeded(why.step())));
        return List.of(
                failureLog() + " has the details.",
                retryWith(file) + " continues it from the failed steps, with the file as it is then.");
    }

    /** The command that prints the log of the failed step, or the whole log if that step's log is not enough. */
    public String failureLog() {
        boolean hasTrialsOrRanks =
                !new RunProgress(client.store().journal(), id).log().isEmpty();
        return failedStep()
                .filter(_ -> !hasTrialsOrRanks)
                .map(step -> runs("logs", ShellWords.quoteIfNeeded(step)))
                .orElseGet(() -> runs("logs"));
    }

    /** Empty if the code between the steps has failed. */
    private Optional<String> failedStep() {
        if (!(client.store().ending(id).orElse(null) instanceof Ending.Failed end)
                || StepLog.of(end).isPresent()) return Optional.empty();
        String path = end.failure().step();
        boolean isLogged = client.store().stepsInOrder(id).stream()
                .anyMatch(step -> step.failure().isPresent() && StepLog.isSelected(step.path(), path));
        return isLogged && !path.isEmpty() ? Optional.of(path) : Optional.empty();
    }

    /** Names the command that sends a signal for which the run waits. Signals named {@code mobula.…} are not for people. */
    public Optional<String> signal(RunSummary run) {
        return RunNotes.awaited(client.store().stepsInOrder(id), StepKind.SIGNAL).stream()
                .filter(name -> !name.startsWith("mobula."))
                .findFirst()
                .map(name -> RolloutNames.isRollout(run.identity())
                        ? runs("signal", name, ShellWords.quoteIfNeeded("{\"percent\": 100}"))
                                + " promotes the version; " + runs("cancel") + " rolls it back."
                        : runs("signal", ShellWords.quoteIfNeeded(name), "JSON")
                                + " sends it, with its payload in place of JSON.");
    }

    /** Says how to steer a run that exists only within its program, or within a step of another run. */
    public String steeringAttached(RunSummary run) {
        return AttachedRuns.parent(run)
                .map(parent ->
                        "Run %s belongs to a step of run %s. Pause, resume or retry that run".formatted(id, parent))
                .orElse(
                        "Run " + id
                                + " runs only inside its program, so it can only be cancelled or deleted from outside. To continue it, start that program again");
    }

    /** The name of the run's workflow file, without its folder. Empty for a workflow in Java. */
    public Optional<String> file() {
        return checks().file();
    }

    /** The run's file with a placeholder for its folder, which is not stored and may be on another machine. */
    public Optional<FileOptions> fileToFillIn() {
        return file().map(name -> new FileOptions("PATH/TO/" + name, Optional.empty()));
    }

    /** The checks that are stored with the run's code; none if they cannot be read, because a hint must not fail. */
    JsonChecks checks() {
        Optional<RunCommand.Define> code = client.store().commands(id).findDefinition();
        var values = new Values(client.storage(), ClassLoader.getPlatformClassLoader());
        try {
            return code.map(newest -> JsonChecks.load(newest.checks(), values)).orElse(JsonChecks.NONE);
        } catch (MobulaException unreadable) {
            return JsonChecks.NONE;
        }
    }

    private String retry(FileOptions file) {
        String mobula = OptionalModules.command(System.getProperty("java.class.path", ""));
        return String.join(" ", mobula, "runs retry", id, "--file", ShellWords.quoteIfNeeded(file.path()))
                + file.environment()
                        .map(name -> " --env " + ShellWords.quoteIfNeeded(name))
                        .orElse("");
    }

    private String command(String words) {
        return "`" + words + client.storage().project().asOption()
                + (client.storage().isEmbedded() ? " --local`" : "`");
    }
}
