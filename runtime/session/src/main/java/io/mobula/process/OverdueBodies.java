package io.mobula.process;

import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.process.Port;
import io.mobula.executor.BodyRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tasks that still run although they were interrupted. After a grace period, the slot of each is given back and a
 * listener is told, which may end the whole process.
 *
 * <p>Thread safety: any thread.
 */
public final class OverdueBodies {
    public static final Duration GRACE = Duration.ofSeconds(5);

    /** Called once for each such task, on the timer's thread. */
    @FunctionalInterface
    public interface Listener {
        /** @param stack the stack of the thread that runs the task */
        void overdue(Subject subject, List<StackTraceElement> stack, Duration grace);
    }

    /** The task or the actor's factory that still runs. */
    public sealed interface Subject {
        record Body(HostedTask task) implements Subject {}

        record Factory(HostedActor actor) implements Subject {}
    }

    private static final class Entry {
        /** Whether the core has removed the task's record. Its arguments are kept until the body ends. */
        boolean forgotten;
    }

    private final Port<HostEvent> host;
    private final Timers timers;
    private final Consumer<HostedTask> releaseArguments;
    private volatile Duration grace = GRACE;
    private volatile Listener listener = (_, _, _) -> {};
    /** Whether there are any such tasks. Checked first, because most processes never have one. */
    private volatile boolean any;

    /** Guarded by this. */
    private final Map<HostedTask, Entry> bodies = new LinkedHashMap<>();

    /** @param releaseArguments releases the arguments of a task whose body has ended */
    OverdueBodies(Port<HostEvent> host, Timers timers, Consumer<HostedTask> releaseArguments) {
        this.host = host;
        this.timers = timers;
        this.releaseArguments = releaseArguments;
    }

    /** Sets the grace period and the listener. Must be called before the first task runs. */
    public void setListener(Duration after, Listener newListener) {
        grace = after;
        listener = newListener;
    }

    void interrupted(HostedTask task) {
        Duration limit = grace;
        var _ = timers.after(limit.toNanos(), () -> look(task, limit));
    }

    /** Called when an actor's factory was interrupted. */
    public void interrupted(HostedActor actor, BodyRun run) {
        Duration limit = grace;
        var _ = timers.after(limit.toNanos(), () -> {
            Optional<List<StackTraceElement>> stack = stack(run);
            if (stack.isEmpty()) return;
            host.accept(new HostEvent.MakingOverdue(actor));
            listener.overdue(new Subject.Factory(actor), stack.get(), limit);
        });
    }

    /** The stack of the body's thread. Empty if the body has ended, because the thread may then run another one. */
    private static Optional<List<StackTraceElement>> stack(BodyRun run) {
        Thread thread = run.thread();
        if (thread == null) return Optional.empty();
        List<StackTraceElement> stack = List.of(thread.getStackTrace());
        return run.thread() == null ? Optional.empty() : Optional.of(stack);
    }

    private void look(HostedTask task, Duration limit) {
        if (!(task.run instanceof BodyRun run) || run.thread() == null) return;
        boolean first = note(task);
        Optional<List<StackTraceElement>> stack = stack(run);
        if (stack.isEmpty()) { // it has just ended, perhaps before it was noted
            ended(task);
            return;
        }
        host.accept(new HostEvent.BodyOverdue(task));
        if (first) listener.overdue(new Subject.Body(task), stack.get(), limit);
    }

    public Duration grace() {
        return grace;
    }

    /** Reports a body that its actor has interrupted and given up. The actor answers the call, and calls {@link #ended}. */
    public void abandoned(HostedTask task, BodyRun run) {
        boolean first = note(task);
        Optional<List<StackTraceElement>> stack = stack(run);
        if (stack.isEmpty()) ended(task);
        else if (first) listener.overdue(new Subject.Body(task), stack.get(), grace);
    }

    private synchronized boolean note(HostedTask task) {
        any = true;
        return bodies.putIfAbsent(task, new Entry()) == null;
    }

    /** @return whether the task's arguments must be kept until {@link #ended}, because its body still runs */
    boolean keeps(HostedTask task) {
        if (!any) return false;
        synchronized (this) {
            Entry entry = bodies.get(task);
            if (entry == null) return false;
            entry.forgotten = true;
            return true;
        }
    }

    public void ended(HostedTask task) {
        if (!any) return;
        Entry entry;
        synchronized (this) {
            entry = bodies.remove(task);
            any = !bodies.isEmpty();
        }
        if (entry != null && entry.forgotten) releaseArguments.accept(task);
    }

    /** The tasks that still run, the oldest first. */
    public synchronized List<HostedTask> list() {
        return new ArrayList<>(bodies.keySet());
    }
}
