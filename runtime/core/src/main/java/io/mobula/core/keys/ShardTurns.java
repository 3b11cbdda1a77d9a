package io.mobula.core.keys;

import io.mobula.core.InvariantViolation;
import io.mobula.core.keys.Turn.Ending;
import io.mobula.core.keys.Turn.Next;
import io.mobula.core.keys.Turn.State;
import io.mobula.core.keys.Turn.Stop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one life of a shard. It gives each key's object to one turn at a time.
 *
 * @param <O> the object of an awake key
 */
public final class ShardTurns<T extends Turn<O>, O> {
    /** How long running calls may keep a shard from moving. Its other keys wait meanwhile. */
    public static final Duration MAX_LEAVING = Duration.ofSeconds(10);

    /** As for a task (TASK-11): the first death of its own process may have had another cause. */
    private static final int MAX_OWN_LOSSES = 2;

    private static final int MAX_SHARED_LOSSES = 20;

    public enum Life {
        SERVING,
        /** It starts only the calls for which other leaving shards may wait (KEY-4). */
        LEAVING,
        /** It starts no call, and the host is being told. */
        IDLE,
        /** It gives all new calls back, and still saves those that have run. */
        LEFT,
        /** It saves nothing more. */
        ENDED
    }

    /**
     * The limits of a running call (KEY-12).
     *
     * @param timeoutNanos the time without progress until the interrupt
     * @param graceNanos the time from the interrupt until the call is given up
     */
    public record Limits(long timeoutNanos, long graceNanos) {}

    private final ShardEffects<T, O> out;

    /** The key that was used longest ago is first. */
    private final LinkedHashMap<String, KeySlot<T, O>> slots = new LinkedHashMap<>();

    private final Set<T> unanswered = new LinkedHashSet<>();
    private final LevelGate gate = new LevelGate();
    private Life life = Life.SERVING;
    private long leavingSinceNanos;
    private int nestedCalls;

    public ShardTurns(ShardEffects<T, O> out) {
        this.out = out;
    }

    /** Returns true if the turn runs now. The caller then starts it, which spares a change of threads. */
    public boolean arrived(T turn, long nowNanos) {
        unanswered.add(turn);
        if (life == Life.LEFT || life == Life.ENDED) giveBack(turn);
        else if (!holdBack(turn)) {
            KeySlot<T, O> slot = slots.computeIfAbsent(turn.key(), key -> new KeySlot<>(key, nowNanos));
            turn.state = State.WAITING;
            if (slot.isIdle()) begin(slot, turn, nowNanos);
            else slot.queue().add(turn);
        }
        return turn.runs();
    }

    /** Like {@link #arrived}, but the turn overtakes the waiting ones, and interrupts the running one. */
    public boolean arrivedUrgently(T turn, long nowNanos) {
        if (arrived(turn, nowNanos)) return true;
        if (turn.state != State.WAITING) return false;
        ArrayDeque<T> queue = slotOf(turn).queue();
        queue.addFirst(queue.removeLast());
        var _ = interruptKey(turn.key(), nowNanos);
        return false;
    }

    /** A request has arrived that waits for a commit, but for no key. */
    public void asked(T question) {
        question.state = State.SAVING;
        unanswered.add(question);
        if (life == Life.ENDED) giveBack(question);
    }

    private boolean holdBack(T turn) {
        if (!gate.admits(turn.level())) turn.state = State.HELD_BACK;
        return turn.state == State.HELD_BACK;
    }

    private void begin(KeySlot<T, O> slot, T turn, long nowNanos) {
        gate.use(Levels.below(turn.level()));
        slot.running = turn;
        turn.state = State.RUNNING;
        turn.startedNanos = nowNanos;
        turn.sinceNanos = nowNanos;
        turn.object = slot.object;
        slot.object = null;
    }

    /** The turn has shown that it does not hang. */
    public void progressed(T turn, long nowNanos) {
        if (turn.state == State.RUNNING) turn.sinceNanos = nowNanos;
    }

    /** After {@code SAVE} and {@code FAIL}, hand the answer to a commit, and then report {@link #passed}. */
    public Next ran(T turn, Ending ending, long nowNanos) {
        if (!turn.runs()) return Next.FORGET;
        boolean mayRepeat = switch (ending) {
            case COMPLETED, FAILED -> false;
            case LOST_SHARED_PROCESS -> ++turn.sharedLosses < MAX_SHARED_LOSSES;
            case LOST_OWN_PROCESS -> ++turn.ownLosses < MAX_OWN_LOSSES;
        };
        turn.object = null;
        if (mayRepeat && turn.state == State.RUNNING && life != Life.ENDED) {
            turn.sinceNanos = nowNanos;
            return Next.RUN_AGAIN;
        }
        turn.state = State.SAVING;
        turn.hasCompleted = ending == Ending.COMPLETED;
        return turn.hasCompleted ? Next.SAVE : Next.FAIL;
    }

    /**
     * The key's next turn may begin, because it would see the changes of this one.
     *
     * @param object null if the key sleeps
     */
    public void passed(T turn, @Nullable O object, long nowNanos) {
        KeySlot<T, O> slot = slotOf(turn);
        if (!turn.equals(slot.running)) throw new InvariantViolation("KEY-12", "a turn has passed its key on twice");
        slot.running = null;
        slot.object = object;
        slot.hasFailed = !turn.hasCompleted;
        slot.countCall(nowNanos);
        slots.putLast(slot.key, slot);
        if (life == Life.ENDED) sleep(slot);
        else startNext(slot, nowNanos);
        release(Levels.below(turn.level()));
    }

    private void startNext(KeySlot<T, O> slot, long nowNanos) {
        T next = slot.takeNext();
        while (next != null && holdBack(next)) next = slot.takeNext();
        if (next != null) {
            begin(slot, next, nowNanos);
            out.start(next);
        } else if (slot.object == null && !slot.hasFailed) slots.remove(slot.key);
    }

    /** Returns false if the turn has an answer already. */
    public boolean answered(T turn) {
        turn.state = State.ANSWERED;
        return unanswered.remove(turn);
    }

    public void cancelled(T turn, long nowNanos) {
        if (withdraw(turn) && answered(turn)) out.answerCancelled(turn);
        else interrupt(turn, Stop.CANCEL, nowNanos);
    }

    /** Takes a turn out of its queue, so that the caller can answer it. Returns false if it has begun. */
    public boolean withdraw(T turn) {
        if (turn.state == State.WAITING) slotOf(turn).queue().remove(turn);
        else if (turn.state != State.HELD_BACK) return false;
        turn.state = State.SAVING;
        return true;
    }

    /** Returns false if the key runs no call. */
    public boolean interruptKey(String key, long nowNanos) {
        Optional<T> turn = running(key).filter(Turn::runs);
        turn.ifPresent(running -> interrupt(running, Stop.OPERATOR, nowNanos));
        return turn.isPresent();
    }

    private void interrupt(T turn, Stop why, long nowNanos) {
        if (turn.state != State.RUNNING) return;
        turn.state = State.INTERRUPTED;
        turn.sinceNanos = nowNanos;
        out.interrupt(turn, why);
    }

    /** Time has passed. Cost: O(unanswered calls). */
    public void ticked(Limits limits, long nowNanos) {
        if (life == Life.ENDED) return;
        for (T turn : unanswered) {
            long quietNanos = nowNanos - turn.sinceNanos;
            if (turn.state == State.INTERRUPTED && quietNanos >= limits.graceNanos) {
                turn.state = State.SAVING;
                out.abandon(turn);
            } else if (quietNanos >= limits.timeoutNanos) interrupt(turn, Stop.TIMEOUT, nowNanos);
        }
        if (life != Life.SERVING && nowNanos - leavingSinceNanos >= MAX_LEAVING.toNanos()) out.leaveByForce();
    }

    /** Lets the keys sleep that have been idle since this time. */
    public void sleepIdleSince(long nanos) {
        idle().takeWhile(slot -> slot.usedNanos - nanos <= 0).toList().forEach(this::sleep);
    }

    /** Lets the quarter of the keys sleep that were used longest ago. */
    public void sleepOldest() {
        idle().limit(Math.ceilDiv(slots.size(), 4)).toList().forEach(this::sleep);
    }

    private Stream<KeySlot<T, O>> idle() {
        return slots.values().stream().filter(KeySlot::isIdle);
    }

    private void sleep(KeySlot<T, O> slot) {
        O object = slot.object;
        if (object == null) {
            if (slot.waiting().isEmpty()) slots.remove(slot.key);
            return;
        }
        slot.object = null;
        slot.isClosing = true;
        out.close(slot.key, object);
    }

    public void closed(String key, long nowNanos) {
        KeySlot<T, O> slot = Objects.requireNonNull(slots.get(key));
        slot.isClosing = false;
        if (life != Life.ENDED) startNext(slot, nowNanos);
    }

    /** A key has called another. A leaving shard waits for the end of that call. */
    public void nestedCallOpened(int level) {
        nestedCalls++;
        gate.use(level);
    }

    public void nestedCallEnded(int level) {
        nestedCalls--;
        release(level);
    }

    private void release(int level) {
        gate.release(level);
        leaveIfIdle();
    }

    /** Returns false if the shard leaves already. */
    public boolean beginToLeave(long nowNanos) {
        if (life != Life.SERVING) return false;
        life = Life.LEAVING;
        leavingSinceNanos = nowNanos;
        gate.beginToClose();
        leaveIfIdle();
        return true;
    }

    private void leaveIfIdle() {
        if (life != Life.LEAVING || !gate.isClosed()) return;
        life = Life.IDLE;
        out.leave();
    }

    /** The host knows that this life ends, so calls that go back will not come here again. */
    public void left() {
        if (life == Life.IDLE) life = Life.LEFT;
        for (T turn : unanswered()) {
            boolean runs = turn.runs();
            if (withdraw(turn) || life == Life.ENDED) giveBack(turn);
            if (runs) out.interrupt(turn, Stop.CANCEL);
        }
    }

    /** Ends this life at once. Unless it returns false: stop the commits, tell the host, and report {@link #left}. */
    public boolean end() {
        if (life == Life.ENDED) return false;
        life = Life.ENDED;
        idle().toList().forEach(this::sleep);
        return true;
    }

    private void giveBack(T turn) {
        if (answered(turn)) out.giveBack(turn);
    }

    private KeySlot<T, O> slotOf(T turn) {
        return Objects.requireNonNull(slots.get(turn.key()));
    }

    public Life life() {
        return life;
    }

    /** The number of open calls from these keys to others. */
    public int nestedCalls() {
        return nestedCalls;
    }

    public List<T> unanswered() {
        return List.copyOf(unanswered);
    }

    public Optional<T> running(String key) {
        return Optional.ofNullable(slots.get(key)).map(slot -> slot.running);
    }

    public Optional<T> findWaiting(String key, Predicate<T> wanted) {
        return Optional.ofNullable(slots.get(key))
                .flatMap(slot -> slot.waiting().stream().filter(wanted).findFirst());
    }

    /** Empty if the key sleeps, unless its last call has failed recently. */
    public Optional<KeyLoad<T>> load(String key, long nowNanos) {
        return Optional.ofNullable(slots.get(key)).map(slot -> KeyLoad.of(slot, nowNanos));
    }

    /** Cost: O(awake keys). */
    public List<KeyLoad<T>> loads(long nowNanos) {
        return slots.values().stream().map(slot -> KeyLoad.of(slot, nowNanos)).toList();
    }
}
