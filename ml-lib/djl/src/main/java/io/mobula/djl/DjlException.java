package io.mobula.djl;

import io.mobula.api.error.CodedException;
import io.mobula.train.RestartAdvice;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A model cannot be built, trained or restored. The message names the cause and the remedy. */
public final class DjlException extends CodedException implements RestartAdvice {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. Each kind has its own remedy. */
    public enum Code {
        /**
         * The PyTorch engine is not on the class path, or its native library cannot be loaded. Remedy: Add the
         * <a href="{@docRoot}/../train.html#dependencies">three dependencies</a>, for the platform of the nodes.
         */
        ENGINE_MISSING,
        /**
         * A parameter is not {@code float32}, all are frozen, the file cannot be loaded, training changes the buffers
         * of a TorchScript file, or the optimizer's state cannot be saved. Remedy: Change the part that the message
         * names.
         */
        MODEL_UNSUPPORTED,
        /**
         * The model needs more memory than the rank or its machine has, or PyTorch could not allocate an array.
         * Remedy: Add memory, freeze parameters, or use a smaller model or batch.
         */
        MODEL_TOO_LARGE,
        /**
         * The ranks have different parameters or optimizers, or have frozen different parameters. Remedy: Build and
         * freeze the model in the same way on all ranks.
         */
        MODELS_DIFFER,
        /**
         * The checkpoint has other parameters or another optimizer. Remedy: Use the parameters and the optimizer that
         * wrote it, or rename the run.
         */
        OTHER_CHECKPOINT,
        /** PyTorch refused a batch in the model or the loss. Remedy: Check the shapes and types of its arrays. */
        BATCH_REFUSED,
        /** No rank had an example in {@code train} or {@code evaluate}. Remedy: Check the data. */
        NO_DATA,
        /**
         * The loss is infinite or not a number, and no update was made with it. Or {@code state()} has found a
         * parameter that is NaN. Remedy: Lower the learning rate, and check the data.
         */
        DIVERGED
    }

    private final Code code;

    DjlException(Code code, String message) {
        this(code, message, null);
    }

    DjlException(Code code, String message, @Nullable Throwable cause) {
        super("DJL_" + code, message, Map.of(), cause);
        this.code = code;
    }

    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return "DJL_" + code;
    }

    /** Only a training that has diverged may take another course, with other random numbers. */
    @Override
    public boolean restartMayHelp() {
        return code == Code.DIVERGED;
    }
}
