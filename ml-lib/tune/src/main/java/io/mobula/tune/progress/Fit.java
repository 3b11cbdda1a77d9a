package io.mobula.tune.progress;

import java.util.Arrays;

/**
 * The result of fitting a model to values by least squares.
 *
 * @param squaredErrors the sum over all values
 * @param freedom the number of values, less the number of fitted coefficients
 */
record Fit(double squaredErrors, int freedom) {
    static final Fit EMPTY = new Fit(0, 0);

    /** A corner with less weight has no values of its own. */
    private static final double MIN_WEIGHT = 1e-9;

    static Fit ofMean(double[] values) {
        double mean = Arrays.stream(values).average().orElseThrow();
        return new Fit(Arrays.stream(values).map(y -> (y - mean) * (y - mean)).sum(), values.length - 1);
    }

    /**
     * Fits a line of straight pieces with equal widths. Its coefficients are the heights of the corners.
     *
     * @param positions from 0 to 1
     */
    static Fit ofPieces(int pieces, double[] positions, double[] values) {
        // Each value touches two corners, so the normal equations have only three diagonals.
        double[] diagonal = new double[pieces + 2];
        double[] beside = new double[pieces + 1];
        double[] sums = new double[pieces + 2];
        for (int i = 0; i < values.length; i++) {
            int corner = (int) (positions[i] * pieces);
            double right = positions[i] * pieces - corner;
            double left = 1 - right;
            diagonal[corner] += left * left;
            diagonal[corner + 1] += right * right;
            beside[corner] += left * right;
            sums[corner] += left * values[i];
            sums[corner + 1] += right * values[i];
        }
        double errors = Arrays.stream(values).map(y -> y * y).sum();
        int freedom = values.length;
        for (int corner = 0; corner <= pieces; corner++) {
            if (diagonal[corner] < MIN_WEIGHT) continue;
            errors -= sums[corner] * sums[corner] / diagonal[corner];
            freedom--;
            double factor = beside[corner] / diagonal[corner];
            diagonal[corner + 1] -= factor * beside[corner];
            sums[corner + 1] -= factor * sums[corner];
        }
        return new Fit(Math.max(0, errors), freedom);
    }

    Fit plus(Fit other) {
        return new Fit(squaredErrors + other.squaredErrors, freedom + other.freedom);
    }

    double variance() {
        return squaredErrors / freedom;
    }
}
