package io.mobula.session;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.SessionException;
import io.mobula.core.id.ProcessId;
import io.mobula.process.LocalProcess;
import io.mobula.report.Counts;
import io.mobula.system.LazyLogger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The end of a program's session. Closing it refuses new work and logs how many tasks were still running. The session
 * also ends if the cluster gives it up.
 */
public final class SessionLifecycle {
    /** For the session of a task, which cannot be closed. */
    public static final SessionLifecycle NEVER = new SessionLifecycle(Optional.empty(), "", () -> {});

    private final Optional<LocalProcess> process;
    private final String name;
    private final Runnable end;
    private final OpenSends sends = new OpenSends();
    private final SendCount sendsToActors = new SendCount();
    private volatile boolean closed;
    private volatile boolean readOnly;
    /** The reason why the cluster has given up this session; null if it has not. */
    private volatile @Nullable String loss;

    public SessionLifecycle(LocalProcess process, Optional<String> name, Runnable end) {
        this(Optional.of(process), name.orElse("the cluster"), end);
    }

    private SessionLifecycle(Optional<LocalProcess> process, String name, Runnable end) {
        this.process = process;
        this.name = name;
        this.end = end;
    }

    /** Called when the cluster has given up this session. Results that have arrived can still be read; new tasks fail at once. */
    public void lost(String why) {
        loss = why;
    }

    /** Called when the session's token may only read. */
    public void refuseWork() {
        readOnly = true;
    }

    /** Empty while the session takes work. */
    public Optional<String> endReason() {
        return closed ? Optional.of("The session was closed") : Optional.ofNullable(loss);
    }

    /** The number of tasks and calls that closing would cancel. */
    public long unfinishedTasks() {
        return process.isEmpty() || endReason().isPresent() ? 0 : unended(process.get());
    }

    private static long unended(LocalProcess process) {
        return process.openTasks() == 0 ? 0 : process.reports().unended();
    }

    /**
     * Lets the end of a program wait for this send, or else the end of the present task or call.
     *
     * @param receivers the job of the keys. It outlives its program, and so do the sends of its own tasks (DIR-10)
     */
    public void awaitAtEnd(CellRef<?> send, ProcessId receivers) {
        RunningTask running = RunningTask.current();
        if (process.isPresent()) sends.add(send);
        else if (running != null) running.awaitAtEnd(send, receivers);
    }

    /** Lets the closing of a program's session wait for this send to an actor that outlives the program. */
    void awaitAtClose(CellRef<?> send) {
        if (process.isPresent()) sendsToActors.add(send);
    }

    /** Implements {@link io.mobula.api.spi.KeyService#awaitSends}. */
    public Optional<String> awaitSends() {
        sendsToActors.await(Long.MAX_VALUE, OpenSends.MAX_WITHOUT_PROGRESS);
        return sends.await();
    }

    void checkOpen() {
        if (readOnly)
            throw new ConnectionException(
                    ErrorCode.ACCESS_DENIED,
                    "This token may not use tasks, actors or objects: that needs the role runner, and it is a viewer of the project. Ask an admin for another token",
                    null);
        if (closed) throw over("This session was closed. Submit before close(), or connect again");
    }

    /** @param task the name of the task that ended with the session */
    SessionException endOf(String task) {
        String why = loss;
        return over(
                why == null
                        ? task + " ended with its session, which was closed. Call get() or await() before close()"
                        : task + " ended with its session: " + why + ". Reconnect and submit it again");
    }

    private static SessionException over(String text) {
        return new SessionException(ErrorCode.SESSION_CLOSED, text, null);
    }

    static String warning(long unended, String cluster) {
        return Counts.of(unended, "task") + " had not ended when the session (" + cluster
                + ") was closed, and " + (unended == 1 ? "is" : "are")
                + " cancelled. Unless the program has failed, call get() or await() for what you need before close()."
                + " An actor's send(…) returns nothing to wait for: make the last call with run(…).get()";
    }

    void close() {
        if (process.isEmpty()) return;
        synchronized (this) {
            if (closed) return;
            closed = true;
        }
        long unended = unended(process.get());
        if (unended > 0) LazyLogger.of(SessionLifecycle.class).warn(warning(unended, name));
        end.run();
    }
}
