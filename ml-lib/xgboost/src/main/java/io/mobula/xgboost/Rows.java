package io.mobula.xgboost;

import io.mobula.train.feature.EncodedData;
import java.io.IOException;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;

/**
 * The rows that one worker or trial trains or validates on. {@link Table} holds dense rows. Write a lambda for anything
 * else that XGBoost reads, such as sparse rows, weights or groups for ranking:
 *
 * {@snippet :
 * Rows part = () -> new DMatrix("/data/part-" + worker.rank() + ".txt?format=libsvm");
 * }
 */
@FunctionalInterface
public interface Rows {
    /** Creates a new matrix with its labels. The caller owns it and frees it. */
    DMatrix toMatrix() throws XGBoostError, IOException;

    /** Copies encoded rows, with the names of their features and their categories. */
    static Rows of(EncodedData data) {
        return NamedRows.of(data.share(0, 1), data.encoder());
    }
}
