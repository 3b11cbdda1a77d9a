package io.mobula.workflow.container;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.host.StepTimeout;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Paces the requests for a pod, and tells the step's log why it waits. All waits before the start of the program share one
 * limit: for a quota, the API server, a machine and an image. Confined to the thread of the step.
 */
final class PodWait {
    /** The time in which the pod of a step without a timeout has to start. */
    private static final Duration START_LIMIT = Duration.ofMinutes(15);

    private static final Duration MIN_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    interface Request<T> {
        T send() throws IOException, InterruptedException;
    }

    private final String name;
    private final long startNanos;
    private Optional<String> lastNote = Optional.empty();
    private Duration pause = MIN_PAUSE;

    PodWait(String name, long startNanos) {
        this.name = name;
        this.startNanos = startNanos;
    }

    /** Repeats the request while Kubernetes is busy. Throws any other failure at once. */
    @CanIgnoreReturnValue
    <T> T repeatWhileBusy(Request<T> request) throws IOException, InterruptedException {
        while (true) {
            try {
                return request.send();
            } catch (IOException refused) {
                String awaited = BusyAnswers.awaited(String.valueOf(refused.getMessage()))
                        .orElseThrow(() -> refused);
                noteNotStarted("waits for " + awaited);
                pause();
            }
        }
    }

    /** Throws if the time for the start is over. {@code why} continues a sentence that begins with the pod. */
    void noteNotStarted(String why) throws IOException {
        String text = "The pod " + name + " " + why;
        note(text);
        if (StepTimeout.find().isEmpty() && System.nanoTime() - startNanos > START_LIMIT.toNanos())
            throw new IOException(text + ", and has not started within " + START_LIMIT.toMinutes()
                    + " minutes. `kubectl events` may say more. To wait longer, give the step a timeout");
    }

    /** Writes a line to the step's log, unless it repeats the last one. */
    void note(String text) {
        if (!lastNote.equals(Optional.of(text))) System.err.println(text);
        lastNote = Optional.of(text);
    }

    /** The pauses grow until {@link #resetPause}. */
    void pause() throws InterruptedException {
        Thread.sleep(pause);
        pause = Duration.ofMillis(Math.min(pause.toMillis() * 3 / 2, MAX_PAUSE.toMillis()));
    }

    void resetPause() {
        pause = MIN_PAUSE;
    }
}
