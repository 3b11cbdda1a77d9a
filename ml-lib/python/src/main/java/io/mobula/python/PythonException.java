package io.mobula.python;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.ErrorTrace;
import io.mobula.api.spi.RetryAdvice;
import io.mobula.tune.setup.ForeignFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when Python code has failed or could not be started. {@link #code()} tells the cases apart. */
public final class PythonException extends CodedException implements RetryAdvice, ForeignFailure, ErrorTrace.Foreign {
    private static final long serialVersionUID = 1L;

    /** The reasons for a {@link PythonException}. */
    public enum Code {
        /**
         * The folder of a Python project does not exist, cannot be read, or is too large. Remedy: Fix the path, or name
         * the large files in {@code .mobulaignore}.
         */
        PYTHON_PROJECT_INVALID,
        /**
         * uv or the interpreter is missing, or the packages cannot be resolved or installed. Remedy: Read uv's reason
         * in the message.
         */
        PYTHON_ENVIRONMENT_FAILED,
        /** Python code has raised an exception. Remedy: Read the traceback in the message. */
        PYTHON_FAILED,
        /**
         * A <a href="{@docRoot}/../workflows.html#plain-code">workflow in Python</a> has asked for
         * another step when its function ran again in a new Python worker. Remedy: Use {@code w.now()} and
         * {@code w.random()}, sort sets, and read files and services inside tasks.
         */
        PYTHON_WORKFLOW_DIFFERS,
        /**
         * {@code module:name} names no function or class, or a lambda or a nested function. Or an actor lacks the
         * method that the other language has called. Remedy: Use one of the names in the message, or move the function
         * to the top level of a module.
         */
        PYTHON_TARGET_NOT_FOUND,
        /**
         * A value cannot pass between Java and Python, or does not fit the Java type. Remedy: Change the part that the
         * message names, or take a {@code PythonValue}.
         */
        PYTHON_VALUE_UNFIT,
        /**
         * The interpreter has not started, is older than 3.10, or a preloaded module has failed. Remedy: Read Python's
         * output in the message.
         */
        PYTHON_START_FAILED
    }

    private final Code code;
    private final String[] pythonTypes;
    private final String summary;

    private byte @Nullable [] pickle;

    /** For Mobula's own modules. */
    public PythonException(Code code, String message, @Nullable Throwable cause) {
        this(code, List.of(), message, "", cause);
    }

    /** For Mobula's own modules. */
    public PythonException(
            Code code, List<String> pythonTypes, String summary, String traceback, @Nullable Throwable cause) {
        super(code.name(), traceback.isEmpty() ? summary : summary + "\n" + traceback, Map.of(), cause);
        this.code = code;
        this.pythonTypes = pythonTypes.toArray(String[]::new);
        this.summary = summary;
    }

    /** The class of Python's exception and its bases, such as {@code KeyError} and {@code LookupError}. May be empty. */
    public List<String> pythonTypes() {
        return List.of(pythonTypes);
    }

    /** The message without the traceback, such as {@code KeyError: 'age'}. */
    public String summary() {
        return summary;
    }

    /** For Mobula's own modules: the exception that the task of a Python workflow has raised. */
    public Optional<byte[]> pickle() {
        return Optional.ofNullable(pickle);
    }

    /** For Mobula's own modules. */
    public void setPickle(byte[] raised) {
        pickle = raised;
    }

    @Override
    public boolean retryMayHelp() {
        return code != Code.PYTHON_TARGET_NOT_FOUND && code != Code.PYTHON_VALUE_UNFIT;
    }

    /** For Mobula's own modules. Leaves out the folders in the traceback, because each trial has its own. */
    @Override
    public String signature() {
        return String.valueOf(getMessage()).replaceAll("File \"[^\"\n]*/", "File \"");
    }

    /** For Mobula's own modules. */
    @Override
    public boolean isMistakeInCode() {
        return pythonTypes().contains("NameError") || pythonTypes().indexOf("AttributeError") == 0;
    }

    /** For Mobula's own modules. */
    @Override
    public ErrorTrace trace() {
        return ErrorTrace.of(
                summary, pythonTypes.length == 0 ? code.name() : pythonTypes[0], "", String.valueOf(getMessage()));
    }

    /** Begins with Python's exception if there is one, because tables show only the beginning. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message stays as it is
    public String toString() {
        return code == Code.PYTHON_FAILED ? String.valueOf(getMessage()) : super.toString();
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
