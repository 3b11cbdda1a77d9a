package io.mobula.notification.core;

import io.mobula.run.record.Field;
import java.util.Optional;

/**
 * The unsent events of one rule, and the decisions when they are sent and how many share a message. Events are numbered
 * in the order in which they were recorded.
 *
 * <p>A rule has an allowance of five messages, which grows back by one a minute. If it does not cover the unsent events,
 * they are sent as one summary.
 *
 * @param first the number of the oldest unsent event
 * @param next the number that the next event gets
 * @param dropped the number of events that found the outbox full, and that no message has counted yet
 * @param refilledMillis when the allowance is whole again
 */
public record Outbox(
        @Field(1) long first,
        @Field(2) long next,
        @Field(3) long dropped,
        @Field(4) long refilledMillis,
        @Field(5) Optional<Sending> sending) {
    public static final Outbox EMPTY = new Outbox(0, 0, 0, 0, Optional.empty());
    public static final int MOST_UNSENT = 5_000;
    public static final int MOST_ATTEMPTS = 30;

    /** The limit for a message that the receiver has refused for its content. It would hold up the later ones. */
    public static final int MOST_REFUSED_ATTEMPTS = 3;

    static final int MOST_EVENTS_IN_MESSAGE = 1_000;

    private static final int ALLOWANCE = 5;
    private static final long REFILL_MILLIS = 60_000;
    private static final long FIRST_PAUSE_MILLIS = 5_000;
    private static final long LONGEST_PAUSE_MILLIS = 600_000;
    /** A receiver that asks for a longer pause gets the next attempt after this one, and may ask again. */
    private static final long MAX_ASKED_PAUSE_MILLIS = 3_600_000;

    /** No pause and no attempt is this long. A due time that is further away shows that the clock was set back. */
    public static final long LONGEST_WAIT_MILLIS = MAX_ASKED_PAUSE_MILLIS + 60_000;

    /**
     * The message with the oldest events. Its content is fixed before its first attempt.
     *
     * @param events the number of its events
     * @param attempts the number of attempts that have begun
     * @param dueMillis when the next attempt may begin; during an attempt, when its process is taken for dead
     */
    public record Sending(
            @Field(1) int events,
            @Field(2) long dropped,
            @Field(3) long createdMillis,
            @Field(4) int attempts,
            @Field(5) long dueMillis,
            @Field(6) boolean isUnderWay) {
        private Sending with(int attemptCount, long due, boolean underWay) {
            return new Sending(events, dropped, createdMillis, attemptCount, due, underWay);
        }
    }

    public int unsent() {
        return (int) (next - first);
    }

    public boolean isUnderWay() {
        return sending.filter(Sending::isUnderWay).isPresent();
    }

    /** Gives numbers to as many of the new events as fit, and counts the others. */
    public Outbox add(int events) {
        int taken = Math.min(events, MOST_UNSENT - unsent());
        return new Outbox(first, next + taken, dropped + events - taken, refilledMillis, sending);
    }

    /** When the next attempt may begin. There must be unsent events. */
    public long dueMillis(long nowMillis) {
        if (sending.isEmpty()) return refilled(nowMillis) - (ALLOWANCE - 1) * REFILL_MILLIS;
        long due = sending.get().dueMillis();
        return due - nowMillis > LONGEST_WAIT_MILLIS ? nowMillis : due;
    }

    /** Begins an attempt, with a new message if there is none. No other attempt begins before the limit has passed. */
    public Outbox begin(long nowMillis, long limitMillis) {
        if (sending.isPresent())
            return with(sending.get().with(sending.get().attempts() + 1, nowMillis + limitMillis, true));
        long refilled = refilled(nowMillis);
        long allowed = ALLOWANCE - Math.ceilDiv(refilled - nowMillis, REFILL_MILLIS);
        int events = unsent() <= allowed ? 1 : Math.min(unsent(), MOST_EVENTS_IN_MESSAGE);
        return new Outbox(
                first,
                next,
                0,
                Math.min(refilled + REFILL_MILLIS, nowMillis + ALLOWANCE * REFILL_MILLIS),
                Optional.of(new Sending(events, dropped, nowMillis, 1, nowMillis + limitMillis, true)));
    }

    private long refilled(long nowMillis) {
        boolean clockWasSetBack = refilledMillis - nowMillis > (ALLOWANCE + 1) * REFILL_MILLIS;
        return clockWasSetBack ? nowMillis : Math.max(nowMillis, refilledMillis);
    }

    /** Whether both outboxes are sending the same message. */
    public boolean hasMessageOf(Outbox other) {
        return first == other.first
                && sending.isPresent()
                && sending.map(Sending::createdMillis).equals(other.sending.map(Sending::createdMillis));
    }

    /** Schedules the next attempt after one that has failed. */
    public Outbox pause(long nowMillis) {
        return pause(nowMillis, 0);
    }

    /** @param askedMillis the pause that the receiver has asked for */
    public Outbox pause(long nowMillis, long askedMillis) {
        Sending failed = sending.orElseThrow();
        return with(failed.with(failed.attempts(), nowMillis + pauseMillis(failed.attempts(), askedMillis), false));
    }

    /** The pause after this many failed attempts. */
    public static long pauseMillis(int attempts, long askedMillis) {
        long ownMillis = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(attempts - 1, 20));
        return Math.clamp(askedMillis, ownMillis, MAX_ASKED_PAUSE_MILLIS);
    }

    /** Ends the pause after a failed attempt, if there is one. */
    public Outbox endPause(long nowMillis) {
        return sending.filter(message -> !message.isUnderWay())
                .map(message -> with(message.with(message.attempts(), nowMillis, false)))
                .orElse(this);
    }

    /** Removes the message, which is delivered or given up. */
    public Outbox removeMessage() {
        return new Outbox(first + sending.orElseThrow().events(), next, dropped, refilledMillis, Optional.empty());
    }

    private Outbox with(Sending message) {
        return new Outbox(first, next, dropped, refilledMillis, Optional.of(message));
    }
}
