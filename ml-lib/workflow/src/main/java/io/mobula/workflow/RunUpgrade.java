package io.mobula.workflow;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.PoolTicket;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Values;
import io.mobula.run.view.RunHints;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Moves a run that has not ended to other code, if that code fits the run's history.
 *
 * @param program the program that has defined the code
 */
record RunUpgrade(
        RunClient client, String id, Supplier<RunCommand.Define> code, String program, Supplier<Comparison> check) {
    /** A run that keeps writing outdates each check. */
    private static final int MAX_CHECKS = 10;

    /** Compares a run with stored code, in a process that has the classes of that code. */
    record Check(String id, RunCommand.Define code) implements Task<Comparison> {
        @Override
        public Comparison call() {
            return with(RunClient.of(Mobula.current(), WorkflowLoader.INSTANCE));
        }

        Comparison with(RunClient client) {
            ClassLoader classes = ThisProgram.loader(Run.class);
            var workflow = (Workflow<?, ?>)
                    Objects.requireNonNull(new Values(client.storage(), classes).load(code.definition()));
            return new Workflows(client, Optional.empty()).compare(workflow, id);
        }
    }

    /** The move to the code that is registered under the name of the run's workflow. */
    static RunUpgrade toRegistered(RunClient client, String id) {
        RegisteredWorkflows.Entry latest = new RegisteredWorkflows(client)
                .latest(stored(client, id).summary().identity().workflow());
        return new RunUpgrade(
                client,
                id,
                latest::code,
                latest.registration().program(),
                () -> compare(client, new Check(id, latest.code())));
    }

    private static Comparison compare(RunClient client, Check check) {
        try {
            if (client.storage().isEmbedded()) return check.with(client);
            try (Mobula withCode =
                    client.storage().connectWithCode(check.code().classPath().saved())) {
                return withCode.task().cpus(0).maxRetries(0).submit(check).get();
            }
        } catch (CodeException | TaskFailedException failure) {
            Throwable cause = failure instanceof TaskFailedException ? failure.getCause() : failure;
            String remedy = client.storage().isEmbedded()
                    ? ". Call Workflows.upgrade in the program that has registered it"
                    : "";
            throw new IllegalStateException(
                    "Could not compare run %s with the registered code: %s%s".formatted(check.id(), cause, remedy),
                    failure);
        }
    }

    Comparison apply() {
        for (int checks = 0; checks < MAX_CHECKS; checks++) {
            long eventsVersion = client.journal().version(Streams.EVENTS.of(id));
            RunStore.Stored run = stored(client, id);
            checkState(run.summary());
            Comparison comparison = check.get();
            if (comparison.verdict() == Comparison.Verdict.DIFFERS)
                throw WorkflowException.ofRefusedUpgrade(new RunHints(client, id), comparison);
            if (client.tryUpgrade(run, eventsVersion, code.get(), program)) return comparison;
        }
        throw refusal("it has moved on during each check. Pause it first");
    }

    private void checkState(RunSummary run) {
        if (AttachedRuns.isAttached(run)) throw refusal("it runs only inside its program");
        if (run.state().hasEnded())
            throw refusal(
                    "it has ended. Retry it with the new code: " + new RunHints(client, id).runs("retry", "--latest"));
        if (client.isOrphaned(run)) return;
        for (StepHistory step :
                client.store().history(id, client.store().commands(id)).steps()) {
            if (!(step.last() instanceof RunEvent.Running)) continue;
            if (step.kind() == StepKind.POOL)
                throw refusal("it holds a slot of pool "
                        + PoolTicket.of(step).pool()
                        + ", which another run might take meanwhile. Wait until it has given the slot back");
            throw refusal("its step " + step.path() + " is running. Pause the run, and wait for the end of that step");
        }
    }

    private WorkflowException refusal(String why) {
        return new WorkflowException(
                WorkflowException.Code.RUN_IN_OTHER_STATE, "Run " + id + " cannot be upgraded: " + why);
    }

    private static RunStore.Stored stored(RunClient client, String id) {
        return client.store().find(id).orElseThrow(() -> WorkflowException.ofUnknownRun(id));
    }
}
