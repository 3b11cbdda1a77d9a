package io.mobula.bench;

import static io.mobula.bench.RemoteSystem.CLUSTER;
import static io.mobula.bench.RemoteSystem.EMBEDDED;
import static io.mobula.bench.RemoteSystem.PLAIN;
import static io.mobula.bench.RemoteSystem.RAY;

import io.mobula.bench.Harness.Measurement;
import io.mobula.bench.Results.Role;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures {@code remote_functions.py} on several systems, in the interpreter of Ray. The systems take turns. Each turn starts and ends all processes of its system.
 */
record RemoteRuns(Harness bench, PythonPeer ray) {
    static final String PREFIX = "remote";

    /** The program gives the other systems as many. */
    private static final int CPUS = 2;

    private static final Set<RemoteSystem> ANY = Set.of(RemoteSystem.values());
    private static final Set<RemoteSystem> WITH_REFS = Set.of(EMBEDDED, CLUSTER, RAY);

    /** The rows that one run of the program measures, in this order. */
    private static final List<Row> OF_ONE_RUN = List.of(
            new Row("tasks", "8,000 empty tasks", "all at once; each returns its number", ANY),
            new Row("tasks_in_turn", "1,500 tasks in a row", "each waits for the result before it", ANY),
            new Row("calls_in_turn", "1,500 actor calls in a row", "each adds 1 to a counter", WITH_REFS),
            new Row("calls", "8,000 actor calls", "all at once to that counter", WITH_REFS),
            new Row("wait", "wait for 2,000 refs", "empty tasks, and a `wait` for each", WITH_REFS),
            new Row("put_and_get", "put and get of 400 MB", "the program's first large array", WITH_REFS),
            new Row("arrays", "30 rounds of 20 MB", "`put`; two tasks each return such an array; `get`", WITH_REFS),
            new Row("copy_to_new", "copy of 400 MB, new memory", "NumPy's `copy`", Set.of(PLAIN)),
            new Row("copy_to_used", "copy of 400 MB, used memory", "into an array that is filled", Set.of(PLAIN)));

    private static final Row FIRST = new Row(
            "first",
            "first result",
            "new process without a cluster, until the result of its first task",
            Set.of(EMBEDDED, RAY));
    private static final List<Row> EDITS = List.of(
            new Row("start", "edit to start", "`mobula.start` of an edited workflow", Set.of(CLUSTER)),
            new Row("result", "edit to result", "that start, until the result of its one task", Set.of(CLUSTER)));

    private static final List<Row> ROWS =
            Stream.of(OF_ONE_RUN, List.of(FIRST), EDITS).flatMap(List::stream).toList();
    static final List<Benchmark> ALL = ROWS.stream().map(Row::benchmark).toList();

    /** @param word begins the line in which a program prints the row's seconds */
    record Row(String word, Benchmark benchmark, Set<RemoteSystem> systems) {
        Row(String word, String name, String description, Set<RemoteSystem> systems) {
            this(word, Benchmark.seconds(PREFIX + ": " + name, description), systems);
        }
    }

    record Plan(List<RemoteSystem> systems, int rounds) {
        Plan {
            if (rounds < 1) throw new IllegalArgumentException("--rounds must be at least 1");
        }
    }

    static List<Row> rowsOf(RemoteSystem system, Selection selection) {
        return ROWS.stream()
                .filter(row -> row.systems.contains(system) && selection.has(row.benchmark.name()))
                .toList();
    }

    static Measurement install(Harness bench) throws IOException, InterruptedException {
        var runs = new RemoteRuns(bench, bench.python(Peer.RAY, "cloudpickle"));
        Plan plan = bench.options().remote();
        return bench.inTurns(
                plan.systems.stream()
                        .filter(system ->
                                !rowsOf(system, bench.options().selection()).isEmpty())
                        .map(runs::column)
                        .toList(),
                plan.rounds);
    }

    private Harness.Column column(RemoteSystem system) {
        List<Part> turn = List.of(new Part(ALL, (_, results) -> turn(system, results)));
        return switch (system) {
            case EMBEDDED -> new Harness.Column("Mobula, embedded", Role.MOBULA, turn);
            case CLUSTER -> new Harness.Column("Mobula, cluster", Role.MOBULA, turn);
            case RAY -> new Harness.Column(ray.name(), Role.PEER, turn);
            case PLAIN -> new Harness.Column("plain Python", Role.LIMIT, turn);
        };
    }

    private void turn(RemoteSystem system, Results results) throws IOException, InterruptedException {
        if (system != CLUSTER) {
            String folder = bench.folders().work().resolve("mobula-folder").toString();
            runPrograms(system, Map.of("MOBULA_DIR", folder), results);
            return;
        }
        var path = Map.of("PATH", ray.python().getParent() + File.pathSeparator + System.getenv("PATH"));
        try (var cluster = LocalCluster.start(1, CPUS, path)) {
            runPrograms(system, cluster.environment(), results);
        }
    }

    private void runPrograms(RemoteSystem system, Map<String, String> environment, Results results)
            throws IOException, InterruptedException {
        List<Row> chosen = rowsOf(system, bench.options().selection());
        List<Row> rows = chosen.stream().filter(OF_ONE_RUN::contains).toList();
        if (!rows.isEmpty())
            try (ChildProcess program = start(system, rows, environment)) {
                for (Row row : rows) results.add(row.benchmark, seconds(program, row));
                program.finish();
            }
        if (chosen.contains(FIRST)) {
            double _ = firstResult(system, environment); // fills the caches of files
            results.add(FIRST.benchmark, firstResult(system, environment));
        }
        if (chosen.stream().anyMatch(EDITS::contains)) edits(environment, results);
    }

    private double firstResult(RemoteSystem system, Map<String, String> environment)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try (ChildProcess program = start(system, List.of(FIRST), environment)) {
            program.lineWith(FIRST.word);
            double seconds = Timing.secondsSince(startNanos);
            program.finish();
            return seconds;
        }
    }

    private void edits(Map<String, String> environment, Results results) throws IOException, InterruptedException {
        int repeats = bench.timing().starts();
        try (ChildProcess program = start("edited_workflow.py", List.of(Integer.toString(repeats)), environment)) {
            for (int repeat = 0; repeat < repeats; repeat++)
                for (Row row : EDITS) results.add(row.benchmark, seconds(program, row));
            program.finish();
        }
    }

    private static double seconds(ChildProcess program, Row row) throws IOException {
        String line = program.lineWith(row.word + "\t");
        return Double.parseDouble(line.substring(line.indexOf('\t') + 1));
    }

    private ChildProcess start(RemoteSystem system, List<Row> rows, Map<String, String> environment)
            throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(system.word()));
        for (Row row : rows) arguments.add(row.word);
        return start("remote_functions.py", arguments, environment);
    }

    private ChildProcess start(String script, List<String> arguments, Map<String, String> environment)
            throws IOException, InterruptedException {
        bench.guard().check();
        // Without -B, so that Python compiles the package of the clone only once, as pip does for Ray.
        var command = new ArrayList<>(List.of(
                ray.python().toString(),
                bench.folders().programs().resolve(script).toString()));
        command.addAll(arguments);
        var variables = new HashMap<>(environment);
        variables.put("PYTHONPATH", bench.folders().pythonPackage().toString());
        return ChildProcess.isolated(command, variables, bench.folders().work());
    }
}
