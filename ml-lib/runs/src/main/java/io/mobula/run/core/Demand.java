package io.mobula.run.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The resources that a step needs. Steps with equal demands wait in one queue.
 *
 * @param priority steps with a higher one start first
 */
public record Demand(Map<String, Double> amounts, int priority) {
    /** Rounding errors of sums below this are ignored. */
    private static final double TOLERANCE = 1e-6;

    /** The resources of which too little is free. */
    List<String> lacking(Map<String, Double> free) {
        var names = new ArrayList<String>(0);
        amounts.forEach((name, amount) -> {
            if (exceeds(amount, free.getOrDefault(name, 0.0))) names.add(name);
        });
        return names;
    }

    boolean fits(Map<String, Double> free) {
        return fits(free, Map.of());
    }

    boolean fits(Map<String, Double> capacity, Map<String, Double> used) {
        for (Map.Entry<String, Double> amount : amounts.entrySet()) {
            double free = capacity.getOrDefault(amount.getKey(), 0.0) - used.getOrDefault(amount.getKey(), 0.0);
            if (exceeds(amount.getValue(), free)) return false;
        }
        return true;
    }

    private static boolean exceeds(double amount, double free) {
        return amount > 0 && amount > free + TOLERANCE;
    }
}
