package io.mobula.train.feature;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fitted encoding of one column. */
sealed interface ColumnEncoder permits NumberEncoder, CategoryEncoder {
    String column();

    /** The features that it writes, in their order. */
    List<FeatureEncoder.Feature> features();

    /** Writes the features of a value, and returns the index after the last one. */
    int encode(@Nullable Object value, float[] target, int index);
}
