package io.mobula.session.statics;

import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.StaticState;
import io.mobula.core.id.ActorId;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.ValueCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the program's statics to the captured values of a body, as one further value, and takes them out again. The
 * program sends what it has. Any other process passes on what it has received. Thread safety: any thread.
 */
public final class SentStatics {
    /** The first element of the further value. */
    private static final String MARK = "\0io.mobula.statics";

    /** Keeps large values as objects, so that each process fetches them at most once. */
    public interface Store {
        ObjectRef<?> put(Layout value, String name);

        /** A ref that stays valid after the task that has brought it. */
        ObjectRef<?> hold(ObjectRef<?> ref);
    }

    private final ValueCodec codec;
    private final ReceivedStatics received;
    private final ProgramStatics own;
    private final boolean isProgram;

    private SentStatics(ClassLoader loader, ValueCodec codec, boolean isProgram) {
        this.codec = codec;
        this.received = new ReceivedStatics(loader, codec);
        this.own = new ProgramStatics(loader, codec);
        this.isProgram = isProgram;
    }

    public static SentStatics ofProgram(ClassLoader loader, ValueCodec codec) {
        return new SentStatics(loader, codec, true);
    }

    public static SentStatics ofHost(ClassLoader loader, ValueCodec codec) {
        return new SentStatics(loader, codec, false);
    }

    /**
     * Returns the captured values with the statics; empty if the body needs none. Throws {@code CAPTURE_STATIC_STATE} if
     * the program has changed one to a value that cannot be sent.
     *
     * @param captures the body's encoded values, which show the functions and objects that it holds
     * @param behindRefs the {@link #codeIn} the values that this process has put, and whose refs the body holds
     * @param hasEnded tells later whether the body has ended
     */
    public Optional<@Nullable Object[]> addTo(
            Body body, Layout captures, List<Object> behindRefs, Store store, BooleanSupplier hasEnded) {
        if (!hasAny()) return Optional.empty();
        List<Object> roots = roots(body, captures);
        roots.addAll(behindRefs);
        if (roots.isEmpty()) return Optional.empty();
        Collection<StaticValue> values = isProgram ? own.read(body, roots, store, hasEnded) : received.all();
        if (values.isEmpty()) return Optional.empty();

        // Setting a field runs the initialiser of its class, which may read the numbers and texts of other classes.
        var sorted = new ArrayList<>(values);
        sorted.sort(Comparator.comparingInt(StaticValue::sortedSize));
        List<Object> parts = new ArrayList<>(List.of(MARK));
        for (StaticValue value : sorted) parts.add(value.toParts());
        @Nullable Object[] all = Arrays.copyOf(body.captured(), body.captured().length + 1, Object[].class);
        all[all.length - 1] = parts.toArray();
        return Optional.of(all);
    }

    /** Whether this process can have values of the program. jshell's variables travel with its snippets instead. */
    public boolean hasAny() {
        return !codec.carriesSnippets() && (isProgram || !received.isEmpty());
    }

    /**
     * Throws {@code CAPTURE_STATIC_STATE} if the program has changed a static that lasting work reads.
     *
     * @param work a {@link Body}, or a value that holds functions
     * @param held the encoded captures of the body, or the encoded value
     */
    public void refuseChanged(Supplier<String> title, Object work, Layout held) {
        if (hasAny()) own.refuseChanged(title, roots(work, held), path -> isProgram || received.has(path));
    }

    private static List<Object> roots(Object work, Layout held) {
        var roots = new ArrayList<Object>(2);
        if (work instanceof Body body) {
            if (StaticState.mayBeSent(body.code().owner())) roots.add(body.code());
            for (Object value : body.held())
                if (value instanceof Class<?> type && StaticState.mayBeSent(type.getName())) roots.add(type);
        }
        roots.addAll(codeIn(held));
        return roots;
    }

    /** The code of the program's lambdas in a value, and the classes of its objects. */
    public static List<Object> codeIn(Layout value) {
        var found = new ArrayList<Object>(0);
        for (BodyCode lambda : value.lambdas()) if (StaticState.mayBeSent(lambda.owner())) found.add(lambda);
        for (Class<?> type : value.objectClasses()) if (StaticState.mayBeSent(type.getName())) found.add(type);
        return found.isEmpty() ? List.of() : found;
    }

    /**
     * Sets the statics that came with these values, as soon as no running body needs other ones.
     *
     * @param actor the actor that the body belongs to
     * @return empty if no statics came
     */
    public Optional<StaticsInUse> use(@Nullable Object[] values, Optional<ActorId> actor, Store store)
            throws InterruptedException {
        if (!hasStatics(values)) return Optional.empty();
        var parts = (Object[]) Objects.requireNonNull(values[values.length - 1]);
        var sent = new ArrayList<StaticValue>(parts.length);
        for (int i = 1; i < parts.length; i++) sent.add(StaticValue.of((Object[]) parts[i]));
        var body = new StaticsInUse(sent, actor, store, received);
        received.begin(body);
        return Optional.of(body);
    }

    /** Returns the body's own values. */
    public static @Nullable Object[] dropFrom(@Nullable Object[] values) {
        return hasStatics(values) ? Arrays.copyOf(values, values.length - 1) : values;
    }

    private static boolean hasStatics(@Nullable Object[] values) {
        return values.length > 0
                && values[values.length - 1] instanceof Object[] last
                && last.length > 1
                && MARK.equals(last[0]);
    }
}
