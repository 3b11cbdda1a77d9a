package io.mobula.serve.core;

import io.mobula.serve.core.Ticket.Place;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The queues of a {@link Dispatcher} that are not empty, and the number of their requests. */
final class WaitingRequests<T> {
    /** In the order of their turns. */
    private final Set<RequestQueue<T>> queues = new LinkedHashSet<>();

    private int count;

    int count() {
        return count;
    }

    List<RequestQueue<T>> queues() {
        return List.copyOf(queues);
    }

    /** Counts a request that was added to this queue as waiting. */
    void entered(RequestQueue<T> queue, Ticket<T> ticket) {
        ticket.place = Place.WAITING;
        ticket.queue = queue;
        queues.add(queue);
        count++;
        queue.changed();
    }

    void leave(Ticket<T> ticket) {
        RequestQueue<T> queue = Objects.requireNonNull(ticket.queue);
        queue.tickets.remove(ticket);
        queue.changed();
        if (queue.tickets.isEmpty()) queues.remove(queue);
        ticket.place = Place.GONE;
        count--;
    }

    /** Removes the requests of the next call. The queue's next turn comes after those of all others. */
    List<Ticket<T>> take(RequestQueue<T> queue) {
        List<Ticket<T>> batch = queue.take();
        count -= batch.size();
        queues.remove(queue);
        if (!queue.tickets.isEmpty()) queues.add(queue);
        return batch;
    }

    List<Ticket<T>> takeAll() {
        var all = new ArrayList<Ticket<T>>(count);
        while (!queues.isEmpty()) all.addAll(take(queues.iterator().next()));
        return all;
    }

    /** The earliest {@link RequestQueue#wakeNanos}. */
    long wakeNanos(long nowNanos) {
        long next = Long.MAX_VALUE;
        for (RequestQueue<T> queue : queues) next = Math.min(next, queue.wakeNanos(nowNanos));
        return next;
    }

    void validate(List<Target> targets, int ongoing) {
        int queued = 0;
        for (RequestQueue<T> queue : queues) {
            check(!queue.tickets.isEmpty(), "a queue without waiting requests is still listed");
            for (Ticket<T> ticket : queue.tickets)
                check(ticket.place == Place.WAITING, "a queue contains a request that is not waiting");
            queued += queue.tickets.size();
        }
        check(
                queued == count,
                "SERVE-1: " + count + " requests are counted as waiting, but " + queued + " are in queues");
        check(ongoing >= 0, "SERVE-1: " + ongoing + " calls are ongoing");
        for (Target target : targets) {
            check(target.ongoing >= 0, "SERVE-2: " + target.id + " has " + target.ongoing + " calls");
            int calls = 0;
            for (RequestQueue<T> queue : queues)
                if (target.equals(queue.preferred)) calls += Math.ceilDiv(queue.tickets.size(), queue.group.max());
            check(calls == target.waitingCalls, "SERVE-8: the load of " + target.id + " is counted wrongly");
        }
    }

    private static void check(boolean holds, String broken) {
        if (!holds) throw new IllegalStateException(broken);
    }
}
