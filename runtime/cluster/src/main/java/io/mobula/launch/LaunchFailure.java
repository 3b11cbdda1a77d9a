package io.mobula.launch;

/** A program cannot be started. The message gives the cause and the remedy. */
final class LaunchFailure extends Exception {
    LaunchFailure(String message) {
        super(message);
    }
}
