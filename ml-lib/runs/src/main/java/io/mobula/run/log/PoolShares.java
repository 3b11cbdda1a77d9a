package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The stored state of a pool that several programs may use.
 *
 *
 * @param queue the programs that want to start steps. The first one has the turn: only it may give out slots
 * @param slots the number of slots that each program holds. That of the program with the turn may be outdated
 * @param priorities the priority of the next step of each program in the queue, unless it is 0
 * @param size the limits that the program with the turn has used last, for people only
 * @param limits for each program that holds slots, the smallest size that its holders give to the pool
 */
@StoredRecord(23)
public record PoolShares(
        @Field(1) List<String> queue,
        @Field(2) Map<String, Integer> slots,
        @Field(3) Map<String, Integer> priorities,
        @Field(4) Optional<Size> size,
        @Field(5) Map<String, Integer> limits) {
    public static final PoolShares UNUSED = new PoolShares(List.of(), Map.of(), Map.of(), Optional.empty(), Map.of());

    /**
     * The limits of a pool.
     *
     * @param interval the least time between two starts
     */
    public record Size(@Field(1) int slots, @Field(2) Duration interval) {
        /** The text for plans. */
        public String toWords() {
            if (interval.isZero()) return slots + (slots == 1 ? " slot" : " slots");
            return "a start every " + interval.toString().substring(2).toLowerCase(Locale.ROOT);
        }
    }

    public PoolShares {
        if (queue.isEmpty() && slots.isEmpty()) size = Optional.empty();
        limits = new TreeMap<>(limits);
        limits.keySet().retainAll(slots.keySet());
    }

    public static Header<PoolShares> of(RecordJournal journal, String pool) {
        return journal.header(Streams.POOL.of(pool), PoolShares.class);
    }

    public Set<String> programs() {
        var all = new LinkedHashSet<>(queue);
        all.addAll(slots.keySet());
        return all;
    }

    public boolean hasTurn(String program) {
        return queue.indexOf(program) == 0;
    }

    public int slotsOfOthers(String program) {
        return slots.values().stream().mapToInt(Integer::intValue).sum() - slots.getOrDefault(program, 0);
    }

    /** The highest priority with which another program waits; empty if none does. */
    public OptionalInt priorityOfOthers(String program) {
        return queue.stream()
                .filter(other -> !other.equals(program))
                .mapToInt(this::priority)
                .max();
    }

    public PoolShares withSlots(String program, int count) {
        return new PoolShares(queue, with(slots, program, count), priorities, size, limits);
    }

    /** The smallest size that the holders of other programs give to the pool; empty if none is known. */
    public OptionalInt limitOfOthers(String program) {
        return limits.entrySet().stream()
                .filter(limit -> !limit.getKey().equals(program))
                .mapToInt(Map.Entry::getValue)
                .min();
    }

    public PoolShares withLimit(String program, int limit) {
        return new PoolShares(queue, slots, priorities, size, with(limits, program, limit));
    }

    public PoolShares withSize(Size latest) {
        return new PoolShares(queue, slots, priorities, Optional.of(latest), limits);
    }

    /** Adds the program at the end of the queue, unless it has a place. */
    public PoolShares enqueued(String program, int priority) {
        return new PoolShares(
                Stream.concat(queue.stream(), Stream.of(program)).distinct().toList(),
                slots,
                with(priorities, program, priority),
                size,
                limits);
    }

    public PoolShares dequeued(String program) {
        return new PoolShares(
                queue.stream().filter(other -> !other.equals(program)).toList(),
                slots,
                with(priorities, program, 0),
                size,
                limits);
    }

    /** Moves higher priorities to the front. This passes the turn, so only the program that had it may write the result. */
    public PoolShares byPriority() {
        return new PoolShares(
                queue.stream()
                        .sorted(Comparator.comparingInt(program -> -priority(program)))
                        .toList(),
                slots,
                priorities,
                size,
                limits);
    }

    private int priority(String program) {
        return priorities.getOrDefault(program, 0);
    }

    private static Map<String, Integer> with(Map<String, Integer> numbers, String program, int number) {
        var next = new TreeMap<>(numbers);
        if (number == 0) next.remove(program);
        else next.put(program, number);
        return next;
    }
}
