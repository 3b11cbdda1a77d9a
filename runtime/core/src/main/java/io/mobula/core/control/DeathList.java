package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePVector;

/**
 * The deaths that a process knows: the recent ones with their causes, and of the earlier ones only who is dead (CTL-17).
 *
 * @param recent deaths after {@code earlier}, in the order of the log
 * @param last number of the last death that has happened, as far as the process knows; 0 if there was none
 * @param settled number of the last settled death, 0 if there is none; all earlier ones are settled too
 * @param partial empty if the list has all deaths of the cluster
 */
public record DeathList(
        EarlierDeaths earlier, TreePVector<Died> recent, long last, long settled, Optional<Partial> partial) {
    /** Number of latest deaths that are kept even if they are settled, so that a process that was declared dead can still learn why. */
    public static final int KEPT = 256;

    public static final DeathList EMPTY = of(EarlierDeaths.NONE, List.of());

    /**
     * What a list needs if it has only the deaths of nodes and of followed processes (CTL-22).
     *
     * @param late the latest deaths that had happened before the process followed them, in the order of their arrival. Their ids are also in {@code earlier}
     * @param lateCount number of all late deaths so far
     * @param timesForgotten how often the list has forgotten its earlier drivers and executors
     * @param keptRanges the size of {@code earlier} after the last time
     */
    public record Partial(TreePVector<Died> late, long lateCount, int timesForgotten, int keptRanges) {
        static final Partial FIRST = new Partial(TreePVector.empty(), 0, 0, 0);
    }

    /** A list without gaps, in which nothing is settled. */
    public static DeathList of(EarlierDeaths earlier, List<Died> recent) {
        return new DeathList(earlier, TreePVector.from(recent), earlier.last() + recent.size(), 0, Optional.empty());
    }

    public boolean hasGaps() {
        return partial.isPresent();
    }

    /** How often the list has forgotten processes. A process that it had contained is then unknown again. */
    public int timesForgotten() {
        return partial.orElse(Partial.FIRST).timesForgotten();
    }

    /** The number of deaths that were learned out of order. */
    public long lateCount() {
        return partial.orElse(Partial.FIRST).lateCount();
    }

    public boolean contains(ProcessId process) {
        if (earlier.processes().contains(process)) return true;
        for (Died died : recent) if (died.process().equals(process)) return true;
        return false;
    }

    /** The recent deaths after number {@code known}. */
    public List<Died> after(long known) {
        int from = countUpTo(known);
        return new AbstractList<>() { // subList would copy
            @Override
            public Died get(int index) {
                return recent.get(from + index);
            }

            @Override
            public int size() {
                return recent.size() - from;
            }
        };
    }

    private int countUpTo(long index) {
        if (!hasGaps()) return Math.clamp(index - earlier.last(), 0, recent.size());
        int count = recent.size();
        while (count > 0 && recent.get(count - 1).index() > index) count--;
        return count;
    }

    /** The recent and the late deaths after number {@code known}, in the order of the log. A late death that is settled may be left out. */
    List<Died> withLateAfter(long known) {
        if (late().isEmpty()) return after(known);
        var all = new ArrayList<>(after(known));
        for (Died died : late()) if (died.index() > Math.max(known, settled)) all.add(died);
        all.sort(Comparator.comparingLong(Died::index));
        return all;
    }

    /** The late deaths that the older list did not have, as far as their causes are kept. */
    List<Died> lateAfter(DeathList older) {
        int count = (int) Math.min(lateCount() - older.lateCount(), late().size());
        return count <= 0 ? List.of() : late().subList(late().size() - count, late().size());
    }

    /** The events that bring a listener from the older list to this one, without the settlement. */
    List<ControlEvent> eventsAfter(DeathList older) {
        var events = new ArrayList<ControlEvent>();
        boolean restarts = older.last < earlier.last();
        if (restarts) events.add(earlier);
        List<Died> next = after(older.last);
        events.addAll(next);
        long heard = next.isEmpty()
                ? Math.max(older.last, earlier.last())
                : next.getLast().index();
        if (heard < last) events.add(new ControlEvent.HeardUpTo(last));
        if (restarts) return events;

        List<Died> late = lateAfter(older);
        for (Died died : late) if (!older.contains(died.process())) events.add(died);
        boolean causesAreLost = late.size() < lateCount() - older.lateCount();
        if (causesAreLost || timesForgotten() != older.timesForgotten()) events.add(summary());
        return events;
    }

    private TreePVector<Died> late() {
        return partial.orElse(Partial.FIRST).late();
    }

    /** The death of a process. If only its id is kept, the death is settled, and has a number and a cause that say no more than that. */
    Optional<Died> find(ProcessId process) {
        for (Died died : recent) if (died.process().equals(process)) return Optional.of(died);
        if (!earlier.processes().contains(process)) return Optional.empty();
        for (Died died : late()) if (died.process().equals(process)) return Optional.of(died);
        return Optional.of(new Died(settled, process, ControlEvent.Cause.LEFT, "it ended some time ago"));
    }

    /** Settles the deaths up to this one, and forgets the causes that nobody needs any more. */
    public DeathList settledUpTo(long index) {
        if (index <= settled) return this;
        int old = Math.min(countUpTo(index), recent.size() - KEPT);
        if (old <= 0) return new DeathList(earlier, recent, last, index, partial);
        return new DeathList(
                upTo(recent.get(old - 1).index()), recent.subList(old, recent.size()), last, index, partial);
    }

    DeathList with(Died died) {
        return new DeathList(earlier, recent.plus(died), died.index(), settled, partial);
    }

    /** The list without the deaths between its last one and this number. */
    DeathList skippingTo(long index) {
        if (hasGaps() && index <= last) return this;
        return new DeathList(
                earlier, recent, Math.max(last, index), settled, partial.or(() -> Optional.of(Partial.FIRST)));
    }

    /** Adds deaths that it does not contain, and whose numbers are not after its last. */
    DeathList withLate(List<Died> deaths) {
        Partial before = partial.orElse(Partial.FIRST);
        var kept = new ArrayList<Died>();
        int surplus = late().size() - KEPT;
        for (Died died : late()) if (surplus-- <= 0 || died.index() > settled) kept.add(died);
        kept.addAll(deaths);
        var more = new Partial(
                TreePVector.from(kept), before.lateCount + deaths.size(), before.timesForgotten, before.keptRanges);
        var ids = new EarlierDeaths(earlier.last(), earlier.processes().withAll(processes(deaths)));
        return new DeathList(ids, recent, last, settled, Optional.of(more));
    }

    /** Whether it has collected enough ids to forget them. Without gaps the ids form few ranges, and stay. */
    boolean isCrowded() {
        return hasGaps() && earlier.processes().ranges() > partial.orElseThrow().keptRanges + KEPT;
    }

    /**
     * Forgets the drivers and executors of settled deaths, but for the latest ones.
     *
     * @param latest the number of recent and of late deaths that stay even if they are settled
     * @param needed processes that stay dead
     */
    DeathList forgetting(int latest, Collection<ProcessId> needed) {
        int old = Math.max(0, Math.min(countUpTo(settled), recent.size() - latest));
        EarlierDeaths all = old == 0 ? earlier : upTo(recent.get(old - 1).index());
        var late = new ArrayList<Died>();
        int surplus = late().size() - latest;
        for (Died died : late()) if (surplus-- <= 0 || died.index() > settled) late.add(died);
        ProcessSet ids = all.processes()
                .onlyNodes()
                .withAll(processes(late))
                .withAll(needed.stream().filter(all.processes()::contains).toList());
        var fewer = new Partial(TreePVector.from(late), lateCount(), timesForgotten() + 1, ids.ranges());
        return new DeathList(
                new EarlierDeaths(all.last(), ids),
                recent.subList(old, recent.size()),
                last,
                settled,
                Optional.of(fewer));
    }

    /** All deaths, without their causes. */
    EarlierDeaths summary() {
        return upTo(last);
    }

    /** The deaths up to this one, without their causes. */
    EarlierDeaths upTo(long index) {
        return new EarlierDeaths(index, earlier.processes().withAll(processes(recent.subList(0, countUpTo(index)))));
    }

    private static List<ProcessId> processes(List<Died> deaths) {
        return deaths.stream().map(Died::process).toList();
    }
}
