package io.mobula.python.remote;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.python.protocol.Message;
import org.jspecify.annotations.Nullable;

/** Carries the exception of a remote function to the Python code that gets its result. */
public class RaisedException extends RuntimeException implements ErrorTrace.Foreign {
    private static final long serialVersionUID = 1L;

    private final byte[] pickle;

    /** Only the worker's executor needs it. Callers find the traceback in the pickle. */
    private final transient @Nullable ErrorTrace trace;

    RaisedException(Message.Raised raised) {
        super(raised.summary(), null, false, false);
        this.pickle = raised.pickle();
        this.trace = ErrorTrace.of(raised.summary(), raised.type(), raised.place(), raised.traceback());
    }

    public static RaisedException of(Message.Raised raised) {
        return raised.isRetried() ? new Retryable(raised) : new RaisedException(raised);
    }

    @Override
    public ErrorTrace trace() {
        return trace != null ? trace : ErrorTrace.of(toString(), "", "", "");
    }

    public byte[] pickle() {
        return pickle;
    }

    /** One that the option {@code retry_exceptions} names. */
    static final class Retryable extends RaisedException {
        private static final long serialVersionUID = 1L;

        Retryable(Message.Raised raised) {
            super(raised);
        }
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the summary begins with the Python class
    public String toString() {
        return String.valueOf(getMessage());
    }
}
