package io.mobula.run.reuse;

import io.mobula.api.spi.ThisProgram;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Platform threads for a static field. An idle one ends after a while, or with the job. Thread safety: any thread. */
public final class CachedThreads implements Executor {
    private static final long IDLE_SECONDS = 10;

    private final ThreadFactory threads;
    private final int maxThreads;
    private volatile ExecutorService pool;

    /** @param maxThreads work beyond this number gets virtual threads */
    public CachedThreads(String name, int maxThreads) {
        this.threads = Thread.ofPlatform()
                .name(name)
                .daemon()
                .inheritInheritableThreadLocals(false)
                .factory();
        this.maxThreads = maxThreads;
        this.pool = newPool();
        ThisProgram.resetAtEachEnd(this::replacePool);
    }

    public CachedThreads(String name) {
        this(name, Integer.MAX_VALUE);
    }

    private ExecutorService newPool() {
        return new ThreadPoolExecutor(
                0,
                maxThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                threads,
                (work, _) -> Thread.startVirtualThread(work));
    }

    private void replacePool() {
        ExecutorService old = pool;
        pool = newPool();
        old.shutdown();
    }

    @Override
    public void execute(Runnable work) {
        pool.execute(work);
    }
}
