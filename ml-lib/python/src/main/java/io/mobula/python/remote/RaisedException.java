package io.mobula.python.remote;

import io.mobula.python.protocol.Message;

/** Carries the exception of a remote function to the Python code that gets its result. */
public class RaisedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final byte[] pickle;

    RaisedException(String summary, byte[] pickle) {
        super(summary, null, false, false);
        this.pickle = pickle;
    }

    public static RaisedException of(Message.Raised raised) {
        return raised.isRetried()
                ? new Retryable(raised.summary(), raised.pickle())
                : new RaisedException(raised.summary(), raised.pickle());
    }

    public byte[] pickle() {
        return pickle;
    }

    /** One that the option {@code retry_exceptions} names. */
    static final class Retryable extends RaisedException {
        private static final long serialVersionUID = 1L;

        Retryable(String summary, byte[] pickle) {
            super(summary, pickle);
        }
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the summary begins with the Python class
    public String toString() {
        return String.valueOf(getMessage());
    }
}
