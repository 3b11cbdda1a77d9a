package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.owner.TaskCounters.Block;
import io.mobula.core.owner.TaskCounters.Counter;
import io.mobula.core.task.NumberBlocks;
import io.mobula.core.task.NumberTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts and lists the tasks that wait at their owner, which no host knows yet. One census is passed from shard to
 * shard.
 *
 * <p>Cost: one look at each block of {@value NumberBlocks#LENGTH} tasks, and at the blocks of the listed tasks. Only if a
 * block has more than {@value TaskCounters#MOST_NAMES} names may each of its tasks need a look.
 */
public final class PendingCensus {
    /** The number of groups that are counted apart. Tasks of further groups are counted as {@link #OTHERS}. */
    public static final int MOST_GROUPS = 1_000;

    public static final String OTHERS = "(others)";

    public enum Phase {
        /** An argument has not been computed yet. */
        BLOCKED(OwnedTask.State.WAITING),
        /** No host has accepted the task yet. */
        QUEUED(OwnedTask.State.QUEUED),
        /** Waits for the delay before a retry. */
        DELAYED(OwnedTask.State.DELAYED);

        private static final Phase[] ALL = values();

        private final OwnedTask.State state;

        Phase(OwnedTask.State state) {
            this.state = state;
        }
    }

    public record Group(ProcessId job, String name, Phase phase) {}

    public record Seen(long number, TaskId id, Group group, int attempt) {}

    /**
     * Selects the tasks to count, and those among them to list.
     *
     * @param byName whether {@code wanted} looks at the name
     * @param after only tasks with a higher number are listed
     * @param most the largest number of tasks to list
     */
    public record Question(Predicate<Group> wanted, boolean byName, long after, int most, boolean skipsUnlisted) {

        public Question(Predicate<Group> wanted, boolean byName, long after, int most) {
            this(wanted, byName, after, most, false);
        }
    }

    private static final class Total {
        long count;
    }

    private final Question question;
    private final Map<Group, Total> totals = new LinkedHashMap<>();
    private final List<Seen> seen = new ArrayList<>();

    /** The group that was counted last, and its total; that is null if the group is not wanted. */
    private @Nullable Group group;

    private @Nullable Total total;

    public PendingCensus(Question question) {
        this.question = question;
    }

    void add(TaskCounters counters, NumberTable<OwnedTask> tasks) {
        long[] toList = new long[counters.blocks().size()];
        int found = 0;
        for (Block block : counters.blocks())
            if (count(block, tasks) && block.firstNumber + NumberBlocks.LENGTH > question.after)
                toList[found++] = block.firstNumber;
        Arrays.sort(toList, 0, found);
        int end = seen.size() + question.most;
        for (int i = 0; i < found && seen.size() < end; i++) list(toList[i], tasks);
    }

    /** Returns whether the block has a wanted task. */
    private boolean count(Block block, NumberTable<OwnedTask> tasks) {
        boolean any = false;
        for (int i = 0; i < block.counters.size(); i++) {
            Counter counter = block.counters.get(i);
            if (counter.isUnlisted && question.skipsUnlisted) continue;
            if (counter.name == null && (question.byName || totals.size() < MOST_GROUPS)) {
                any |= countEach(block, counter, tasks);
                continue;
            }
            for (Phase phase : Phase.ALL) {
                int count = counter.in(phase.state);
                if (count > 0) any |= count(counter.job, counter.name == null ? OTHERS : counter.name, phase, count);
            }
        }
        return any;
    }

    @SuppressWarnings("ReferenceEquality") // a task refers to its own counter
    private boolean countEach(Block block, Counter counter, NumberTable<OwnedTask> tasks) {
        boolean any = false;
        for (int i = 0; i < NumberBlocks.LENGTH; i++) {
            OwnedTask task = tasks.get(block.firstNumber + i);
            Phase phase = task == null || task.counter != counter ? null : phase(task);
            if (phase != null) any |= count(task.job, task.options.name(), phase, 1);
        }
        return any;
    }

    /** Returns whether these tasks are wanted. */
    private boolean count(ProcessId job, String name, Phase phase, int count) {
        if (group == null || group.phase != phase || !group.name.equals(name) || !group.job.equals(job)) {
            group = new Group(job, name, phase);
            total = question.wanted.test(group) ? total(group) : null;
        }
        if (total != null) total.count += count;
        return total != null;
    }

    private Total total(Group wanted) {
        boolean apart = totals.size() < MOST_GROUPS || totals.containsKey(wanted);
        return totals.computeIfAbsent(apart ? wanted : new Group(wanted.job, OTHERS, wanted.phase), _ -> new Total());
    }

    private void list(long firstNumber, NumberTable<OwnedTask> tasks) {
        for (long number = firstNumber; number < firstNumber + NumberBlocks.LENGTH; number++) {
            OwnedTask task = number > question.after ? tasks.get(number) : null;
            Phase phase = task == null ? null : phase(task);
            if (phase == null || (question.skipsUnlisted && task.options.isUnlisted())) continue;
            var own = new Group(task.job, task.options.name(), phase);
            if (question.wanted.test(own)) seen.add(new Seen(number, task.id, own, task.attempt));
        }
    }

    private static @Nullable Phase phase(OwnedTask task) {
        for (Phase phase : Phase.ALL) if (phase.state == task.state) return phase;
        return null;
    }

    /** The number of wanted tasks in each group, listed or not. */
    public Map<Group, Long> counts() {
        var counts = new LinkedHashMap<Group, Long>();
        totals.forEach((each, its) -> counts.put(each, its.count));
        return counts;
    }

    /** The listed tasks, by their numbers. */
    public List<Seen> seen() {
        return seen.stream()
                .sorted(Comparator.comparingLong(Seen::number))
                .limit(question.most)
                .toList();
    }
}
