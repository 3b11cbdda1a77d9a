package io.mobula.python.tune;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.python.PythonValue;
import io.mobula.python.project.WorkerSource;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Received;
import io.mobula.python.values.Writable;
import io.mobula.run.host.ProcessGroup;
import io.mobula.train.Worker;
import io.mobula.train.collective.Op;
import io.mobula.train.group.ComparedState;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.Trial;
import io.mobula.tune.TrialStopped;
import io.mobula.tune.setup.KeepsFiles;
import io.mobula.tune.setup.TrialDisturbed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers the methods of Python's {@code mobula.Trial}. Only for the thread of the trial. */
final class TrialAsks implements Asks, AutoCloseable {
    private static final long NO_CHECKSUM = -1;

    /** The questions whose values may follow from the data that the trial has read. */
    private static final Set<String> OUTCOMES = Set.of("report", "complete", "prune", "add_checkpoint");

    private final Trial<Map<String, Object>> trial;
    private final Optional<TrackedTrial> tracked;
    private final int firstIteration;
    private @Nullable TrialStopped stopped;
    private @Nullable ProcessGroup scratch;
    private @Nullable TrialFolder own;
    private Optional<String> changedSharedFile = Optional.empty();
    /** That of the checkpoint of the next report, if the trial has several workers. */
    private long checksum = NO_CHECKSUM;

    private final Set<Path> checkpoints = new HashSet<>();

    TrialAsks(Trial<Map<String, Object>> trial, Optional<TrackedTrial> tracked) {
        this.trial = trial;
        this.tracked = tracked;
        this.firstIteration = trial.iteration();
    }

    Map<String, Object> facts() {
        return Map.of(
                "id",
                trial.id(),
                "attempt",
                trial.attempt(),
                "repeat",
                trial.repeat(),
                "iteration",
                trial.iteration(),
                "number",
                trial.number(),
                "objective",
                trial.objective(),
                "rank",
                trial.worker().map(Worker::rank).orElse(0),
                "size",
                trial.worker().map(Worker::size).orElse(1));
    }

    /** A private folder, which is deleted after the trial even if this JVM is killed. */
    private Path scratchFolder() throws IOException, InterruptedException {
        if (scratch == null) scratch = ProcessGroup.open();
        return scratch.folder();
    }

    /** Returns a private copy of the project. */
    Path copy(WorkerSource source) throws IOException, InterruptedException {
        own = new TrialFolder(scratchFolder().resolve("work"), source);
        return own.path;
    }

    /** If the trial must end, the answer is the reason as a text. Any other answer is a map, a boolean or null. */
    @Override
    public @Nullable Object answer(String kind, List<Received> values) throws IOException, InterruptedException {
        if (OUTCOMES.contains(kind)) {
            checkSharedFiles();
            throwIfDisturbed();
        }
        try {
            switch (kind) {
                case "checkpoint" -> {
                    return checkpoint();
                }
                case "should_checkpoint" -> {
                    return trial.shouldCheckpoint();
                }
                case "suggest" -> {
                    return suggest(
                            values.getFirst().as(String.class), values.getLast().as(Map.class));
                }
                case "report" -> report(values, trial::report, trial::report);
                case "complete" -> report(values, trial::complete, trial::complete);
                case "checksum" -> checksum = values.getFirst().as(Long.class);
                case "prune" -> trial.prune();
                case "add_checkpoint" -> trial.addCheckpoint(saved(values.getFirst()));
                default -> throw new IllegalStateException("'" + kind + "' does not work in a trial of a sweep");
            }
            return null;
        } catch (TrialStopped stop) {
            stopped = stop;
            return stop.getMessage();
        }
    }

    private Map<String, Object> checkpoint() throws IOException, InterruptedException {
        Optional<Object> saved = trial.checkpoint(Object.class);
        if (saved.isEmpty()) return Map.of();
        if (!(saved.get() instanceof SavedFolder folder))
            return Map.of("value", new Writable((PythonValue) saved.get()));
        Path copy = scratchFolder().resolve("checkpoint");
        folder.copyTo(Mobula.current(), copy);
        return Map.of("folder", copy.toString());
    }

    /** Python sends a pickle, or the path of a folder. */
    private Object saved(Received checkpoint) throws IOException {
        if (!(checkpoint.value() instanceof String folder)) return checkpoint.as(PythonValue.class);
        SavedFolder saved = SavedFolder.of(Mobula.current(), Path.of(folder));
        checkpoints.add(Path.of(folder).toRealPath());
        return saved;
    }

    private Object suggest(String name, Map<?, ?> domain) {
        Object value = trial.suggest(name, PlainParameters.domain(domain));
        tracked.ifPresent(run -> run.suggested(name, value));
        return PlainParameters.config(Map.of(name, value));
    }

    private void report(
            List<Received> values,
            Consumer<Map<String, Object>> alone,
            BiConsumer<Map<String, Object>, Object> withCheckpoint)
            throws IOException {
        @SuppressWarnings("unchecked") // Python has checked the keys
        var metrics =
                (Map<String, Object>) Objects.requireNonNull(values.getFirst().value());
        trial.worker().ifPresent(this::compareCheckpoints);
        int before = trial.iteration();
        try {
            if (values.size() == 1) alone.accept(metrics);
            else withCheckpoint.accept(metrics, saved(values.getLast()));
        } finally {
            if (trial.iteration() > before) tracked.ifPresent(run -> run.reported(metrics, trial.iteration()));
        }
    }

    /** All workers fail together, so that rank 0 does not save its part as the whole. */
    private void compareCheckpoints(Worker worker) {
        double[] all = new double[worker.size()];
        all[worker.rank()] = (double) checksum;
        checksum = NO_CHECKSUM;
        worker.collective().allReduce(all, Op.SUM);
        for (int rank = 1; rank < all.length; rank++)
            if (all[0] >= 0 && all[rank] >= 0 && all[rank] != all[0])
                throw new IllegalStateException("In " + trial.id() + ", " + ComparedState.loss(rank));
    }

    void throwIfStopped() {
        if (stopped != null) throw stopped;
    }

    private void checkSharedFiles() throws IOException {
        if (own != null && changedSharedFile.isEmpty()) changedSharedFile = own.changedSharedFile();
    }

    /** Throws if a check has found that the trial may have read the data of another one. */
    void throwIfDisturbed() throws TrialDisturbed {
        if (changedSharedFile.isPresent()) throw new TrialDisturbed(sharedChange());
    }

    private String sharedChange() {
        return PrintableText.of(
                "A trial has written " + changedSharedFile.orElseThrow() + ", which " + trial.id() + " shared");
    }

    @Override
    public void close() throws IOException {
        try (var _ = scratch;
                var _ = own) {
            checkSharedFiles();
            if (changedSharedFile.isPresent()) {
                String outcome = stopped == null ? ". It runs again with a copy of its own" : ". That file is not kept";
                System.err.println("mobula: " + sharedChange() + outcome);
                if (trial.iteration() == firstIteration) return;
            }
            if (own != null) keep(own.written(checkpoints));
        }
    }

    private void keep(SortedMap<String, Path> files) throws IOException {
        if (files.isEmpty()) return;
        String loss =
                PrintableText.of("The files of " + trial.id() + " are not kept, such as " + files.firstKey() + ". ");
        try {
            if (trial instanceof KeepsFiles sweep && sweep.keepsFiles()) sweep.keepFiles(files);
            else System.err.println(loss + "Only a saved sweep keeps files. Add resume() to its tuner");
        } catch (IOException | RuntimeException failure) {
            System.err.println(loss + failure.getMessage()); // the exception of a stopped trial is not shown
            throw failure;
        }
    }
}
