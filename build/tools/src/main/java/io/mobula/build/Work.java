package io.mobula.build;

import java.io.IOException;
import java.io.UncheckedIOException;

/** A piece of a command that fails by throwing. */
interface Work {
    void run() throws IOException;

    /** Runs the work. Prints its failure instead of throwing it. */
    default boolean succeeds() {
        try {
            run();
            return true;
        } catch (Failure failure) {
            failure.print();
        } catch (IOException | UncheckedIOException failed) {
            System.err.println("mobula: " + failed);
        }
        return false;
    }
}
