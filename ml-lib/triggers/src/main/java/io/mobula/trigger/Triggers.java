package io.mobula.trigger;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.json.JsonRules;
import io.mobula.run.LostRuns;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.duty.Duties;
import io.mobula.run.exec.JsonInput;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.refresh.RefreshSource;
import io.mobula.run.view.JsonText;
import io.mobula.trigger.core.Backlog;
import io.mobula.trigger.exec.MissedDeadlines;
import io.mobula.trigger.exec.SkippedFiles;
import io.mobula.trigger.exec.Starter;
import io.mobula.trigger.exec.TimeText;
import io.mobula.trigger.exec.TriggerWorker;
import io.mobula.trigger.exec.WaitingWork;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerDefinition;
import io.mobula.trigger.log.TriggerRename;
import io.mobula.trigger.log.TriggerState;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;

/**
 * The {@linkplain Trigger triggers} of a cluster or, in an embedded program, of the user's Mobula folder.
 *
 * {@snippet :
 * Triggers.on(mobula).set(Trigger.cron("nights", "30 2 * * *", zone), nightly, params);
 * }
 *
 * <p>On a cluster, triggers work without the program that has set them. Embedded, they work while it runs.
 *
 * <p>Delivery: each cause starts one run, whatever process dies, unless {@link Overlap} or {@link Missed} say otherwise.
 *
 * <p>Failure: {@link TriggerException} with {@code TRIGGER_UNKNOWN} for a name that no trigger has, and with
 * {@code TRIGGER_HAS_WAITING_WORK} for a change that would drop waiting work. Thread safety: any thread.
 */
public final class Triggers {
    private static final int MOST_INPUT_CHARS = 64 << 10;
    private static final int NEXT_TIMES = 10;
    private static final Duration OVERDUE = Duration.ofMinutes(1);

    private final Workflows workflows;
    private final RunClient client;
    private final TriggerStore store;
    private final RegisteredWorkflows registered;
    private final boolean dropsWaiting;

    private Triggers(Workflows workflows, RunClient client, boolean dropsWaiting) {
        this.workflows = workflows;
        this.client = client;
        this.dropsWaiting = dropsWaiting;
        this.store = new TriggerStore(client.journal());
        this.registered = new RegisteredWorkflows(client);
    }

    public static Triggers on(Mobula mobula) {
        return new Triggers(Workflows.on(mobula), RunClient.of(mobula), false);
    }

    /** The same triggers, for which {@link #set} and {@link #remove} may drop waiting work, and {@link #resume} drops it. */
    public Triggers droppingWaiting() {
        return new Triggers(workflows, client, true);
    }

    /**
     * {@linkplain Workflows#register Registers} the workflow, and stores a trigger for it. An earlier trigger of that name
     * is replaced. It keeps its history, its waiting causes and its pause, so a program may call this at each start.
     *
     * <p>Failure: {@code IllegalArgumentException} if the input cannot be stored as JSON of up to 64 KiB;
     * {@code ValueException} if a secret of the trigger is missing.
     */
    public <I> void set(Trigger trigger, Workflow<I, ?> workflow, I input) {
        String json;
        try {
            json = JsonRules.writerForStorage().writeValueAsString(input);
        } catch (JacksonException failure) {
            throw new IllegalArgumentException(
                    "The input of trigger " + trigger.name() + " cannot be written as JSON: "
                            + failure.getOriginalMessage(),
                    failure);
        }
        Registration registration = register(trigger, workflow);
        var _ = JsonInput.of(registration.inputType(), input.getClass().getClassLoader())
                .convert(json);
        setJson(trigger, workflow.name(), Optional.of(json));
    }

    /** Like {@link #set(Trigger, Workflow, Object)}, for a workflow that takes no input, or the body of a webhook. */
    public void set(Trigger trigger, Workflow<?, ?> workflow) {
        Registration registration = register(trigger, workflow);
        if (registration.takesInput() && !(trigger.source() instanceof Source.Webhook))
            throw new IllegalArgumentException("Workflow %s needs an input, such as %s. Give it to Triggers.set"
                    .formatted(workflow.name(), registration.exampleInput()));
        setJson(trigger, workflow.name(), Optional.empty());
    }

    /** Stores a trigger for a workflow that is registered. Throws {@link IllegalArgumentException} if the input does not fit. */
    public void setJson(Trigger trigger, String workflow, Optional<String> inputJson) {
        check(trigger, inputJson);
        var _ = registered.requireStartable(workflow);
        if (inputJson.isPresent() || !(trigger.source() instanceof Source.Webhook))
            registered.checkInput(workflow, inputJson.orElse("null"));
        if (trigger.source() instanceof Source.RunEnds ends && ends.workflow().equals(workflow))
            throw new IllegalArgumentException(
                    "Trigger %s would start workflow %s after each of its own runs, without end. Use a loop in the workflow, or a schedule"
                            .formatted(trigger.name(), workflow));
        checkAssets(
                trigger,
                workflow,
                () -> new RecipeStore(store.journal())
                        .of(workflow).stream().map(AssetRecipe::asset).toList());
        if (!dropsWaiting) refuseToDrop(trigger.name(), droppedBy(trigger.name(), trigger));
        if (trigger.source() instanceof Source.RunEnds ends) LostRuns.endThoseOf(ends.workflow(), client.storage());
        store.set(
                new TriggerDefinition(
                        trigger.name(),
                        trigger.source(),
                        trigger.overlap(),
                        workflow,
                        inputJson.map(Triggers::checkInput)),
                TriggerState.NEW.withPaused(trigger.startsPaused()),
                client.now());
        Duties.startIfEmbedded(client, TriggerWorker.DUTY);
        if (trigger.source() instanceof Source.Stale) Duties.startIfEmbedded(client, RefreshSource.DUTY);
    }

    /** Throws like {@link #setJson} if the trigger does not fit the assets of this workflow, which need not be registered. */
    public void checkAssets(Trigger trigger, Workflow<?, ?> workflow) {
        checkAssets(trigger, workflow.name(), workflow::assets);
    }

    private static void checkAssets(Trigger trigger, String workflow, Supplier<List<String>> produced) {
        if (trigger.source() instanceof Source.Stale stale && !produced.get().contains(stale.asset()))
            throw new IllegalArgumentException(
                    "Trigger %s cannot refresh asset '%s': workflow %s is no graph that produces it. Set the trigger for the graph that does"
                            .formatted(trigger.name(), stale.asset(), workflow));
        if (trigger.source() instanceof Source.Changed changed && produced.get().containsAll(changed.assets()))
            throw new IllegalArgumentException(
                    "Trigger %s watches only assets that its workflow %s produces, so each run would start the next. Watch its inputs"
                            .formatted(trigger.name(), workflow));
    }

    /** Throws like {@link #setJson} if the input is too large or a secret of the trigger is missing. Changes nothing. */
    public void check(Trigger trigger, Optional<String> inputJson) {
        inputJson.ifPresent(Triggers::checkInput);
        for (String secret : secrets(trigger.source())) {
            var _ = client.storage().secrets().read(secret);
        }
    }

    /** Embedded, this program also continues the runs of the trigger that have stopped with an earlier program. */
    private Registration register(Trigger trigger, Workflow<?, ?> workflow) {
        if (client.storage().isEmbedded())
            for (RunStore.Stored run : client.store().listOf(workflow.name())) {
                String key = run.summary().identity().key();
                boolean isOfTrigger = key.startsWith(trigger.name() + "@") || key.startsWith(trigger.name() + "#");
                if (isOfTrigger && client.isOrphaned(run.summary())) {
                    var _ = workflows.find(workflow, run.summary().id());
                }
            }
        workflows.register(workflow);
        if (client.storage().isEmbedded()) nameAtEnd(trigger.name());
        return registered.requireStartable(workflow.name());
    }

    private void nameAtEnd(String trigger) {
        client.storage()
                .nameAtEnd(
                        "Triggers, until the program's next start",
                        trigger,
                        () -> store.find(trigger)
                                .filter(found -> !found.state().paused())
                                .isPresent());
    }

    private static List<String> secrets(Source source) {
        return switch (source) {
            case Source.Webhook(String secret) -> List.of(secret);
            case Source.NewFiles files
            when !files.s3().keySecret().isEmpty() ->
                List.of(files.s3().keyIdSecret(), files.s3().keySecret());
            case Source.NewFiles _,
                    Source.Times _,
                    Source.Once _,
                    Source.RunEnds _,
                    Source.Stale _,
                    Source.Deadline _,
                    Source.Changed _ -> List.of();
        };
    }

    static String checkInput(String json) {
        if (json.length() > MOST_INPUT_CHARS)
            throw new IllegalArgumentException(
                    "The input has " + json.length() + " characters as JSON, and the limit is " + MOST_INPUT_CHARS
                            + ". Load large data in a first step");
        return JsonText.check("input", json);
    }

    /**
     * Removes a trigger, and returns whether it existed. Its runs and its workflow stay. The queued times of a schedule go
     * with it; any other waiting work needs {@link #droppingWaiting}.
     */
    @CanIgnoreReturnValue
    public boolean remove(String name) {
        return store.remove(name, trigger -> {
            if (!dropsWaiting) refuseToDrop(name, new WaitingWork(client, trigger).beyondScheduledTimes());
        });
    }

    /** Gives a trigger another name. It keeps its progress, its waiting work and its pause. */
    public void rename(String name, String newName) {
        new TriggerRename(store, name, Trigger.checkName("trigger", newName)).run();
    }

    /** The work that waits for a trigger in words, such as "3 queued causes" and "1 new file". */
    public List<String> waitingWork(String name) {
        return new WaitingWork(client, store.require(name)).all();
    }

    /** The part of the {@link #waitingWork} that would never run if the trigger were replaced. Changes nothing. */
    public List<String> droppedBy(String name, Trigger replacement) {
        return store.find(name)
                .map(old -> new WaitingWork(client, old).droppedBy(replacement.source(), replacement.overlap()))
                .orElse(List.of());
    }

    /** Says which existing files would start no run if this trigger were set under this name. Empty if there are none. */
    public Optional<String> filesSkippedBy(String name, Trigger replacement) {
        if (!(replacement.source() instanceof Source.NewFiles files)) return Optional.empty();
        return new SkippedFiles(client, files)
                .describe(store.find(name).map(old -> old.definition().source()));
    }

    private static void refuseToDrop(String name, List<String> work) {
        if (work.isEmpty()) return;
        throw new TriggerException(
                TriggerException.Code.TRIGGER_HAS_WAITING_WORK,
                "This change of trigger %s would drop %s. Let that work start first, or allow the loss: with --drop-waiting, dropWaiting=true over HTTP, or droppingWaiting() in Java"
                        .formatted(name, String.join(" and ", work)));
    }

    /**
     * Starts no more runs until {@link #resume}. Times during a pause are left out, and webhooks are refused, except
     * those of GitHub. These, files, the ends of other runs and queued causes start their runs afterwards.
     */
    public void pause(String name) {
        store.setPaused(name, true, client.now());
    }

    public void resume(String name) {
        if (dropsWaiting) store.dropWaiting(name, client.now());
        store.setPaused(name, false, client.now());
    }

    /** Acts as if the trigger had a cause now, also if it is paused. Its rule for overlaps applies. */
    @CanIgnoreReturnValue
    public Firing fire(String name) {
        return new Starter(client).fire(name, Optional.empty());
    }

    /** Like {@link #fire(String)}, with another input for this run. */
    @CanIgnoreReturnValue
    public Firing fire(String name, String inputJson) {
        return new Starter(client).fire(name, Optional.of(checkInput(inputJson)));
    }

    public TriggerStatus status(String name) {
        return status(store.require(name), this::obstacle);
    }

    /** All triggers, sorted by name. */
    public List<TriggerStatus> list() {
        return list(List.of());
    }

    /** The triggers of the workflows that have all these labels. Each is {@code key=value}, or a key alone for any value. */
    public List<TriggerStatus> list(List<String> labels) {
        Predicate<String> labelled = registered.labelled(labels);
        var obstacles = new HashMap<String, String>();
        // One listing saves a read of the journal for each workflow.
        for (Registration known : registered.list())
            if (registered.isStartable(known)) obstacles.put(known.workflow(), "");
        return store.list().stream()
                .filter(trigger -> labelled.test(trigger.definition().workflow()))
                .map(trigger -> status(trigger, workflow -> obstacles.computeIfAbsent(workflow, this::obstacle)))
                .toList();
    }

    /** @param obstacles says why a workflow cannot be started */
    private TriggerStatus status(StoredTrigger stored, UnaryOperator<String> obstacles) {
        TriggerDefinition definition = stored.definition();
        TriggerState state = stored.state();
        var trigger = new Trigger(definition.name(), definition.source(), definition.overlap());
        Instant now = Instant.ofEpochMilli(client.now());
        String problem = obstacles.apply(definition.workflow());
        if (problem.isEmpty() && !state.paused())
            problem = state.problem().isEmpty() ? overdue(trigger, state, now) : state.problem();
        if (problem.isEmpty()) problem = unknownSubject(definition.source());
        if (isBehind(stored, now)) problem = behind(state, problem);
        else if (problem.isEmpty() && isSkippingAll(state))
            problem = TriggerStatus.BEHIND + "its latest " + TriggerState.MOST_HISTORY
                    + " causes were skipped, because run " + state.lastRun()
                    + " has not ended. End that run if it hangs";
        return new TriggerStatus(
                trigger,
                definition.workflow(),
                definition.inputJson(),
                state.paused(),
                state.paused() ? List.of() : trigger.timesAfter(now, NEXT_TIMES),
                state.waiting().count(),
                problem,
                state.history());
    }

    private static boolean isBehind(StoredTrigger trigger, Instant now) {
        TriggerState state = trigger.state();
        Backlog limit =
                trigger.definition().source() instanceof Source.Times ? Backlog.OF_SCHEDULES : Backlog.OF_EVENTS;
        return !state.paused()
                && limit.isReached(
                        state.waiting().count(), Duration.between(Instant.ofEpochMilli(state.lastCauseMillis()), now));
    }

    private boolean isSkippingAll(TriggerState state) {
        return !state.paused()
                && state.history().size() == TriggerState.MOST_HISTORY
                && state.history().stream()
                        .allMatch(firing -> firing.outcome() == Firing.Outcome.SKIPPED
                                && !firing.run().isEmpty())
                && client.store()
                        .find(state.lastRun())
                        .filter(run -> !run.summary().state().hasEnded())
                        .isPresent();
    }

    private static String behind(TriggerState state, String otherProblem) {
        int count = state.waiting().count();
        return TriggerStatus.BEHIND + count + (count == 1 ? " cause waits" : " causes wait") + " for run "
                + state.lastRun() + ". "
                + (otherProblem.isEmpty()
                        ? "End that run if it hangs, or choose another rule for overlaps"
                        : otherProblem);
    }

    /** Such a name may be a slip, but it may also be made later, so it is not refused. */
    private String unknownSubject(Source source) {
        return switch (source) {
            case Source.RunEnds ends -> unknownWorkflow(ends.workflow());
            case Source.Times times ->
                times.unless()
                        .map(arrival -> arrival.kind() == Source.Arrival.Kind.FIRED
                                ? unknownTrigger(arrival.name())
                                : unknownWorkflow(arrival.name()))
                        .orElse("");
            case Source.Deadline deadline -> MissedDeadlines.problem(store, deadline);
            case Source.Changed changed -> unknownAsset(changed.assets());
            case Source.Once _, Source.Webhook _, Source.NewFiles _, Source.Stale _ -> "";
        };
    }

    private String unknownAsset(List<String> names) {
        var reader = new AssetReader(store.journal(), client.now());
        return names.stream()
                .filter(name -> reader.partitions(name).isEmpty()
                        && reader.current(name).isEmpty())
                .findFirst()
                .map(name -> "It watches the asset " + name + ", which has no version yet")
                .orElse("");
    }

    private String unknownTrigger(String name) {
        return store.find(name).isPresent()
                ? ""
                : "It watches the trigger " + name + ", which does not exist. " + store.advice(name);
    }

    private String unknownWorkflow(String name) {
        boolean hasHadRuns = client.journal().find(Streams.NUMBER.of(name)).isPresent();
        return hasHadRuns || registered.find(name).isPresent()
                ? ""
                : "It watches the workflow " + name + ", which is not registered and has never run";
    }

    private String obstacle(String workflow) {
        try {
            var _ = registered.requireStartable(workflow);
            return "";
        } catch (RegisteredWorkflows.Refusal refusal) {
            return String.valueOf(refusal.getMessage());
        }
    }

    private static String overdue(Trigger trigger, TriggerState state, Instant now) {
        if (trigger.source() instanceof Source.Once) return ""; // its time may lie long before it was set
        return trigger.timesAfter(Instant.ofEpochMilli(state.position().handledMillis()), 1).stream()
                .filter(time -> time.plus(OVERDUE).isBefore(now))
                .map(time -> "Its run for " + TimeText.of(time, trigger.zone())
                        + " is overdue. `mobula events` and the logs of the control nodes may say why")
                .findFirst()
                .orElse("");
    }
}
