package io.mobula.run.exec;

import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StepHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives the items of a map the numbers that they had in an earlier execution. A list that was made from a set has another
 * order in each JVM.
 */
final class ItemOrder {
    /** The digests of this many items share an entry, which must fit into a record of the journal. */
    private static final int ITEMS_PER_ENTRY = 10_000;

    private ItemOrder() {}

    /**
     * For each number of an item, its position in the present list. Items that were not recorded get the free numbers.
     *
     * @param digests identifies each item, in the order of the present list
     */
    static int[] of(Scope map, long[] digests) {
        List<Long> recorded = recorded(map);
        int[] positions = assign(digests, recorded);
        List<Long> now =
                Arrays.stream(positions).mapToObj(position -> digests[position]).toList();
        if (!now.equals(recorded) && now.size() > 1 && !map.cancellation.isCancelled()) record(map, now);
        return positions;
    }

    private static int[] assign(long[] digests, List<Long> recorded) {
        if (recorded.isEmpty()) return IntStream.range(0, digests.length).toArray();
        var numbers = new HashMap<Long, Deque<Integer>>();
        for (int number = 0; number < Math.min(recorded.size(), digests.length); number++)
            numbers.computeIfAbsent(recorded.get(number), _ -> new ArrayDeque<>(1))
                    .add(number);
        var positions = new int[digests.length];
        Arrays.fill(positions, -1);
        var unknown = new ArrayDeque<Integer>();
        for (int position = 0; position < digests.length; position++) {
            Deque<Integer> free = numbers.get(digests[position]);
            if (free == null || free.isEmpty()) unknown.add(position);
            else positions[free.remove()] = position;
        }
        for (int number = 0; number < positions.length; number++)
            if (positions[number] < 0) positions[number] = unknown.remove();
        return positions;
    }

    /** Empty if a retry repeats the map, or no order is recorded. */
    private static List<Long> recorded(Scope map) {
        var digests = new ArrayList<Long>();
        for (int first = 0; first == digests.size(); first += ITEMS_PER_ENTRY)
            map.run
                    .history
                    .take(entry(map, first))
                    .map(StepHistory::began)
                    .filter(began -> map.isCurrent(began.generation()))
                    .ifPresent(began -> digests.addAll(
                            StepArguments.parseDigests(began.step().detail())));
        return digests;
    }

    private static void record(Scope map, List<Long> digests) {
        for (int first = 0; first < digests.size(); first += ITEMS_PER_ENTRY) {
            List<Long> part = digests.subList(first, Math.min(digests.size(), first + ITEMS_PER_ENTRY));
            LocalSteps.remember(map, entry(map, first), StepArguments.toText(part));
        }
    }

    private static String entry(Scope map, int firstItem) {
        return map.path() + "!items-" + firstItem;
    }
}
