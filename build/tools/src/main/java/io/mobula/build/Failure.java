package io.mobula.build;

/** Ends a command with an exit code, and with a message unless the cause is already on the screen. */
final class Failure extends RuntimeException {
    private static final int FAILED = 1;
    private static final int WRONG_USE = 2;

    private final int exitCode;
    private final boolean isPrinted;

    Failure(String message) {
        this(message, FAILED, false);
    }

    private Failure(String message, int exitCode, boolean isPrinted) {
        super(message);
        this.exitCode = exitCode;
        this.isPrinted = isPrinted;
    }

    static Failure ofUsage(String message) {
        return new Failure(message, WRONG_USE, false);
    }

    /** A failure that a program has already explained in its own output. */
    static Failure printed(String what, int exitCode) {
        return new Failure(what + " has ended with the exit code " + exitCode, exitCode, true);
    }

    int exitCode() {
        return exitCode;
    }

    void print() {
        if (!isPrinted) System.err.println("mobula: " + getMessage());
    }
}
