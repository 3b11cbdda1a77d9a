package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.core.TimeSlot;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.YamlNode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks once for the runs that a step {@code wait-for} needs, and gives the next {@link Round}. Until the wait ends, the
 * round carries a cursor of the {@link RunFeed} before which no run fits, so that older runs are read only once.
 *
 * @param scheduled a time, which must match exactly, or a date
 * @param ownTime the scheduled time of the waiting run, whose zone serves for runs that have none
 * @param ends the states that end the wait
 * @param step the path of the task whose state counts in place of its run's
 */
public record OtherRunRecipe(
        String workflow,
        Expression scheduled,
        Expression ownTime,
        FileZone zone,
        List<String> ends,
        @AddedField Optional<String> step)
        implements Recipe {

    /** The id of the run keeps the cache of a block from answering with the look-up of another run. */
    @Override
    public List<Expression> expressions() {
        return List.of(scheduled, ownTime, Round.PREVIOUS, new Expression.Read("run.id"));
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> look(sources, RunStorage.of(Mobula.current()));
    }

    /** A run of all steps of the other workflow. */
    private record Candidate(RunSummary run, ZonedDateTime time, long transaction, RunSummary.State state) {}

    private Object look(Sources sources, RunStorage storage) {
        RecordJournal journal = RecordJournal.of(storage);
        long cursor = Round.PREVIOUS.evaluate(sources) instanceof Long number ? number : 0;
        ZonedDateTime own = zone.time(ownTime.evaluate(sources));
        var times = new AwaitedTimes(journal, workflow, own.getZone());
        List<TimeSlot> slots = slots(scheduled.evaluate(sources), own, times, journal);
        RunFeed.Page changes = new RunFeed(journal).after(cursor, Optional.of(workflow));
        var found = new TreeMap<Integer, Candidate>();
        Iterator<Candidate> newestFirst = candidates(changes, times, storage).iterator();
        while (found.size() < slots.size() && newestFirst.hasNext()) {
            Candidate one = newestFirst.next();
            if (Duration.between(one.time, slots.getFirst().time()).abs().toDays() > 2)
                continue; // saves the comparisons
            for (int index = 0; index < slots.size(); index++)
                if (slots.get(index).contains(one.time)) found.putIfAbsent(index, one);
        }
        step.map(AwaitedStep::new)
                .ifPresent(task -> found.replaceAll(
                        (_, one) -> new Candidate(one.run, one.time, one.transaction, task.stateIn(one.run))));
        List<Candidate> runs = List.copyOf(found.values());
        long ended = runs.stream()
                .filter(run -> ends.contains(YamlNode.word(run.state())))
                .count();
        if (ended < slots.size()) {
            System.out.println(progress(slots, found, scheduled.text(sources), journal));
            long beforeFound = found.values().stream()
                    .mapToLong(one -> one.transaction - 1)
                    .min()
                    .orElse(changes.cursor());
            return Round.next(sources, false, found.size() == slots.size() ? cursor : beforeFound);
        }
        Candidate result = runs.stream()
                .filter(run -> run.state() != RunSummary.State.SUCCEEDED)
                .findFirst()
                .orElse(runs.getLast());
        String state = YamlNode.word(result.state());
        System.out.println(describe(result));
        return Round.next(sources, true, new TreeMap<>(Map.of("run", result.run.id(), "state", state)));
    }

    /** Each needs a run. */
    private List<TimeSlot> slots(
            @Nullable Object wanted, ZonedDateTime own, AwaitedTimes times, RecordJournal journal) {
        Optional<LocalDate> date = FileZone.date(wanted);
        if (date.isEmpty()) return List.of(new TimeSlot(zone.time(wanted), ChronoUnit.NANOS));
        String waiting = new RunStore(journal)
                .find(StepContext.current().run())
                .map(run -> run.summary().identity().workflow())
                .orElse("");
        List<TimeSlot> several = times.of(date.get(), waiting, own);
        return several.isEmpty()
                ? List.of(new TimeSlot(date.get().atStartOfDay(own.getZone()), ChronoUnit.DAYS))
                : several;
    }

    /** The newest first. Each run is read when it is taken. */
    private Stream<Candidate> candidates(RunFeed.Page changes, AwaitedTimes times, RunStorage storage) {
        var feed = new RunFeed(RecordJournal.of(storage));
        String own = StepContext.current().run();
        var latest = new TreeMap<Long, RunFeed.Event>(Comparator.reverseOrder());
        changes.events().forEach(event -> latest.put(event.run().identity().number(), event));
        return latest.values().stream()
                .filter(event -> !event.isDeletion() && !event.run().id().equals(own))
                .flatMap(event -> feed.start(event.run().id()).stream().flatMap(start -> {
                    StoredCause cause = StoredCause.of(start, storage);
                    Optional<ZoneId> ofCause = Optional.ofNullable(
                                    cause.details().get(StoredCause.ZONE))
                            .map(ZoneId::of);
                    return cause.slice().isPresent()
                            ? Stream.empty()
                            : Stream.of(new Candidate(
                                    event.run(),
                                    times.read(start.scheduledForMillis(), ofCause),
                                    event.transaction(),
                                    event.run().state()));
                }));
    }

    private String progress(List<TimeSlot> slots, Map<Integer, Candidate> found, String wanted, RecordJournal journal) {
        int[] open = IntStream.range(0, slots.size())
                .filter(index -> !found.containsKey(index) || !ends.contains(YamlNode.word(found.get(index).state)))
                .toArray();
        String count =
                slots.size() == 1 ? "" : (slots.size() - open.length) + " of " + slots.size() + " runs are done. ";
        Candidate first = found.get(open[0]);
        if (first != null) return count + describe(first);
        if (!isKnown(workflow, journal))
            return "Workflow " + workflow
                    + " is not registered in this project, and has never run. Check its name, or apply it";
        String time = slots.size() == 1
                ? wanted
                : slots.get(open[0]).time().toOffsetDateTime().toString();
        return count + "Workflow " + workflow + " has not yet run as a whole for " + time;
    }

    private String describe(Candidate one) {
        return "Run " + one.run.id() + step.map(", for step "::concat).orElse("") + ": " + YamlNode.word(one.state);
    }

    /** Whether the workflow is registered, or has run. */
    static boolean isKnown(String workflow, RecordJournal journal) {
        return journal.find(Streams.NUMBER.of(workflow)).isPresent()
                || journal.find(Streams.WORKFLOW.of(workflow)).isPresent();
    }
}
