package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RolloutNames;
import io.mobula.run.RunClient;
import io.mobula.run.RunClient.Change;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunStore.Stored;
import io.mobula.run.log.RunSummary;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunView;
import io.mobula.workflow.WorkflowException.Code;
import io.mobula.workflow.internal.RunWaits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes the requests of one {@link Run} handle to the journal, and waits for the run's end. If the run changes
 * meanwhile, a request is checked again. Thread safety: any thread.
 */
final class RunSteering {
    final RunClient client;
    final String id;
    private final RunStore store;
    /** This program's definition of the workflow, if the run was found with it. */
    private final Optional<Supplier<RunCommand.Define>> code;
    /** The program that has defined that code. */
    private final String program;

    private final RunWaits waits;

    RunSteering(RunClient client, String id, Optional<Supplier<RunCommand.Define>> code, String program) {
        this.client = client;
        this.id = id;
        this.store = client.store();
        this.code = code;
        this.program = program;
        this.waits = new RunWaits(client, id);
    }

    /** Steers another run with the same code. */
    RunSteering of(String otherId) {
        return new RunSteering(client, otherId, code, program);
    }

    /** Gives the run to this program, if the embedded program that had it has ended. */
    void takeOver() {
        for (Stored run = stored(); code.isPresent() && client.isOrphaned(run.summary()); run = stored())
            if (client.tryChange(run, withOwnCode(run.summary(), List.of()))) break;
    }

    void delete() {
        Stored run;
        do {
            run = stored();
            if (!run.summary().state().hasEnded() && !client.isOrphaned(run.summary()))
                throw refusal(run, "be deleted", ". Cancel it first");
        } while (!store.delete(run));
    }

    Ending awaitEnding(long limitNanos) {
        long startNanos = System.nanoTime();
        RunStore later = store.monotonic(); // its reads are at least as new as the first one
        for (Stored run = stored(); ; run = later.find(id).orElseGet(this::stored)) {
            Optional<Ending> ending = run.summary().state().hasEnded() ? later.ending(id) : Optional.empty();
            if (ending.isPresent()) return waits.ended(ending.get());
            if (code.isPresent() && client.isOrphaned(run.summary())) takeOver();
            else waits.logNote(run.summary());
            client.ensureDecider(run.summary());
            if (!waits.awaitChange(run, limitNanos - (System.nanoTime() - startNanos)))
                throw new WorkflowException(
                        Code.RUN_NOT_ENDED,
                        "Run " + id + " has not ended in time, and continues. " + new RunHints(client, id).runs("show")
                                + " says what it waits for");
        }
    }

    void command(RunCommand command, String action) {
        // The write expects the summary, so an outdated one does no harm. Only a refusal needs the newest.
        Optional<Stored> live = store.monotonic()
                .find(id)
                .filter(run -> !run.summary().state().hasEnded() && !AttachedRuns.isAttached(run.summary()));
        if (live.isPresent()
                && client.tryChange(live.get(), new Change(live.get().summary(), List.of(command)))) return;
        change(run -> {
            if (run.summary().state().hasEnded()) throw refusal(run, action, "");
            return new Change(run.summary(), List.of(command));
        });
    }

    void restart(List<String> from, List<String> kept) {
        change(run -> restart(run, "be retried", from, kept));
    }

    Change restart(Stored run, String action, List<String> from, List<String> kept) {
        if (RolloutNames.isRollout(run.summary().identity()))
            throw refusal(run, action, ", and a rollout cannot be repeated. Deploy the version again");
        if (client.isOrphaned(run.summary()))
            throw new WorkflowException(
                    Code.RUN_IN_OTHER_STATE,
                    "Run " + id + " cannot " + action + ": its state is 'paused'. It continues when "
                            + RunView.continuation(run.summary(), client));
        Ending ending = store.ending(id).orElseThrow(() -> refusal(run, action, ". Wait for its end, or cancel it"));
        if (from.isEmpty() && ending instanceof Ending.Succeeded)
            throw refusal(run, action, ". To run a step again, name it with --from, or with retryFrom in Java");
        List<RunCommand> restart = List.of(new RunCommand.Restart(
                ending instanceof Ending.Failed failed ? failed.causes() : List.of(), from, kept));
        RunSummary running = run.summary().in(RunSummary.State.RUNNING, client.now());
        return code.isPresent() ? withOwnCode(running, restart) : new Change(running, restart);
    }

    private Change withOwnCode(RunSummary summary, List<RunCommand> commands) {
        waits.noteNewCode();
        var all = new ArrayList<>(commands);
        RunCommand.Define own = code.orElseThrow().get();
        all.add(commands.isEmpty() ? own.since(client.now()) : own);
        return new Change(summary.ownedBy(program), all);
    }

    void change(Function<Stored, Change> how) {
        Stored run = stored();
        while (!tryChange(run, how.apply(run))) run = stored();
    }

    private boolean tryChange(Stored run, Change change) {
        if (!AttachedRuns.isAttached(change.summary())) return client.tryChange(run, change);
        if (List.of(RunCommand.Control.CANCEL, RunCommand.Control.KILL).containsAll(change.commands()))
            return client.attached().tryCancel(run);
        throw new WorkflowException(Code.RUN_IN_OTHER_STATE, new RunHints(client, id).steeringAttached(run.summary()));
    }

    @CanIgnoreReturnValue
    Stored stored() {
        return store.find(id)
                .orElseThrow(() -> new WorkflowException(
                        Code.RUN_UNKNOWN, "Run " + id + " was deleted. `mobula runs` lists the runs that exist"));
    }

    WorkflowException refusal(Stored run, String action, String remedy) {
        String state = run.summary().state().name().toLowerCase(Locale.ROOT);
        return new WorkflowException(
                Code.RUN_IN_OTHER_STATE, "Run " + id + " cannot " + action + ": its state is '" + state + "'" + remedy);
    }
}
