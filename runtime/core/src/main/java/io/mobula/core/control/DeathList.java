package io.mobula.core.control;

import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.id.ProcessId;
import java.util.AbstractList;
import java.util.List;
import org.pcollections.TreePVector;

/**
 * All deaths of the cluster: the recent ones with their causes, and of the earlier ones only who is dead (CTL-17).
 *
 * @param recent the deaths after {@code earlier}, in order
 * @param settled number of the last settled death, 0 if there is none; all earlier ones are settled too
 */
public record DeathList(EarlierDeaths earlier, TreePVector<Died> recent, long settled) {
    /** Number of latest deaths that are kept even if they are settled, so that a process that was declared dead can still learn why. */
    public static final int KEPT = 256;

    public static final DeathList EMPTY = new DeathList(EarlierDeaths.NONE, TreePVector.empty(), 0);

    /** Number of the last death; 0 if there was none. */
    public long last() {
        return earlier.last() + recent.size();
    }

    public boolean contains(ProcessId process) {
        if (earlier.processes().contains(process)) return true;
        for (Died died : recent) if (died.process().equals(process)) return true;
        return false;
    }

    /** The recent deaths after number {@code known}. */
    public List<Died> after(long known) {
        if (known >= last()) return List.of();
        int from = (int) Math.max(0, known - earlier.last());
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

    /** Settles the deaths up to this one, and forgets the causes that nobody needs any more. */
    public DeathList settledUpTo(long index) {
        if (index <= settled) return this;
        long forgotten = Math.min(index, last() - KEPT);
        if (forgotten <= earlier.last()) return new DeathList(earlier, recent, index);
        return new DeathList(upTo(forgotten), recent.subList((int) (forgotten - earlier.last()), recent.size()), index);
    }

    DeathList with(Died died) {
        return new DeathList(earlier, recent.plus(died), settled);
    }

    /** All deaths, without their causes. */
    EarlierDeaths summary() {
        return upTo(last());
    }

    /** The deaths up to this one, without their causes. */
    EarlierDeaths upTo(long index) {
        List<ProcessId> more =
                recent.stream().limit(index - earlier.last()).map(Died::process).toList();
        return new EarlierDeaths(index, earlier.processes().withAll(more));
    }
}
