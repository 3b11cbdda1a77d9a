package io.mobula.workflow.file;

import io.mobula.workflow.Content;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one step of a {@link StepKind}, with their expressions evaluated. Only Mobula implements it.
 *
 * <p>Failure: {@link IllegalArgumentException} if a key is missing, or its value has another type. Thread safety: only
 * the thread that got it.
 */
public interface StepValues {
    /** The keys that the file gives. */
    List<String> keys();

    default boolean has(String key) {
        return keys().contains(key);
    }

    /** The one of these keys that the file gives. Fails if it gives none or several. */
    default String oneOf(String... choices) {
        List<String> given = Stream.of(choices).filter(this::has).toList();
        if (given.size() == 1) return given.getFirst();
        throw new IllegalArgumentException("expected exactly one of the keys " + String.join(", ", choices));
    }

    /** The value as text. A list or an object becomes JSON. */
    String text(String key);

    List<String> texts(String key);

    long integer(String key);

    BigDecimal number(String key);

    boolean flag(String key);

    Duration duration(String key);

    /** The value as null, a {@code Boolean}, a {@code Number}, a {@code String}, an {@code OffsetDateTime}, a {@code byte[]}, a list or a map. */
    @Nullable
    Object value(String key);

    /** The exact bytes of an output, an answer, a file or an artifact. Any other value gives its {@link #text} in UTF-8. */
    Content content(String key);

    /** The settings of a group, or the fields of an object. */
    StepValues group(String key);

    /** The items of a list of groups or of objects. */
    List<StepValues> groups(String key);
}
