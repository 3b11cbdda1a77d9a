package io.mobula.train.feature;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * Says how some columns become features. A value is <i>missing</i> if it is null or NaN. Missing values and unknown
 * categories are refused, unless an option allows them.
 *
 * <p>Immutable: each option method returns a new object.
 */
public sealed interface Features {
    /** One feature for each column, with its value. A boolean is 0 or 1. */
    static Numbers numbers(String... columns) {
        return new Numbers(List.of(columns), Numbers.Scaling.NONE, MissingRule.REFUSE, OptionalDouble.empty());
    }

    /**
     * One feature for each column: the index of its value among the sorted categories. XGBoost treats it as a category,
     * and a network can look it up in an embedding.
     */
    static Categories categories(String... columns) {
        return new Categories(List.of(columns), false, MissingRule.REFUSE, false, OptionalInt.empty());
    }

    /** One feature for each category of each column, named as in {@code origin=SFO}. It is 1 for the row's category, else 0. */
    static Categories oneHot(String... columns) {
        return new Categories(List.of(columns), true, MissingRule.REFUSE, false, OptionalInt.empty());
    }

    List<String> columns();

    /** Columns of numbers or booleans. Means and bounds are those of the values that are not missing. */
    final class Numbers implements Features {
        enum Scaling {
            NONE,
            STANDARD,
            MIN_MAX
        }

        private final List<String> columns;
        final Scaling scaling;
        final MissingRule missing;
        /** Replaces a missing value. If it is empty and the rule is {@code FILL}, the mean does. */
        final OptionalDouble fill;

        private Numbers(List<String> columns, Scaling scaling, MissingRule missing, OptionalDouble fill) {
            this.columns = columns;
            this.scaling = scaling;
            this.missing = missing;
            this.fill = fill;
        }

        /** Subtracts the mean, and divides by the standard deviation. */
        public Numbers standardized() {
            return new Numbers(columns, Scaling.STANDARD, missing, fill);
        }

        /** Scales the fitted values to the range from 0 to 1. Later values may lie outside of it. */
        public Numbers minMaxScaled() {
            return new Numbers(columns, Scaling.MIN_MAX, missing, fill);
        }

        /** Encodes a missing value as NaN, which XGBoost understands and a network does not. */
        public Numbers keepMissing() {
            return new Numbers(columns, scaling, MissingRule.KEEP, OptionalDouble.empty());
        }

        /** Replaces a missing value with the column's mean. */
        public Numbers missingAsMean() {
            return new Numbers(columns, scaling, MissingRule.FILL, OptionalDouble.empty());
        }

        /** Replaces a missing value with this one, which is then scaled like any other. */
        public Numbers missingAs(double value) {
            if (!Double.isFinite(value))
                throw new IllegalArgumentException("missingAs(" + value + "): it must be finite, or use keepMissing()");
            return new Numbers(columns, scaling, MissingRule.FILL, OptionalDouble.of(value));
        }

        boolean needsSummary() {
            return scaling != Scaling.NONE || (missing == MissingRule.FILL && fill.isEmpty());
        }

        @Override
        public List<String> columns() {
            return columns;
        }
    }

    /** Columns of text, whole numbers, booleans, dates or enums. */
    final class Categories implements Features {
        private final List<String> columns;
        final boolean isOneHot;
        final MissingRule missing;
        final boolean allowsUnknown;
        final OptionalInt kept;

        private Categories(
                List<String> columns, boolean isOneHot, MissingRule missing, boolean allowsUnknown, OptionalInt kept) {
            this.columns = columns;
            this.isOneHot = isOneHot;
            this.missing = missing;
            this.allowsUnknown = allowsUnknown;
            this.kept = kept;
        }

        /** Encodes a missing value as NaN, or as zeros in one-hot features. */
        public Categories keepMissing() {
            return new Categories(columns, isOneHot, MissingRule.KEEP, allowsUnknown, kept);
        }

        /** Replaces a missing value with the column's most frequent category; of several, with the first. */
        public Categories missingAsMostFrequent() {
            return new Categories(columns, isOneHot, MissingRule.FILL, allowsUnknown, kept);
        }

        /**
         * Encodes a category that the encoder was not fitted with as {@link #keepMissing} would, or as the most frequent
         * one after {@link #missingAsMostFrequent}.
         */
        public Categories unknownAsMissing() {
            return new Categories(columns, isOneHot, missing, true, kept);
        }

        /**
         * Keeps only this many of the most frequent categories of each column, and implies {@link #unknownAsMissing} for
         * the rest. Default: all, and a column with more than 10,000 is refused.
         */
        public Categories mostFrequent(int count) {
            // Above this bound, a float cannot hold every index.
            if (count < 1 || count > 1 << 24)
                throw new IllegalArgumentException("mostFrequent(" + count + "): it must be from 1 to " + (1 << 24));
            return new Categories(columns, isOneHot, missing, true, OptionalInt.of(count));
        }

        @Override
        public List<String> columns() {
            return columns;
        }
    }
}
