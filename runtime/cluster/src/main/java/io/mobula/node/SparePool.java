package io.mobula.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides which executors wait for jobs on a node (ADR 136). A <em>fresh</em> one has run no job, and fits every owner.
 * A <em>kept</em> one fits only the owner of its last job.
 *
 * <p>While one owner uses the node, kept executors take the places of fresh ones. After a change of the owner, each
 * kind has its own places for the time {@code keep}. Pure, and not thread-safe.
 *
 * @param <P> an executor's process
 */
final class SparePool<P> {
    private record Kept<P>(P process, JobOwner owner, long sinceNanos) {}

    private final int places;
    private final long keepNanos;
    private final ArrayDeque<P> fresh = new ArrayDeque<>();
    /** The oldest comes first. */
    private final ArrayDeque<Kept<P>> kept = new ArrayDeque<>();

    private Optional<JobOwner> lastOwner = Optional.empty();
    private OptionalLong ownerChangedNanos = OptionalLong.empty();

    SparePool(int places, Duration keep) {
        this.places = places;
        this.keepNanos = keep.toNanos();
    }

    void addFresh(P process) {
        fresh.add(process);
    }

    void addKept(P process, JobOwner owner, long nowNanos) {
        kept.add(new Kept<>(process, owner, nowNanos));
    }

    /** Removes the executor that the owner has used last, or else a fresh one. */
    Optional<P> take(JobOwner owner, long nowNanos) {
        if (lastOwner.isPresent() && !lastOwner.get().equals(owner)) ownerChangedNanos = OptionalLong.of(nowNanos);
        lastOwner = Optional.of(owner);
        Optional<P> found = kept.reversed().stream()
                .filter(one -> one.owner.equals(owner))
                .map(Kept::process)
                .findFirst()
                .or(() -> Optional.ofNullable(fresh.peek()));
        found.ifPresent(this::remove);
        return found;
    }

    void remove(P process) {
        fresh.remove(process);
        kept.removeIf(one -> one.process.equals(process));
    }

    /** Removes the executors that have waited too long, or have no place. */
    List<P> removeSurplus(long nowNanos) {
        var surplus = new ArrayList<P>();
        while (kept.size() > places || (!kept.isEmpty() && nowNanos - kept.getFirst().sinceNanos >= keepNanos))
            surplus.add(kept.remove().process);
        while (fresh.size() > freshPlaces(nowNanos)) surplus.add(fresh.removeLast());
        return surplus;
    }

    boolean lacksFresh(long nowNanos) {
        return fresh.size() < freshPlaces(nowNanos);
    }

    private int freshPlaces(long nowNanos) {
        boolean severalOwners = ownerChangedNanos.isPresent() && nowNanos - ownerChangedNanos.getAsLong() < keepNanos;
        return severalOwners ? places : places - kept.size();
    }

    List<P> removeAll() {
        var all = new ArrayList<>(fresh);
        kept.forEach(one -> all.add(one.process));
        fresh.clear();
        kept.clear();
        return all;
    }

    boolean hasOneFor(JobOwner owner) {
        return !fresh.isEmpty() || kept.stream().anyMatch(one -> one.owner.equals(owner));
    }

    boolean isEmpty() {
        return fresh.isEmpty() && kept.isEmpty();
    }
}
