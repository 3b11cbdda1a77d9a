package io.mobula.run;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.PreviewNotes;
import io.mobula.run.exec.RunHooks;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.log.Commands;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunHistory;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Values;
import io.mobula.run.record.DryStart;
import io.mobula.run.record.RecordJournal;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Answers {@code mobula preview} for a start, a retry or a replay, by a dry run with the commands that would be stored. On a
 * cluster it is a task, because the classes, the files and the keys of the cache must be those of a decider.
 *
 * @param subject the run in words, such as {@code A retry of run nightly-7}
 * @param commands all commands that the run would have
 * @param source the stored run whose steps it would have; empty for a new run
 * @param ifChanged see {@link DryStart#ifChanged}
 */
record RunPreview(
        String subject,
        RunSummary summary,
        List<RunCommand> commands,
        Optional<String> source,
        RunProgram.Loader programs,
        Optional<String> ifChanged)
        implements Task<List<String>> {

    /** Calls the body of a step {@code sweep} or {@code train} up to its start. */
    private record OfSavedWork(PreviewNotes.SavedWork work, List<String> from, Optional<String> ifChanged)
            implements Task<List<String>> {
        @Override
        public List<String> call() {
            var values = new Values(RunStorage.of(Mobula.current()), contextClasses());
            try {
                return DryStart.<Throwable>ofRetry(from, ifChanged, () -> {
                    var _ = work.body().run(values, work.attempt());
                });
            } catch (Throwable failure) {
                return List.of("It would fail: " + failure);
            }
        }
    }

    /** The lines of the answer. */
    List<String> answer(Decider.Setup setup) {
        if (setup.storage().isEmbedded()) return lines(setup);
        try {
            RunStorage storage = setup.storage();
            String program = summary.program();
            if (program.equals(storage.program()) || program.equals(storage.decider())) return askIn(setup.mobula());
            try (Mobula withCode = storage.connectForDecider(code().classPath().saved(), program)) {
                return askIn(withCode);
            }
        } catch (CodeException | TaskFailedException failure) {
            throw new IllegalStateException(
                    "The dry run has failed: "
                            + (failure instanceof TaskFailedException ? failure.getCause() : failure),
                    failure);
        }
    }

    private List<String> askIn(Mobula session) {
        return session.task().name("dry run").cpus(0).maxRetries(0).submit(this).get();
    }

    @Override
    public List<String> call() {
        Mobula mobula = Mobula.current();
        return lines(new Decider.Setup(
                mobula, RunStorage.of(mobula), InstantSource.system(), programs, RunPreview::findClass, RunHooks.NONE));
    }

    private List<String> lines(Decider.Setup setup) {
        var store = new RunStore(RecordJournal.of(setup.storage()));
        Optional<RunCopy> stored = source.flatMap(id -> RunCopy.ofResting(store, id));
        var copy = new RunCopy(
                summary,
                Optional.empty(),
                new Commands(commands),
                stored.map(RunCopy::events).orElse(List.of()));
        RunHistory before = stored.map(run -> store.history(run.summary().id(), run.commands()))
                .orElseGet(RunHistory::new);
        boolean isRetry = stored.filter(run -> run.commands().restarts().size()
                        < copy.commands().restarts().size())
                .isPresent();
        List<String> from = isRetry ? copy.commands().restarts().getLast().from() : List.of();

        Class<?> owner = setup.classes().apply(code().ownerClass());
        var values = new Values(setup.storage(), owner.getClassLoader());
        DryRun.Outcome outcome = DryRun.preview(setup, copy, owner, programs.load(code(), values));
        // Another run has other saved work, so only this run's own can be compared.
        Function<PreviewNotes.SavedWork, List<String>> savedWork = work -> source.equals(Optional.of(summary.id()))
                ? setup.mobula()
                        .task()
                        .name("dry run")
                        .cpus(0)
                        .submit(new OfSavedWork(work, from, ifChanged))
                        .get()
                : List.of();
        return new PreviewTexts(
                        outcome,
                        before,
                        new PreviewTexts.Request(from, whyFirst(values)),
                        (String) Objects.requireNonNull(values.load(code().outline())),
                        savedWork)
                .lines(subject);
    }

    /** A new run does not ask whether the assets of a step are fresh, unless it is a slice. */
    private String whyFirst(Values values) {
        if (source.isPresent()) return "it has not run yet";
        StoredCause cause = StoredCause.load(new Commands(commands).start().cause(), values);
        return StoredSlice.of(cause).isWhole() ? "a new run runs every step" : "it is in the slice";
    }

    private RunCommand.Define code() {
        return new Commands(commands).definition();
    }

    /** Finds a class of a run that this process has not defined. */
    static Class<?> findClass(String name) {
        try {
            return Class.forName(name, false, contextClasses());
        } catch (ClassNotFoundException missing) {
            throw new IllegalArgumentException(
                    "This process lacks the class " + name
                            + ", which defines the run. Retry the run in its program, and start that with `mobula preview PROGRAM`",
                    missing);
        }
    }

    private static ClassLoader contextClasses() {
        return ThisProgram.loader(RunPreview.class);
    }
}
