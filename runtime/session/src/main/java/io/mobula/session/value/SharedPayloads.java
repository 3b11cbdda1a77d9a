package io.mobula.session.value;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.directory.Creation;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Value;
import io.mobula.process.Cell;
import io.mobula.process.LocalWork;
import io.mobula.session.CellRef;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.Payloads;
import io.mobula.session.RunningTask;
import io.mobula.session.SessionBound;
import io.mobula.session.error.Thrown;
import io.mobula.wire.value.Isolation;
import io.mobula.wire.value.Unshippable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Values of an embedded node. Immutable values are shared; others are copied once when they are stored and once for
 * each reader. Nothing is encoded.
 */
public final class SharedPayloads implements Payloads {
    private record SharedWork(Body body, Cell cell, boolean again) implements LocalWork {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    record SharedValue(@Nullable Object value) implements Value {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    private record SharedError(Thrown thrown) implements Value {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    /** The largest number of factory failures that are kept for later questions. */
    private static final int MOST_FAILURES = 10_000;

    /** Actors' factories by number. The directory keeps the number instead of bytes. */
    private final ConcurrentHashMap<Long, Body> factories = new ConcurrentHashMap<>();

    private final ConcurrentSkipListMap<Long, Thrown> failures = new ConcurrentSkipListMap<>();
    private final AtomicLong numbers = new AtomicLong();

    /** The class loader of the thread that opens the session. Threads that run tasks do not inherit it. */
    private final ClassLoader loader = ThisProgram.loader(SharedPayloads.class);

    private final Isolation isolation = new Isolation(loader);

    private @Nullable JobRuntime runtime;

    @Override
    public void runtime(JobRuntime present) {
        runtime = present;
    }

    @Override
    public @Nullable ClassLoader loader() {
        return loader;
    }

    /**
     * Checks that captured refs, handles and sessions belong to this session. Objects nested deeper in a captured value
     * are not checked; they keep using their own session.
     */
    private void checkCaptured(Body body) {
        JobRuntime here = Objects.requireNonNull(runtime);
        for (Object value : body.held()) if (value instanceof SessionBound captured) captured.checkBelongsTo(here);
    }

    /** Does nothing: values do not leave the process, so refs are not counted. */
    @Override
    public void track(CellRef<?> ref) {}

    @Override
    public boolean sharesHandles() {
        return true;
    }

    @Override
    public Prepared prepare(Body body, List<CellRef<?>> dependencies, Cell result, boolean again) {
        return new Prepared(new SharedWork(copy(body), result, again), List.of(), List.of(), List.of());
    }

    private Body copy(Body body) {
        try {
            checkCaptured(body);
            return isolation.copy(body);
        } catch (Unshippable refusal) {
            throw CaptureRefusal.of(body, refusal);
        }
    }

    @Override
    public void check(Body body) {
        var _ = copy(body);
    }

    @Override
    public Isolation isolation() {
        return isolation;
    }

    @Override
    public Creation creation(Body factory, String name) {
        try {
            checkCaptured(factory);
            long number = numbers.incrementAndGet();
            factories.put(number, isolation.copy(factory));
            List<Object> refs = new ArrayList<>();
            factory.dependencies(refs::add);
            return new Creation(opaque(number), refs, () -> factories.remove(number));
        } catch (Unshippable refusal) {
            throw CaptureRefusal.of(factory, refusal);
        }
    }

    private static Opaque opaque(long number) {
        return new Opaque(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static long number(Opaque bytes) {
        return ByteBuffer.wrap(bytes.bytes()).getLong();
    }

    @Override
    public Object create(Opaque creation, RunningTask running) throws Throwable {
        Body factory = factories.get(number(creation));
        if (factory == null) throw new IllegalStateException("the actor is no longer needed");
        Object made = factory.invoke();
        if (made == null) throw new NullPointerException(factory.code().name() + " returned null instead of an actor");
        return made;
    }

    @Override
    public Outcome seal(@Nullable Object value, Cell cell) {
        Outcome outcome = sealed(value);
        cell.complete(outcome);
        return outcome;
    }

    private Outcome sealed(@Nullable Object value) {
        return new Outcome.Inline(new SharedValue(isolation.copy(value)), List.of());
    }

    @Override
    public @Nullable Object open(Outcome outcome, MobulaSession session) {
        if (outcome instanceof Outcome.Inline inline && inline.value() instanceof SharedValue(Object value))
            return isolation.copy(value);
        throw new IllegalStateException("no shared value: " + outcome);
    }

    @Override
    public Failure.Application thrown(Thrown thrown) {
        return new Failure.Application(new SharedError(thrown), types(thrown.error()));
    }

    @Override
    public Opaque kept(Thrown thrown) {
        long number = numbers.incrementAndGet();
        failures.put(number, thrown);
        if (failures.size() > MOST_FAILURES) failures.remove(failures.firstKey());
        return opaque(number);
    }

    @Override
    public Thrown thrown(Opaque failure, MobulaSession session) {
        Thrown thrown = failures.get(number(failure));
        return thrown != null
                ? thrown
                : new Thrown(
                        "The factory", "this node", 1, new IllegalStateException("its exception is no longer kept"));
    }

    @Override
    public Thrown thrown(Failure.Application failure, MobulaSession session) {
        return ((SharedError) failure.error()).thrown();
    }

    static List<String> types(Throwable error) {
        return RetryRule.typesOf(error.getClass());
    }

    @Override
    public String name(HostedTask task) {
        return ((SharedWork) task.push.work()).cell().name();
    }

    @Override
    public BodyCode code(HostedTask task) {
        return ((SharedWork) task.push.work()).body().code();
    }

    @Override
    public boolean runsWithoutCallerCode(HostedTask task) {
        return true;
    }

    @Override
    public @Nullable Object run(HostedTask task, RunningTask running, Object... arguments) throws Throwable {
        var work = (SharedWork) task.push.work();
        return (work.again() ? isolation.copy(work.body()) : work.body()).invoke(arguments);
    }

    @Override
    public Outcome answer(HostedTask task, @Nullable Object value) {
        return sealed(value);
    }

    @Override
    public Element element(HostedTask task, long index, @Nullable Object value) {
        return new Element(sealed(value), List.of());
    }

    /** Saves nothing, because the actor ends with this process. The copy only checks that the state could be saved. */
    @Override
    public Opaque save(@Nullable Object[] parts) {
        var _ = isolation.copy(parts);
        return Opaque.EMPTY;
    }

    @Override
    public @Nullable Object[] load(Opaque saved, MobulaSession session) {
        throw new IllegalStateException("nothing was saved");
    }

    @Override
    public void ended(HostedTask task) {}
}
