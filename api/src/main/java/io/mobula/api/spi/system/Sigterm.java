package io.mobula.api.spi.system;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Knows whether this executor has survived a SIGTERM. Slurm and the shutdown of a machine send it to all processes, so
 * the programs that bodies have started may have died of it. Work that fails from then on counts as lost.
 *
 * <p>Thread safety: any thread.
 */
public final class Sigterm {
    /** The time in which the other processes of the cluster hear that this node is draining. */
    private static final Duration NEWS_TIME = Duration.ofSeconds(2);

    private static volatile OptionalLong receivedNanos = OptionalLong.empty();

    private Sigterm() {}

    public static void received() {
        receivedNanos = OptionalLong.of(System.nanoTime());
    }

    /**
     * Explains a failure by the signal, as a part of a sentence; empty if there was no signal. Blocks just after the
     * signal, so that the owner of the work hears of the drain before it hears of the loss.
     */
    public static Optional<String> loss() {
        OptionalLong since = receivedNanos;
        if (since.isEmpty()) return Optional.empty();
        try {
            TimeUnit.NANOSECONDS.sleep(since.getAsLong() + NEWS_TIME.toNanos() - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.of("the processes of its node got SIGTERM");
    }

    /** Throws after the signal. A program may exit with 0 on SIGTERM, so its success proves nothing then. */
    public static void distrustSuccess() {
        if (receivedNanos.isPresent())
            throw new IllegalStateException("The program may have ended early, because its node got SIGTERM");
    }
}
