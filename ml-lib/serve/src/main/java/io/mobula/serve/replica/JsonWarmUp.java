package io.mobula.serve.replica;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Has the JVM load and compile Jackson's code while the first replica of a process loads its model. That would otherwise delay the first answers. */
public final class JsonWarmUp {
    /** The JVM compiles a method after 256 calls. */
    private static final int ROUNDS = 300;

    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private record Sample(String text, int number, List<Double> numbers) {}

    private JsonWarmUp() {}

    /** Returns at once. Only the first call has an effect. */
    public static void start() {
        if (STARTED.getAndSet(true)) return;
        Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("mobula-serve-warm-up")
                .start(JsonWarmUp::writeAndRead);
    }

    private static void writeAndRead() {
        var input = new JsonInput(Sample.class);
        for (int i = 0; i < ROUNDS; i++) {
            var _ = input.read(Json.write(new Sample("a", 1, List.of(0.5))));
        }
    }
}
