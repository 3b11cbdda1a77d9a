package io.mobula.watch;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.executor.BodyWatch;
import io.mobula.report.EndedTasks;
import io.mobula.report.Span;
import io.mobula.report.Span.Ending;
import io.mobula.report.Span.Kind;
import io.mobula.report.TaskPosition;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The latest spans of a process, in memory that is allocated once. An executor's ring lies in a mapped file, which the
 * operating system keeps however the process ends. Its node then copies the spans to its own ring.
 *
 * <p>Thread safety: any thread; no thread waits. A reader skips entries that are being overwritten. If a writer pauses
 * for a whole round of the ring, two spans need the same entry, and one of them is dropped.
 *
 * <p>Cost: adding a span needs no lock and no system call, only two atomic operations and the writes of its fields.
 */
public final class SpanRing implements BodyWatch {
    public static final String FILE = "spans";

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
    private static final VarHandle STAMPS = LONG.varHandle();

    // The offsets of the fields of a span, in bytes.
    /** The number of the span plus one; set after all its other fields are written. */
    private static final int STAMP = 0;

    private static final int START = 8;
    private static final int NANOS = 16;
    private static final int THREAD = 24;
    /** The task's id; for a fetch, its size and zero. */
    private static final int ID_HIGH = 32;

    private static final int ID_LOW = 40;
    private static final int JOB = 48;
    /** Attempt, kind, ending and {@link #UNLISTED}, packed into one number. */
    private static final int WHAT = 52;

    private static final int WAIT = 56;
    private static final int MOVE = 64;
    private static final int THREAD_NAME = 72;
    private static final int NAME = 104;
    private static final int NAME_BYTES = 168;

    private static final int PLACE_BYTES = 64;

    /** The name of a failed task is followed by the place of its error, and then by the error. Each ends with a zero. */
    private static final int BYTES = 400;

    // The offsets of the counters that follow the spans. Finished tasks, which are the most, need no counter.
    private static final int FAILED_COUNT = 0;
    private static final int CANCELLED_COUNT = 8;
    /** Spans that are no tasks of a program: fetches, and Mobula's own calls. */
    private static final int OTHER_COUNT = 16;

    private static final int COUNTER_BYTES = 24;

    private static final int NOBODY = -1;
    private static final String CUT_MARK = "…";
    private static final int CUT_MARK_BYTES = 3;
    /** The stamp of an entry while a thread writes it. */
    private static final long WRITING = -1;

    /** Threads of ended processes are numbered from here, because the numbers of the process's own threads are smaller. */
    private static final long FIRST_ENDED_THREAD = 1L << 32;

    private static final int ENDING_BITS = 2;
    private static final int KIND_BITS = 3;
    private static final int WHAT_BITS = ENDING_BITS + KIND_BITS;
    /** The highest bit, which no attempt reaches. */
    private static final int UNLISTED = Integer.MIN_VALUE;

    private final MemorySegment memory;
    /** The same memory for frequent access, because a segment is slow until the JVM has optimised its code. */
    private final ByteBuffer fields;

    private final int size;
    private final AtomicLong next;
    private final AtomicLong endedThreads = new AtomicLong(FIRST_ENDED_THREAD);
    /** The number of spans that ended processes had already overwritten. */
    private final AtomicLong lost = new AtomicLong();

    private volatile int jobOfFetches = NOBODY;

    private SpanRing(MemorySegment memory) {
        this.memory = memory;
        this.fields = memory.asByteBuffer().order(ByteOrder.nativeOrder());
        this.size = (int) (memory.byteSize() / BYTES);
        long last = 0;
        for (int place = 0; place < size; place++) last = Math.max(last, fields.getLong(at(place) + STAMP));
        next = new AtomicLong(last);
    }

    /** @param size the number of spans to keep, a power of two */
    public static SpanRing inMemory(int size) {
        return new SpanRing(Arena.ofAuto().allocate(bytes(size), Long.BYTES));
    }

    /**
     * Creates a ring in a file that outlives this process.
     *
     * @param folder the process's own folder
     * @param size as for {@link #inMemory}
     */
    public static SpanRing inFile(Path folder, int size) throws IOException {
        Files.createDirectories(folder);
        try (FileChannel file = FileChannel.open(
                folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            // A write reserves the space. Without it, a full disk would fail the tasks that write to the mapped pages.
            var zeros = ByteBuffer.allocate(Math.toIntExact(bytes(size)));
            while (zeros.hasRemaining()) file.write(zeros);
            return new SpanRing(file.map(FileChannel.MapMode.READ_WRITE, 0, bytes(size), Arena.ofAuto()));
        }
    }

    private static long bytes(int size) {
        if (Integer.bitCount(size) != 1) throw new IllegalArgumentException("a ring of " + size + " spans");
        return (long) size * BYTES + COUNTER_BYTES;
    }

    private int at(long number) {
        return (int) (number & size - 1) * BYTES;
    }

    @Override
    public void ran(HostedTask task, Outcome outcome, long startNanos, long endNanos) {
        body(task.actor == null ? Kind.TASK : Kind.CALL, task, outcome, startNanos, endNanos);
    }

    @Override
    public void ranOn(HostedTask task, Outcome outcome, long startNanos, long endNanos) {
        body(Kind.LATER_CALL, task, outcome, startNanos, endNanos);
    }

    private void body(Kind kind, HostedTask task, Outcome outcome, long startNanos, long endNanos) {
        Message.Push push = task.push;
        String name = TaskRows.name(task);
        Ending ending = Endings.of(task, outcome);
        boolean isUnlisted = TaskRows.isUnlisted(task);
        if (kind != Kind.TASK && isUnlisted) {
            if (ending != Ending.FAILED || !isWorthKeeping(outcome)) return;
            count(OTHER_COUNT, 1);
        } else if (ending != Ending.FINISHED) count(ending == Ending.FAILED ? FAILED_COUNT : CANCELLED_COUNT, 1);
        int what =
                push.attempt() << WHAT_BITS | (isUnlisted ? UNLISTED : 0) | kind.code() << ENDING_BITS | ending.code();
        long number = begin(startNanos, endNanos, what, name);
        if (number < 0) return;
        int at = at(number);
        fields.putLong(at + ID_HIGH, push.id().high())
                .putLong(at + ID_LOW, push.id().low());
        fields.putInt(at + JOB, push.job().isNode() ? NOBODY : push.job().number());
        fields.putLong(at + WAIT, TaskBars.waitNanos(task, endNanos)).putLong(at + MOVE, TaskBars.moveNanos(task));
        if (ending == Ending.FAILED) writeError(Endings.error(((Outcome.Failed) outcome).failure()), at);
        STAMPS.setRelease(memory, (long) at + STAMP, number + 1);
    }

    /** Mobula's own calls are kept only if they fail, because regular polls would overwrite the program's tasks. */
    private static boolean isWorthKeeping(Outcome outcome) {
        return !((Outcome.Failed) outcome).failure().type().equals(CancellationException.class.getName());
    }

    /** Counts all later fetches as those of this job. */
    public void setJobOfFetches(ProcessId job) {
        jobOfFetches = job.number();
    }

    /** Adds the fetch of an object from another process. */
    public void fetched(String object, long bytes, long startNanos, long endNanos, Ending ending) {
        count(OTHER_COUNT, 1);
        long number = begin(startNanos, endNanos, Kind.FETCH.code() << ENDING_BITS | ending.code(), object);
        if (number < 0) return;
        int at = at(number);
        fields.putLong(at + ID_HIGH, bytes).putLong(at + ID_LOW, 0).putInt(at + JOB, jobOfFetches);
        fields.putLong(at + WAIT, 0).putLong(at + MOVE, 0);
        STAMPS.setRelease(memory, (long) at + STAMP, number + 1);
    }

    /** Writes the fields that all spans have. Returns the span's number, or -1 if it is dropped. */
    private long begin(long startNanos, long endNanos, int what, String name) {
        Thread thread = Thread.currentThread();
        long number = next.getAndIncrement();
        if (!beginWrite(number)) return -1;
        int at = at(number);
        fields.putLong(at + START, startNanos);
        fields.putLong(at + NANOS, endNanos - startNanos);
        fields.putLong(at + THREAD, thread.threadId());
        fields.putInt(at + WHAT, what);
        write(thread.getName(), at + THREAD_NAME, NAME - THREAD_NAME);
        write(name, at + NAME, NAME_BYTES);
        return number;
    }

    /** Reserves the entry of a span. Returns false if another thread writes there, or has written a newer span. */
    private boolean beginWrite(long number) {
        long at = (long) at(number) + STAMP;
        long stamp = (long) STAMPS.getOpaque(memory, at);
        return stamp != WRITING && stamp <= number && STAMPS.compareAndSet(memory, at, stamp, WRITING);
    }

    /** Writes a text that ends with a zero. If it is too long, its end is cut off. */
    private void write(String text, int at, int room) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(utf8.length, room - 1);
        while (length < utf8.length && (utf8[length] & 0xC0) == 0x80) length--; // not within a character
        fields.put(at, utf8, 0, length).put(at + length, (byte) 0);
    }

    private void writeError(ErrorTrace trace, int entry) {
        int placeAt = (int) endOfText(entry + NAME) + 1;
        write(trace.place(), placeAt, PLACE_BYTES);
        String error = trace.summary();
        int at = (int) endOfText(placeAt) + 1;
        int room = entry + BYTES - at;
        if (error.getBytes(StandardCharsets.UTF_8).length < room) {
            write(error, at, room);
            return;
        }
        write(error, at, room - CUT_MARK_BYTES);
        memory.setString(endOfText(at), CUT_MARK);
    }

    private long endOfText(long start) {
        long at = start;
        while (memory.get(ValueLayout.JAVA_BYTE, at) != 0) at++;
        return at;
    }

    /** Adds the spans that an ended executor has left in its folder, if there are any, and deletes their file. */
    public void addLeft(Path folder) throws IOException {
        Path path = folder.resolve(FILE);
        if (!Files.exists(path)) return;
        try (Arena arena = Arena.ofConfined();
                FileChannel file = FileChannel.open(path)) {
            addAll(new SpanRing(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena)));
        }
        Files.delete(path);
    }

    private void addAll(SpanRing ended) {
        for (int counter = 0; counter < COUNTER_BYTES; counter += Long.BYTES) count(counter, ended.count(counter));
        var threads = new HashMap<Long, Long>();
        long copied = 0;
        long end = ended.next.get();
        for (long number = Math.max(0, end - ended.size); number < end; number++) {
            long from = ended.at(number);
            if (ended.memory.get(LONG, from + STAMP) != number + 1)
                continue; // the process ended while it wrote this one
            long thread =
                    threads.computeIfAbsent(ended.memory.get(LONG, from + THREAD), _ -> endedThreads.getAndIncrement());
            long own = next.getAndIncrement();
            copied++;
            if (!beginWrite(own)) continue;
            long to = at(own);
            MemorySegment.copy(ended.memory, from + START, memory, to + START, BYTES - START);
            memory.set(LONG, to + THREAD, thread);
            STAMPS.setRelease(memory, to + STAMP, own + 1);
        }
        lost.addAndGet(end - copied);
    }

    /** The number of spans ever added, with those that ended processes had overwritten. */
    public long added() {
        return next.get() + lost.get();
    }

    /** The numbers of bodies that have ended. A body that ends at this moment may be missing from the finished ones. */
    public EndedTasks ended() {
        long all = added(); // first, because a span is counted as failed before it is added
        long failed = count(FAILED_COUNT);
        long cancelled = count(CANCELLED_COUNT);
        return new EndedTasks(Math.max(0, all - failed - cancelled - count(OTHER_COUNT)), failed, cancelled);
    }

    private long count(int counter) {
        return (long) STAMPS.getVolatile(memory, (long) size * BYTES + counter);
    }

    private void count(int counter, long more) {
        var _ = (long) STAMPS.getAndAdd(memory, (long) size * BYTES + counter, more);
    }

    /** The latest spans, in the order in which they ended. */
    public List<Span> latest(int most) {
        return latest(most, new HashMap<>());
    }

    /** @param threads gets the names of the threads, by number */
    List<Span> latest(int most, Map<Long, String> threads) {
        long end = next.get();
        var spans = new ArrayList<Span>();
        for (long number = Math.max(0, end - size); number < end; number++)
            read(number, threads).ifPresent(spans::add);
        // Those of an ended process were added after later ones of other processes.
        spans.sort(Comparator.comparingLong(span -> span.startNanos() + span.nanos()));
        return spans.subList(Math.max(0, spans.size() - most), spans.size());
    }

    /** The listed spans of a job that were added last, the latest first. */
    List<Span> latestOf(ProcessId job, int most) {
        var spans = new ArrayList<Span>();
        var threads = new HashMap<Long, String>();
        long end = next.get();
        for (long number = end - 1; number >= Math.max(0, end - size) && spans.size() < most; number--)
            if (fields.getInt(at(number) + JOB) == job.number() && (fields.getInt(at(number) + WHAT) & UNLISTED) == 0)
                read(number, threads).ifPresent(spans::add);
        return spans;
    }

    /** @param error present if the task has failed */
    record Ended(Span span, Optional<String> error, Optional<String> place, TaskPosition position) {}

    /** Decides about a task or an actor call that has ended. */
    interface TaskFilter {
        /** @param job as in {@link Span#job} */
        boolean accepts(int job, String name, Ending ending, boolean isUnlisted);
    }

    /**
     * Shows each task and actor call to the filter, and returns the first accepted ones after the position, the latest first.
     *
     * <p>Cost: only the returned spans are read whole. The others are read through a buffer, which is much faster than
     * a memory segment until the code is compiled.
     */
    List<Ended> latestTasks(TaskFilter filter, TaskPosition after, int most) {
        record Accepted(long number, TaskPosition position) {}
        var latest =
                new PriorityQueue<>(Comparator.comparing(Accepted::position).reversed());
        byte[] name = new byte[NAME_BYTES];
        byte[] texts = new byte[BYTES - NAME];
        long end = next.get();
        for (long number = end - 1; number >= Math.max(0, end - size); number--) {
            int at = at(number);
            if (fields.getLong(at + STAMP) != number + 1) continue;
            VarHandle.acquireFence();
            int what = fields.getInt(at + WHAT);
            int job = fields.getInt(at + JOB);
            long endNanos = fields.getLong(at + START) + fields.getLong(at + NANOS);
            long idLow = fields.getLong(at + ID_LOW);
            fields.get(at + NAME, name);
            VarHandle.acquireFence();
            if (fields.getLong(at + STAMP) != number + 1 || kind(what) == Kind.FETCH) continue;
            if (!filter.accepts(job, text(name), ending(what), (what & UNLISTED) != 0) || most == 0) continue;
            TaskPosition position = TaskOrder.ended(endNanos, idLow);
            if (!position.isAfter(after) || (latest.size() == most && position.isAfter(latest.element().position)))
                continue;
            latest.add(new Accepted(number, position));
            if (latest.size() > most) latest.remove();
        }
        var tasks = new ArrayList<Ended>();
        while (!latest.isEmpty()) {
            Accepted next = latest.remove();
            fields.get(at(next.number) + NAME, texts); // before the span, whose reading checks the stamp
            read(next.number, new HashMap<>()).ifPresent(span -> tasks.add(ended(span, texts, next.position)));
        }
        return tasks.reversed();
    }

    /** @param texts the entry from its name on */
    private static Ended ended(Span span, byte[] texts, TaskPosition position) {
        if (span.ending() != Ending.FAILED) return new Ended(span, Optional.empty(), Optional.empty(), position);
        String[] parts = new String(texts, StandardCharsets.UTF_8).split("\0", 4);
        return new Ended(
                span, Optional.of(parts[2]), Optional.of(parts[1]).filter(place -> !place.isEmpty()), position);
    }

    private static String text(byte[] endedByZero) {
        int length = 0;
        while (endedByZero[length] != 0) length++;
        return new String(endedByZero, 0, length, StandardCharsets.UTF_8);
    }

    /** Empty if the span is being written or was overwritten. */
    private Optional<Span> read(long number, Map<Long, String> threads) {
        long at = at(number);
        if ((long) STAMPS.getAcquire(memory, at + STAMP) != number + 1) return Optional.empty();
        Span span = read(at);
        String thread = memory.getString(at + THREAD_NAME);
        VarHandle.loadLoadFence();
        if ((long) STAMPS.getOpaque(memory, at + STAMP) != number + 1) return Optional.empty();
        threads.put(span.thread(), thread);
        return Optional.of(span);
    }

    private static Kind kind(int what) {
        return Kind.of(what >> ENDING_BITS & (1 << KIND_BITS) - 1);
    }

    private static Ending ending(int what) {
        return Ending.of(what & (1 << ENDING_BITS) - 1);
    }

    private Span read(long at) {
        int what = memory.get(INT, at + WHAT);
        Kind kind = kind(what);
        boolean isFetch = kind == Kind.FETCH;
        String name = memory.getString(at + NAME);
        long idHigh = memory.get(LONG, at + ID_HIGH);
        return new Span(
                kind,
                ending(what),
                memory.get(LONG, at + START),
                memory.get(LONG, at + NANOS),
                memory.get(LONG, at + THREAD),
                isFetch ? "fetch" : name,
                isFetch ? name : new TaskId(idHigh, memory.get(LONG, at + ID_LOW)).toString(),
                memory.get(INT, at + JOB),
                (what & ~UNLISTED) >>> WHAT_BITS,
                isFetch ? idHigh : 0,
                memory.get(LONG, at + WAIT),
                memory.get(LONG, at + MOVE));
    }
}
