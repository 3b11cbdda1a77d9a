package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.YamlNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Looks once for the run that a step {@code wait-for} needs, and gives the next {@link Round}. Until the wait ends, the
 * round carries a cursor of the {@link RunFeed} before which no run fits, so that older runs are read only once.
 *
 * @param scheduled a time, which must match exactly, or a date
 * @param ownTime the scheduled time of the waiting run, in whose zone a date is meant
 * @param ends the states that end the wait
 */
public record OtherRunRecipe(
        String workflow, Expression scheduled, Expression ownTime, FileZone zone, List<String> ends) implements Recipe {
    /** The id of the run keeps the cache of a block from answering with the look-up of another run. */
    @Override
    public List<Expression> expressions() {
        return List.of(scheduled, ownTime, Round.PREVIOUS, new Expression.Read("run.id"));
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> look(sources, RunStorage.of(Mobula.current()));
    }

    private Object look(Sources sources, RunStorage storage) {
        RecordJournal journal = RecordJournal.of(storage);
        long cursor = Round.PREVIOUS.evaluate(sources) instanceof Long number ? number : 0;
        Predicate<Instant> isWanted = zone.matcher(
                scheduled.evaluate(sources),
                zone.time(ownTime.evaluate(sources)).getZone());
        var feed = new RunFeed(journal);
        String own = StepContext.current().run();
        RunFeed.Page changes = feed.after(cursor, Optional.of(workflow));
        Optional<RunSummary> newest = changes.events().stream()
                .map(event -> event.run().identity())
                .distinct()
                .sorted(Comparator.comparingLong(RunSummary.Identity::number).reversed())
                .map(RunSummary.Identity::id)
                .filter(id -> !id.equals(own)
                        && feed.start(id)
                                .filter(start -> isWanted.test(Instant.ofEpochMilli(start.scheduledForMillis())))
                                .filter(start ->
                                        StoredCause.of(start, storage).slice().isEmpty())
                                .isPresent())
                .flatMap(id -> new RunStore(journal).find(id).stream())
                .map(RunStore.Stored::summary)
                .findFirst();
        if (newest.isEmpty()) {
            System.out.println(
                    isKnown(journal)
                            ? "Workflow " + workflow + " has no run of all steps for " + scheduled.text(sources)
                                    + " yet"
                            : "Workflow " + workflow
                                    + " is not registered in this project, and has never run. Check its name, or apply it");
            return Round.next(sources, false, changes.cursor());
        }
        String id = newest.get().id();
        String state = YamlNode.word(newest.get().state());
        System.out.println("Run " + id + ": " + state);
        return ends.contains(state)
                ? Round.next(sources, true, new TreeMap<>(Map.of("run", id, "state", state)))
                : Round.next(sources, false, cursor);
    }

    private boolean isKnown(RecordJournal journal) {
        return journal.find(Streams.NUMBER.of(workflow)).isPresent()
                || journal.find(Streams.WORKFLOW.of(workflow)).isPresent();
    }
}
