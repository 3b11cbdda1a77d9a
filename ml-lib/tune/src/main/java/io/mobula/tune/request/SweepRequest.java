package io.mobula.tune.request;

import io.mobula.run.reads.SeenFiles;
import io.mobula.tune.Domain;
import io.mobula.tune.SavedFolder;
import java.util.Optional;

/** A request to a running sweep. Its effect is saved before it gets its {@link SweepAnswer}. */
public sealed interface SweepRequest {

    /** Gives the sweep one more trial. */
    record Add(Object config) implements SweepRequest {}

    /** Starts the next trial of a sweep without a trainable. */
    record Ask() implements SweepRequest {}

    /** Acts for a trial that {@link Ask} has started. */
    record ForTrial(int trial, Action action) implements SweepRequest {}

    /** A request of a program that lacks the classes of the sweep, and so can use only maps. */
    record Plain(SweepRequest request) implements SweepRequest {}

    /** A call that the code of a running trial makes. */
    sealed interface Action {}

    record Read() implements Action {}

    record Suggest(String name, Domain<?> domain) implements Action {}

    /** @param metrics a single number stands for the objective, if that is a name */
    record Tell(Object metrics, boolean isLast) implements Action {}

    /** @param files empty before the task begins to save them. The sweep then waits for it, even after a stop */
    record KeepFiles(Optional<SavedFolder> files) implements Action {}

    /** Tells a saved sweep which files the task has used. It may come after the trial's end. */
    record NoteFiles(SeenFiles files) implements Action {}

    /** Asks whether the sweep can keep files. */
    record OpenFolder() implements Action {}

    record Prune() implements Action {}

    record Fail(String cause) implements Action {}
}
