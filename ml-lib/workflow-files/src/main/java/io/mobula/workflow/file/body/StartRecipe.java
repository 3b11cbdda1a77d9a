package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.RetryAdvice;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One round of a step {@code start}, which gives the next {@link Round}. The first round starts a run of a registered
 * workflow. Later rounds get its id, and look whether it has ended.
 */
public record StartRecipe(Expression workflow, Expression input, boolean waits) implements Recipe {
    /** A failure that another attempt would only repeat. */
    static final class OtherRunException extends RuntimeException implements RetryAdvice {
        private static final long serialVersionUID = 1L;

        OtherRunException(String message) {
            super(message);
        }

        @Override
        public boolean retryMayHelp() {
            return false;
        }
    }

    /** The id of the run keeps the cache of a block from answering with the start of another run. */
    @Override
    public List<Expression> expressions() {
        return List.of(workflow, input, Round.PREVIOUS, new Expression.Read("run.id"));
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> {
            Mobula mobula = Mobula.current();
            var _ = Workflows.on(mobula); // on a cluster, the session of a step has no client yet
            RunClient client = RunClient.of(mobula);
            if (Round.PREVIOUS.evaluate(sources) instanceof String id)
                return next(sources, id, hasSucceeded(client, id));
            String id = start(client, workflow.text(sources), Data.json(input.evaluate(sources)));
            System.out.println("Started run " + id);
            return next(sources, id, !waits);
        };
    }

    private static Object next(Sources sources, String id, boolean isDone) {
        return Round.next(sources, isDone, isDone ? new TreeMap<>(Map.of("run", id)) : id);
    }

    /** All attempts use one key, so they start one run. */
    private static String start(RunClient client, String name, String json) {
        StepContext step = StepContext.current();
        RunCommand.Start own = client.store().commands(step.run()).start();
        StoredCause cause = StoredCause.ofRun("", step.run(), "running", StoredCause.of(own, client.storage()));
        if (cause.isCycle())
            throw new OtherRunException("Could not start another run: " + StoredCause.MAX_CHAIN
                    + " runs in a row have started each other. Use a loop within one workflow");
        var registered = new RegisteredWorkflows(client);
        var run = new RegisteredWorkflows.CausedRun(
                name, step.run() + "#" + step.idempotencyKey(), json, own.scheduledForMillis(), cause);
        try {
            var _ = registered.require(name);
            while (true) {
                Optional<String> id = client.findKey(name, run.key()).or(() -> {
                    registered.checkInput(name, json);
                    return registered.tryStart(run, _ -> new Transaction());
                });
                if (id.isPresent()) return id.get();
            }
        } catch (IllegalArgumentException refusal) {
            throw new OtherRunException("Could not start the other workflow. " + refusal.getMessage());
        }
    }

    private static boolean hasSucceeded(RunClient client, String id) {
        RunSummary run = client.store()
                .find(id)
                .orElseThrow(() -> new OtherRunException(
                        "Run " + id + " was deleted. To start a new one, retry this run with --from and this step"))
                .summary();
        String state = YamlNode.word(run.state());
        System.out.println("Run " + id + ": " + state);
        if (run.state() == RunSummary.State.SUCCEEDED) return true;
        if (!run.state().hasEnded()) return false;
        throw new OtherRunException(
                "Run %s has ended as %s%s. Retry that run and then this one. To start a new one, retry this run with --from and this step"
                        .formatted(id, state, run.note().isEmpty() ? "" : " (" + run.note() + ")"));
    }
}
