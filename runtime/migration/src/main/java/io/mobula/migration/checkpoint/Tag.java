package io.mobula.migration.checkpoint;

import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** The type marker before each value that an earlier release has written. Files contain the ordinals. */
@SuppressWarnings("ImmutableEnumChecker") // layouts of values are immutable
public enum Tag {
    NULL,
    STRING,
    BOOLEAN,
    BYTE,
    SHORT,
    CHAR,
    INT,
    LONG,
    FLOAT,
    DOUBLE,
    /** Followed by the class and the constant's name. */
    ENUM,
    /** Followed by the class, the number of components, and the name and value of each. */
    RECORD,
    BOOLEANS,
    BYTES(ValueLayout.JAVA_BYTE),
    SHORTS(ValueLayout.JAVA_SHORT_UNALIGNED),
    CHARS(ValueLayout.JAVA_CHAR_UNALIGNED),
    INTS(ValueLayout.JAVA_INT_UNALIGNED),
    LONGS(ValueLayout.JAVA_LONG_UNALIGNED),
    FLOATS(ValueLayout.JAVA_FLOAT_UNALIGNED),
    DOUBLES(ValueLayout.JAVA_DOUBLE_UNALIGNED),
    /** An array of objects. Followed by the component class, the length and the elements. */
    OBJECTS,
    LIST,
    SET,
    MAP,
    /** An empty {@code Optional}. Nothing follows. */
    EMPTY,
    PRESENT,
    /** Followed by a length and the bytes of Java serialization. */
    SERIALIZED,
    /**
     * A collection other than {@code ArrayList}, {@code LinkedHashSet} and {@code LinkedHashMap}. Followed by its
     * class, comparator, size, and elements or entries.
     */
    CONTAINER;

    /** The layout of an array's elements; null unless the tag marks an array that is copied as a block. */
    private final @Nullable ValueLayout element;

    Tag() {
        element = null;
    }

    Tag(ValueLayout element) {
        this.element = element.withOrder(ByteOrder.BIG_ENDIAN);
    }

    ValueLayout element() {
        if (element == null) throw new IllegalStateException(this + " is not the tag of a primitive array");
        return element;
    }
}
