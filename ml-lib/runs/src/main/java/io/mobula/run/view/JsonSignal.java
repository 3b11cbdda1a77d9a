package io.mobula.run.view;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.RunClient;
import io.mobula.run.exec.JsonChecks;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A signal from a sender that lacks the run's classes. The run converts the payload.
 *
 * @param id a signal with the name and id of an earlier one is ignored
 */
public record JsonSignal(String name, String id, String json) {
    /** Begins the answer if no step waits for the signal. */
    static final String NOT_AWAITED = "does not wait for a signal ";

    /** How long a sender waits to hear whether a waiting step accepts the signal. */
    private static final long VERDICT_SECONDS = 5;

    public JsonSignal {
        StepPaths.checkName(name);
    }

    /**
     * Sends the signal, and says what the run does with it. Throws {@link IllegalArgumentException} if the payload is not
     * of the signal's type, or if the run's file has no such signal. If that type is known, nothing is then stored, and the id stays free.
     *
     * @param store stores a command for the run
     */
    public String send(RunClient client, String run, Consumer<RunCommand.Send> store) {
        List<StepHistory> steps = client.store().stepsInOrder(run);
        List<String> names = RunNotes.awaited(steps, StepKind.SIGNAL);
        JsonChecks ofCode = new RunHints(client, run).checks();
        if (ofCode.file().isPresent() && !ofCode.has(name) && !ofCode.has(JsonChecks.ANY_SIGNAL))
            throw new IllegalArgumentException("Run %s has no signal '%s'. Its file waits for %s"
                    .formatted(run, name, ofCode.signals().isEmpty() ? "none" : String.join(", ", ofCode.signals())));
        awaitedChecks(steps).orElse(ofCode).check(name, json);
        store.accept(new RunCommand.Send(
                name, id, new Value(client.storage().saveSealed(json, "the payload"), false), true));
        if (!names.contains(name))
            return NOT_AWAITED + name + " now, and keeps it for later"
                    + (names.isEmpty() ? "" : ". It waits for " + String.join(", ", names));
        boolean executed = client.store()
                .find(run)
                .filter(stored -> !client.isOrphaned(stored.summary()))
                .isPresent();
        Optional<String> verdict = executed ? verdict(client.store(), run) : Optional.empty();
        if (verdict.isEmpty()) return "has stored the signal " + name + ", and has not taken it yet";
        String problem = verdict.get();
        if (!problem.isEmpty())
            throw new IllegalArgumentException("Run " + run + " has refused the signal: " + PrintableText.of(problem));
        return "has got the signal " + name;
    }

    /** The types of the steps that wait for the signal; empty if none does. */
    private Optional<JsonChecks> awaitedChecks(List<StepHistory> steps) {
        Set<String> entries = steps.stream()
                .filter(step -> step.isOpen()
                        && step.kind() == StepKind.SIGNAL
                        && step.began().step().detail().equals(name))
                .map(step -> StepPaths.signalType(step.path()))
                .collect(Collectors.toSet());
        List<JsonChecks.Named> awaited = steps.stream()
                .filter(step -> entries.contains(step.path()))
                .map(step -> new JsonChecks.Named(name, step.began().step().detail()))
                .distinct()
                .toList();
        return awaited.isEmpty() ? Optional.empty() : Optional.of(new JsonChecks(awaited));
    }

    /** Why the run has refused the signal, or an empty text if it has accepted it. Empty if it does not answer soon. */
    private Optional<String> verdict(RunStore store, String run) {
        int number = store.commands(run).ofType(RunCommand.Send.class).stream()
                .filter(sent -> sent.name().equals(name))
                .map(RunCommand.Send::id)
                .distinct()
                .toList()
                .indexOf(id);
        var problem = new AtomicReference<String>();
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(VERDICT_SECONDS);
        for (long next = 0; problem.get() == null && System.nanoTime() - endNanos < 0; Threads.pause(20))
            next = store.events(run, next, event -> {
                if (event instanceof RunEvent.SignalTaken taken
                        && taken.name().equals(name)
                        && taken.number() == number) problem.set(taken.problem());
            });
        return Optional.ofNullable(problem.get());
    }
}
