package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import java.io.IOException;

/** The shortest program: runs one task, prints a line, and waits for the end of its standard input. */
final class FirstResult {
    static final String DONE_LINE = "first result";

    private FirstResult() {}

    /** For classes that name the runtime, which jobs cannot load. */
    static Task<Integer> task() {
        return () -> 1;
    }

    public static void main(String[] arguments) throws IOException {
        try (Mobula mobula = Mobula.connect()) {
            int one = mobula.submit(task()).get();
            if (one != 1) throw new IllegalStateException("The task returned " + one);
            System.out.println(DONE_LINE);
            System.in.readAllBytes();
        }
    }
}
