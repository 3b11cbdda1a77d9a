package io.mobula.bench;

import java.util.List;
import java.util.Locale;

/**
 * The benchmarks that the user asked for.
 *
 * @param patterns parts of names, in any case; none for all benchmarks
 */
record Selection(List<String> patterns) {
    private static final String SEPARATOR = "\n";

    Selection {
        patterns = List.copyOf(patterns);
    }

    boolean has(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return patterns.isEmpty()
                || patterns.stream().anyMatch(pattern -> lower.contains(pattern.toLowerCase(Locale.ROOT)));
    }

    /** Whether a pattern begins with this word, and so asks for a group of benchmarks by its name. */
    boolean names(String group) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.toLowerCase(Locale.ROOT).startsWith(group));
    }

    List<Benchmark> of(List<Benchmark> all) {
        return all.stream().filter(benchmark -> has(benchmark.name())).toList();
    }

    /** Encodes the patterns as one command line argument, for {@link #parse}. */
    String argument() {
        return String.join(SEPARATOR, patterns);
    }

    static Selection parse(String argument) {
        return new Selection(argument.isEmpty() ? List.of() : List.of(argument.split(SEPARATOR, -1)));
    }
}
