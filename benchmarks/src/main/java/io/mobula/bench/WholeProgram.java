package io.mobula.bench;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;

/** A program that is timed from the start of its process to its end. The sources are in {@code benchmarks/programs}. */
enum WholeProgram {
    ONE_TASK("one task", "tasks", 1),
    /** The second of two programs without a pause between them. */
    BACK_TO_BACK("one task, back to back", "tasks", 1),
    TASKS("10,000 empty tasks", "tasks", 10_000),
    MANY_TASKS("100,000 empty tasks", "tasks", 100_000),
    TASKS_IN_TURN("5,000 tasks in a row", "in-turn", 5_000),
    COMPUTING_TASKS("2,000 tasks that compute", "compute", 2_000),
    SMALL_ITEMS("map of 10 million small items", "items", 10_000_000),
    ACTOR_CALLS("5,000 actor calls in a row", "actor", 5_000),
    SWEEP("sweep of 100 trials", "sweep", 100),
    MAP("workflow, map of 1,000 steps", "map", 1_000),
    CHAIN("workflow, chain of 200 steps", "chain", 200),
    DEPLOYMENT("deployment and 5,000 requests", "deployment", 5_000),
    COMMANDS("workflow file with 1,000 commands", "commands", 1_000),
    LIST_RUNS("mobula runs", "runs", 1),
    MONTE_CARLO("Monte Carlo, in Java", "monte-carlo", 600),
    PARAMETER_SERVER("parameter server, in Python", "parameter-server", 50),
    XGBOOST_TASKS("XGBoost sweep by tasks, in Python", "xgboost-tasks", 30),
    XGBOOST_TUNER("XGBoost sweep by the tuner, in Python", "xgboost-tuner", 30),
    LARGE_MONTE_CARLO("large Monte Carlo, in Java", "monte-carlo", 22_000),
    LARGE_PARAMETER_SERVER("large parameter server, in Python", "parameter-server", 3_000),
    LARGE_XGBOOST_TASKS("large XGBoost sweep by tasks, in Python", "xgboost-tasks", 4_500),
    LARGE_XGBOOST_TUNER("large XGBoost sweep by the tuner, in Python", "xgboost-tuner", 4_500);

    /** The programs that stand in the table of {@link RealPrograms}. */
    static final List<WholeProgram> REAL = List.copyOf(EnumSet.range(MONTE_CARLO, LARGE_XGBOOST_TUNER));

    /** The programs that use more than tasks and actors. */
    static final List<WholeProgram> OF_LIBRARIES = List.of(SWEEP, MAP, CHAIN, DEPLOYMENT, COMMANDS, LIST_RUNS);

    /** The first word of each benchmark's name. */
    static final String PREFIX = "program";

    /** The part of {@link #DEPLOYMENT} from its first request to its last answer. */
    static final Benchmark FIRST_REQUESTS = Benchmark.rate(PREFIX + ": deployment, only its requests", "");

    static final List<Benchmark> BENCHMARKS = benchmarksOf(
            Stream.of(values()).filter(program -> !REAL.contains(program)).toList());

    private static final int QUICK_DIVISOR = 50;

    private final String title;
    private final String word;
    private final int size;

    WholeProgram(String title, String word, int size) {
        this.title = title;
        this.word = word;
        this.size = size;
    }

    static List<Benchmark> benchmarksOf(List<WholeProgram> programs) {
        return programs.stream()
                .flatMap(program -> program.benchmarks().stream())
                .toList();
    }

    Benchmark benchmark() {
        return new Benchmark((REAL.contains(this) ? RealPrograms.PREFIX : PREFIX) + ": " + title, Unit.SECONDS, "");
    }

    /** All figures that one run gives. */
    List<Benchmark> benchmarks() {
        return this == DEPLOYMENT ? List.of(benchmark(), FIRST_REQUESTS) : List.of(benchmark());
    }

    /** The first argument, by which a main class knows what to run. */
    String word() {
        return word;
    }

    /** The number of tasks, calls, trials, steps, requests, rounds or trees. */
    int size(Timing timing) {
        return timing.size(size, QUICK_DIVISOR);
    }
}
