package io.mobula.serve.core;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the request that has crashed a replica. The requests of that replica are suspects, and run again one at a time on a replica that gets no other call meanwhile. A suspect that crashes this replica too is the cause.
 *
 * <p>Each trial needs a claim from the replica. The claim shows that the replica has survived the crash, and keeps the suspects of other routers away.
 *
 * <p>An inquiry has a time limit, because slow suspects would wait beyond their timeouts.
 */
final class CrashInquiry<T> {
    private final ArrayDeque<Ticket<T>> suspects = new ArrayDeque<>();
    /** The replica for the trials; null while there is none. */
    private @Nullable Target reserved;

    private long reservedNanos;
    private boolean isClaimed;
    /** The latest call with a suspect; null before the first. */
    private @Nullable ReplicaCall<T> trial;

    boolean isOpen() {
        return reserved != null || !suspects.isEmpty();
    }

    void add(Ticket<T> suspect) {
        suspect.place = Ticket.Place.SUSPECT;
        suspects.addLast(suspect);
    }

    void remove(Ticket<T> suspect) {
        suspects.remove(suspect);
        suspect.place = Ticket.Place.GONE;
    }

    /** The suspect whose trial comes next; null if there is none, or while a trial runs. */
    @Nullable
    Ticket<T> next() {
        return isTrialRunning() ? null : suspects.peekFirst();
    }

    private boolean isTrialRunning() {
        return trial != null && trial.open;
    }

    /** Reserves one of these replicas, and returns it once it is idle and claimed. Returns null until then. */
    @Nullable
    Target replicaAmong(List<Target> replicas, long nowNanos, DispatchEffects<?> effects) {
        if (reserved != null && replicas.contains(reserved) && nowNanos >= reserved.avoidUntilNanos)
            return isClaimed && reserved.ongoing == 0 ? reserved : null;
        release();
        reserved = replicas.stream()
                .filter(replica -> !replica.isAvoided(nowNanos))
                .min(Comparator.comparingInt(Target::load))
                .orElse(null);
        if (reserved != null) reserved.isReserved = true;
        reservedNanos = nowNanos;
        renewClaim(effects);
        return null;
    }

    void renewClaim(DispatchEffects<?> effects) {
        if (reserved != null) effects.claim(reserved.id);
    }

    void claimed(String replica) {
        if (reserved != null && reserved.id.equals(replica)) isClaimed = true;
    }

    /** @param call contains only the {@link #next} suspect */
    void began(ReplicaCall<T> call) {
        suspects.removeFirst();
        trial = call;
    }

    boolean isTrial(ReplicaCall<T> call) {
        return call.equals(trial);
    }

    /** The time counts from the reservation, because the first replica may still have to load its model. */
    boolean isOver(long limitNanos, long nowNanos) {
        return (suspects.isEmpty() && !isTrialRunning())
                || (reserved != null && nowNanos - reservedNanos >= limitNanos);
    }

    /** Returns the suspects that had no trial. */
    List<Ticket<T>> end() {
        release();
        trial = null;
        List<Ticket<T>> left = List.copyOf(suspects);
        suspects.clear();
        return left;
    }

    private void release() {
        if (reserved != null) reserved.isReserved = false;
        reserved = null;
        isClaimed = false;
    }
}
