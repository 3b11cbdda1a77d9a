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
    private final ValueCodec codec;
    private final InitialValues initial;

    private @Nullable StaticValue last;
    private Snapshot ofLast = Snapshot.NONE;
    /** The value that cannot travel and is left to the initialisers, so that it is not tried again. */
    private @Nullable Object left;

    /** The state that last had the same contents as the initialiser's value. */
    private Snapshot ofUnchanged = Snapshot.NONE;

    private OptionalLong unchangedChecksum = OptionalLong.empty();

    /** @param field empty for the field of an object */
    WatchedPlace(Place place, Optional<Reached> field, ValueCodec codec, InitialValues initial) {
        this.place = place;
        this.start = field.map(Reached::start).orElse(Start.COMPUTED);
        this.constant = field.map(Reached::constant).orElse(null);
        this.codec = codec;
        this.initial = initial;
    }

    /** The present value; empty if the other processes keep what their initialisers compute. */
    @SuppressWarnings("ReferenceEquality") // compares by identity
    synchronized Optional<StaticValue> read(SentStatics.Store store) throws Unsent {
        Object value = place.get();
        if (value != null && value == left) return Optional.empty();
        if (ofLast.matches(value)) return Optional.ofNullable(last);
        Optional<Boolean> isInitial = isInitial(value);
        if (last == null && isInitial.orElse(false)) return Optional.empty();
        try {
            Snapshot before = Snapshot.of(value);
            Layout layout = encode(value);
            long checksum = layout.checksum();
            if (last == null || last.checksum() != checksum) {
                Object sent = layout.sizeBytes() <= MAX_INLINE_BYTES
                        ? layout.encoded().bytes()
                        : store.put(layout, place.title());
                last = new StaticValue(place.path(), last == null ? 1 : last.version() + 1, checksum, sent);
            }
            ofLast = before;
            return Optional.of(last);
        } catch (Unsent unsent) {
            if (last != null || left != null || isInitial.isPresent()) throw unsent;
            left = value;
            return Optional.empty();
        }
    }

    private Layout encode(@Nullable Object value) throws Unsent {
        try {
            Object sent = value != null && needsLibraryCopy(value)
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
        return left != null;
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
