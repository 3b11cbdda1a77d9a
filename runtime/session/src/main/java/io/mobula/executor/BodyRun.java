package io.mobula.executor;

import io.mobula.core.host.HostedTask;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a body. Exactly one thread claims it, and interrupts reach that thread only while the body runs. A run
 * that is not interrupted costs two atomic operations and no lock.
 */
public final class BodyRun {
    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(BodyRun.class, "state", Object.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The state while the body's thread is being interrupted; {@link #end} waits until that is done. */
    private static final Object INTERRUPTING = new Object();

    private static final Object ENDED = new Object();

    /** The task whose body runs; null for code that belongs to no task, such as an actor's factory. */
    final @Nullable HostedTask task;

    public final BodyTimes times = new BodyTimes();

    private final @Nullable Consumer<BodyRun> action;
    private volatile Runnable atInterrupt = () -> {};

    /** The state: null until the run is claimed, then its thread, then {@link #ENDED}. */
    @SuppressWarnings("unused") // accessed through STATE
    private volatile @Nullable Object state;

    private volatile boolean interrupted;

    BodyRun(HostedTask task) {
        this.task = task;
        this.action = null;
    }

    BodyRun(Consumer<BodyRun> action) {
        this.task = null;
        this.action = action;
    }

    void runAction() {
        if (action != null) action.accept(this);
    }

    /**
     * Adds an action that the interrupting thread runs. If the body was already interrupted, the action runs at once.
     * It may run more than once.
     */
    public synchronized void whenInterrupted(Runnable action) {
        Runnable before = atInterrupt;
        atInterrupt = () -> {
            before.run();
            action.run();
        };
        if (interrupted) action.run();
    }

    /** Claims the run for the calling thread. Returns false if it was already claimed. */
    boolean claim() {
        Thread here = Thread.currentThread();
        if (state != null || !STATE.compareAndSet(this, (Object) null, (Object) here)) return false;
        if (interrupted) here.interrupt(); // an earlier interrupt may have found no thread
        return true;
    }

    boolean isClaimed() {
        return state != null;
    }

    /** Ends the run. Afterwards no interrupt for this body reaches the thread. */
    void end() {
        Object here = Thread.currentThread();
        while (!STATE.compareAndSet(this, here, ENDED)) Thread.onSpinWait();
        if (interrupted) Thread.interrupted();
    }

    /** Interrupts the body: now if it runs, or else when it starts. The thread of an ended body is left alone. */
    public void interrupt() {
        interrupted = true;
        atInterrupt.run();
        if (!(state instanceof Thread thread) || !STATE.compareAndSet(this, (Object) thread, INTERRUPTING)) return;
        thread.interrupt();
        state = thread;
    }

    /** The thread that runs the body; null before its start and after its end. */
    public @Nullable Thread thread() {
        Object here = state;
        while (here == INTERRUPTING) {
            Thread.onSpinWait();
            here = state;
        }
        return here instanceof Thread thread ? thread : null;
    }

    /** The body's start time; 0 if the calling thread has not seen it start. */
    public long startNanos() {
        return times.startNanos;
    }

    public boolean isInterrupted() {
        return interrupted;
    }
}
