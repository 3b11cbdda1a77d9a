package io.mobula.node;

import com.sun.management.ThreadMXBean;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.PushId;
import io.mobula.executor.BodyInvoker;
import io.mobula.executor.BodyRun;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Records an executor's running bodies in a memory-mapped file, which survives a crash. The node reads the file to find the bodies that may have caused the crash.
 *
 * <p>Cost: tens of nanoseconds and no system call for each body. Thread safety: any thread; one call of {@link #measure} at a time.
 */
final class RunningBodies implements BodyInvoker {
    private static final String FILE = "running";

    /** The number of slots in the file. When all are in use, further bodies run unrecorded. */
    private static final int SLOTS = 4_096;

    // Byte offsets within a slot. The push is written last, and is 0 in a free slot.
    private static final int TASK = 0;
    private static final int THREAD = 8;
    private static final int ALLOCATED = 16;
    private static final int NUMBER = 24;
    private static final int EXECUTOR = 28;
    private static final int INCARNATION = 32;
    private static final int KIND = 36;
    private static final int MARK = 40;
    private static final int PUSH = 44;
    /** The actor's id; 0 for a plain task. */
    private static final int ACTOR_HIGH = 48;

    private static final int ACTOR_LOW = 56;
    private static final int BYTES = 64;

    private static final ActorId NO_ACTOR = new ActorId(0, 0);

    /** Evidence that a body caused the exit of its process. */
    enum Mark {
        NONE(0),
        /** The body kept running long after it was interrupted. */
        OVERDUE(1),
        /** A thread that the body started threw an OutOfMemoryError. */
        OUT_OF_MEMORY(2);

        private final int number;

        Mark(int number) {
            this.number = number;
        }

        private static Mark of(int number) {
            return number == OVERDUE.number ? OVERDUE : number == OUT_OF_MEMORY.number ? OUT_OF_MEMORY : NONE;
        }
    }

    /** A body and the offset of its slot in the file. */
    private record Slot(int at, long task, int push) {}

    /** The body that a thread is running, if any. Only that thread uses it. */
    private static final class Current {
        @Nullable
        Slot body;
    }

    /** Holds a {@link Current} on threads that run bodies. Threads that a body starts, directly or not, inherit the body's {@link Slot}. */
    private static final InheritableThreadLocal<@Nullable Object> BODY = new InheritableThreadLocal<>() {
        @Override
        protected @Nullable Object childValue(@Nullable Object own) {
            return own instanceof Current starter ? starter.body : own;
        }
    };

    /** A buffer, not a memory segment: a new process interprets this code, and segments are slow until they are compiled. */
    private final ByteBuffer file;

    private final BodyInvoker bodies;
    private final ConcurrentLinkedQueue<Integer> free = new ConcurrentLinkedQueue<>();

    /** The bytes that each thread had allocated at the last check. Only {@link #measure} uses it. */
    private Map<Long, Long> allocated = Map.of();

    /** The bytes that each thread had allocated before its current task, by the task's slot in the file. Only {@link #measure} uses it. */
    private final Map<Integer, Baseline> baselines = new HashMap<>();

    private record Baseline(long task, int push, long bytes) {}

    /**
     * A body that was running when its process exited.
     *
     * @param actor the called actor; empty for a plain task
     * @param allocatedBytes the bytes that the body's thread allocated from its start to the last measurement
     */
    record Unfinished(PushId push, Optional<ActorId> actor, long allocatedBytes, Mark mark) {}

    private RunningBodies(ByteBuffer file, BodyInvoker bodies) {
        this.file = file;
        this.bodies = bodies;
        for (int slot = 0; slot < SLOTS; slot++) free.add(slot);
    }

    /** @param folder the executor's data folder */
    static RunningBodies in(Path folder, BodyInvoker bodies) throws IOException {
        Files.createDirectories(folder);
        try (FileChannel channel = FileChannel.open(
                folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) SLOTS * BYTES);
            return new RunningBodies(mapped.order(ByteOrder.nativeOrder()), bodies);
        }
    }

    @Override
    public @Nullable Outcome invoke(HostedTask task, BodyRun run) {
        Integer slot = free.poll();
        if (slot == null) return bodies.invoke(task, run);
        int at = slot * BYTES;
        note(task, at);
        Current here = here();
        Slot outer = here.body; // a body that waits for a task may run it
        here.body = new Slot(at, task.push.task(), task.push.push());
        try {
            return bodies.invoke(task, run);
        } finally {
            here.body = outer;
            file.putInt(at + PUSH, 0);
            free.add(slot);
        }
    }

    private static Current here() {
        if (BODY.get() instanceof Current known) return known;
        var first = new Current();
        BODY.set(first);
        return first;
    }

    private void note(HostedTask task, int at) {
        ActorId actor = task.actor == null ? NO_ACTOR : task.actor.spec.id();
        file.putLong(at + ACTOR_HIGH, actor.high());
        file.putLong(at + ACTOR_LOW, actor.low());
        ProcessId owner = task.owner;
        file.putLong(at + TASK, task.push.task());
        file.putLong(at + THREAD, Thread.currentThread().threadId());
        file.putLong(at + ALLOCATED, 0);
        file.putInt(at + NUMBER, owner.number());
        file.putInt(at + EXECUTOR, owner.executor());
        file.putInt(at + INCARNATION, owner.incarnation());
        file.putInt(at + KIND, owner.isNode() ? 1 : 0);
        file.putInt(at + MARK, Mark.NONE.number);
        file.putInt(at + PUSH, task.push.push());
    }

    /** Records the bytes that each running body has allocated. Must run several times a second, because later allocations are unknown after a crash. */
    void measure() {
        if (!(ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads)) return;
        var now = new HashMap<Long, Long>();
        var running = new ArrayList<Integer>();
        for (int at = 0; at < file.capacity(); at += BYTES) if (file.getInt(at + PUSH) != 0) running.add(at);
        baselines.keySet().retainAll(running);
        for (int at : running) {
            long thread = file.getLong(at + THREAD);
            long bytes = threads.getThreadAllocatedBytes(thread);
            if (bytes < 0) continue; // it has ended
            now.put(thread, bytes);
            long task = file.getLong(at + TASK);
            int push = file.getInt(at + PUSH);
            Baseline before = baselines.get(at);
            if (before == null || before.task != task || before.push != push) {
                before = new Baseline(task, push, allocated.getOrDefault(thread, 0L));
                baselines.put(at, before);
            }
            file.putLong(at + ALLOCATED, bytes - before.bytes);
        }
        allocated = now;
    }

    /** Marks these bodies as the reason why the process exits. */
    void blame(Collection<HostedTask> overdue) {
        for (HostedTask task : overdue) {
            for (int at = 0; at < file.capacity(); at += BYTES) {
                boolean matches = file.getInt(at + PUSH) == task.push.push()
                        && file.getLong(at + TASK) == task.push.task()
                        && owner(file, at).equals(task.owner);
                if (matches) file.putInt(at + MARK, Mark.OVERDUE.number);
            }
        }
    }

    /** Blames an uncaught OutOfMemoryError on the body that started the calling thread, if that body still runs. */
    void ranOutOfMemory() {
        if (!(BODY.get() instanceof Slot(int at, long task, int push))) return;
        boolean runs = file.getInt(at + PUSH) == push && file.getLong(at + TASK) == task;
        if (runs) file.putInt(at + MARK, Mark.OUT_OF_MEMORY.number);
    }

    /** The tasks that ran when the process ended; empty if it never ran any. */
    static List<Unfinished> left(Path folder) throws IOException {
        Path path = folder.resolve(FILE);
        if (!Files.exists(path)) return List.of();
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.nativeOrder());
        var running = new ArrayList<Unfinished>();
        for (int at = 0; at + BYTES <= file.capacity(); at += BYTES) {
            int push = file.getInt(at + PUSH);
            if (push == 0) continue;
            running.add(new Unfinished(
                    new PushId(owner(file, at), file.getLong(at + TASK), push),
                    Optional.of(new ActorId(file.getLong(at + ACTOR_HIGH), file.getLong(at + ACTOR_LOW)))
                            .filter(actor -> !actor.equals(NO_ACTOR)),
                    file.getLong(at + ALLOCATED),
                    Mark.of(file.getInt(at + MARK))));
        }
        return running;
    }

    private static ProcessId owner(ByteBuffer file, int at) {
        return new ProcessId(
                file.getInt(at + KIND) == 1 ? ProcessId.Kind.NODE : ProcessId.Kind.DRIVER,
                file.getInt(at + NUMBER),
                file.getInt(at + EXECUTOR),
                file.getInt(at + INCARNATION));
    }
}
