package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.task.NumberBlocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the tasks of a shard by job, name and state, separately for each block of task numbers. A {@link PendingCensus}
 * reads these counters, and looks only at the tasks that it lists.
 *
 * <p>Cost: two increments for each change of state, and a few small objects for each block.
 */
@SuppressWarnings("EnumOrdinal") // an EnumMap would box each count
final class TaskCounters {
    /** The number of names that a block counts apart. The limit keeps the search at each submission short. */
    static final int MOST_NAMES = 4;

    private static final int STATES = OwnedTask.State.values().length;

    /** The counters for the tasks of one of the {@link NumberBlocks}. */
    static final class Block {
        final long firstNumber;
        final List<Counter> counters = new ArrayList<>(1);
        private int tasks;

        private Block(long firstNumber) {
            this.firstNumber = firstNumber;
        }

        private Counter counter(ProcessId job, String name, boolean isUnlisted) {
            for (int i = 0; i < counters.size(); i++) {
                Counter known = counters.get(i);
                if ((known.name == null || known.name.equals(name))
                        && known.isUnlisted == isUnlisted
                        && known.job.equals(job)) return known;
            }
            counters.add(new Counter(this, job, counters.size() < MOST_NAMES ? name : null, isUnlisted));
            return counters.getLast();
        }
    }

    static final class Counter {
        final ProcessId job;

        /** Null for the counter of all further names. */
        final @Nullable String name;

        final boolean isUnlisted;

        private final Block block;
        private final int[] byState = new int[STATES];

        private Counter(Block block, ProcessId job, @Nullable String name, boolean isUnlisted) {
            this.isUnlisted = isUnlisted;
            this.block = block;
            this.job = job;
            this.name = name;
        }

        int in(OwnedTask.State state) {
            return byState[state.ordinal()];
        }

        void moved(OwnedTask.State from, OwnedTask.State to) {
            byState[from.ordinal()]--;
            byState[to.ordinal()]++;
        }
    }

    private final Long2ObjectHashMap<Block> blocks = new Long2ObjectHashMap<>();

    /** The block of the latest task. It stays while it is empty, because the next task probably needs it. */
    private @Nullable Block latest;

    void add(OwnedTask task) {
        long first = task.number - task.number % NumberBlocks.LENGTH;
        Block block = latest;
        if (block == null || block.firstNumber != first) {
            if (block != null && block.tasks == 0) blocks.remove(block.firstNumber);
            block = blocks.get(first);
            if (block == null) {
                block = new Block(first);
                blocks.put(first, block);
            }
            latest = block;
        }
        Counter counter = block.counter(task.job, task.options.name(), task.options.isUnlisted());
        counter.byState[task.state.ordinal()]++;
        block.tasks++;
        task.counter = counter;
    }

    @SuppressWarnings("ReferenceEquality") // there is one object for each block
    void remove(OwnedTask task) {
        Counter counter = task.counter;
        if (counter == null) return;
        task.counter = null;
        counter.byState[task.state.ordinal()]--;
        if (--counter.block.tasks == 0 && counter.block != latest) blocks.remove(counter.block.firstNumber);
    }

    Collection<Block> blocks() {
        return blocks.values();
    }
}
