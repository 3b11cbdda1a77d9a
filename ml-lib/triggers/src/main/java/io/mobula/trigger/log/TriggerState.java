package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.trigger.Firing;
import java.util.List;
import java.util.stream.Stream;

/**
 * The progress of a trigger.
 *
 * @param lastCauseMillis 0 if it has had none
 * @param lastRun the id of the run or refresh that it has started last; may be empty
 * @param history the newest first
 */
public record TriggerState(
        @Field(1) boolean paused,
        @Field(2) Position position,
        @Field(3) long lastCauseMillis,
        @Field(4) String lastRun,
        @Field(5) Waiting waiting,
        @Field(6) String problem,
        @Field(value = 7, as = StoredFiring.class) List<Firing> history) {

    public static final TriggerState NEW =
            new TriggerState(false, Position.time(0), 0, "", new Waiting(0, 0), "", List.of());

    public static final int MOST_HISTORY = 10;

    /** The numbers of the queued causes: from {@code first} to before {@code end}. */
    public record Waiting(@Field(1) long first, @Field(2) long end) {
        public int count() {
            return (int) (end - first);
        }
    }

    public TriggerState withPaused(boolean value) {
        return new TriggerState(value, position, lastCauseMillis, lastRun, waiting, problem, history);
    }

    public TriggerState at(Position value) {
        return new TriggerState(paused, value, lastCauseMillis, lastRun, waiting, problem, history);
    }

    public TriggerState causedAt(long millis) {
        return new TriggerState(paused, position, millis, lastRun, waiting, problem, history);
    }

    public TriggerState withLastRun(String id) {
        return new TriggerState(paused, position, lastCauseMillis, id, waiting, problem, history);
    }

    public TriggerState withWaiting(long first, long end) {
        return new TriggerState(paused, position, lastCauseMillis, lastRun, new Waiting(first, end), problem, history);
    }

    public TriggerState withProblem(String text) {
        return new TriggerState(paused, position, lastCauseMillis, lastRun, waiting, text, history);
    }

    public TriggerState after(Firing firing) {
        List<Firing> newer = Stream.concat(Stream.of(firing), history.stream())
                .limit(MOST_HISTORY)
                .toList();
        String run = firing.outcome() == Firing.Outcome.STARTED ? firing.run() : lastRun;
        return new TriggerState(paused, position, lastCauseMillis, run, waiting, problem, newer);
    }
}
