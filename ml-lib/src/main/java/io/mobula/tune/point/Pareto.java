package io.mobula.tune.point;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Compares items that have several scores, of which higher ones are better. */
public final class Pareto {
    private Pareto() {}

    /** Returns the items that no other item dominates, in their order. */
    public static <T> List<T> front(List<T> items, Function<T, double[]> scores) {
        List<T> front = new ArrayList<>();
        for (T item : items) {
            double[] own = scores.apply(item);
            if (front.stream().anyMatch(other -> dominates(scores.apply(other), own))) continue;
            front.removeIf(other -> dominates(own, scores.apply(other)));
            front.add(item);
        }
        return front;
    }

    /** Whether the first scores are nowhere lower than the second, and somewhere higher. */
    private static boolean dominates(double[] first, double[] second) {
        boolean higher = false;
        for (int i = 0; i < first.length; i++) {
            if (first[i] < second[i]) return false;
            higher |= first[i] > second[i];
        }
        return higher;
    }
}
