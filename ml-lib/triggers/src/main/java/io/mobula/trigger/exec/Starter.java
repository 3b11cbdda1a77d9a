package io.mobula.trigger.exec;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Firing;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.TriggerException;
import io.mobula.trigger.core.Admission;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerDefinition;
import io.mobula.trigger.log.TriggerState;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.trigger.log.WaitingCauses;
import io.mobula.workflow.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Starts, queues or skips the causes of triggers, each in one transaction with the trigger's progress (TRIG-1). */
public final class Starter {
    private final RunClient client;
    private final RegisteredWorkflows workflows;
    private final TriggerStore triggers;
    private final RunStore runs;
    private final WaitingCauses waitingCauses;

    /**
     * A new cause of a trigger.
     *
     * @param state the trigger's state once the cause is handled
     * @param otherChanges further changes that mark the cause as handled
     */
    public record Offer(StoredTrigger trigger, PendingCause cause, TriggerState state, Transaction otherChanges) {
        public Offer(StoredTrigger trigger, PendingCause cause, TriggerState state) {
            this(trigger, cause, state, new Transaction());
        }
    }

    public Starter(RunClient client) {
        RecordJournal journal = client.journal().monotonic();
        this.client = client;
        this.workflows = new RegisteredWorkflows(client);
        this.triggers = new TriggerStore(journal);
        this.runs = new RunStore(journal);
        this.waitingCauses =
                new WaitingCauses(journal, new Values(client.storage(), ClassLoader.getPlatformClassLoader()));
    }

    /**
     * Handles a cause. Empty if nothing has changed, because somebody else was faster; the caller then reads the trigger
     * again. Throws if the queue is full or the workflow cannot be started.
     */
    @CanIgnoreReturnValue
    public Optional<Firing> offer(Offer given) {
        Overlap rule = given.trigger().definition().overlap();
        return admit(
                given, rule, rule != Overlap.ALLOW && liveRun(given.trigger()).isPresent());
    }

    /** Like {@link #offer}, but the cause waits in the queue until the trigger is resumed. */
    Optional<Firing> hold(Offer given) {
        boolean keepsOnlyNewest = given.trigger().definition().overlap() == Overlap.REPLACE;
        return admit(given, keepsOnlyNewest ? Overlap.REPLACE : Overlap.QUEUE, true);
    }

    private Optional<Firing> admit(Offer given, Overlap rule, boolean mustWait) {
        StoredTrigger trigger = given.trigger();
        // A queued cause keeps its zone and its interval, so that they do not change with the schedule.
        PendingCause cause = given.cause().timedBy(trigger.definition().source());
        var offer = new Offer(trigger, cause, given.state().causedAt(client.now()), given.otherChanges());
        var load = new Admission.Load(mustWait, offer.state().waiting().count());
        return switch (Admission.of(rule, load)) {
            case START -> start(offer);
            case SKIP -> record(offer, Firing.Outcome.SKIPPED, offer.state().lastRun());
            case QUEUE -> enqueue(offer, offer.state().waiting().first());
            case REPLACE -> enqueue(offer, offer.state().waiting().end());
            case REFUSE ->
                throw new TriggerException(
                        TriggerException.Code.TRIGGER_QUEUE_FULL,
                        "%d causes of trigger %s wait for run %s. End that run, or choose another rule for overlaps"
                                .formatted(
                                        load.waiting(),
                                        trigger.name(),
                                        offer.state().lastRun()));
        };
    }

    /** Starts a run as if the trigger had a cause now, also if it is paused. */
    public Firing fire(String name, Optional<String> given) {
        while (true) {
            StoredTrigger trigger = new TriggerStore(client.journal()).require(name);
            Optional<String> inputJson = given.map(json -> workflows.completeInput(
                    trigger.definition().workflow(),
                    json,
                    trigger.definition().inputJson().stream().toList()));
            workflows.checkInput(
                    trigger.definition().workflow(),
                    inputJson.or(trigger.definition()::inputJson).orElse("null"));
            var cause = new StoredCause(Cause.Kind.MANUAL.name(), name, List.of(), Map.of());
            var pending = new PendingCause(trigger.uniqueKey(), "fired by hand", client.now(), inputJson, cause);
            Optional<Firing> firing = trigger.definition().source() instanceof Source.Stale stale
                    ? new StaleAsset(client, stale).fire(trigger, inputJson)
                    : offer(new Offer(trigger, pending, trigger.state()));
            if (firing.isPresent()) return firing.get();
        }
    }

    /**
     * Starts the run of the first waiting cause, or else returns a future for the next change of the run that is in its
     * way.
     */
    Optional<CompletableFuture<Void>> startWaiting(StoredTrigger trigger) {
        Overlap rule = trigger.definition().overlap();
        Optional<RunStore.Stored> live = rule == Overlap.ALLOW ? Optional.empty() : liveRun(trigger);
        if (live.isPresent()) {
            if (rule == Overlap.REPLACE) cancel(live.get());
            return Optional.of(runs.journal()
                    .changed(
                            Streams.RUN.of(live.get().summary().id()),
                            live.get().version()));
        }
        TriggerState.Waiting waiting = trigger.state().waiting();
        String stream = TriggerStore.waitingCause(trigger.name(), waiting.first());
        TriggerState shorter = trigger.state().withWaiting(waiting.first() + 1, waiting.end());
        waitingCauses
                .find(stream)
                .ifPresent(cause -> start(new Offer(trigger, cause, shorter, new Transaction().delete(stream))));
        return Optional.empty();
    }

    /** Marks a cause as handled without starting a run. */
    @CanIgnoreReturnValue
    Optional<Firing> record(Offer offer, Firing.Outcome outcome, String run) {
        Firing firing = firing(offer, outcome, run);
        return triggers.commit(changes(offer, firing)) ? Optional.of(firing) : Optional.empty();
    }

    @CanIgnoreReturnValue
    private Optional<Firing> start(Offer offer) {
        TriggerDefinition definition = offer.trigger().definition();
        PendingCause cause = offer.cause();
        var run = new RegisteredWorkflows.CausedRun(
                definition.workflow(),
                cause.key(),
                cause.inputJson().or(definition::inputJson).orElse("null"),
                cause.scheduledForMillis(),
                cause.timedBy(definition.source()).cause());
        Optional<String> started =
                workflows.tryStart(run, id -> changes(offer, firing(offer, Firing.Outcome.STARTED, id)));
        if (started.isPresent()) return Optional.of(firing(offer, Firing.Outcome.STARTED, started.get()));
        // A backfill may have run this time, or the schedule before its clock was set back.
        return client.findKey(definition.workflow(), cause.key())
                .flatMap(earlier -> record(offer, Firing.Outcome.REPEATED, earlier));
    }

    /** @param keepFrom the number of the first waiting cause that stays */
    private Optional<Firing> enqueue(Offer offer, long keepFrom) {
        String name = offer.trigger().name();
        TriggerState.Waiting waiting = offer.state().waiting();
        Transaction change = offer.otherChanges();
        for (long number = waiting.first(); number < keepFrom; number++)
            change.delete(TriggerStore.waitingCause(name, number));
        String stream = TriggerStore.waitingCause(name, waiting.end());
        waitingCauses.add(change, stream, offer.cause());
        TriggerState longer = offer.state().withWaiting(keepFrom, waiting.end() + 1);
        return record(
                new Offer(offer.trigger(), offer.cause(), longer, change), Firing.Outcome.QUEUED, longer.lastRun());
    }

    private Firing firing(Offer offer, Firing.Outcome outcome, String run) {
        return new Firing(Instant.ofEpochMilli(client.now()), offer.cause().description(), outcome, run);
    }

    private static Transaction changes(Offer offer, Firing firing) {
        var change = new Transaction();
        offer.otherChanges().parts().forEach(change::add);
        return offer.trigger().write(change, offer.state().after(firing));
    }

    /** A run whose embedded program has ended is not in the way, because it may never continue. */
    private Optional<RunStore.Stored> liveRun(StoredTrigger trigger) {
        String id = trigger.state().lastRun();
        return (id.isEmpty() ? Optional.<RunStore.Stored>empty() : runs.find(id))
                .filter(run -> !run.summary().state().hasEnded() && !client.isOrphaned(run.summary()));
    }

    private void cancel(RunStore.Stored run) {
        if (run.summary().state() != RunSummary.State.CANCELLING) {
            var _ = client.tryChange(run, new RunClient.Change(run.summary(), List.of(RunCommand.Control.CANCEL)));
        }
    }
}
