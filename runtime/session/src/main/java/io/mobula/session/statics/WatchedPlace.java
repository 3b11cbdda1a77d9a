package io.mobula.session.statics;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.StaticState.Reached;
import io.mobula.api.spi.StaticState.Start;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Numbers the values that the program has in one place. Thread safety: any thread. */
final class WatchedPlace {
    /** A larger value that an initialiser has computed for a final field counts as a constant table. */
    private static final long MAX_COMPUTED_BYTES = 100 << 10;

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
    private final OwnClasses own;

    private @Nullable StaticValue last;
    private boolean isTable;
    /** The last value that was left to the initialisers, so that it is not tried again. */
    private @Nullable Object left;

    /** @param field empty for the field of an object */
    WatchedPlace(Place place, Optional<Reached> field, ValueCodec codec, OwnClasses own) {
        this.place = place;
        this.start = field.map(Reached::start).orElse(Start.COMPUTED);
        this.constant = field.map(Reached::constant).orElse(null);
        this.codec = codec;
        this.own = own;
    }

    /** The present value; empty if the other processes keep what their initialisers compute. */
    @SuppressWarnings("ReferenceEquality") // compares by identity
    synchronized Optional<StaticValue> read() throws Unsent {
        Object value = place.get();
        if (isTable || (value != null && value == left)) return Optional.empty();
        Optional<Boolean> isInitial = isInitial(value);
        if (last == null && isInitial.orElse(false)) return Optional.empty();
        boolean isChanged = last != null || isInitial.isPresent();
        try {
            if (!isChanged
                    && value != null
                    && (isOfLibrary(value.getClass()) || (place.isFinal() && !Place.isContainer(value))))
                throw new Unsent(null);
            Layout layout = encode(value);
            isTable = !isChanged && place.isFinal() && layout.sizeBytes() > MAX_COMPUTED_BYTES;
            if (isTable) return Optional.empty();
            byte[] bytes = layout.encoded().bytes();
            if (last == null || !Arrays.equals(last.bytes(), bytes))
                last = new StaticValue(place.path(), last == null ? 1 : last.version() + 1, bytes);
            return Optional.of(last);
        } catch (Unsent unsent) {
            if (isChanged) throw unsent;
            left = value;
            return Optional.empty();
        }
    }

    private boolean isOfLibrary(Class<?> type) {
        return !Place.isOfJdk(type)
                && !type.isArray()
                && !type.isHidden()
                && !Enum.class.isAssignableFrom(type)
                && !own.contains(OwnClasses.internalName(type));
    }

    private Layout encode(@Nullable Object value) throws Unsent {
        try {
            Layout layout = codec.layOut(value, RefsPort.NONE);
            if (layout.hasRandomGenerator())
                throw new Unsent("each process would get a copy of its random generator, and draw the same numbers");
            return layout;
        } catch (MobulaException refused) {
            throw new Unsent(
                    refused.code() == ErrorCode.REF_OUTSIDE_MESSAGE
                            ? "it holds a session, a ref or a handle"
                            : refused.getMessage());
        }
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

    /** Whether the value is certainly not that of the initialiser. */
    boolean isChanged() {
        return !isInitial(place.get()).orElse(true);
    }

    /** Whether the other processes keep their own value, which may differ. */
    synchronized boolean isLeft() {
        return isTable || left != null;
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
