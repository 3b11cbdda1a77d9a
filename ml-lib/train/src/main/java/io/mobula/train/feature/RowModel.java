package io.mobula.train.feature;

import java.util.List;

/**
 * A model that scores rows by the names of their columns, such as XGBoost's {@code Predictor}. Pass it to
 * {@code DataTable.withPrediction}, which sends a copy to each task.
 *
 * <p>Thread safety: several threads may call it at once.
 */
public interface RowModel {
    /** The length of each prediction: 1, or the number of classes or targets. */
    int outputs();

    /** Returns the prediction for each map or record, in order. */
    float[][] predictAll(List<?> rows);
}
