package io.mobula.python;

import io.mobula.api.error.CodedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Thrown when Python code has failed or could not be started. {@link #code()} tells the cases apart. */
public final class PythonException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The reasons for a {@link PythonException}. */
    public enum Code {
        /** The folder of a project does not exist, cannot be read, or is too large. */
        PYTHON_PROJECT_INVALID,
        /** uv or the interpreter is missing, or the packages cannot be resolved or installed. */
        PYTHON_ENVIRONMENT_FAILED,
        /** The code has raised an exception. The message has its traceback. */
        PYTHON_FAILED
    }

    private final Code code;

    /** For Mobula's own modules. */
    public PythonException(Code code, String message, @Nullable Throwable cause) {
        super(code.name(), message, Map.of(), cause);
        this.code = code;
    }

    /** The reason of this exception. */
    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }
}
