package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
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

    private final Harness bench;
    private final List<TableCase> cases;
    private final Folders folders;
    private final TableFiles files;

    @FunctionalInterface
    private interface Starter {
        JobProcess start() throws IOException, InterruptedException;
    }

    TableRuns(Harness bench) throws IOException, InterruptedException {
        this.bench = bench;
        this.cases = TableCase.ALL.stream()
                .filter(each -> each.isAmong(bench.section().benchmarks()))
                .toList();
        this.folders = bench.folders();
        files = new TableFiles(
                command(Peer.DUCKDB, bench.python(Peer.DUCKDB, "numpy", "onnx", ONNX_RUNTIME)), folders.work());
    }

    Measurement install() throws IOException, InterruptedException {
        var columns = new ArrayList<>(List.of(column("Mobula", Role.MOBULA, mobula())));
        for (Peer peer : bench.section().peers()) {
            PythonPeer python = bench.python(peer, peer == Peer.RAY ? "ray[data]" : "numpy", ONNX_RUNTIME);
            List<TableCase> own = cases.stream()
                    .filter(each -> peer != Peer.DUCKDB || each.job().equals(TableCase.SQL))
                    .toList();
            Starter starter = () -> new JobProcess(command(peer, python), Map.of(), folders.work());
            columns.add(column(python.name(), Role.PEER, (_, results) -> measure(own, starter, results)));
        }
        return bench.columns(columns);
    }

    private static Harness.Column column(String system, Role role, Part.Work work) {
        return new Harness.Column(system, role, List.of(new Part(TableCase.BENCHMARKS, work)));
    }

    private List<String> command(Peer peer, PythonPeer python) {
        return python.command(folders.programs().resolve(peer.word() + "_tables.py"), List.of());
    }

    private Part.Work mobula() throws IOException, InterruptedException {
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
        return (_, results) -> {
            try (LocalCluster cluster = LocalCluster.oneNode()) {
                measure(cases, () -> new JobProcess(command, cluster.environment(), folders.work()), results);
            }
        };
    }

    /** After a failure, the other cases run in a new program. */
    private void measure(List<TableCase> own, Starter starter, Results results) throws InterruptedException {
        for (int next = 0; next < own.size(); next++) {
            try (JobProcess program = starter.start()) {
                for (; next < own.size(); next++) measure(own.get(next), program, results);
            } catch (IOException e) {
                bench.guard().check();
                Benchmark failed = own.get(Math.min(next, own.size() - 1)).benchmark();
                if (e instanceof JobProcess.OverLimit && results.role() == Role.PEER)
                    results.stopped(failed, bench.options().limit());
                else results.failed(failed.name(), e);
            }
        }
    }

    private void measure(TableCase table, JobProcess program, Results results)
            throws IOException, InterruptedException {
        bench.guard().check();
        long rows = bench.timing().size(table.millions() * MILLION, QUICK_DIVISOR);
        Path input = files.input(table, rows);
        Path output = folders.work().resolve("output");
        Duration limit = bench.options().limit();
        Optional<String> loop = Optional.of("plain-loop")
                .filter(_ -> table.job().equals(TableCase.INFERENCE)
                        && results.role() == Role.MOBULA
                        && bench.has(TableCase.SHARE));
        FileTrees.delete(output);
        Path small = files.input(table, rows / 10);
        var _ = program.run(table.job(), small, output, limit);
        FileTrees.delete(output);
        if (loop.isPresent()) {
            var _ = program.run(loop.get(), small, output, limit);
        }
        double total = 0;
        for (int run = 0; run < bench.timing().repeats() && total < REPEAT_SECONDS; run++) {
            double seconds = program.run(table.job(), input, output, limit);
            files.check(table, input, output);
            results.add(table.benchmark(), seconds);
            if (loop.isPresent())
                results.add(TableCase.SHARE, 100 * program.run(loop.get(), input, output, limit) / seconds);
            total += seconds;
        }
    }
}
