package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.expression.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the successful run of all steps that has the latest scheduled time before this run's. Without one, it gives null. */
public record LastSuccessRecipe(String workflow, Expression ownTime, FileZone zone) implements Recipe {
    public static final Shape SHAPE =
            Shape.object(Map.of("run", Shape.TEXT, "scheduled", Shape.TIME, "started", Shape.TIME));

    private record Success(RunSummary.Identity run, long scheduledMillis) {
        Map<String, Object> fields(ZoneId zone) {
            return new TreeMap<>(Map.of(
                    "run",
                    run.id(),
                    "scheduled",
                    Times.value(Instant.ofEpochMilli(scheduledMillis).atZone(zone)),
                    "started",
                    Times.value(Instant.ofEpochMilli(run.startedMillis()).atZone(zone))));
        }
    }

    /** The id of the run keeps a cache from answering with the look-up of another run. */
    @Override
    public List<Expression> expressions() {
        return List.of(ownTime, new Expression.Read("run.id"));
    }

    @Override
    public Task<?> body(Sources sources) {
        Task<@Nullable Object> look = () -> {
            ZonedDateTime own = zone.time(ownTime.evaluate(sources));
            Optional<Success> found = before(own.toInstant().toEpochMilli(), RunStorage.of(Mobula.current()));
            if (found.isEmpty()) System.out.println("Workflow " + workflow + " has no earlier successful run");
            return found.map(success -> success.fields(own.getZone())).orElse(null);
        };
        return look;
    }

    private Optional<Success> before(long ownMillis, RunStorage storage) {
        RecordJournal journal = RecordJournal.of(storage);
        if (!OtherRunRecipe.isKnown(workflow, journal))
            throw new StartRecipe.OtherRunException("Workflow " + workflow
                    + " is not registered in this project, and has never run. Check its name, or apply it");
        var feed = new RunFeed(journal);
        var newestFirst = new TreeMap<Long, RunSummary>(Comparator.reverseOrder());
        for (RunFeed.Event event :
                feed.after(Journal.ABSENT, Optional.of(workflow)).events())
            newestFirst.put(event.run().identity().number(), event.run());

        Optional<Success> best = Optional.empty();
        for (RunSummary run : newestFirst.values()) {
            long bestMillis = best.map(Success::scheduledMillis).orElse(Long.MIN_VALUE);
            // No schedule starts a run before its time, so the older runs need not be read.
            if (run.identity().startedMillis() < bestMillis) break;
            if (run.state() != RunSummary.State.SUCCEEDED) continue;
            Optional<Success> better = feed.start(run.id())
                    .filter(start -> start.scheduledForMillis() > bestMillis && start.scheduledForMillis() < ownMillis)
                    .filter(start -> StoredCause.of(start, storage).slice().isEmpty())
                    .map(start -> new Success(run.identity(), start.scheduledForMillis()));
            if (better.isPresent()) best = better;
        }
        return best;
    }
}
