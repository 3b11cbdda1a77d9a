package io.mobula.session.statics;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.StaticState.Reached;
import io.mobula.api.spi.StaticState.Start;
import io.mobula.session.statics.InitialValues.Incomparable;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Numbers the values that the program has in one place. Thread safety: any thread. */
final class WatchedPlace {
    /** A larger value becomes an object, and does not travel with each body. */
    private static final long MAX_INLINE_BYTES = 32 << 10;

    /** The place has a value that cannot be sent, and that is certainly not the one of its initialiser. */
    static final class Unsent extends Exception {
        private static final long serialVersionUID = 1;

        Unsent(@Nullable String reason) {
            super(reason);
        }
    }

    final Place place;
    private final Start start;
    private final @Nullable Object constant;
    private final boolean isConstant;
    private final ValueCodec codec;
    private final InitialValues initial;

    private @Nullable StaticValue last;
    private Snapshot ofLast = Snapshot.NONE;
    /** The value that cannot travel and is left to the initialisers, so that it is not tried again. */
    private @Nullable Object left;

    /** The state that last had the same contents as the initialiser's value. */
    private Snapshot ofUnchanged = Snapshot.NONE;

    private OptionalLong unchangedChecksum = OptionalLong.empty();

    /** The {@link StaticValue#round}. */
    private long round;
    /** Whether the last body that has got the value has ended. */
    private BooleanSupplier lastHasEnded = () -> false;

    private WatchedPlace(
            Place place, Optional<Reached> field, boolean isConstant, ValueCodec codec, InitialValues initial) {
        this.place = place;
        this.start = field.map(Reached::start).orElse(Start.COMPUTED);
        this.constant = field.map(Reached::constant).orElse(null);
        this.isConstant = isConstant;
        this.codec = codec;
        this.initial = initial;
    }

    /** @param field empty for the field of an object */
    static WatchedPlace of(Place place, Optional<Reached> field, ValueCodec codec, InitialValues initial) {
        return new WatchedPlace(place, field, false, codec, initial);
    }

    static WatchedPlace ofConstant(Place place, ValueCodec codec, InitialValues initial) {
        return new WatchedPlace(place, Optional.empty(), true, codec, initial);
    }

    /** Notes that the program has code that resets this place. */
    synchronized void mayBeReset() {
        if (round == 0 && !isConstant) round = 1;
    }

    /**
     * The present value; empty if it cannot travel, and the other processes keep what their initialisers compute. A
     * round ends when the last body has ended, because only then could a reset in one JVM be sure to undo its changes.
     *
     * @param hasEnded tells later whether the body that gets the value has ended
     */
    synchronized Optional<StaticValue> read(SentStatics.Store store, BooleanSupplier hasEnded) throws Unsent {
        Optional<StaticValue> value = read(store);
        if (round == 0) return value;
        if (lastHasEnded.getAsBoolean()) round++;
        lastHasEnded = hasEnded;
        return value.map(present -> present.inRound(round));
    }

    @SuppressWarnings("ReferenceEquality") // compares by identity
    private Optional<StaticValue> read(SentStatics.Store store) throws Unsent {
        if (isConstant && (last != null || left != null)) return Optional.ofNullable(last);
        Object value = place.get();
        if (value != null && value == left) return Optional.empty();
        if (ofLast.matches(value)) return Optional.ofNullable(last);
        Optional<Boolean> isInitial = isInitial(value);
        boolean isFirst = !hasChanged() && isInitial.orElse(false);
        if (isFirst && value != null && value.getClass().isArray())
            return Optional.of(new StaticValue(place.path(), 0, 0, StaticValue.BLANK, 0, false));
        try {
            Snapshot before = isConstant ? Snapshot.NONE : Snapshot.of(value);
            Layout layout = encode(isConstant ? ConstantValues.toSent(value) : value);
            long checksum = layout.checksum();
            if (last == null || last.checksum() != checksum) {
                Object sent = layout.sizeBytes() <= MAX_INLINE_BYTES
                        ? layout.encoded().bytes()
                        : store.put(layout, place.title());
                long version = last != null ? last.version() + 1 : isFirst ? 0 : 1;
                last = new StaticValue(place.path(), version, checksum, sent, 0, isConstant);
            }
            ofLast = before;
            return Optional.of(last);
        } catch (Unsent unsent) {
            if (isFirst) return Optional.empty();
            if (last != null || left != null || isInitial.isPresent()) throw unsent;
            left = value;
            return Optional.empty();
        }
    }

    private boolean hasChanged() {
        return last != null && last.version() > 0;
    }

    private Layout encode(@Nullable Object value) throws Unsent {
        try {
            Object sent = value != null && !isConstant && needsLibraryCopy(value)
                    ? new LibraryCopy(initial.program(), codec).toSent(value)
                    : value;
            Layout layout = codec.layOut(sent, RefsPort.NONE);
            if (layout.hasRandomGenerator() || layout.objectClasses().stream().anyMatch(Contents::isGenerator))
                throw new Unsent("each process would get a copy of its random generator, and draw the same numbers");
            return layout;
        } catch (MobulaException refused) {
            throw new Unsent(
                    refused.code() == ErrorCode.REF_OUTSIDE_MESSAGE
                            ? "it holds a session, a ref or a handle"
                            : refused.getMessage());
        } catch (RuntimeException ofItsOwnMethods) {
            throw new Unsent(ofItsOwnMethods.toString());
        }
    }

    private boolean needsLibraryCopy(Object value) {
        return !(value instanceof Map || value instanceof Collection)
                && Contents.isOpenObjectOfLibrary(value, initial.own());
    }

    private Object describe(@Nullable Object value, ValueCodec ofItsClasses) {
        return value != null && needsLibraryCopy(value)
                ? ByteBuffer.wrap(new LibraryCopy(initial.program(), ofItsClasses).describe(value))
                : Contents.digest(value, ofItsClasses);
    }

    /** Whether the initialiser leaves this value; empty if only running it could tell. */
    private Optional<Boolean> isInitial(@Nullable Object value) {
        if (start == Start.CONSTANT)
            return Optional.of(
                    place.field().getType().isPrimitive()
                            ? isConstantNumber(Objects.requireNonNull(value))
                            : Objects.equals(constant, value));
        if (start != Start.EMPTY) return Optional.empty();
        if (value != null && value.getClass().isArray())
            return place.isFinal() ? Optional.of(isBlank(value)) : Optional.empty();
        if (value instanceof Map<?, ?> map) return Optional.of(map.isEmpty());
        return value instanceof Collection<?> items ? Optional.of(items.isEmpty()) : Optional.empty();
    }

    /** Whether the array, and each array in it, has only zeros and nulls. */
    private static boolean isBlank(Object array) {
        if (array instanceof Object[] items)
            return Arrays.stream(items)
                    .allMatch(item -> item == null || (item.getClass().isArray() && isBlank(item)));
        return Objects.deepEquals(
                array, Array.newInstance(array.getClass().getComponentType(), Array.getLength(array)));
    }

    /** Whether a new process would have another value. False for an object that cannot travel and is the first one seen. */
    @SuppressWarnings("ReferenceEquality") // compares by identity
    synchronized boolean isChanged() throws Incomparable {
        if (isConstant) return false; // lasting work computes its own constants
        Object value = place.get();
        Optional<Boolean> isInitial = isInitial(value);
        if (isInitial.isPresent()) return !isInitial.get();
        if (ofUnchanged.matches(value) || (value != null && value == left)) return false;
        try {
            Snapshot before = Snapshot.of(value);
            var checksum = OptionalLong.of(encode(value).checksum());
            if (!checksum.equals(unchangedChecksum) && differsFromInitial(value)) return true;
            ofUnchanged = before;
            unchangedChecksum = checksum;
            return false;
        } catch (Unsent unsent) {
            if (last != null || left != null) return true;
            left = value;
            return false;
        }
    }

    private boolean differsFromInitial(@Nullable Object value) throws Incomparable {
        return initial.differs(
                place, (first, itsCodec) -> !describe(first, itsCodec).equals(describe(value, codec)));
    }

    /** Whether the other processes keep their own value, which may differ. */
    synchronized boolean isLeft() {
        return left != null && !isConstant;
    }

    /** Class files have an {@code int} for the smaller types, and for a field without an initialiser. */
    private boolean isConstantNumber(Object value) {
        var expected = (Number) Objects.requireNonNull(constant);
        return switch (value) {
            case Boolean flag -> flag == (expected.intValue() != 0);
            case Character letter -> letter == expected.intValue();
            case Float _, Double _ -> Double.compare(((Number) value).doubleValue(), expected.doubleValue()) == 0;
            default -> ((Number) value).longValue() == expected.longValue();
        };
    }
}
