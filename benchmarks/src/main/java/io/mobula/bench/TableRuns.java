package io.mobula.bench;

import io.mobula.bench.Bench.Measurement;
import io.mobula.bench.Results.Role;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures the jobs on tables. Each system runs them in one program, and the result of every measured run is checked. */
final class TableRuns {
    private static final int MILLION = 1_000_000;
    private static final int QUICK_DIVISOR = 100;

    /** A job is repeated only while its runs have taken less than this. */
    private static final double REPEAT_SECONDS = 20;

    private static final List<String> MODULES = List.of("data", "onnx");

    /** The same ONNX Runtime as in Java. */
    private static final String ONNX_RUNTIME = "onnxruntime==1.26.0";

    private final List<Benchmark> benchmarks;
    private final List<TableCase> cases;
    private final Bench.Options options;
    private final Folders folders;
    private final ShutdownGuard guard;
    private final TableFiles files;

    @FunctionalInterface
    private interface Starter {
        JobProcess start() throws IOException, InterruptedException;
    }

    TableRuns(List<Benchmark> benchmarks, Bench.Options options, Folders folders, ShutdownGuard guard)
            throws IOException, InterruptedException {
        this.benchmarks = benchmarks;
        this.cases =
                TableCase.ALL.stream().filter(each -> each.isAmong(benchmarks)).toList();
        this.options = options;
        this.folders = folders;
        this.guard = guard;
        files = new TableFiles(
                command(Peer.DUCKDB, python(Peer.DUCKDB, "numpy", "onnx", ONNX_RUNTIME)), folders.work());
    }

    /** Installs the peers, and returns the measurements of Mobula and of each. */
    List<Measurement> install(List<Peer> peers) throws IOException, InterruptedException {
        List<Measurement> columns = new ArrayList<>(List.of(mobula()));
        for (Peer peer : peers) {
            PythonPeer python = python(peer, peer == Peer.RAY ? "ray[data]" : "numpy", ONNX_RUNTIME);
            List<TableCase> own = cases.stream()
                    .filter(each -> peer != Peer.DUCKDB || each.job().equals(TableCase.SQL))
                    .toList();
            columns.add(() -> {
                var results = new Results(python.name(), Role.PEER, System.err);
                measure(own, () -> new JobProcess(command(peer, python), Map.of(), folders.work()), results);
                return results;
            });
        }
        return columns;
    }

    private PythonPeer python(Peer peer, String... more) throws IOException, InterruptedException {
        PythonPeer python = PythonPeer.find(peer, options.python(), folders);
        if (options.python().isEmpty()) python.installAlso(more);
        return python;
    }

    private List<String> command(Peer peer, PythonPeer python) {
        return python.command(folders.programs().resolve(peer.word() + "_tables.py"), List.of());
    }

    private Measurement mobula() throws IOException, InterruptedException {
        List<Path> libraries = new ArrayList<>(List.of(folders.root().resolve("dist/lib")));
        for (String module : MODULES) {
            ChildProcess.lastLineOf(
                    List.of(folders.root().resolve("bin/build-module").toString(), module));
            libraries.add(folders.root().resolve("dist/modules").resolve(module));
        }
        String jar = ProgramJar.compile(folders, "tables", libraries, "Tables.java")
                .file()
                .toString();
        List<String> command = List.of(
                folders.root().resolve("mobula").toString(),
                "--with",
                String.join(",", MODULES),
                "run",
                "-cp",
                jar,
                "Tables");
        return () -> {
            var results = new Results("Mobula", Role.MOBULA, System.err);
            try (LocalCluster cluster = MobulaSystem.cluster()) {
                measure(cases, () -> new JobProcess(command, cluster.environment(), folders.work()), results);
            } catch (IOException e) {
                results.failed("cluster", e);
            }
            return results;
        };
    }

    /** After a failure, the other cases run in a new program. */
    private void measure(List<TableCase> own, Starter starter, Results results) throws InterruptedException {
        for (int next = 0; next < own.size(); next++) {
            try (JobProcess program = starter.start()) {
                for (; next < own.size(); next++) measure(own.get(next), program, results);
            } catch (IOException e) {
                guard.check();
                Benchmark failed = own.get(Math.min(next, own.size() - 1)).benchmark();
                if (e instanceof JobProcess.OverLimit && results.role() == Role.PEER)
                    results.stopped(failed, options.limit());
                else results.failed(failed.name(), e);
            }
        }
        results.endLine();
    }

    private void measure(TableCase table, JobProcess program, Results results)
            throws IOException, InterruptedException {
        guard.check();
        long rows = (long) table.millions() * MILLION / (options.timing().equals(Timing.QUICK) ? QUICK_DIVISOR : 1);
        Path input = files.input(table, rows);
        Path output = folders.work().resolve("output");
        Duration limit = options.limit();
        Optional<String> loop = Optional.of("plain-loop")
                .filter(_ -> table.job().equals(TableCase.INFERENCE)
                        && results.role() == Role.MOBULA
                        && benchmarks.contains(TableCase.SHARE));
        FileTrees.delete(output);
        Path small = files.input(table, rows / 10);
        var _ = program.run(table.job(), small, output, limit);
        FileTrees.delete(output);
        if (loop.isPresent()) {
            var _ = program.run(loop.get(), small, output, limit);
        }
        double total = 0;
        for (int run = 0; run < options.timing().repeats() && total < REPEAT_SECONDS; run++) {
            double seconds = program.run(table.job(), input, output, limit);
            files.check(table, input, output);
            results.add(table.benchmark().name(), seconds);
            if (loop.isPresent())
                results.add(TableCase.SHARE.name(), 100 * program.run(loop.get(), input, output, limit) / seconds);
            total += seconds;
        }
    }
}
