package io.mobula.bench;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The repeats of each benchmark on one system, in the order in which they were measured. Prints each repeat when it is added.
 *
 * <p>Thread safety: only for the measuring thread.
 */
final class Results {
    /** The beginning of a line by which a measuring program reports one repeat. */
    private static final String SAMPLE_PREFIX = "sample\t";

    private final String system;
    private final Role role;
    private final PrintStream progress;
    private final Map<String, List<Double>> values = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Map<String, Duration> limits = new LinkedHashMap<>();
    private String shown = "";

    enum Role {
        MOBULA,
        PEER,
        /** The same work without any system. Mobula is not compared with it. */
        LIMIT,
        /** An earlier release of Mobula. Mobula is not compared with it either. */
        EARLIER
    }

    /** Minimum, median and maximum of a benchmark's repeats. */
    record Spread(double min, double median, double max) {
        static Spread of(List<Double> values) {
            double[] sorted =
                    values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
            double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
            return new Spread(sorted[0], median, sorted[sorted.length - 1]);
        }
    }

    Results(String system, Role role, PrintStream progress) {
        this.role = role;
        this.system = system;
        this.progress = progress;
    }

    /** The system's name and version. */
    String system() {
        return system;
    }

    Role role() {
        return role;
    }

    void add(Benchmark benchmark, double value) {
        String name = benchmark.name();
        values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
        if (!name.equals(shown)) {
            endLine();
            progress.print("  " + system + "  " + name + ":");
            shown = name;
        }
        progress.print("  " + benchmark.unit().text(value));
        progress.flush();
    }

    /** Records and prints that a part of the measurement failed. */
    void failed(String part, Exception cause) {
        endLine();
        failures.add(system + ", " + part + ": " + cause.getMessage());
        progress.println("  " + system + "  " + part + " failed: " + cause.getMessage());
    }

    /** Records and prints that a run was stopped at its time limit. */
    void stopped(Benchmark benchmark, Duration limit) {
        endLine();
        limits.put(benchmark.name(), limit);
        progress.println("  " + system + "  " + benchmark.name() + ":  "
                + stop(benchmark).orElseThrow());
    }

    /** Says at which limit a run of the benchmark was stopped, if one was. */
    Optional<String> stop(Benchmark benchmark) {
        return Optional.ofNullable(limits.get(benchmark.name()))
                .map(limit -> "stopped after " + limit.toSeconds() + " s");
    }

    void endLine() {
        if (!shown.isEmpty()) progress.println();
        shown = "";
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    List<Double> of(Benchmark benchmark) {
        return List.copyOf(values.getOrDefault(benchmark.name(), List.of()));
    }

    /** The spread of the benchmark's repeats; empty if it was not measured. */
    Optional<Spread> spread(Benchmark benchmark) {
        return Optional.of(of(benchmark)).filter(list -> !list.isEmpty()).map(Spread::of);
    }

    /** Reports one repeat to the process that started this one. */
    static void report(String benchmark, double value) {
        System.out.println(SAMPLE_PREFIX + benchmark + "\t" + value);
    }

    /** Adds the measurement from a line that {@link #report} printed. Ignores other lines. */
    void addLine(String line) {
        if (!line.startsWith(SAMPLE_PREFIX)) return;
        List<String> words = Arrays.asList(line.split("\t", -1));
        add(Section.row(words.get(1)), Double.parseDouble(words.get(2)));
    }
}
