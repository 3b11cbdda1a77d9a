package io.mobula.run.exec;

import io.mobula.run.asset.Producer;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The steps that are outside the slice of one run. They are chosen before the first step, and each is an entry in the
 * run's history. So a new decider leaves out the same ones, and a retry from such a step runs it.
 *
 * <p>Thread safety: one thread chooses the steps; afterwards any thread may ask.
 */
public final class LeftOutSteps {
    private static final String ENTRY = "!slice";

    /** Stands for the result of a step that was left out. It is null to all who do not ask {@link #isAbsent}. */
    public static final Value ABSENT = new Value(Value.NOTHING.saved(), false);

    /** The result that a step had in an earlier run. */
    public record Earlier(String run, Value value) {}

    private final Map<String, Optional<Earlier>> steps = new ConcurrentHashMap<>();
    private final Map<String, Map<String, StepHistory>> earlierRuns = new HashMap<>();
    private boolean isChosen;

    public static LeftOutSteps of(Scope scope) {
        return scope.run.leftOut;
    }

    @SuppressWarnings("ReferenceEquality") // it equals the result of a step that returns nothing
    public static boolean isAbsent(Value value) {
        return value == ABSENT;
    }

    /** Notes an entry that an earlier decider has written, if it is about the slice. */
    void inherit(StepHistory step) {
        if (step.kind() != StepKind.VALUE || !step.path().endsWith(ENTRY)) return;
        if (!(step.last() instanceof RunEvent.Succeeded end)) return;
        String run = step.began().step().detail();
        if (step.path().equals(ENTRY)) isChosen = true;
        else
            steps.put(
                    StepPaths.owner(step.path()),
                    run.isEmpty() ? Optional.empty() : Optional.of(new Earlier(run, end.value())));
    }

    public boolean isChosen() {
        return isChosen;
    }

    /**
     * Records the choice.
     *
     * @param chosen the id of each step to leave out, with its result if a later step needs that
     * @param entries for the entries of these steps, such as {@code load!made}, the assets whose newest versions they pass on
     */
    public void choose(Scope scope, Map<String, Optional<Earlier>> chosen, Map<String, List<String>> entries) {
        LiveRun run = scope.run;
        var events = new ArrayList<RunEvent>();
        chosen.forEach((id, earlier) -> {
            var step = RunEvent.Step.local(
                    StepKind.VALUE, earlier.map(Earlier::run).orElse(""));
            events.add(new RunEvent.Began(id + ENTRY, step, run.generation, 1, run.now()));
            events.add(scope.success(id + ENTRY, earlier.map(Earlier::value).orElse(Value.NOTHING)));
        });
        entries.forEach((path, assets) -> {
            var versions = new TreeMap<String, String>();
            for (String asset : assets)
                versions.put(
                        asset,
                        RunPartition.address(scope, asset)
                                .filter(address -> address.equals(asset) || path.endsWith(TaskAssets.MADE))
                                .flatMap(run.assets.store::current)
                                .map(StoredVersion::version)
                                .orElse(""));
            run.assets.note(path, versions, run.now());
            events.addAll(LocalSteps.entry(scope, path, RunEvent.Step.ofAssets(versions)));
        });
        events.addAll(LocalSteps.entry(scope, ENTRY, RunEvent.Step.local(StepKind.VALUE, "")));
        run.writer.append(events.toArray(RunEvent[]::new));
        steps.clear();
        steps.putAll(chosen);
        earlierRuns.clear();
        isChosen = true;
    }

    /** If the step at this path is left out, records that and returns its earlier result, or {@link #ABSENT}. */
    public Optional<Value> skip(Scope scope, String path) {
        if (steps.isEmpty()) return Optional.empty();
        return Optional.ofNullable(steps.get(StepPaths.label(path))).map(earlier -> {
            String result =
                    earlier.map(known -> "; its result is from " + known.run()).orElse("");
            LocalSteps.skip(scope, path, "it is outside the slice" + result);
            scope.earlierWork().addUnknown();
            return earlier.map(Earlier::value).orElse(ABSENT);
        });
    }

    /** Whether the asset has a version that steps may read, and whose files are still at its location. */
    public static boolean exists(Scope scope, String asset) {
        Optional<String> address = RunPartition.address(scope, asset);
        // The step that reads it knows which partitions it needs, and checks them.
        if (address.isEmpty() || (!address.get().equals(asset) && RunPartition.isOfRefresh(scope))) return true;
        return scope.run
                .assets
                .store
                .current(address.get())
                .filter(made -> made.blockingCheck().isEmpty() && !made.isUndone() && TaskPlaces.isIntact(scope, made))
                .isPresent();
    }

    /** The result with which a step of this workflow has made the newest versions of all these assets, if its run still has it. */
    public Optional<Earlier> earlierResult(Scope scope, String id, Collection<String> assets) {
        var versions = new TreeMap<String, String>();
        Optional<Producer> producer = Optional.empty();
        for (String asset : assets) {
            Optional<StoredVersion> made = RunPartition.address(scope, asset)
                    .flatMap(scope.run.assets.store::current)
                    .filter(known -> !known.isUndone()
                            && TaskPlaces.otherPlace(scope, known).isEmpty());
            made.ifPresent(known -> versions.put(asset, known.version()));
            producer = made.flatMap(StoredVersion::producer);
        }
        return producer.filter(step -> step.workflow().equals(scope.run.identity.workflow())
                        && StepPaths.label(step.step()).equals(id))
                .flatMap(step -> {
                    Map<String, StepHistory> history =
                            earlierRuns.computeIfAbsent(step.run(), run -> history(scope, run));
                    StepHistory made = history.get(step.step() + TaskAssets.MADE);
                    boolean hasMadeThem =
                            made != null && made.began().step().assetVersions().equals(versions);
                    return Optional.ofNullable(history.get(step.step()))
                            .filter(ended -> hasMadeThem && ended.hasSucceeded())
                            .map(ended -> new Earlier(step.run(), Scope.result(ended)));
                })
                .filter(earlier ->
                        scope.run.services.storage().claim(earlier.value().saved()));
    }

    /** The steps of a run by their paths; none if it is deleted or stands for another partition. */
    private static Map<String, StepHistory> history(Scope scope, String run) {
        var store = new RunStore(RecordJournal.of(scope.run.services.storage()));
        var steps = new HashMap<String, StepHistory>();
        if (store.find(run).isEmpty()) return steps;
        Commands commands = store.commands(run);
        StoredCause cause = StoredCause.load(commands.start().cause(), scope.values());
        if (scope.partitions.isPresent()
                || Objects.equals(
                        cause.details().get("partition"),
                        scope.cause().details().get("partition")))
            store.history(run, commands).steps().forEach(step -> steps.put(step.path(), step));
        return steps;
    }

    /** The failure of a run whose slice cannot be executed. */
    public static StepFailure refusal(String why) {
        return new StepFailure(new Failure("", Failure.Reason.THREW, why));
    }
}
