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

    boolean hasAny(Benchmark... benchmarks) {
        return !of(List.of(benchmarks)).isEmpty();
    }

    /** Whether a pattern begins with the first word of this benchmark's name. */
    boolean names(Benchmark benchmark) {
        String word = benchmark.name().split("\\W", 2)[0];
        return patterns.stream()
                .anyMatch(pattern -> pattern.toLowerCase(Locale.ROOT).startsWith(word));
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
