package io.mobula.xgboost;

import io.mobula.api.error.CodedException;
import io.mobula.train.RestartAdvice;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Thrown when XGBoost cannot train or predict. In a training run it is the cause of the {@code TrainException}. */
public final class BoostingException extends CodedException implements RestartAdvice {
    private static final long serialVersionUID = 1L;
    /** XGBoost's errors have no codes. It derives {@code base_score} from the labels. */
    private static final Pattern BAD_LABELS = Pattern.compile("(?i)\\b(labels?|base_score) (must|contains)");

    /** The reason of the failure. The message ends with it. */
    public enum Code {
        /** The native library or OpenMP could not be loaded. Remedy: Install the package that the message names. */
        XGBOOST_NOT_LOADED,
        /**
         * A parameter is unknown or has a wrong value, XGBoost would ignore it, or several ranks cannot compute the
         * metric. Remedy: Correct it, or leave it out.
         */
        XGBOOST_BAD_PARAMETER,
        /**
         * No rank has rows, their features differ from each other or from the model's, XGBoost cannot read them, or
         * they give early stopping no metric. Remedy: Check how the data is read and divided.
         */
        XGBOOST_BAD_DATA,
        /**
         * The checkpoint has other features, another objective, another booster or too many rounds. Remedy: Use its
         * data and parameters, or another name for the run.
         */
        XGBOOST_OTHER_MODEL,
        /**
         * The ranks could not open or reach XGBoost's ports. Remedy: Open
         * <a href="{@docRoot}/../xgboost.html#ports-and-security">these ports</a> between the nodes.
         */
        XGBOOST_NOT_JOINED,
        /**
         * XGBoost reported another error, such as a label that the objective does not allow. Remedy: Read its message.
         */
        XGBOOST_FAILED,
        /**
         * The rows and their gradients need <a href="{@docRoot}/../xgboost.html#memory">more memory</a> than the
         * machine has, or XGBoost could not allocate it. Remedy: Add memory, spread more ranks over more nodes, or use
         * fewer rows, features or classes.
         */
        XGBOOST_TOO_LARGE
    }

    private final Code code;

    BoostingException(Code code, String message) {
        this(code, message, null);
    }

    BoostingException(Code code, String message, @Nullable Throwable cause) {
        super(code.name(), message, Map.of(), cause);
        this.code = code;
    }

    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }

    /** True for ports, for rows that could not be read, and for errors of XGBoost that are not about labels. */
    @Override
    public boolean restartMayHelp() {
        return switch (code) {
            case XGBOOST_NOT_LOADED, XGBOOST_BAD_PARAMETER, XGBOOST_OTHER_MODEL, XGBOOST_TOO_LARGE -> false;
            case XGBOOST_NOT_JOINED -> true;
            case XGBOOST_BAD_DATA, XGBOOST_FAILED ->
                getCause() != null
                        && !BAD_LABELS.matcher(String.valueOf(getMessage())).find();
        };
    }
}
