package io.mobula.train;

import io.mobula.run.reads.SeenFiles;
import io.mobula.train.saved.RunCheckpoints;
import io.mobula.train.saved.TrainedWith;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.library.ChosenChange;
import io.mobula.workflow.library.WorkFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Applies {@link Trainer#ifChanged} to a run whose checkpoints are in a folder. */
record FolderRun(String name, Path folder, RunCheckpoints checkpoints) {
    /** The answer to {@code mobula preview}. */
    static List<String> preview(String name, List<String> differences, IfChanged choice) {
        String subject = "Training run " + name;
        if (differences.isEmpty())
            return List.of(subject + " would continue from its newest checkpoint, if it has one.");
        return List.of(
                ChosenChange.preview(
                        subject,
                        choice == IfChanged.REPEAT ? choice : IfChanged.KEEP,
                        "TRAIN_CHANGED",
                        "its checkpoints"),
                "  " + WorkFacts.sentence(differences));
    }

    /** Trains, and notes in the folder which loop has made the newest checkpoint. */
    <R extends @Nullable Object> Result<R> train(
            WorkFacts loop, IfChanged choice, Function<Consumer<SeenFiles>, Result<R>> training) {
        TrainedWith saved = TrainedWith.of(folder);
        List<String> differences = saved.differencesTo(loop);
        if (!differences.isEmpty() && choice == IfChanged.REPEAT) checkpoints.discard();
        long from = checkpoints.newest().step();
        var own = new AtomicReference<>(saved.only(loop));
        if (from == 0 || differences.isEmpty()) {
            own.get().saveIn(folder);
            return training.apply(
                    seen -> own.updateAndGet(before -> before.and(seen)).saveIn(folder));
        }
        Result<R> result;
        try {
            result = training.apply(seen -> own.set(own.get().and(seen)));
        } finally {
            if (checkpoints.newest().step() > from) own.get().saveIn(folder);
        }
        if (choice == IfChanged.STOP && result.reports().stream().noneMatch(report -> report.step() > from))
            throw new TrainChangedException(name, differences, ChosenChange::spelling);
        return result;
    }
}
