package io.mobula.trigger.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.RunClient;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.trigger.Firing;
import io.mobula.trigger.Missed;
import io.mobula.trigger.core.DueTime;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Position;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the times of a schedule that are due.
 *
 * @param sinceMillis when this process began to look after the trigger
 */
record ScheduledTimes(RunClient client, Starter starter, Source.Times source, long sinceMillis) implements CauseFinder {
    /** After an outage, other triggers get this long to find what has arrived meanwhile. */
    private static final long CATCH_UP_MILLIS = 60_000;

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        long now = client.now();
        if (hasStopped(trigger)) return Optional.of(Wake.NEVER.orAt(now + CATCH_UP_MILLIS));
        switch (DueTime.of(
                source.schedule(), source.missed(), trigger.state().position().handledMillis(), now)) {
            case DueTime.Wait(long untilMillis) -> {
                return Optional.of(Wake.NEVER.orAt(untilMillis));
            }
            case DueTime.Rewind() -> triggers().update(trigger, trigger.state().at(Position.time(now)));
            case DueTime.Skip(long time, int missed) ->
                starter.record(offer(trigger, time, missed), Firing.Outcome.SKIPPED, "");
            case DueTime.Fire(long time, int missed) -> {
                long caughtUpMillis = sinceMillis + CATCH_UP_MILLIS;
                if (source.unless().isPresent() && time < sinceMillis && now < caughtUpMillis)
                    return Optional.of(Wake.NEVER.orAt(caughtUpMillis));
                if (source.unless()
                        .filter(expected -> hasArrived(expected, time))
                        .isPresent()) starter.record(offer(trigger, time, missed), Firing.Outcome.NOT_NEEDED, "");
                else starter.offer(offer(trigger, time, missed));
            }
        }
        return Optional.empty();
    }

    private boolean hasStopped(StoredTrigger trigger) {
        return source.missed() == Missed.ALL
                && DueTime.isImplausible(
                        source.schedule(), trigger.state().position().handledMillis(), client.now());
    }

    @Override
    public String problem(StoredTrigger trigger) {
        return hasStopped(trigger)
                ? "It has stopped, because it has missed the times of over a year. Check the clock. If that is right, pause and resume the trigger, and backfill the times that you need"
                : "";
    }

    private Starter.Offer offer(StoredTrigger trigger, long timeMillis, int missed) {
        String description =
                TimeText.of(Instant.ofEpochMilli(timeMillis), source.schedule().zone());
        if (missed > 0)
            description += ", after " + (missed > DueTime.MOST_MISSED ? "over " + DueTime.MOST_MISSED : missed)
                    + (missed == 1 ? " missed time" : " missed times");
        var cause = new StoredCause(Cause.Kind.SCHEDULE.name(), trigger.name(), List.of(), Map.of());
        String key = TriggerStore.key(trigger.name(), timeMillis);
        return new Starter.Offer(
                trigger,
                new PendingCause(key, description, timeMillis, Optional.empty(), cause),
                trigger.state().at(Position.time(timeMillis)));
    }

    private boolean hasArrived(Source.Arrival expected, long timeMillis) {
        long since = timeMillis - expected.within().toMillis();
        return switch (expected.kind()) {
            case FIRED ->
                triggers()
                        .find(expected.name())
                        .filter(other -> other.state().lastCauseMillis() >= Math.max(1, since))
                        .isPresent();
            case SUCCEEDED ->
                new RunFeed(client.journal())
                        .after(Journal.ABSENT, Optional.of(expected.name())).events().stream()
                                .map(RunFeed.Event::run)
                                .filter(run ->
                                        run.state() == RunSummary.State.SUCCEEDED && run.changedMillis() >= since)
                                .filter(run -> !StoredSlice.isChosenFor(run.id(), client.storage()))
                                .anyMatch(run -> !isBackfillBefore(run.id(), since));
        };
    }

    /** The repair of an old date must not hide that the present run is missing. */
    private boolean isBackfillBefore(String run, long timeMillis) {
        return new RunFeed(client.journal())
                .start(run)
                .filter(start -> start.scheduledForMillis() < timeMillis)
                .filter(start -> StoredCause.of(start, client.storage()).kind().equals(Cause.Kind.BACKFILL.name()))
                .isPresent();
    }

    private TriggerStore triggers() {
        return new TriggerStore(client.journal());
    }
}
