package io.mobula.wire.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Calls the constructors and accessors of the records that a new program or executor needs. Reflection gives the same
 * results, but its first calls make classes, which takes milliseconds and which no AOT cache saves (ADR 70).
 */
public interface DirectAccess {
    /** Null leaves this type to reflection. */
    @Nullable
    Record create(Class<?> type, Components read);

    /** The components of this record, in their order. Null leaves the record to reflection. */
    default @Nullable List<?> components(Object value) {
        return null;
    }

    /** The components of one record, in their order. */
    final class Components {
        private final Object[] values;
        private int taken;

        Components(Object[] values) {
            this.values = values;
        }

        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // each was read by its declared type
        public <T> T next() {
            return (T) values[taken++];
        }

        boolean areAllTaken() {
            return taken == values.length;
        }
    }
}
