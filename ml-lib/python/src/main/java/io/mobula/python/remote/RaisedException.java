package io.mobula.python.remote;

/** Carries the exception of a remote function to the Python code that gets its result. */
class RaisedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final byte[] pickle;

    RaisedException(String summary, byte[] pickle) {
        super(summary, null, false, false);
        this.pickle = pickle;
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
