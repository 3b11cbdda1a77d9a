package io.mobula.python.testing;

import io.mobula.python.worker.AskingProgram;
import io.mobula.python.worker.Asks;
import io.mobula.python.worker.Received;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JVM beside pytest. It has one kit at a time, and ends with its standard input. */
public final class KitMain implements Asks {
    private Asks kit = Asks.NONE;

    /** Python raises it as an {@code AssertionError}. Only exceptions pass through {@link Asks}. */
    @SuppressWarnings("serial") // only its name and message travel
    private static final class FailedCheck extends Exception {
        FailedCheck(AssertionError cause) {
            super(cause.getMessage(), cause);
        }
    }

    private KitMain() {}

    /** @param arguments the path of pytest's socket */
    public static void main(String[] arguments) throws IOException {
        // A question may wait for a task that never ends, so it must not keep the main thread from its input.
        Thread.ofPlatform().daemon().name("mobula-test-kit").start(() -> {
            try {
                AskingProgram.answer(Path.of(arguments[0]), new KitMain());
            } catch (IOException | InterruptedException interrupted) {
                // pytest has given up the question, and closes the input next.
            }
        });
        var _ = System.in.read();
        System.exit(0);
    }

    @Override
    public @Nullable Object answer(String kind, List<Received> values) throws Exception {
        if (kind.equals("open")) {
            kit = new KitAsks(Path.of(values.getFirst().as(String.class)));
            return null;
        }
        try {
            return kit.answer(kind, values);
        } catch (AssertionError failed) {
            throw new FailedCheck(failed);
        }
    }
}
