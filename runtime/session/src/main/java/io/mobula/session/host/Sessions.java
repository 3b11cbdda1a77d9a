package io.mobula.session.host;

import io.mobula.api.ActorContext;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.StreamBuffer;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.Outlet;
import io.mobula.core.host.HostedTask;
import io.mobula.output.TaskOutputStream;
import io.mobula.session.CellRef;
import io.mobula.session.RefFlattener;
import io.mobula.session.RunningTask;
import io.mobula.session.ThreadOutputs;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives the API's provider the session, context and output of the task that runs on the calling thread. */
public final class Sessions {
    private static final ScopedValue<ImitatedTask> IMITATED = ScopedValue.newInstance();

    private record ImitatedTask(Mobula session, TaskContext context) {}

    private Sessions() {}

    public static <T extends @Nullable Object> T callAsTask(
            Mobula session, TaskContext context, ScopedValue.CallableOp<T, Throwable> body) throws Throwable {
        return ScopedValue.where(IMITATED, new ImitatedTask(session, context)).call(body);
    }

    public static boolean inTask() {
        return RunningTask.current() != null;
    }

    /** The output stream of the task that runs on this thread or that started this thread. */
    public static @Nullable TaskOutputStream taskOutput() {
        return ThreadOutputs.current();
    }

    public static Mobula current() {
        RunningTask running = RunningTask.current();
        if (running == null && IMITATED.isBound()) return IMITATED.get().session();
        if (running == null) {
            throw new IllegalStateException(
                    "Mobula.current() works only within a task. Elsewhere use the session that connect() returned.");
        }
        return running.session();
    }

    public static TaskContext context() {
        RunningTask running = RunningTask.current();
        if (running == null && IMITATED.isBound()) return IMITATED.get().context();
        if (running == null)
            throw new IllegalStateException(
                    "No task runs on this thread: TaskContext.current() works only within a task.");
        return running;
    }

    public static Optional<List<Integer>> gpuNumbers() {
        RunningTask running = RunningTask.current();
        return running == null ? Optional.empty() : running.gpuNumbers();
    }

    public static ActorContext actorContext() {
        RunningTask running = RunningTask.current();
        RunningTask.Actor actor = running == null ? null : running.actor();
        if (running == null || actor == null)
            throw new IllegalStateException(
                    "No actor runs on this thread: ActorContext.current() works only within an actor's factory and calls.");
        return actor.context(running);
    }

    public static <T extends @Nullable Object> Outlet<T> outlet(StreamBuffer buffer) {
        RunningTask running = RunningTask.current();
        HostedTask task = running == null ? null : running.task();
        if (running == null || task == null)
            throw new IllegalStateException("No task or actor call runs on this thread: only these can emit elements.");
        return new TaskOutlet<>(running, task, buffer);
    }

    public static <T> ObjectRef<T> flatten(ObjectRef<? extends ObjectRef<? extends T>> ref) {
        if (!(ref instanceof CellRef<? extends ObjectRef<? extends T>> own))
            throw new IllegalArgumentException(ref + " is not a ref of this runtime");
        return new RefFlattener(own.session()).flatten(own);
    }
}
