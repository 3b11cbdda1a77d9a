package io.mobula.workflow.cli;

import io.mobula.api.spi.PrintableText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The options that the user has given to a command with several cases. Each case refuses those that it would ignore. */
public final class GivenOptions {
    private final Map<String, List<String>> words = new LinkedHashMap<>();

    public GivenOptions flag(String name, boolean isGiven) {
        if (isGiven) words.put(name, List.of(name));
        return this;
    }

    public GivenOptions value(String name, Optional<?> value) {
        return values(name, value.map(List::of).orElse(null));
    }

    /** Picocli gives null for an option that is absent. */
    public GivenOptions values(String name, @Nullable List<?> values) {
        if (values != null)
            words.put(name, values.stream().map(value -> name + "=" + value).toList());
        return this;
    }

    /**
     * Throws {@link IllegalArgumentException} if any other option is given.
     *
     * @param subject the case in words, such as {@code A retry with --file}
     */
    public void allowOnly(String subject, String... allowed) {
        for (String name : words.keySet())
            if (!List.of(allowed).contains(name))
                throw new IllegalArgumentException(PrintableText.of(subject + " does not take " + name));
    }

    /** The options as arguments for another command. */
    public List<String> words() {
        return words.values().stream().flatMap(List::stream).toList();
    }
}
