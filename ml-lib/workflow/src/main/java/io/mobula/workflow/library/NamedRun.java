package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RunLease;
import io.mobula.run.SavedName;
import io.mobula.run.host.CurrentRun;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.record.DryStart;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds and claims the saved sweep or training run of one name. */
public final class NamedRun {
    private static final ScopedValue<Boolean> IS_WHOLE_RUN = ScopedValue.newInstance();

    private final Mobula mobula;
    private final RunStorage storage;
    private final AttachedRuns runs;
    private final SavedName name;

    private NamedRun(Mobula mobula, SavedName name) {
        this.mobula = mobula;
        this.storage = RunStorage.of(mobula);
        this.runs = new AttachedRuns(mobula, storage);
        this.name = name;
    }

    /**
     * The run that all programs know by this name. A detached run has such a name even if a step starts it.
     *
     * @param kind {@code sweep} or {@code train}
     */
    public static NamedRun shared(Mobula mobula, String kind, String name) {
        return new NamedRun(mobula, SavedName.of(kind, name));
    }

    /** Calls the body of a step that is all that its workflow does. Its sweep is saved in the workflow's run. */
    public static <T extends @Nullable Object> T asWholeRun(Callable<T> body) throws Exception {
        return ScopedValue.where(IS_WHOLE_RUN, true).call(body::call);
    }

    /** The run of this name that belongs to the step on this thread. Outside a step it is the shared one. */
    public NamedRun inCurrentStep() {
        return StepContext.find()
                .map(step -> new SavedName.Step(step.run(), step.path(), step.idempotencyKey(), IS_WHOLE_RUN.isBound()))
                .map(step -> new NamedRun(mobula, name.in(step)))
                .orElse(this);
    }

    /** The run that the step on this thread had under this name when it last succeeded. */
    public Optional<FoundRun> findEarlier() {
        return earlierName().flatMap(runs::find).map(this::found);
    }

    /**
     * Gives a repeated step its {@linkplain #findEarlier earlier run} to continue, if the user has chosen that. A dry
     * run writes nothing, so use the returned name.
     */
    public NamedRun continuingEarlier(IfChanged ofProgram) {
        if (findEarlier()
                        .filter(earlier -> ChosenChange.continues(earlier, ofProgram))
                        .isEmpty()
                || find().isPresent()
                || !isNamedByRetry(name.step().orElseThrow())) return this;
        SavedName earlier = earlierName().orElseThrow();
        if (DryStart.isOn()) return new NamedRun(mobula, earlier);
        runs.rename(earlier, name);
        return this;
    }

    private Optional<SavedName> earlierName() {
        return name.step()
                .flatMap(step -> CurrentRun.find()
                        .flatMap(CurrentRun::earlierStepKey)
                        .map(key -> name.in(new SavedName.Step(step.run(), step.path(), key, false))));
    }

    /** A step that only follows the named one may find new data in places that no fingerprint covers. */
    private boolean isNamedByRetry(SavedName.Step step) {
        List<String> named = DryStart.retriedFrom();
        for (RunCommand.Restart retry :
                runs.store().commands(step.run()).restarts().reversed()) if (named.isEmpty()) named = retry.from();
        return named.contains(step.path());
    }

    public Optional<FoundRun> find() {
        return runs.find(name).map(this::found);
    }

    /** The newest run of this name that a step of the parent run has started. */
    public Optional<FoundRun> findIn(String parent) {
        return runs.findChild(name, parent).map(this::found);
    }

    private FoundRun found(RunStore.Stored run) {
        return new FoundRun(mobula, runs, new RunData(storage, run.summary().id()), run.summary());
    }

    /**
     * Creates the run or takes it up, and applies the action. If the action throws, the run fails; otherwise the action
     * is responsible for the lease.
     *
     * @param busy gets the id of a run that is already being executed, and returns the exception to throw
     */
    public <R> R claim(Function<String, RuntimeException> busy, Function<RunLease, R> action) {
        RunLease lease = runs.claim(name)
                .orElseThrow(() -> busy.apply(find().map(FoundRun::id).orElse("RUN")));
        try {
            return action.apply(lease);
        } catch (RuntimeException | Error e) {
            lease.release(State.FAILED, e.toString());
            throw e;
        }
    }
}
