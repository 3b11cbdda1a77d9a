package io.mobula.report;

import java.util.ArrayList;
import java.util.List;

/** The load between two times, in milliseconds since 1970. Slices may overlap, and then add up. */
public record LoadSlice(long fromMillis, long toMillis, Load load) {
    private static final long MIN_GRID_MILLIS = 1_000;

    public LoadSlice shifted(long millis) {
        return new LoadSlice(fromMillis + millis, toMillis + millis, load);
    }

    /** The mean of all slices between two times. */
    public static LoadSlice mean(List<LoadSlice> slices, long fromMillis, long toMillis) {
        Load sum = Load.NONE;
        for (LoadSlice slice : slices) {
            long shared = Math.min(toMillis, slice.toMillis) - Math.max(fromMillis, slice.fromMillis);
            if (shared > 0) sum = sum.plus(slice.load, (double) shared / (toMillis - fromMillis));
        }
        return new LoadSlice(fromMillis, toMillis, sum);
    }

    /**
     * The same load between two times in at most {@code max} adjoining slices. Their borders are multiples of a power of
     * two seconds, so doing this again blurs nothing.
     */
    public static List<LoadSlice> onGrid(List<LoadSlice> slices, long fromMillis, long toMillis, int max) {
        long width = MIN_GRID_MILLIS;
        while ((toMillis - fromMillis) / width + 2 > max) width *= 2;
        var grid = new ArrayList<LoadSlice>();
        for (long at = fromMillis - Math.floorMod(fromMillis, width); at < toMillis; at += width)
            grid.add(mean(slices, Math.max(at, fromMillis), Math.min(at + width, toMillis)));
        return grid;
    }
}
