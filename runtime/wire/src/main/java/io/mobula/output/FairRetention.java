package io.mobula.output;

import io.mobula.api.spi.Project;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Chooses what a node deletes of ended jobs: always the oldest item of the project that keeps the most for its weight. Pure. */
public final class FairRetention {
    private static final class Share {
        final int weight;

        /** Places in the list of all items, the oldest last. */
        final ArrayDeque<Integer> places = new ArrayDeque<>();

        long size;

        Share(Project project) {
            weight = project.weight();
        }
    }

    private FairRetention() {}

    /** The items to delete, so that the sizes of the others add up to at most the limit. */
    public static <T> List<T> excess(
            List<T> newestFirst, Function<T, Project> projectOf, ToLongFunction<T> sizeOf, long limit) {
        long[] sizes = newestFirst.stream().mapToLong(sizeOf).toArray();
        var shares = new HashMap<Project, Share>();
        long total = 0;
        for (int place = 0; place < sizes.length; place++) {
            Share share = shares.computeIfAbsent(projectOf.apply(newestFirst.get(place)), Share::new);
            share.places.addLast(place);
            share.size += sizes[place];
            total += sizes[place];
        }
        var largestFirst =
                new PriorityQueue<>(Comparator.<Share>comparingDouble(share -> (double) share.size / share.weight)
                        .thenComparingInt(share -> share.places.getLast())
                        .reversed());
        largestFirst.addAll(shares.values());
        var excess = new ArrayList<T>();
        while (total > limit && !largestFirst.isEmpty()) {
            Share share = largestFirst.remove();
            int oldest = share.places.removeLast();
            excess.add(newestFirst.get(oldest));
            share.size -= sizes[oldest];
            total -= sizes[oldest];
            if (!share.places.isEmpty()) largestFirst.add(share);
        }
        return excess;
    }
}
