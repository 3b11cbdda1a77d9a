package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a shard that are awake or have calls, and whose turn it is in each.
 *
 * <p>Thread safety: any thread. Only the holder of a key's turn uses its object.
 */
final class KeyQueues {
    /** One key. All fields but {@code awake} are guarded by the queues. */
    static final class Slot {
        final String key;

        @Nullable
        AwakeKey awake;

        /** Whether a call has the turn, or the object is being closed. */
        private boolean busy;

        private @Nullable ArrayDeque<KeyTurn> waiting;
        private @Nullable KeyTurn running;
        private long usedNanos;

        private Slot(String key) {
            this.key = key;
        }
    }

    /** The key that was used longest ago is first. */
    private final LinkedHashMap<String, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);

    private final LevelGate gate = new LevelGate();

    /** The calls that a leaving shard will not start. An answer would make their callers wait with all levels. */
    private final Set<KeyTurn> heldBack = new LinkedHashSet<>();

    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private int nestedCalls;
    private boolean closed;

    /** The ways in which a call can enter. */
    enum Entered {
        HAS_TURN,
        WAITS,
        REFUSED
    }

    synchronized Entered enter(KeyTurn turn) {
        if (closed) return Entered.REFUSED;
        if (holdBack(turn)) return Entered.WAITS;
        Slot slot = slots.computeIfAbsent(turn.key(), Slot::new);
        turn.enter(slot);
        if (slot.busy) {
            if (slot.waiting == null) slot.waiting = new ArrayDeque<>(2);
            slot.waiting.add(turn);
            return Entered.WAITS;
        }
        slot.busy = true;
        setRunning(slot, turn);
        return Entered.HAS_TURN;
    }

    private boolean holdBack(KeyTurn turn) {
        return !gate.admits(turn.level()) && heldBack.add(turn);
    }

    private void setRunning(Slot slot, @Nullable KeyTurn next) {
        if (next != null) gate.use(ShardActors.levelBelow(next.level()));
        if (slot.running != null) release(ShardActors.levelBelow(slot.running.level()));
        slot.running = next;
    }

    private void release(int level) {
        gate.release(level);
        if (gate.isClosed()) finished.complete(null);
    }

    synchronized void nestedCallOpened(int level) {
        nestedCalls++;
        gate.use(level);
    }

    synchronized void nestedCallEnded(int level) {
        nestedCalls--;
        release(level);
    }

    /** The number of open calls from these keys to others. */
    synchronized int nestedCalls() {
        return nestedCalls;
    }

    /** Holds back new calls. The result completes under this lock, when the running calls and their nested calls have ended. */
    synchronized CompletableFuture<Void> finish() {
        gate.beginToClose();
        if (gate.isClosed()) finished.complete(null);
        return finished;
    }

    /** Ends the present turn, and returns the call that has the next. */
    synchronized Optional<KeyTurn> pass(Slot slot) {
        KeyTurn next = slot.waiting == null ? null : slot.waiting.poll();
        while (next != null && holdBack(next)) next = slot.waiting.poll();
        setRunning(slot, next);
        if (next != null) return Optional.of(next);
        slot.busy = false;
        slot.waiting = null;
        slot.usedNanos = System.nanoTime();
        if (slot.awake == null) slots.remove(slot.key);
        return Optional.empty();
    }

    /** Takes a call out of its queue. Returns false if it has got its turn. */
    synchronized boolean withdraw(KeyTurn turn) {
        if (heldBack.remove(turn)) return true;
        Slot slot = turn.enteredSlot();
        if (slot == null) return false;
        return slot.waiting != null && slot.waiting.remove(turn);
    }

    /** Whether the key is awake or has a call. Asking does not count as a use. */
    synchronized boolean has(String key) {
        return slots.containsKey(key);
    }

    /** The call that has the turn of this key. */
    synchronized Optional<KeyTurn> running(String key) {
        return Optional.ofNullable(slots.get(key)).map(slot -> slot.running);
    }

    /** Takes the turns of the keys that have been idle since before this time. The caller must {@link #pass} each. */
    synchronized List<Slot> takeIdleSince(long nanos) {
        return idle().takeWhile(slot -> slot.usedNanos - nanos <= 0)
                .map(KeyQueues::take)
                .toList();
    }

    /** Like {@link #takeIdleSince}, for the quarter of the keys that were used longest ago. */
    synchronized List<Slot> takeOldest() {
        return idle().limit(Math.ceilDiv(slots.size(), 4)).map(KeyQueues::take).toList();
    }

    private Stream<Slot> idle() {
        return slots.values().stream().filter(slot -> !slot.busy);
    }

    private static Slot take(Slot slot) {
        slot.busy = true;
        return slot;
    }

    /** The call, if it waits for its turn. */
    synchronized Optional<KeyTurn> waiting(ShardRequest.Wait call) {
        return Optional.ofNullable(slots.get(call.key()))
                .map(slot -> slot.waiting)
                .flatMap(waiting ->
                        waiting.stream().filter(turn -> turn.is(call)).findFirst());
    }

    /** Gives out no further turn, and returns the calls that wait for one. */
    synchronized List<KeyTurn> close() {
        closed = true;
        var waiting = new ArrayList<>(heldBack);
        heldBack.clear();
        for (Slot slot : slots.values()) {
            if (slot.waiting != null) waiting.addAll(slot.waiting);
            slot.waiting = null;
        }
        return waiting;
    }
}
