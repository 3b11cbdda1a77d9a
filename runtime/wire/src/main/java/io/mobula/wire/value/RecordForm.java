package io.mobula.wire.value;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record's components, and makes it again with its canonical constructor.
 *
 * <p>A record may get more components later. Values from before are made with a constructor that takes the earlier components in their order, if the record has one.
 */
@SuppressWarnings("ReferenceEquality") // compares by identity
final class RecordForm extends FieldsForm {
    private final MethodHandle constructor;

    /** Whether all components have immutable types. Such records are written without tracking their identity. */
    private final boolean small;

    private final boolean immutable;

    private RecordForm(Class<?> type, FieldAccessor[] accessors, MethodHandle constructor, boolean small) {
        super(type, accessors, small ? Tag.SMALL_RECORD : Tag.RECORD);
        this.constructor = constructor;
        this.small = small;
        this.immutable = small || Immutability.isAnnotated(type);
    }

    static RecordForm forClass(Class<?> type) throws IllegalAccessException {
        try {
            RecordComponent[] parts = type.getRecordComponents();
            FieldAccessor[] accessors = new FieldAccessor[parts.length];
            Class<?>[] types = new Class<?>[parts.length];
            for (int i = 0; i < parts.length; i++) {
                accessors[i] = FieldAccessor.of(type.getDeclaredField(parts[i].getName()));
                types[i] = parts[i].getType();
            }
            MethodHandle canonical = opened(type.getDeclaredConstructor(types));
            return new RecordForm(type, accessors, canonical, Immutability.byType(type));
        } catch (NoSuchFieldException | NoSuchMethodException | InaccessibleObjectException odd) {
            throw new IllegalAccessException(odd.getMessage());
        }
    }

    private static MethodHandle opened(Constructor<?> constructor) throws IllegalAccessException {
        constructor.setAccessible(true);
        int parts = constructor.getParameterCount();
        return MethodHandles.lookup()
                .unreflectConstructor(constructor)
                .asFixedArity()
                .asType(MethodType.genericMethodType(parts))
                .asSpreader(Object[].class, parts);
    }

    @Override
    Optional<FieldsForm> earlier(int earlierFingerprint) {
        Optional<FieldsForm> declared = super.earlier(earlierFingerprint);
        if (declared.isPresent()) return declared;
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            FieldAccessor[] taken = matchingComponents(constructor.getParameterTypes());
            if (taken.length == 0) continue;
            try {
                var form = new RecordForm(type, taken, opened(constructor), small);
                if (form.fingerprint == earlierFingerprint) return Optional.of(form);
            } catch (IllegalAccessException closed) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** The first components that have these types in this order; none if there are not as many. The fingerprint tells whether they are the earlier ones. */
    private FieldAccessor[] matchingComponents(Class<?>[] types) {
        var taken = new ArrayList<FieldAccessor>();
        for (FieldAccessor accessor : accessors)
            if (taken.size() < types.length && accessor.type() == types[taken.size()]) taken.add(accessor);
        return taken.size() == types.length ? taken.toArray(FieldAccessor[]::new) : new FieldAccessor[0];
    }

    /** Accepts both record tags, because a component added since the value was written may have changed the tag. */
    @Override
    boolean isWrittenAs(int found) {
        return found == Tag.RECORD || found == Tag.SMALL_RECORD;
    }

    @Override
    boolean isImmutable() {
        return immutable;
    }

    @Override
    void write(Encoder out, Object value) {
        if (small) {
            out.sink.u8(Tag.SMALL_RECORD);
            writeFields(out, value);
        } else if (out.beginWhole(value, Tag.RECORD)) {
            writeFields(out, value);
            out.endWhole();
        }
    }

    @Override
    Object read(Decoder in, int handle) {
        Object[] parts = new Object[accessors.length];
        for (int i = 0; i < parts.length; i++) parts[i] = accessors[i].read(in);
        return construct(parts);
    }

    @Override
    Object copy(Copier copier, Object value) {
        Object[] parts = new Object[accessors.length];
        boolean same = true;
        for (int i = 0; i < parts.length; i++) {
            Object part = accessors[i].value(value);
            parts[i] = part;
            if (accessors[i].type().isPrimitive()) continue;
            try {
                parts[i] = copier.copy(part);
            } catch (Unshippable refusal) {
                throw accessors[i].locate(refusal);
            }
            same &= parts[i] == part;
        }
        return same ? value : construct(parts);
    }

    Object construct(@Nullable Object[] parts) {
        try {
            return (Object) constructor.invokeExact(parts);
        } catch (ClassCastException | NullPointerException mismatch) {
            throw mismatch;
        } catch (Exception refused) {
            throw Unshippable.of(type.getName() + " refuses its own components: " + refused, "Fix its constructor");
        } catch (Throwable t) {
            throw Thrown.by(t);
        }
    }
}
