package io.mobula.bench;

import io.mobula.bench.Bench.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures {@code remote_functions.py} with Mobula and with Ray, in the interpreter of Ray. */
record RemoteRuns(Bench.Options options, Folders folders, ShutdownGuard guard) {
    static final String PREFIX = "remote";
    private static final String START = "remote first result";
    private static final String EDIT_TO_START = "remote edit to start";
    private static final String EDIT_TO_RESULT = "remote edit to result";

    static final List<Benchmark> ALL = List.of(
            new Benchmark(START, Unit.SECONDS, "new process without a cluster, until the result of its first task"),
            new Benchmark("remote tasks async", Unit.PER_SECOND, "empty task, 1,000 at once"),
            new Benchmark("remote tasks sync", Unit.PER_SECOND, "empty task and its result, one at a time"),
            new Benchmark("remote actor calls sync", Unit.PER_SECOND, "empty call and its result, one at a time"),
            new Benchmark("remote put of 100 MB", Unit.MILLISECONDS, "put of an array"),
            new Benchmark("remote put and get of 100 MB", Unit.MILLISECONDS, "put, get and sum of an array"),
            new Benchmark(EDIT_TO_START, Unit.SECONDS, "client.start of an edited workflow, on a running cluster"),
            new Benchmark(EDIT_TO_RESULT, Unit.SECONDS, "that start, until the result of its one task"));

    List<Measurement> install(List<Peer> peers) throws IOException, InterruptedException {
        PythonPeer ray = PythonPeer.find(Peer.RAY, options.python(), folders);
        if (options.python().isEmpty()) ray.installAlso("cloudpickle");
        List<Measurement> columns = new ArrayList<>();
        columns.add(() -> measure(ray, "mobula", new Results("Mobula", Role.MOBULA, System.err)));
        if (!peers.isEmpty()) columns.add(() -> measure(ray, "ray", new Results(ray.name(), Role.PEER, System.err)));
        return columns;
    }

    private Results measure(PythonPeer python, String system, Results results) throws InterruptedException {
        Path script = folders.programs().resolve("remote_functions.py");
        // Without -B, so that Python compiles the package of the clone only once, as pip does for Ray.
        List<String> program = List.of(python.python().toString(), script.toString(), system);
        try {
            try {
                if (options.selection().has(START)) starts(program, results);
                rates(program, results);
                if (system.equals("mobula")) edits(python, results);
            } catch (IOException e) {
                throw new IOException(e.getMessage() + " " + log().lastLines(), e);
            }
        } catch (IOException e) {
            guard.check();
            results.failed(PREFIX, e);
        }
        results.endLine();
        return results;
    }

    /** Round 0 only fills the caches of files. */
    private void starts(List<String> program, Results results) throws IOException, InterruptedException {
        for (int round = 0; round <= options.timing().starts(); round++) {
            long startNanos = System.nanoTime();
            try (ChildProcess process = start(program, List.of("first"))) {
                process.lineWith("first result");
                if (round > 0) results.add(START, Timing.secondsSince(startNanos));
                process.finish();
            }
        }
    }

    private void rates(List<String> program, Results results) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("rates", options.selection().argument()));
        arguments.addAll(options.timing().arguments());
        try (ChildProcess process = start(program, arguments)) {
            process.measureInto(results);
        }
    }

    /** Ray has no workflows. */
    private void edits(PythonPeer python, Results results) throws IOException, InterruptedException {
        if (!options.selection().has(EDIT_TO_START) && !options.selection().has(EDIT_TO_RESULT)) return;
        guard.check();
        Path script = folders.programs().resolve("edited_workflow.py");
        var command = List.of(
                python.python().toString(),
                script.toString(),
                Integer.toString(options.timing().repeats()));
        try (var cluster = LocalCluster.start(1, Runtime.getRuntime().availableProcessors())) {
            var environment = new HashMap<>(cluster.environment());
            environment.put("PYTHONPATH", folders.pythonPackage().toString());
            try (var process = ChildProcess.isolated(command, environment, folders.work(), log())) {
                process.measureInto(results);
            }
        }
    }

    private ChildProcess start(List<String> program, List<String> arguments) throws IOException, InterruptedException {
        guard.check();
        var command = new ArrayList<>(program);
        command.addAll(arguments);
        Path home = folders.work().resolve("mobula-folder");
        var environment = Map.of("PYTHONPATH", folders.pythonPackage().toString(), "MOBULA_DIR", home.toString());
        return ChildProcess.isolated(command, environment, folders.work(), log());
    }

    private LogFile log() {
        return new LogFile(folders.work().resolve("remote.log"));
    }
}
