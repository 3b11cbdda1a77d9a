package io.mobula.train.feature;

import java.util.List;

/**
 * A model that scores rows by the names of their columns, such as XGBoost's {@code Predictor}. Pass it to
 * {@code DataTable.withPrediction}, which sends it to its tasks.
 *
 * <p>Thread safety: several threads may call it at once.
 */
public interface RowModel {
    /** The columns that a row must have. */
    List<String> columns();

    /** The length of each prediction: 1, or the number of classes or targets. */
    int outputs();

    /** Returns the prediction for each map or record, in order. */
    float[][] predictAll(List<?> rows);
}
