package io.mobula.run.progress;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values of one metric, in the order of their steps. Steps may be missing. */
public final class Series {
    private long[] steps = new long[2];
    private double[] values = new double[2];
    private int size;

    /** Adds a point, and removes those of the same and later steps. NaN and infinite values are left out. */
    public void add(long step, double value) {
        removeAfter(step - 1);
        if (!Double.isFinite(value)) return;
        if (size == steps.length) {
            steps = Arrays.copyOf(steps, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        steps[size] = step;
        values[size++] = value;
    }

    public void addAll(Series later) {
        for (int i = 0; i < later.size; i++) add(later.steps[i], later.values[i]);
    }

    public void removeAfter(long step) {
        while (size > 0 && steps[size - 1] > step) size--;
    }

    public int size() {
        return size;
    }

    /** The value of the last point up to this step, or else of the first point. There must be a point. */
    public double valueAt(long step) {
        int found = Arrays.binarySearch(steps, 0, size, step);
        return values[found >= 0 ? found : Math.max(0, -found - 2)];
    }

    public long[] steps() {
        return Arrays.copyOf(steps, size);
    }

    public double[] values() {
        return Arrays.copyOf(values, size);
    }

    /**
     * Returns a copy with at most this many points, which must be 4 or more. It has the first and the last point, and
     * the lowest and the highest one of each range of steps, so a spike stays visible.
     */
    public Series thinned(int most) {
        var thin = new Series();
        if (size <= most) {
            thin.addAll(this);
            return thin;
        }
        long width = Math.ceilDiv(steps[size - 1] - steps[0], (most - 2) / 2);
        thin.add(steps[0], values[0]);
        for (int next = 1; next < size - 1; ) {
            long range = (steps[next] - steps[0]) / width;
            int lowest = next;
            int highest = next;
            for (; next < size - 1 && (steps[next] - steps[0]) / width == range; next++) {
                if (values[next] < values[lowest]) lowest = next;
                if (values[next] > values[highest]) highest = next;
            }
            thin.add(steps[Math.min(lowest, highest)], values[Math.min(lowest, highest)]);
            thin.add(steps[Math.max(lowest, highest)], values[Math.max(lowest, highest)]);
        }
        thin.add(steps[size - 1], values[size - 1]);
        return thin;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Series series
                && Arrays.equals(steps(), series.steps())
                && Arrays.equals(values(), series.values());
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(steps()) + Arrays.hashCode(values());
    }
}
