package io.mobula.python.protocol;

import io.mobula.run.reuse.CachedThreads;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Runs the answers to the questions of one Python process, each on a thread of its own. Thread safety: any thread. */
final class AnswerThreads {
    private static final int MAX_PLATFORM_THREADS = 4;

    /** A virtual thread that waits costs three times the thread switches, so it is the second choice. */
    private static final Executor THREADS = new CachedThreads("mobula-python-answer", MAX_PLATFORM_THREADS);

    /** The questions that are still wanted. A thread is empty until its answer has begun. */
    private final Map<Long, Optional<Thread>> open = new ConcurrentHashMap<>();

    void start(long question, Runnable answer) {
        open.put(question, Optional.empty());
        THREADS.execute(() -> {
            if (open.replace(question, Optional.of(Thread.currentThread())) == null)
                Thread.currentThread().interrupt();
            try {
                answer.run();
            } finally {
                open.remove(question);
            }
        });
    }

    /** The map's lock keeps the interrupt from reaching a later answer of the thread. */
    void interrupt(long question) {
        open.computeIfPresent(question, (_, thread) -> {
            thread.ifPresent(Thread::interrupt);
            return null;
        });
    }

    void interruptAll() {
        open.keySet().forEach(this::interrupt);
    }
}
