package io.mobula.core.host;

import io.mobula.core.InvariantViolation;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import org.jspecify.annotations.Nullable;

/** Orders the fetches of stored arguments at a host. Fetches for a task begin as soon as {@link ArgumentRoom} has room for its arguments. */
final class ArgumentFetches {
    private final ArgumentRoom room;
    private final HostEffects out;
    /** True while no waiting task gets room. */
    private boolean paused;

    ArgumentFetches(long limitBytes, HostEffects out) {
        this.room = new ArgumentRoom(limitBytes);
        this.out = out;
    }

    static boolean areNeeded(Message.Push push) {
        for (var dependency : push.dependencies()) if (dependency.outcome() instanceof Outcome.Stored) return true;
        return false;
    }

    /**
     * Fetches the task's arguments at once, or when there is room for them.
     *
     * @return why they can never be fetched; null if they can
     */
    @Nullable
    Failure fetch(HostedTask task) {
        long bytes = ArgumentRoom.bytes(task);
        if (bytes > room.limitBytes()) return new Failure.ArgumentsTooLarge(bytes, room.limitBytes());
        if (room.reserve(task)) out.shell().fetchArguments(task);
        return null;
    }

    /** Frees the room of a task that waits for another task, which may need it for its own arguments. */
    void lendRoom(HostedTask waiting) {
        room.give(waiting);
        fetchNext();
    }

    /** Takes the room again when the task continues, beyond the limit if necessary. */
    void takeRoomBack(HostedTask task) {
        room.takeBack(task);
    }

    /** Frees the room of a task that has left. Call {@link #fetchNext} afterwards, once for all tasks that leave together. */
    void release(HostedTask task) {
        room.give(task);
    }

    /** Starts fetches for waiting tasks for which there is room. */
    void fetchNext() {
        if (paused) return;
        for (HostedTask next; (next = room.next()) != null; ) out.shell().fetchArguments(next);
    }

    /** Gives no room to waiting tasks until {@link #resume}. Used while all waiting tasks are sent away. */
    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        fetchNext();
    }

    /** Checks RES-1: without tasks, arguments take no room. */
    void validateIdle() {
        if (!room.isEmpty())
            throw new InvariantViolation("RES-1", "no task is here, but arguments use " + room.usedBytes() + " bytes");
    }
}
