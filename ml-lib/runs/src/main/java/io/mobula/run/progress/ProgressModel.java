package io.mobula.run.progress;

import io.mobula.run.log.RunData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The sum of the entries of a progress log. Both the writer and the viewers of a log keep one. Each library lists its
 * model as a service.
 *
 * @param <E> the stored record of the entries
 */
public interface ProgressModel<E> {
    /**
     * A line of {@code mobula runs logs}.
     *
     * @param subject the trial or the attempt
     */
    record Line(String subject, boolean isFailure, String text) {}

    /** The kind of the runs that have this model: {@code sweep} or {@code train}. */
    String kind();

    /** A few sentences about the present state. */
    List<String> summary();

    List<Line> log();

    /** Copies the files that the run keeps for its trials, each trial's into a folder of its own. Returns their paths. */
    default List<Path> copyFiles(RunData run, Path folder) throws IOException {
        return List.of();
    }

    Class<E> entryType();

    void add(E entry);

    /** Thins the curves to a bounded size, and returns the entries from which a new model equals this one. */
    List<E> compact();

    Headline headline();
}
