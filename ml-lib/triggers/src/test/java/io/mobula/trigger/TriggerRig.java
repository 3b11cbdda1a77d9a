package io.mobula.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.exec.RunHooks;
import io.mobula.run.log.Digests;
import io.mobula.run.log.RunSummary;
import io.mobula.trigger.exec.TriggerWorker;
import io.mobula.trigger.exec.Webhooks;
import io.mobula.trigger.log.TriggerDefinition;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** An embedded program with a clock that stands still, and a second session in which a test calls workers by hand. */
final class TriggerRig implements AutoCloseable {
    static final String SECRET = "a secret";
    static final Signal<Boolean> GO = Signal.of("go", Boolean.class);
    static final Workflow<Void, Cause> ECHO = Workflow.durable("echo", Void.class, (w, _) -> w.cause());
    static final Workflow<Void, Boolean> WAITS = Workflow.durable("waits", Void.class, (w, _) -> {
        if (!w.signal(GO)) throw new IllegalStateException("told to fail");
        return true;
    });

    final AtomicLong clock =
            new AtomicLong(Instant.parse("2026-03-01T00:00:00Z").toEpochMilli());
    final Mobula program;
    final Workflows workflows;
    final Triggers triggers;
    final RunClient client;
    private final Mobula evaluator;
    private final Map<String, Worker> workers = new HashMap<>();

    TriggerRig(Path folder) {
        program = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        evaluator = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        var _ = Workflows.on(program);
        var _ = RunClient.takeControl(program, () -> Instant.ofEpochMilli(clock.get()), RunHooks.NONE);
        workflows = Workflows.on(program);
        triggers = Triggers.on(program);
        client = client(storage -> storage);
        workflows.register(ECHO);
        workflows.register(WAITS);
        program.secrets().set("key", SECRET);
    }

    /** A client of the second session, which has no decider. */
    RunClient client(UnaryOperator<RunStorage> wrap) {
        return new RunClient(
                evaluator, wrap.apply(RunStorage.of(evaluator)), () -> Instant.ofEpochMilli(clock.get()), (_, _) -> {
                    throw new AssertionError("only the program executes runs");
                });
    }

    /** Stores a trigger without starting the program's own evaluation. */
    void set(Trigger trigger, Workflow<?, ?> workflow) {
        new TriggerStore(client.journal())
                .set(
                        new TriggerDefinition(
                                trigger.name(), trigger.source(), trigger.overlap(), workflow.name(), Optional.empty()),
                        clock.get());
    }

    /** Moves the clock, and lets the trigger do all that is due. */
    void advance(String trigger, Duration time) {
        clock.addAndGet(time.toMillis());
        Worker worker = workers.computeIfAbsent(
                trigger, _ -> TriggerWorker.DUTY.workers().apply(client, trigger));
        while (worker.work().equals(Wake.AT_ONCE)) {}
    }

    /** The runs of a workflow, the oldest first. */
    List<RunStatus> runs(Workflow<?, ?> workflow) {
        return client.store().listOf(workflow.name()).stream()
                .map(run -> run.summary().identity())
                .sorted(Comparator.comparingLong(RunSummary.Identity::number))
                .map(run -> workflows.find(run.id()).orElseThrow().status())
                .toList();
    }

    List<String> keys(Workflow<?, ?> workflow) {
        return runs(workflow).stream().map(RunStatus::key).toList();
    }

    List<Cause> causes() {
        return runs(ECHO).stream()
                .map(run -> workflows.find(ECHO, run.id()).orElseThrow().result())
                .toList();
    }

    /** Ends a run of {@link #WAITS}, and waits for its end. */
    void end(String id, RunStatus.State state) {
        Run<Boolean> run = workflows.find(WAITS, id).orElseThrow();
        run.send(GO, state == RunStatus.State.SUCCEEDED);
        if (state == RunStatus.State.SUCCEEDED) run.result();
        else assertThrows(WorkflowException.class, run::result);
    }

    static String signature(String body) {
        return "sha256=" + Digests.hex(Digests.hmac(SECRET.getBytes(UTF_8), body.getBytes(UTF_8)));
    }

    static Firing post(RunClient receiver, String trigger, String body) {
        return new Webhooks(receiver)
                .receive(
                        trigger,
                        name -> Optional.of(signature(body)).filter(_ -> name.equals("X-Hub-Signature-256")),
                        body.getBytes(UTF_8));
    }

    @Override
    public void close() {
        evaluator.close();
        program.close();
    }
}
