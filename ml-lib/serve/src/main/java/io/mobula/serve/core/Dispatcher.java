package io.mobula.serve.core;

import io.mobula.serve.core.DispatchEffects.Refusal;
import io.mobula.serve.core.Ticket.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when and to which replica the requests of one deployment go. It limits the queue, builds batches, chooses replicas, and sends requests again after a replica was lost. After a crash, a {@link CrashInquiry} finds its cause.
 *
 * <p>Only the calls of this process count. A canary gets a random share of the requests. If it loses one, or has no usable replica, the other replicas answer. A request that names a version of the model goes only to replicas of that version. If a request has a key, the key decides between the canary and the others, and {@link KeyAffinity} chooses the replica.
 *
 * <p>Cost: O(1) for each request while replicas are free and only one group has waiting requests; otherwise O(number of waiting groups). A key adds O(number of replicas).
 *
 * <p>Thread safety: none; the owner must guard it with a lock.
 */
public final class Dispatcher<T> {
    /** How long a call waits in a full replica before it is {@link #returned}. */
    public static final long SLOT_WAIT_NANOS = KeyAffinity.PATIENCE_NANOS;
    /** How long a replica gets no calls after one was lost. By then the controller has found out whether it is alive. */
    private static final long AVOID_NANOS = 2_000_000_000L;
    /** The largest number of calls for one request. It also counts calls that a draining replica refused, which {@code retries} does not limit. */
    private static final int MOST_CALLS = 32;
    /** With this many queues, the empty ones are dropped. A group may belong to one key, so there is no limit to the groups. */
    private static final int MAX_QUEUES = 4_096;

    /**
     * The limits of a deployment.
     *
     * @param maxOngoing the largest number of open calls to one replica
     * @param maxQueued the largest number of waiting requests
     * @param retries how often a request is sent again after a call that may have run it
     * @param inquiryNanos the time limit of a {@link CrashInquiry}
     */
    public record Limits(int maxOngoing, int maxQueued, int retries, long inquiryNanos) {
        private static final long MAX_INQUIRY_NANOS = 10_000_000_000L;

        public Limits(int maxOngoing, int maxQueued, int retries) {
            this(maxOngoing, maxQueued, retries, MAX_INQUIRY_NANOS);
        }

        /** Returns a copy whose inquiries leave the suspects half of their timeout. */
        public Limits forTimeout(long timeoutNanos) {
            return new Limits(maxOngoing, maxQueued, retries, Math.min(inquiryNanos, timeoutNanos / 2));
        }

        public Limits {
            if (maxOngoing < 1) throw new IllegalArgumentException("maxOngoing is " + maxOngoing);
            if (maxQueued < 0) throw new IllegalArgumentException("maxQueued is " + maxQueued);
            if (retries < 0) throw new IllegalArgumentException("retries is " + retries);
        }
    }

    /** The ready replicas of a new version, and the share of the requests that they answer. */
    public record Canary(List<String> replicas, int percent) {
        public static final Canary NONE = new Canary(List.of(), 0);
    }

    private record QueueKey(
            BatchGroup group, TargetPool pool, @Nullable Target preferred) {}

    /** Whether the requests of a lost call may have run. */
    public enum Loss {
        /** The replica refused the call, or had ended before the call arrived. */
        NOT_RUN,
        /** The replica has stopped answering after the call was sent. */
        MAY_HAVE_RUN,
        /** The replica has died. The call may have run, and may be the cause. */
        CRASHED
    }

    private final DispatchEffects<T> effects;
    private final RandomGenerator random;
    private Limits limits;
    private final SplitPools anyVersion;
    private final Map<String, SplitPools> byVersion = new HashMap<>();
    private int canaryPercent;

    /** The replicas of both pools. */
    private List<Target> targets = List.of();

    private final SilentReplicas silentReplicas = new SilentReplicas();
    private final Map<QueueKey, RequestQueue<T>> queues = new HashMap<>();

    private final WaitingRequests<T> waiting = new WaitingRequests<>();
    private final CrashInquiry<T> inquiry = new CrashInquiry<>();

    private int ongoing;
    private boolean closed;

    public Dispatcher(Limits limits, RandomGenerator random, DispatchEffects<T> effects) {
        this.limits = limits;
        this.random = random;
        this.effects = effects;
        this.anyVersion = new SplitPools(random);
    }

    /** The number of requests that wait for a replica or for their batch. */
    public int waiting() {
        return waiting.count();
    }

    /** The number of open calls. */
    public int ongoing() {
        return ongoing;
    }

    /** Sets the replicas of a deployment without a model. */
    public void replicas(List<String> ready, Canary share, Limits now, long nowNanos) {
        replicas(ready, share, Map.of(), now, nowNanos);
    }

    /**
     * Sets the replicas that are ready, and the limits of their version. Open calls to other replicas continue.
     *
     * @param versions the replicas of each version of the model that requests may name
     */
    public void replicas(
            List<String> ready, Canary share, Map<String, Set<String>> versions, Limits now, long nowNanos) {
        limits = now;
        List<Target> serving = ready.stream().map(this::known).toList();
        List<Target> canary = share.replicas().stream().map(this::known).toList();
        anyVersion.set(serving, canary);
        canaryPercent = share.percent();
        targets = Stream.concat(serving.stream(), canary.stream()).toList();
        byVersion.forEach((_, pools) -> pools.set(List.of(), List.of()));
        byVersion.keySet().retainAll(versions.keySet());
        versions.forEach((version, ids) -> byVersion
                .computeIfAbsent(version, _ -> new SplitPools(random))
                .setToPartOf(anyVersion, target -> ids.contains(target.id)));
        moveRequestsWithoutReplicas(nowNanos);
        queues.keySet().removeIf(this::isGone);
        send(nowNanos);
    }

    private boolean isGone(QueueKey key) {
        if (key.preferred != null && !key.pool.targets().contains(key.preferred)) return true;
        return !anyVersion.has(key.pool) && byVersion.values().stream().noneMatch(pools -> pools.has(key.pool));
    }

    private void moveRequestsWithoutReplicas(long nowNanos) {
        for (RequestQueue<T> queue : waiting.queues()) {
            if (!queue.isOutdated()) continue;
            for (Ticket<T> ticket : List.copyOf(queue.tickets).reversed()) {
                waiting.leave(ticket);
                waitFirst(ticket, nowNanos);
            }
        }
    }

    /** Puts a request that has waited before at the head of a queue. It returns to a canary only because of its key, and only if it cannot have caused a loss. */
    private void waitFirst(Ticket<T> ticket, long nowNanos) {
        SplitPools pools = pools(ticket);
        if (pools == null) {
            refuse(ticket, Refusal.VERSION_GONE);
            return;
        }
        boolean keepsSide = ticket.key.isPresent() && ticket.mayHaveRun == 0;
        RequestQueue<T> queue = queue(ticket, keepsSide ? side(ticket, pools, nowNanos) : pools.usual(), nowNanos);
        queue.tickets.addFirst(ticket);
        waiting.entered(queue, ticket);
    }

    /** Null if the request names a version that does not serve. */
    private @Nullable SplitPools pools(Ticket<T> ticket) {
        return ticket.version.isEmpty() ? anyVersion : byVersion.get(ticket.version.get());
    }

    private Target known(String id) {
        for (Target target : targets) if (target.id.equals(id)) return target;
        return new Target(id);
    }

    /** Refuses all waiting requests, because the deployment was removed. Open calls continue; if one is lost, its requests are refused, too. */
    public void close() {
        closed = true;
        targets = List.of();
        anyVersion.set(List.of(), List.of());
        byVersion.clear();
        for (Ticket<T> ticket : inquiry.end()) refuse(ticket, Refusal.NO_REPLICA);
        for (Ticket<T> ticket : waiting.takeAll()) refuse(ticket, Refusal.NO_REPLICA);
    }

    private void refuse(Ticket<T> ticket, Refusal reason) {
        ticket.place = Place.GONE;
        effects.refuse(ticket, reason);
    }

    /** Takes a new request, and refuses it if no replica is ready. */
    public void arrived(Ticket<T> ticket, long nowNanos) {
        TargetPool pool = choosePool(ticket, nowNanos);
        if (pool == null) refuse(ticket, Refusal.VERSION_GONE);
        else if (pool.targets().isEmpty()) refuse(ticket, Refusal.NO_REPLICA);
        else accept(ticket, pool, nowNanos);
    }

    /** Takes a new request that waits in the queue if no replica is ready. */
    public void arrivedToWait(Ticket<T> ticket, long nowNanos) {
        TargetPool pool = choosePool(ticket, nowNanos);
        if (pool == null) refuse(ticket, Refusal.VERSION_GONE);
        else if (closed || (pool.targets().isEmpty() && limits.maxQueued() == 0)) refuse(ticket, Refusal.NO_REPLICA);
        else accept(ticket, pool, nowNanos);
    }

    private @Nullable TargetPool choosePool(Ticket<T> ticket, long nowNanos) {
        SplitPools pools = pools(ticket);
        return pools == null ? null : side(ticket, pools, nowNanos);
    }

    private TargetPool side(Ticket<T> ticket, SplitPools pools, long nowNanos) {
        return ticket.isInShare(canaryPercent, random) ? pools.canaryIfUsable(nowNanos) : pools.usual();
    }

    private void accept(Ticket<T> ticket, TargetPool pool, long nowNanos) {
        RequestQueue<T> queue = queue(ticket, pool, nowNanos);
        if (ticket.group.max() == 1 && waiting.count() == 0) {
            Target target = queue.pick(limits.maxOngoing(), nowNanos);
            if (target != null) {
                call(target, queue, List.of(ticket), nowNanos);
                return;
            }
        }
        ticket.sinceNanos = nowNanos;
        queue.tickets.addLast(ticket);
        waiting.entered(queue, ticket);
        send(nowNanos);
        if (waiting.count() > limits.maxQueued() && ticket.place == Place.WAITING) {
            waiting.leave(ticket);
            effects.refuse(ticket, Refusal.QUEUE_FULL);
        }
    }

    /** Ends a call that the replica has answered, with a result or with an exception of the user's code. */
    public void answered(ReplicaCall<T> call, long nowNanos) {
        call.target.heard(nowNanos);
        if (!close(call)) return;
        call.queue.pace.answered(call.tickets().size(), call.queue.tickets.size(), nowNanos - call.sentNanos, nowNanos);
        for (Ticket<T> ticket : call.tickets()) {
            ticket.place = Place.GONE;
            ticket.call = null;
        }
        send(nowNanos);
    }

    /** Ends a call that the replica will never answer. Its requests are sent again or refused. */
    public void lost(ReplicaCall<T> call, Loss loss, long nowNanos) {
        if (!close(call)) return;
        call.target.avoidUntilNanos = nowNanos + AVOID_NANOS;
        sendAgain(call, loss, nowNanos);
    }

    /** Ends a call that has not run, because calls of other processes fill its replica. This uses up no retry. The last usable replica is not avoided, so that the requests compete for its next free slot. */
    public void returned(ReplicaCall<T> call, long nowNanos) {
        call.target.heard(nowNanos);
        if (!close(call)) return;
        for (Ticket<T> ticket : call.tickets()) ticket.returns++;
        List<Target> pool = call.queue.pool.targets();
        // The time grows, or else a key would circle among its first replicas and never reach an idle one.
        long avoidNanos = 2 * SLOT_WAIT_NANOS * Math.min(call.tickets().getFirst().returns + 1, pool.size());
        if (pool.stream().anyMatch(other -> !other.equals(call.target) && !other.isAvoided(nowNanos)))
            call.target.avoidUntilNanos = Math.max(call.target.avoidUntilNanos, nowNanos + avoidNanos);
        sendAgain(call, Loss.NOT_RUN, nowNanos);
    }

    private void sendAgain(ReplicaCall<T> call, Loss loss, long nowNanos) {
        call.queue.pace.lost();
        for (Ticket<T> ticket : call.tickets().reversed()) {
            ticket.call = null;
            if (ticket.place == Place.CALLED) again(ticket, call, loss, nowNanos);
        }
        send(nowNanos);
    }

    private void again(Ticket<T> ticket, ReplicaCall<T> call, Loss loss, long nowNanos) {
        if (loss != Loss.NOT_RUN) ticket.mayHaveRun++;
        ticket.sinceNanos = nowNanos;
        if (loss == Loss.CRASHED && inquiry.isTrial(call)) refuse(ticket, Refusal.CAUSED_CRASH);
        else if (ticket.mayHaveRun > limits.retries() || ticket.calls - ticket.returns >= MOST_CALLS)
            refuse(ticket, Refusal.LOST);
        else if (closed) refuse(ticket, Refusal.NO_REPLICA);
        else if (loss == Loss.CRASHED || inquiry.isTrial(call)) inquiry.add(ticket);
        else waitFirst(ticket, nowNanos);
    }

    /** Removes a request whose answer is no longer needed. */
    public void cancelled(Ticket<T> ticket, long nowNanos) {
        switch (ticket.place) {
            case WAITING -> waiting.leave(ticket);
            case SUSPECT -> inquiry.remove(ticket);
            case CALLED -> {
                ReplicaCall<T> call = ticket.call;
                ticket.place = Place.GONE;
                if (call != null && --call.wanted == 0) effects.abandon(call);
            }
            case NEW -> ticket.place = Place.GONE;
            case GONE -> {}
        }
        send(nowNanos);
    }

    /** Sends the requests that are due. Called at the time that {@link DispatchEffects#wakeAt} ordered. */
    public void wake(long nowNanos) {
        send(nowNanos);
    }

    /** Notes that a replica has agreed to {@link DispatchEffects#claim}. */
    public void claimed(String replica, long nowNanos) {
        inquiry.claimed(replica);
        send(nowNanos);
    }

    /** Keeps an inquiry going. The owner should call this a few times a second. */
    public void checkInquiry(long nowNanos) {
        if (!inquiry.isOpen()) return;
        inquiry.renewClaim(effects);
        send(nowNanos);
    }

    /** Looks for replicas that have stopped answering. The owner should call this a few times a second. */
    public void checkForSilence(long nowNanos) {
        if (ongoing == 0) return;
        for (Target silent : silentReplicas.find(targets, nowNanos, effects)) {
            silent.avoidUntilNanos = nowNanos + AVOID_NANOS;
            effects.silent(silent.id);
        }
    }

    /** Notes that a replica has answered the question whether it is alive. */
    public void heard(String replica, long nowNanos) {
        for (Target target : targets) if (target.id.equals(replica)) target.heard(nowNanos);
    }

    /** Notes that a check whether the replica is alive has failed. The replica may be asked again. */
    public void notHeard(String replica) {
        for (Target target : targets) if (target.id.equals(replica)) target.isAsked = false;
    }

    private boolean close(ReplicaCall<T> call) {
        if (!call.open) return false;
        call.open = false;
        call.target.ongoing--;
        ongoing--;
        return true;
    }

    private RequestQueue<T> queue(Ticket<T> ticket, TargetPool pool, long nowNanos) {
        Target preferred = ticket.key.isEmpty() ? null : KeyAffinity.choose(ticket.key.get(), pool.targets(), nowNanos);
        if (queues.size() >= MAX_QUEUES) queues.values().removeIf(queue -> queue.tickets.isEmpty());
        return queues.computeIfAbsent(
                new QueueKey(ticket.group, pool, preferred),
                key -> new RequestQueue<>(key.group, key.pool, key.preferred));
    }

    /** Starts the next trial if its replica is free, or ends the inquiry. */
    private void inquire(long nowNanos) {
        Ticket<T> suspect = inquiry.next();
        SplitPools pools = suspect == null ? anyVersion : pools(suspect);
        // The reserved replica may be the only one, and a full queue would refuse healthy requests.
        long limitNanos = waiting.count() > limits.maxQueued() / 2 ? 0 : limits.inquiryNanos();
        if (pools == null || inquiry.isOver(limitNanos, nowNanos)) {
            for (Ticket<T> ticket : inquiry.end().reversed()) waitFirst(ticket, nowNanos);
        } else if (suspect != null) {
            Target target = inquiry.replicaAmong(pools.usual().targets(), nowNanos, effects);
            if (target == null) return;
            call(target, queue(suspect, pools.usual(), nowNanos), List.of(suspect), nowNanos);
            inquiry.began(Objects.requireNonNull(suspect.call));
        }
    }

    /** Sends due requests as long as a replica is free. The queues take turns. */
    private void send(long nowNanos) {
        if (inquiry.isOpen()) inquire(nowNanos);
        if (waiting.count() == 0) return;
        boolean sent = true;
        while (sent) {
            sent = false;
            for (RequestQueue<T> queue : waiting.queues()) sent |= sendNext(queue, nowNanos);
        }
        orderWake(nowNanos);
    }

    private boolean sendNext(RequestQueue<T> queue, long nowNanos) {
        Target target = queue.pickIfDue(limits.maxOngoing(), nowNanos);
        if (target == null) return false;
        call(target, queue, waiting.take(queue), nowNanos);
        return true;
    }

    private void call(Target target, RequestQueue<T> queue, List<Ticket<T>> batch, long nowNanos) {
        var call = new ReplicaCall<>(target, queue, batch, nowNanos);
        for (Ticket<T> ticket : batch) {
            ticket.place = Place.CALLED;
            ticket.call = call;
            ticket.calls++;
        }
        target.called(nowNanos);
        queue.pace.sent();
        ongoing++;
        effects.send(call);
    }

    /** Orders a wake-up for the next batch that is due, or for the first avoided replica that may get calls again. Full replicas need none, because their next answer triggers sending. */
    private void orderWake(long nowNanos) {
        long next = waiting.wakeNanos(nowNanos);
        if (next != Long.MAX_VALUE) effects.wakeAt(next);
    }

    /** Throws {@link IllegalStateException} if an invariant of the package is broken. */
    public void validate() {
        waiting.validate(targets, ongoing);
    }
}
