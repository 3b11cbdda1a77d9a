package io.mobula.controlapi.sweeps;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.Backend;
import io.mobula.run.AttachedRuns;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.log.RunSummary;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Keeps the progress of the runs that were viewed last, so that a poll reads only new entries. */
final class ProgressCache<M extends ProgressModel<?>> {
    private static final int MOST_RUNS = 8;

    /**
     * A run with its progress.
     *
     * @param isExecuted false if the run has ended, or its program is gone
     * @param job the driver of the job that has executed it last, on a cluster
     */
    record Recorded<M>(RunSummary run, boolean isExecuted, Optional<String> job, List<String> earlierJobs, M progress) {
        boolean isSaved() {
            return !UnsavedRuns.isUnsaved(run);
        }
    }

    private final Backend backend;
    private final String kind;
    private final String noun;
    private final Supplier<M> empty;
    private final LinkedHashMap<String, ProgressReader<M>> readers = new LinkedHashMap<>();

    /**
     * @param kind as in {@link AttachedRuns#progressKind}
     * @param noun the name of the kind in messages
     */
    ProgressCache(Backend backend, String kind, String noun, Supplier<M> empty) {
        this.backend = backend;
        this.kind = kind;
        this.noun = noun;
        this.empty = empty;
    }

    /** Brings the progress up to date and applies the function. Its result must not share changeable parts with it. */
    <R> R read(String id, Function<Recorded<M>, R> view) {
        Mobula session = backend.session();
        var runs = new AttachedRuns(session, RunStorage.of(session));
        RunSummary run = runs.store()
                .find(id)
                .filter(found -> AttachedRuns.progressKind(found.summary()).equals(kind))
                .orElseThrow(() -> ApiException.notFound("There is no " + noun + " '" + id + "'. It may have expired."))
                .summary();
        boolean isExecuted = runs.isExecuted(run);
        ProgressReader<M> reader = reader(id);
        synchronized (reader) {
            M progress = reader.refresh(runs.store().journal())
                    .orElseThrow(() -> ApiException.notFound(
                            "The " + noun + " " + id + " has recorded no progress. It may still be starting."));
            return view.apply(new Recorded<>(run, isExecuted, reader.job(), reader.earlierJobs(), progress));
        }
    }

    private synchronized ProgressReader<M> reader(String id) {
        ProgressReader<M> known = readers.get(id);
        ProgressReader<M> reader = known == null ? new ProgressReader<>(id, empty) : known;
        readers.putLast(id, reader);
        if (readers.size() > MOST_RUNS) readers.pollFirstEntry();
        return reader;
    }
}
