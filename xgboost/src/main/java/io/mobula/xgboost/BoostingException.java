package io.mobula.xgboost;

import org.jspecify.annotations.Nullable;

/** Thrown when XGBoost cannot train or predict. In a training run it is the cause of the {@code TrainException}. */
public final class BoostingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason of the failure. The message ends with it. */
    public enum Code {
        /** The native library, or the OpenMP library that it needs, could not be loaded. */
        XGBOOST_NOT_LOADED,
        /** A parameter is unknown or has a wrong value. */
        XGBOOST_BAD_PARAMETER,
        /** There are no rows, or the numbers of features differ. */
        XGBOOST_BAD_DATA,
        /** The checkpoint is not a model with these features, this objective and this booster. */
        XGBOOST_OTHER_MODEL,
        /** The ranks could not open or reach XGBoost's ports. */
        XGBOOST_NOT_JOINED,
        /** XGBoost reported another error, such as a label that the objective does not allow. */
        XGBOOST_FAILED
    }

    private final Code code;

    BoostingException(Code code, String message) {
        this(code, message, null);
    }

    BoostingException(Code code, String message, @Nullable Throwable cause) {
        super(message + " [" + code + "]", cause);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
