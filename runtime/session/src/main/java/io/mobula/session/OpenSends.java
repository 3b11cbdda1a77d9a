package io.mobula.session;

import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.report.Counts;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The sends of a program to keys that have not ended. The program waits for them at its end. Thread safety: any thread. */
final class OpenSends {
    private static final Logger LOG = LazyLogger.of(OpenSends.class);

    /** Longer than a shard may take to move, or to get a new version. */
    static final Duration MAX_WITHOUT_PROGRESS = Duration.ofSeconds(30);

    /** The wait of a JVM that ends with an open session. That may be because of Ctrl-C. */
    private static final Duration MAX_AT_EXIT = Duration.ofSeconds(2);

    private static final Duration MAX_SILENT_WAIT = Duration.ofSeconds(5);

    private final SendCount sends = new SendCount();

    /** Guarded by this. */
    private @Nullable ShutdownTask atExit;

    synchronized void add(CellRef<?> send) {
        sends.add(send);
        if (atExit == null)
            atExit = ShutdownTask.register("mobula-open-sends", MAX_AT_EXIT.multipliedBy(2), () -> {
                sends.await(MAX_AT_EXIT.toNanos(), MAX_WITHOUT_PROGRESS);
                takeWarning().ifPresent(LOG::warn);
            });
    }

    /** Waits as long as sends end. Returns a warning if some are left or have failed. A second call does not wait for those again. */
    Optional<String> await() {
        synchronized (this) {
            if (atExit == null) return Optional.empty();
            atExit.close();
            atExit = null;
        }
        sends.await(MAX_SILENT_WAIT.toNanos(), MAX_WITHOUT_PROGRESS);
        if (sends.open() > 0) {
            LOG.warn("Waiting for {} to keys", Counts.of(sends.open(), "send"));
            sends.await(Long.MAX_VALUE, MAX_WITHOUT_PROGRESS);
        }
        return takeWarning();
    }

    private Optional<String> takeWarning() {
        var sentences = new ArrayList<String>();
        long open = sends.open();
        if (open > 0)
            sentences.add(
                    "This program ends, and cancels %s to keys. `mobula keys top NAME` shows the keys that are slow or stuck"
                            .formatted(Counts.of(open, "unfinished send")));
        long failed = sends.takeFailed();
        if (failed > 0)
            sentences.add(
                    "This program has had %s to keys. `mobula keys failed NAME` lists the sends that are still repeated"
                            .formatted(Counts.of(failed, "failed send")));
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", sentences));
    }

    /** Delays the result of a task whose sends would end with its job, so that the program cannot end before them. */
    static void awaitOfTask(SendCount sends) {
        if (sends.open() == 0) return;
        Runnable resume = BlockingWaits.lendCpus();
        sends.await(Long.MAX_VALUE, MAX_WITHOUT_PROGRESS);
        resume.run();
        if (!Thread.currentThread().isInterrupted()) warnIfOpen("task", sends);
    }

    /** Delays the answer of an actor's call in the same way. The actor goes on meanwhile, because a receiver may call it. */
    static void afterThoseOfCall(SendCount sends, Runnable answer) {
        long openBefore = sends.open();
        var _ = sends.whenNoneOpen()
                .completeOnTimeout(null, MAX_WITHOUT_PROGRESS.toNanos(), TimeUnit.NANOSECONDS)
                .thenRun(() -> {
                    long open = sends.open();
                    if (open > 0 && open < openBefore) afterThoseOfCall(sends, answer);
                    else {
                        warnIfOpen("call", sends);
                        answer.run();
                    }
                });
    }

    private static void warnIfOpen(String work, SendCount sends) {
        long open = sends.open();
        if (open > 0)
            LOG.warn(
                    "This {} ends with {} to keys, which the end of its program would cancel",
                    work,
                    Counts.of(open, "unfinished send"));
    }
}
