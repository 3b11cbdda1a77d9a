package io.mobula.session.statics;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Shows that a table has not changed, much faster than encoding it would. It knows arrays, the JDK's collections, texts,
 * numbers and records of these, and never matches any other value. Confined to one thread at a time.
 */
final class Snapshot {
    static final Snapshot NONE = new Snapshot();

    private static final int MAX_DEPTH = 6;
    /** Larger arrays are not copied, because the heap may not hold them twice. */
    private static final int MAX_COPIED_ELEMENTS = 8 << 20;

    private static final Object END = new Object();

    private static final Pattern PLAIN_NAMES = Pattern.compile(
            "java\\.((time|math)\\.\\w+|lang\\.(String|Integer|Long|Double|Float|Short|Byte|Boolean|Character))");

    private static final ClassValue<Boolean> IS_PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Snapshot.isPlain(type, 0);
        }
    };

    /** The objects in the order of a walk. An array of primitives is followed by its copy. */
    private final List<@Nullable Object> parts = new ArrayList<>();

    private boolean isComplete;
    private boolean canChange;
    private int next;
    private long copiedElements;

    static Snapshot of(@Nullable Object value) {
        var snapshot = new Snapshot();
        snapshot.isComplete = snapshot.walk(value);
        return snapshot.isComplete ? snapshot : NONE;
    }

    @SuppressWarnings("ReferenceEquality") // compares by identity
    boolean matches(@Nullable Object value) {
        return isComplete && (canChange ? walk(value) : parts.getFirst() == value);
    }

    private boolean walk(@Nullable Object value) {
        next = 0;
        try {
            return visit(value, 0);
        } catch (ConcurrentModificationException changed) {
            return false;
        }
    }

    private boolean visit(@Nullable Object value, int depth) {
        if (!step(value)) return false;
        if (value == null || IS_PLAIN.get(value.getClass())) return true;
        Class<?> type = value.getClass();
        if (depth == MAX_DEPTH || !(type.isArray() || Contents.isOfJdk(type))) return false;
        if (!isComplete) canChange |= !type.getName().startsWith("java.util.ImmutableCollections");
        if (value instanceof Object[] items) {
            for (Object item : items) if (!visit(item, depth + 1)) return false;
        } else if (type.isArray()) {
            return visitPrimitives(value);
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet())
                if (!visit(entry.getKey(), depth + 1) || !visit(entry.getValue(), depth + 1)) return false;
        } else if (value instanceof Collection<?> items) {
            for (Object item : items) if (!visit(item, depth + 1)) return false;
        } else {
            return false;
        }
        return step(END);
    }

    @SuppressWarnings("ReferenceEquality") // compares by identity
    private boolean step(@Nullable Object part) {
        return isComplete ? next < parts.size() && parts.get(next++) == part : parts.add(part);
    }

    private boolean visitPrimitives(Object array) {
        if (isComplete) return Objects.deepEquals(parts.get(next++), array);
        int length = Array.getLength(array);
        copiedElements += length;
        if (copiedElements > MAX_COPIED_ELEMENTS) return false;
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        return parts.add(copy);
    }

    static boolean isPlain(Object value) {
        return IS_PLAIN.get(value.getClass());
    }

    private static boolean isPlain(Class<?> type, int depth) {
        if (!type.isRecord())
            return type.isPrimitive()
                    || Enum.class.isAssignableFrom(type)
                    || PLAIN_NAMES.matcher(type.getName()).matches();
        for (var part : type.getRecordComponents())
            if (depth == MAX_DEPTH || !isPlain(part.getType(), depth + 1)) return false;
        return true;
    }
}
