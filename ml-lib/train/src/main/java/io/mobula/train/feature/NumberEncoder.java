package io.mobula.train.feature;

import io.mobula.train.feature.EncoderException.Code;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a number as {@code (value - offset) / scale}.
 *
 * @param fill replaces a missing value before it is scaled; NaN unless the rule is {@code FILL}
 */
record NumberEncoder(String column, double offset, double scale, MissingRule missing, double fill)
        implements ColumnEncoder {
    NumberEncoder {
        if (!Double.isFinite(offset) || !Double.isFinite(scale) || scale <= 0)
            throw new IllegalArgumentException(
                    "the column " + Values.quote(column) + " has the offset " + offset + " and the scale " + scale);
    }

    @Override
    public List<FeatureEncoder.Feature> features() {
        return List.of(new FeatureEncoder.Feature(column, 0));
    }

    @Override
    public int encode(@Nullable Object value, float[] target, int index) {
        double number = Values.number(column, value);
        if (Double.isNaN(number)) {
            if (missing == MissingRule.REFUSE)
                throw Values.missing(column, "keepMissing(), missingAsMean() or missingAs(value)");
            number = fill;
        }
        target[index] = (float) ((number - offset) / scale);
        if (Float.isInfinite(target[index]))
            throw new EncoderException(
                    Code.ENCODER_BAD_VALUE,
                    Values.describe(column, number)
                            + ", which is too large for a float. Correct it, or scale the column");
        return index + 1;
    }
}
