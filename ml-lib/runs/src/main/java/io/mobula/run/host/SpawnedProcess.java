package io.mobula.run.host;

import io.mobula.run.reuse.CachedThreads;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** A child that {@link PosixSpawn} has started. Only its standard error can be read. Thread safety: any thread. */
final class SpawnedProcess extends Process {
    private static final Executor REAPERS = new CachedThreads("mobula-command-exit");

    private final long pid;
    private final InputStream errors;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int exitCode;

    /** @param awaitExit blocks until the process has ended, and returns its exit code */
    SpawnedProcess(long pid, InputStream errors, IntSupplier awaitExit) {
        this.pid = pid;
        this.errors = errors;
        try {
            REAPERS.execute(() -> {
                exitCode = awaitExit.getAsInt();
                ended.countDown();
            });
        } catch (OutOfMemoryError noThread) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            throw noThread;
        }
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return errors;
    }

    @Override
    public boolean isAlive() {
        return ended.getCount() > 0;
    }

    @Override
    public int waitFor() throws InterruptedException {
        ended.await();
        return exitCode;
    }

    @Override
    public boolean waitFor(long time, TimeUnit unit) throws InterruptedException {
        return !isAlive() || ended.await(time, unit);
    }

    @Override
    public int exitValue() {
        if (isAlive()) throw new IllegalThreadStateException("Process " + pid + " has not ended");
        return exitCode;
    }

    @Override
    public void destroy() {
        if (isAlive()) ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
}
