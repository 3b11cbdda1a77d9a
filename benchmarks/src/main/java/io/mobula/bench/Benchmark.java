package io.mobula.bench;

/**
 * Name and unit of one benchmark. All systems report it under this name.
 *
 * @param description the work that counts as one unit; empty if the name says all
 */
record Benchmark(String name, Unit unit, String description) {
    static Benchmark rate(String name, String description) {
        return new Benchmark(name, Unit.PER_SECOND, description);
    }

    static Benchmark gigabytes(String name, String description) {
        return new Benchmark(name, Unit.GIGABYTES_PER_SECOND, description);
    }

    static Benchmark seconds(String name, String description) {
        return new Benchmark(name, Unit.SECONDS, description);
    }

    static Benchmark millis(String name, String description) {
        return new Benchmark(name, Unit.MILLISECONDS, description);
    }

    static Benchmark mebibytes(String name, String description) {
        return new Benchmark(name, Unit.MEBIBYTES, description);
    }

    /** Reports one repeat to the process that has started this one. */
    void report(double value) {
        Results.report(name, value);
    }
}
