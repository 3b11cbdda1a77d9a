package io.mobula.bench;

import java.util.List;
import java.util.stream.Stream;

/**
 * One job on a table of some size.
 *
 * @param job its name in the programs of all systems
 */
record TableCase(String job, int millions, Benchmark benchmark) {
    /** The beginning of all names. Without peers, they run only if {@code --only} has it, because they install DuckDB for Python. */
    static final String PREFIX = "tables";

    static final String SQL = "sql";
    static final String INFERENCE = "inference";

    static final Benchmark SHARE = new Benchmark(
            PREFIX + ": inference, share of the model's own speed",
            Unit.PERCENT,
            "beside a plain loop of loaded models, which reads and writes nothing");

    static final List<TableCase> ALL = List.of(
            sql(10),
            function(10),
            of(INFERENCE, "inference", 2, "Parquet → a network on a pool of actors → Parquet"),
            sql(100),
            function(100));

    static final List<Benchmark> BENCHMARKS = ALL.stream()
            .flatMap(each -> each.job.equals(INFERENCE) ? Stream.of(each.benchmark, SHARE) : Stream.of(each.benchmark))
            .toList();

    private static TableCase sql(int millions) {
        return of(SQL, "map in SQL", millions, "Parquet → expressions → 1,000 groups → Parquet");
    }

    private static TableCase function(int millions) {
        return of("function", "map as a function", millions, "the same with a function in Java or Python");
    }

    private static TableCase of(String job, String title, int millions, String description) {
        String name = PREFIX + ": " + title + ", " + millions + " million rows";
        return new TableCase(job, millions, Benchmark.seconds(name, description));
    }

    boolean isAmong(List<Benchmark> selected) {
        return selected.contains(benchmark) || (job.equals(INFERENCE) && selected.contains(SHARE));
    }
}
