package io.mobula.bench;

import static io.mobula.bench.RemoteSystem.CLUSTER;
import static io.mobula.bench.RemoteSystem.EMBEDDED;
import static io.mobula.bench.RemoteSystem.PLAIN;
import static io.mobula.bench.RemoteSystem.RAY;

import io.mobula.bench.Results.Role;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures {@code remote_functions.py} on several systems, in the interpreter of Ray. The systems take turns, so that a
 * slow minute of the machine does not fall on one of them. Each turn starts and ends all processes of its system.
 */
record RemoteRuns(Bench.Options options, Folders folders, ShutdownGuard guard, PythonPeer ray) {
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
            this(word, new Benchmark(PREFIX + ": " + name, Unit.SECONDS, description), systems);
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

    static Bench.TableMeasurement install(Bench.Options options, Folders folders, ShutdownGuard guard)
            throws IOException, InterruptedException {
        PythonPeer ray = PythonPeer.find(Peer.RAY, options.python(), folders);
        if (options.python().isEmpty()) ray.installAlso("cloudpickle");
        return new RemoteRuns(options, folders, guard, ray)::measure;
    }

    private List<Results> measure() throws InterruptedException {
        Map<RemoteSystem, Results> columns = new EnumMap<>(RemoteSystem.class);
        for (RemoteSystem system : options.remote().systems())
            if (!rowsOf(system, options.selection()).isEmpty()) columns.put(system, column(system));
        for (int round = 1; round <= options.remote().rounds(); round++) {
            for (var column : columns.entrySet()) {
                try {
                    turn(column.getKey(), column.getValue());
                } catch (IOException e) {
                    guard.check();
                    column.getValue().failed("round " + round, e);
                }
                column.getValue().endLine();
            }
        }
        return List.copyOf(columns.values());
    }

    private Results column(RemoteSystem system) {
        return switch (system) {
            case EMBEDDED -> new Results("Mobula, embedded", Role.MOBULA, System.err);
            case CLUSTER -> new Results("Mobula, cluster", Role.MOBULA, System.err);
            case RAY -> new Results(ray.name(), Role.PEER, System.err);
            case PLAIN -> new Results("plain Python", Role.LIMIT, System.err);
        };
    }

    private void turn(RemoteSystem system, Results results) throws IOException, InterruptedException {
        guard.check();
        if (system != CLUSTER) {
            String folder = folders.work().resolve("mobula-folder").toString();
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
        List<Row> chosen = rowsOf(system, options.selection());
        List<Row> rows = chosen.stream().filter(OF_ONE_RUN::contains).toList();
        try {
            if (!rows.isEmpty())
                try (ChildProcess program = start(system, rows, environment)) {
                    for (Row row : rows) results.add(row.benchmark.name(), seconds(program, row));
                    program.finish();
                }
            if (chosen.contains(FIRST)) {
                double _ = firstResult(system, environment); // fills the caches of files
                results.add(FIRST.benchmark.name(), firstResult(system, environment));
            }
            if (chosen.stream().anyMatch(EDITS::contains)) edits(environment, results);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + " " + log().lastLines(), e);
        }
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
        int repeats = options.timing().starts();
        try (ChildProcess program = start("edited_workflow.py", List.of(Integer.toString(repeats)), environment)) {
            for (int repeat = 0; repeat < repeats; repeat++)
                for (Row row : EDITS) results.add(row.benchmark.name(), seconds(program, row));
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
        guard.check();
        // Without -B, so that Python compiles the package of the clone only once, as pip does for Ray.
        var command = new ArrayList<>(List.of(
                ray.python().toString(), folders.programs().resolve(script).toString()));
        command.addAll(arguments);
        var variables = new HashMap<>(environment);
        variables.put("PYTHONPATH", folders.pythonPackage().toString());
        return ChildProcess.isolated(command, variables, folders.work(), log());
    }

    private LogFile log() {
        return new LogFile(folders.work().resolve("remote.log"));
    }
}
