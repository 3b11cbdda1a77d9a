package io.mobula.controlapi.operation;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Converts values to the texts of the API. */
public final class Texts {
    private Texts() {}

    /** The name of a constant in camel case: {@code timedOut}. */
    public static String word(Enum<?> constant) {
        String[] parts = constant.name().toLowerCase(Locale.ROOT).split("_", -1);
        var word = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++)
            word.append(Character.toUpperCase(parts[i].charAt(0))).append(parts[i], 1, parts[i].length());
        return word.toString();
    }

    public static <N> Map<String, N> byWord(Map<? extends Enum<?>, N> counts) {
        var words = new LinkedHashMap<String, N>();
        counts.forEach((constant, count) -> words.put(word(constant), count));
        return words;
    }

    public static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
