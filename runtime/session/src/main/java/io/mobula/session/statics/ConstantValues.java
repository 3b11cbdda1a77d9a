package io.mobula.session.statics;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The immutable values of final fields. An initialiser may compute another one in each process, from the clock or from a
 * random number, so they travel too.
 */
final class ConstantValues {
    private static final int MAX_DEPTH = 6;

    /** The properties that name folders which each process has in a place of its own. */
    private static final List<String> FOLDERS = List.of("user.dir", "user.home");

    private ConstantValues() {}

    static boolean is(@Nullable Object value) {
        return value != null && !(value instanceof Enum<?>) && isImmutable(value, 0);
    }

    private static boolean isImmutable(@Nullable Object value, int depth) {
        if (value == null || Snapshot.isPlain(value)) return true;
        if (value instanceof Path || value instanceof File || value instanceof UUID || value instanceof URI)
            return true;
        return depth < MAX_DEPTH
                && parts(value)
                        .filter(all -> all.allMatch(part -> isImmutable(part, depth + 1)))
                        .isPresent();
    }

    /** Empty if the value is no immutable container. */
    private static Optional<Stream<?>> parts(Object value) {
        if (value instanceof Optional<?> optional) return Optional.of(optional.stream());
        if (value instanceof Record) {
            var fields = Contents.fields(value.getClass());
            return !fields.isEmpty() && fields.stream().allMatch(field -> field.trySetAccessible())
                    ? Optional.of(fields.stream().map(field -> new Place(field.getName(), value, field).get()))
                    : Optional.empty();
        }
        if (!value.getClass().getName().startsWith("java.util.ImmutableCollections")) return Optional.empty();
        if (value instanceof Map<?, ?> map)
            return Optional.of(Stream.concat(map.keySet().stream(), map.values().stream()));
        return value instanceof Collection<?> items ? Optional.of(items.stream()) : Optional.empty();
    }

    /** An absolute path in the working folder or the home folder travels relative to that folder. */
    static @Nullable Object toSent(@Nullable Object value) {
        if (!(value instanceof Path || value instanceof File || value instanceof String)) return value;
        String text = value.toString();
        for (String property : FOLDERS) {
            String folder = System.getProperty(property);
            if (text.equals(folder) || text.startsWith(folder + File.separator))
                return new Object[] {property, text.substring(folder.length()), value};
        }
        return value;
    }

    static @Nullable Object fromSent(@Nullable Object sent) {
        if (!(sent instanceof Object[] parts)) return sent;
        String text = System.getProperty((String) parts[0]) + parts[1];
        return switch (parts[2]) {
            case Path _ -> Path.of(text);
            case File _ -> new File(text);
            default -> text;
        };
    }
}
