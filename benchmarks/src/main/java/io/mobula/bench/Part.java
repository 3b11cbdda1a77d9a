package io.mobula.bench;

import java.io.IOException;
import java.util.List;

/** One measurement, with the rows that it fills in a column. It runs only if one of them is selected. */
record Part(List<Benchmark> rows, Work work) {
    @FunctionalInterface
    interface Work {
        void run(Harness bench, Results results) throws IOException, InterruptedException;
    }

    /** The same, once for each of {@link Timing#starts}. */
    Part repeated() {
        return new Part(rows, (bench, results) -> {
            for (int i = 0; i < bench.timing().starts(); i++) work.run(bench, results);
        });
    }

    static List<Benchmark> rowsOf(List<Part> parts) {
        return parts.stream().flatMap(part -> part.rows.stream()).toList();
    }
}
