package io.mobula.train.view;

import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.train.Progress;
import io.mobula.train.Trainer;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.group.TrainSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Prints the progress of a training run, even while the thread that called {@code fit} waits. If the program is ended
 * before the run, prints where the checkpoints are.
 */
public final class ProgressDisplay implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration LAST_WORDS = Duration.ofSeconds(2);

    private final long startNanos = System.nanoTime();
    private final ProgressLines lines;
    private final Thread ticker;
    private final ShutdownTask shutdown;

    private ProgressDisplay(String run, TrainSettings settings, Supplier<String> remedy) {
        this.lines = new ProgressLines(run, settings.size(), System.out::println);
        this.ticker = Thread.ofVirtual().name("train-progress").start(this::tick);
        this.shutdown =
                ShutdownTask.register("train-progress", LAST_WORDS, () -> lines.interrupted(seconds(), remedy.get()));
    }

    /** Opens the display; empty if the user wants none. */
    public static Optional<ProgressDisplay> open(String run, TrainSettings settings) {
        return open(run, settings, () -> remedy(run, settings.checkpoints()));
    }

    /** @param remedy tells the user how to continue if the program is ended before the run */
    public static Optional<ProgressDisplay> open(String run, TrainSettings settings, Supplier<String> remedy) {
        return settings.display() == Trainer.Display.NONE
                ? Optional.empty()
                : Optional.of(new ProgressDisplay(run, settings, remedy));
    }

    private static String remedy(String run, Optional<Checkpoints> checkpoints) {
        return checkpoints
                .map(policy -> "Its checkpoints are in " + policy.folder().resolve(run)
                        + ". Use resume() to continue from the newest.")
                .orElse("Its checkpoints were only in memory. To keep them, use checkpoints(Checkpoints.in(folder)).");
    }

    public void heard(Progress progress) {
        lines.heard(progress, seconds());
    }

    public void resizing(String reason) {
        lines.resizing(reason, seconds());
    }

    private void tick() {
        try {
            while (true) {
                lines.tick(seconds());
                Thread.sleep(TICK);
            }
        } catch (InterruptedException closed) {
            // The run is over.
        }
    }

    private double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    @Override
    public void close() {
        shutdown.close();
        ticker.interrupt();
    }
}
