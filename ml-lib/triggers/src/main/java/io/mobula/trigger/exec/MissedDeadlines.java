package io.mobula.trigger.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RepeatedKey;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.view.Words;
import io.mobula.trigger.Firing;
import io.mobula.trigger.Missed;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.core.DueTime;
import io.mobula.trigger.core.Schedule;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Position;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerDefinition;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the times of another trigger's schedule whose runs have not succeeded in time. It follows the schedule and not the runs,
 * so it also finds a time that has no run.
 */
public record MissedDeadlines(RunClient client, Starter starter, Source.Deadline source) implements CauseFinder {
    /** A change of the watched trigger is noticed within this time. */
    private static final long RECHECK_MILLIS = 30_000;

    /** Why the deadline cannot fire; may be empty. */
    public static String problem(TriggerStore triggers, Source.Deadline source) {
        if (watched(triggers, source).isPresent()) return "";
        return "It watches " + source.schedule() + ", which is no trigger with a schedule. "
                + triggers.advice(source.schedule());
    }

    private static Optional<TriggerDefinition> watched(TriggerStore triggers, Source.Deadline source) {
        return triggers.find(source.schedule())
                .map(StoredTrigger::definition)
                .filter(trigger -> trigger.source() instanceof Source.Times);
    }

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        long now = client.now();
        var triggers = new TriggerStore(client.journal());
        Wake recheck = Wake.NEVER.orAt(now + RECHECK_MILLIS);
        Optional<TriggerDefinition> watched = watched(triggers, source);
        if (watched.isEmpty()) return Optional.of(recheck);
        Schedule schedule = ((Source.Times) watched.get().source()).schedule();
        // Nobody could run the times from before the schedule was set.
        long since = triggers.scheduledSinceMillis(source.schedule())
                .filter(time -> time <= client.now())
                .orElse(0L);
        long handled = Math.max(trigger.state().position().handledMillis(), since);
        long withinMillis = source.within().toMillis();
        long until = Math.clamp(handled, now - withinMillis, now);
        boolean isFlood = schedule.count(handled, until, DueTime.MOST_MISSED + 1) > DueTime.MOST_MISSED;
        switch (DueTime.of(schedule, isFlood ? Missed.LAST : Missed.ALL, handled, until)) {
            case DueTime.Wait(long time) -> {
                return Optional.of(recheck.orAt(time + withinMillis));
            }
            case DueTime.Rewind() -> triggers.update(trigger, trigger.state().at(Position.time(now)));
            case DueTime.Skip skip -> triggers.update(trigger, trigger.state().at(Position.time(skip.timeMillis())));
            case DueTime.Fire due -> judge(trigger, watched.get(), schedule, due);
        }
        return Optional.empty();
    }

    private void judge(StoredTrigger trigger, TriggerDefinition watched, Schedule schedule, DueTime.Fire due) {
        String workflow = watched.workflow();
        long time = due.timeMillis();
        String key = TriggerStore.key(source.schedule(), time);
        Optional<RunSummary> latest = Optional.ofNullable(
                        RepeatedKey.runs(client.store(), workflow, key).lastEntry())
                .map(Map.Entry::getValue)
                // The schedule may have had another name.
                .or(() -> new EarlierRuns(client, workflow, watched.inputJson().orElse("null"))
                        .latest(
                                watched.name(),
                                schedule,
                                Instant.ofEpochMilli(time).atZone(schedule.zone()))
                        .flatMap(EarlierRuns.Found::id))
                .flatMap(client.store()::find)
                .map(RunStore.Stored::summary);
        // The feed also has the success of a run that was retried or deleted since.
        Optional<RunSummary> inTime = latest.filter(run -> isInTime(run, time))
                .or(() -> new RunFeed(client.journal())
                        .after(Journal.ABSENT, Optional.of(workflow)).events().stream()
                                .map(RunFeed.Event::run)
                                .filter(run -> RepeatedKey.parse(run.identity().key())
                                                .first()
                                                .equals(key)
                                        && isInTime(run, time))
                                .findFirst());
        String state = latest.map(run -> Words.of(run.state())).orElse("not started");
        var cause = new StoredCause(
                        Cause.Kind.DEADLINE.name(),
                        trigger.name(),
                        List.of(),
                        Map.of("run", latest.map(RunSummary::id).orElse(""), "state", state))
                .in(schedule instanceof Cron ? Optional.of(schedule.zone()) : Optional.empty())
                .covering(Optional.of(schedule.intervalAt(time)));
        String description = TimeText.of(Instant.ofEpochMilli(time), schedule.zone())
                + (inTime.isPresent() ? " was in time" : " is late: " + state)
                + (due.missed() > 0 ? "; too many earlier times were due to check them" : "");
        var pending =
                new PendingCause(TriggerStore.key(trigger.name(), time), description, time, Optional.empty(), cause);
        var offer = new Starter.Offer(trigger, pending, trigger.state().at(Position.time(time)));
        if (inTime.isPresent()) starter.record(offer, Firing.Outcome.NOT_NEEDED, "");
        else starter.offer(offer);
    }

    private boolean isInTime(RunSummary run, long scheduledMillis) {
        return run.state() == RunSummary.State.SUCCEEDED
                && run.changedMillis() - scheduledMillis <= source.within().toMillis();
    }
}
