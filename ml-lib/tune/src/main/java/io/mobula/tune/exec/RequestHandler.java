package io.mobula.tune.exec;

import io.mobula.api.error.MobulaException;
import io.mobula.run.progress.NamedMetric;
import io.mobula.run.reads.SeenFiles;
import io.mobula.tune.Domain;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.core.Event;
import io.mobula.tune.core.Phase;
import io.mobula.tune.request.RequestSlots;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepAnswer.Conflict;
import io.mobula.tune.request.SweepAnswer.Invalid;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Report;
import io.mobula.tune.state.SweepJournal;
import io.mobula.tune.state.TrialRecords;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Carries out the {@link SweepRequest}s to a sweep. A wrong request never ends the sweep. Only for the thread of the sweep. */
final class RequestHandler<C, M> {

    private final String sweep;
    private final Options<C, M> options;
    private final TrialRecords<C, M> records;
    private final SearchDriver<C, M> search;
    private final SweepLoop<C, M> loop;

    /** Null if the sweep is not saved. */
    private final @Nullable SweepJournal<C, M> journal;

    RequestHandler(
            SweepSetup<C, M> setup,
            TrialRecords<C, M> records,
            SearchDriver<C, M> search,
            @Nullable SweepJournal<C, M> journal,
            SweepLoop<C, M> loop) {
        this.sweep = setup.name();
        this.options = setup.options();
        this.records = records;
        this.search = search;
        this.journal = journal;
        this.loop = loop;
    }

    /** Answers the requests that other processes have left in the journal. */
    void handleSlots() {
        RequestSlots slots = Objects.requireNonNull(journal).requests();
        for (String name : slots.waiting()) {
            handleSlot(slots, name)
                    .ifPresent(answer -> journal.addToNextWrite(change -> slots.answer(change, name, answer)));
            journal.flush();
        }
    }

    private Optional<SweepAnswer> handleSlot(RequestSlots slots, String name) {
        Optional<SweepRequest> request;
        try {
            request = slots.read(name);
        } catch (MobulaException | LinkageError unreadable) {
            return Optional.of(new Invalid("Sweep " + sweep + " cannot read the request: " + unreadable.getMessage()));
        }
        return request.map(this::handle);
    }

    SweepAnswer handle(SweepRequest request) {
        if (search.hasMetGoal()) loop.apply(new Event.GoalMet(System.nanoTime()));
        if (records.state().finished().isPresent()) return SweepAnswer.ended(sweep);
        return switch (request) {
            case SweepRequest.Plain(SweepRequest plain) ->
                options.space.type() == Map.class && options.objective.metric() instanceof NamedMetric
                        ? handle(plain)
                        : new Conflict("Sweep " + sweep + " uses records of its program. Send the request from Java");
            case SweepRequest.Add(Object config) -> add(config);
            case SweepRequest.Ask() -> whyNotAsked().orElseGet(this::ask);
            case SweepRequest.ForTrial(int trial, SweepRequest.Action action) ->
                whyNotAsked().or(() -> whyNotRunning(trial)).orElseGet(() -> act(trial, action));
        };
    }

    private Optional<SweepAnswer> whyNotAsked() {
        if (!options.isAsked)
            return Optional.of(new Conflict(
                    "Sweep " + sweep + " runs its trials itself. For ask and tell, start a sweep without a function"));
        if (records.state().isPaused())
            return Optional.of(new Conflict("Sweep " + sweep + " is paused. Continue it with `mobula runs resume`"));
        return Optional.empty();
    }

    private Optional<SweepAnswer> whyNotRunning(int trial) {
        if (trial < 0 || trial >= records.state().nextFresh())
            return Optional.of(
                    new Invalid("Sweep " + sweep + " has not started a trial " + trial + ". Use a number from ask()"));
        if (loop.takesPlace(trial)) return Optional.empty();
        return Optional.of(new Conflict(records.id(trial) + " of sweep " + sweep + " has already ended: "
                + records.result(trial).status().word()));
    }

    private SweepAnswer add(Object given) {
        C config;
        try {
            config = options.access.accepted(options.space, given);
            if (!options.allows(config)) return new Invalid(config + " breaks a constraint of where(…)");
        } catch (IllegalArgumentException outside) {
            return invalid(outside);
        }
        int trial = search.proposals().insert(config, records.state().nextFresh());
        if (journal != null) journal.addTrial(trial, config);
        loop.apply(new Event.PlanExtended(options.repeats, System.nanoTime()));
        if (!options.isAsked) loop.apply(search.nextTrial());
        return accepted(trial);
    }

    private SweepAnswer ask() {
        int trial = records.state().nextFresh();
        while (records.state().needsTrial() && records.state().nextFresh() == trial) loop.apply(search.nextTrial());
        return records.state().nextFresh() > trial
                ? accepted(trial)
                : new SweepAnswer.NoTrialLeft("Sweep " + sweep + " has started all its trials");
    }

    /** Saves what a task says about files, also after its trial's end. Returns false for any other action. */
    boolean saveFiles(TaskId task, TrialCall call, SweepRequest.Action action) {
        if (action instanceof SweepRequest.KeepFiles(Optional<SavedFolder> files)) {
            if (journal != null && files.isPresent())
                journal.writeFiles(task.trial(), task.run(), call.number(), files.get());
            return true;
        }
        if (action instanceof SweepRequest.NoteFiles(SeenFiles files) && journal != null) journal.addSeen(files);
        return action instanceof SweepRequest.NoteFiles;
    }

    /** The trial must be running. */
    SweepAnswer act(int trial, SweepRequest.Action action) {
        var task = new TaskId(trial, records.state().trials().get(trial).run());
        return switch (action) {
            case SweepRequest.Read() -> accepted(trial);
            case SweepRequest.OpenFolder() ->
                journal != null
                        ? accepted(trial)
                        : new SweepAnswer.Conflict("Sweep " + sweep
                                + " is not saved, so it cannot keep the files of a trial. Add resume() to its tuner");
            case SweepRequest.KeepFiles _, SweepRequest.NoteFiles _ ->
                new Invalid("Only a task of sweep " + sweep + " can bring files");
            case SweepRequest.Suggest(String name, Domain<?> domain) -> suggest(trial, name, domain);
            case SweepRequest.Tell tell -> tell(task, tell);
            case SweepRequest.Prune() -> {
                loop.apply(new Event.TrialPruned(trial, System.nanoTime()));
                yield accepted(trial);
            }
            case SweepRequest.Fail(String cause) -> {
                loop.ended(
                        task,
                        Optional.of(new TaskFailure(
                                Event.Failure.THREW_FINALLY, cause, false, new IllegalStateException(cause))));
                yield accepted(trial);
            }
        };
    }

    private SweepAnswer suggest(int trial, String name, Domain<?> domain) {
        try {
            Optional<Parameter> parameter = search.suggest(trial, name, domain);
            if (journal != null && parameter.isPresent()) journal.addParameter(trial, parameter.get());
            return accepted(trial);
        } catch (IllegalArgumentException refused) {
            return invalid(refused);
        }
    }

    @SuppressWarnings("unchecked") // the objectives fail for metrics of another type
    private SweepAnswer tell(TaskId task, SweepRequest.Tell tell) {
        Object metrics =
                tell.metrics() instanceof Number value && options.objective.metric() instanceof NamedMetric(String name)
                        ? Map.of(name, value)
                        : tell.metrics();
        double score;
        try {
            score = options.objective.scoreOrThrow((M) metrics);
            options.furtherObjectives.forEach(objective -> objective.checkName((M) metrics));
        } catch (RuntimeException unfit) {
            return invalid(unfit);
        }
        int iteration = records.state().trials().get(task.trial()).scores().size() + 1;
        loop.reported(task, OutsideTrials.NODE, new Report(iteration, score, metrics, Optional.empty(), tell.isLast()));
        return accepted(task.trial());
    }

    private SweepAnswer accepted(int trial) {
        boolean hasEnded = records.state().trials().getOrFresh(trial).phase() instanceof Phase.Ended;
        return new SweepAnswer.Accepted(trial, records.id(trial), records.config(trial), hasEnded);
    }

    private static SweepAnswer invalid(RuntimeException cause) {
        return new Invalid(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    }
}
