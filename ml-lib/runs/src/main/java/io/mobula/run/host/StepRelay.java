package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ActorHandle;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.Unlisted;
import io.mobula.api.spi.system.OutputTap;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Brings the output of the tasks and actors that work for a step, such as trials and ranks, into the log of that step.
 * They send their lines to an actor, from which a thread of the step takes them. A failure loses lines, and never work.
 */
public final class StepRelay implements AutoCloseable {
    /** Limits each wait for the actor. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Far more than the log of a step keeps. */
    private static final int MAX_WAITING_CHARS = 1 << 22;

    private final Sender sender;
    private final Thread copying;

    private StepRelay(Sender sender, OutputStream log) {
        this.sender = sender;
        this.copying = Thread.ofVirtual().name("mobula-step-relay").start(() -> copy(log));
    }

    /** Empty unless a step runs on this thread. */
    public static Optional<StepRelay> open(Mobula mobula) {
        Optional<CurrentRun> run = CurrentRun.find();
        if (run.isEmpty()) return Optional.empty();
        return ArtifactTracker.find().map(step -> {
            ActorHandle<RelayedLines> lines = mobula.actor()
                    .resources(Resources.none())
                    .onNode(TaskContext.current().node())
                    .start(RelayedLines::new);
            return new StepRelay(new Sender(lines, run.get().runKey()), step.output());
        });
    }

    /** Work for another thread of this process, whose output goes to the log of the step on this thread, if there is one. */
    public static Runnable sharingLog(Runnable work) {
        Optional<OutputStream> log = ArtifactTracker.find().map(ArtifactTracker::output);
        if (log.isEmpty()) return work;
        return () -> {
            try {
                OutputTap.call(log.get(), Executors.callable(work));
            } catch (RuntimeException unchanged) {
                throw unchanged;
            } catch (Exception impossible) {
                throw new IllegalStateException(impossible);
            }
        };
    }

    public Sender sender() {
        return sender;
    }

    private void copy(OutputStream log) {
        var budget = new RelayBudget();
        try {
            while (true) {
                Optional<String> text = sender.lines
                        .<Optional<String>>callAsync(RelayedLines::take)
                        .get();
                if (text.isEmpty()) return;
                log.write(budget.admit(text.get()).getBytes(UTF_8));
            }
        } catch (MobulaException | IOException ended) {
            // The logs of the job still have the lines.
        }
    }

    /** Returns when the lines that have arrived are in the log. */
    @Override
    public void close() {
        try {
            sender.lines.send(RelayedLines::end);
            try {
                var _ = copying.join(PATIENCE);
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
            }
            sender.lines.kill();
        } catch (MobulaException ended) {
            // The actor has ended with its job.
        }
    }

    /** The actor that keeps the lines until the step takes them. One call at a time. */
    @Unlisted
    static final class RelayedLines {
        private final StringBuilder waiting = new StringBuilder();
        private @Nullable CompletableFuture<Optional<String>> taker;
        private boolean hasEnded;

        void add(String text) {
            if (waiting.length() < MAX_WAITING_CHARS) waiting.append(text);
            deliver();
        }

        void end() {
            hasEnded = true;
            deliver();
        }

        /** Completes with an empty text after a while, because an open call would hold up the drain of the node. */
        CompletionStage<Optional<String>> take() {
            var next = new CompletableFuture<Optional<String>>();
            taker = next;
            deliver();
            return next.completeOnTimeout(Optional.of(""), PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        }

        private void deliver() {
            if (taker == null || (waiting.isEmpty() && !hasEnded)) return;
            if (taker.complete(Optional.of(waiting.toString()).filter(text -> !text.isEmpty()))) waiting.setLength(0);
            taker = null;
        }
    }

    /** The end of the relay that travels with a task or a call. */
    @SuppressWarnings("serial") // Mobula's codec encodes handles
    public record Sender(ActorHandle<RelayedLines> lines, String runKey) implements CurrentRun, Serializable {
        /** Calls the work as a part of the step's run. Each line that it prints on this thread gets the label. */
        @CanIgnoreReturnValue
        public <T extends @Nullable Object> T call(String label, Callable<T> work) throws Exception {
            try (var output = new RelayedOutput(lines, label);
                    var masked = new MaskedStream(output)) {
                return ScopedValue.where(VALUE, this).call(() -> OutputTap.call(masked, work));
            }
        }
    }
}
