package io.mobula.wire.value;

import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Body;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Copies values within one process, so that a task on a laptop gets its own copy, as it would on a cluster.
 *
 * <p>Immutable values are shared: strings, boxed primitives, enums, {@code java.time}, records and {@code List.of} of
 * these, and classes annotated {@code @Immutable}. Refs and sessions are shared too. Any other object is copied once,
 * however often it occurs. Values that a cluster would refuse are refused here too.
 *
 * <p>Thread safety: any thread. Cost: one class lookup for an immutable value. Only objects that need Java
 * serialization or a program's serializer are converted to bytes.
 */
public final class Isolation {
    /** The heap for a small object and a reference to it. */
    private static final int OBJECT_BYTES = 32;

    private final ProgramForms forms;
    private final ProgramForms measuring;

    /** @param program the loader of the program's classes */
    public Isolation(@Nullable ClassLoader program) {
        forms = new ProgramForms(program);
        measuring = new MeasuringForms(program);
    }

    /** Returns a deep copy. Throws {@link ValueException} if the value could not be sent to another process. */
    public @Nullable Object copy(@Nullable Object value) {
        if (value == null || isCommonNumber(value) || isImmutable(value.getClass())) return value;
        try {
            return ValueCodec.guarded(() -> new Copier(forms).copy(value));
        } catch (Unshippable refusal) {
            throw refusal.asValueException();
        }
    }

    /**
     * Returns the body with copies of its captured values. Throws {@link Unshippable} with the path to a refused
     * object.
     */
    public Body copy(Body body) {
        Object[] captured = body.held();
        boolean shared = true;
        for (Object value : captured) shared &= value == null || isImmutable(value.getClass());
        return shared ? body : copyCaptured(body);
    }

    private Body copyCaptured(Body body) {
        var copier = new Copier(forms);
        int[] index = {0};
        return body.map(value -> {
            int at = index[0]++;
            try {
                return ValueCodec.guarded(() -> copier.copy(value));
            } catch (Unshippable refusal) {
                throw refusal.captured(at);
            }
        });
    }

    /** Roughly the memory that a value takes. Throws {@link ValueException} if the value could not be sent. */
    public long estimateBytes(@Nullable Object value) {
        if (value == null || isCommonNumber(value)) return OBJECT_BYTES;
        return OBJECT_BYTES
                + (value instanceof String text
                        ? text.length()
                        : measured(value).size());
    }

    /** Shows whether one object has changed, apart from its transient fields. Equal objects may have different checksums. */
    public long checksum(@Nullable Object value) {
        if (value == null || isImmutable(value.getClass())) return 0;
        var checksum = new CRC32C();
        measured(value).forEachPiece(checksum::update);
        return checksum.getValue();
    }

    private ByteSink measured(Object value) {
        try {
            return ValueCodec.guarded(() -> {
                var out = new Encoder(measuring, RefsPort.NONE);
                out.write(value);
                return out.sink;
            });
        } catch (Unshippable refusal) {
            throw refusal.asValueException();
        }
    }

    private static boolean isCommonNumber(Object value) {
        return value instanceof Integer || value instanceof Long || value instanceof Double;
    }

    /** Whether all values of the class are deeply immutable. If not, single values may still be shared. */
    public boolean isImmutable(Class<?> type) {
        return forms.of(type).isImmutable();
    }
}
