package io.mobula.migration.checkpoint;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Rebuilds the collections of the JDK for {@link EarlierValueReader}. */
final class JdkCollections {
    private JdkCollections() {}

    private static boolean isJdkCollection(Class<?> type) {
        return type.getModule() == Object.class.getModule()
                && (List.class.isAssignableFrom(type)
                        || Set.class.isAssignableFrom(type)
                        || Map.class.isAssignableFrom(type));
    }

    private static boolean isSorted(Class<?> type) {
        return SortedMap.class.isAssignableFrom(type) || SortedSet.class.isAssignableFrom(type);
    }

    private static Constructor<?> constructor(Class<?> type) throws NoSuchMethodException {
        if (isSorted(type)) return type.getConstructor(Comparator.class);
        return type.getConstructor(Map.class.isAssignableFrom(type) ? Map.class : Collection.class);
    }

    /** @param content a map for a map, else a list */
    @SuppressWarnings("unchecked") // A sorted collection throws if it cannot compare the elements.
    static Object make(Class<?> type, @Nullable Object order, Object content) throws IOException {
        if (!isJdkCollection(type)) throw new IOException(type.getName() + " is not a JDK collection");
        try {
            Object made = constructor(type).newInstance(isSorted(type) ? order : content);
            if (made instanceof SortedMap<?, ?> map) ((Map<Object, Object>) map).putAll((Map<?, ?>) content);
            if (made instanceof SortedSet<?> set) ((Set<Object>) set).addAll((List<?>) content);
            return made;
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IOException("a " + type.getName() + " rejects its saved elements: " + e, e);
        }
    }
}
