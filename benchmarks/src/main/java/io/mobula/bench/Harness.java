package io.mobula.bench;

import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the parts of one table, and starts the processes that several of them need. */
record Harness(Section section, Bench.Options options, Folders folders, ShutdownGuard guard) {
    /** A table whose peers are installed. It returns the results of each column. */
    @FunctionalInterface
    interface Measurement {
        List<Results> run() throws InterruptedException;
    }

    /** @param system its name and version */
    record Column(String system, Role role, List<Part> parts) {}

    Timing timing() {
        return options.timing();
    }

    boolean has(Benchmark row) {
        return section.benchmarks().contains(row);
    }

    boolean hasAny(List<Benchmark> rows) {
        return rows.stream().anyMatch(this::has);
    }

    /** Measures one column after the other. */
    Measurement columns(List<Column> columns) {
        return inTurns(columns, 1);
    }

    /** The columns take turns, so that a slow minute of the machine does not fall on one of them. */
    Measurement inTurns(List<Column> columns, int rounds) {
        return () -> {
            List<Results> all = columns.stream()
                    .map(column -> new Results(column.system, column.role, System.err))
                    .toList();
            for (int round = 0; round < rounds; round++)
                for (int i = 0; i < columns.size(); i++)
                    for (Part part : columns.get(i).parts) attempt(part, all.get(i));
            return all;
        };
    }

    /** Runs a part if it is selected. Records a failure instead of throwing it, so that the other parts still run. */
    void attempt(Part part, Results results) throws InterruptedException {
        Optional<Benchmark> first = part.rows().stream().filter(this::has).findFirst();
        if (first.isEmpty()) return;
        guard.check();
        try {
            part.work().run(this, results);
        } catch (IOException failure) {
            guard.check();
            results.failed(first.get().name(), failure);
        }
        results.endLine();
    }

    /** These words, followed by the selection and the timing. */
    String[] arguments(String... first) {
        return Stream.of(List.of(first), List.of(options.selection().argument()), timing().arguments())
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    /** Installs a peer with further packages. An interpreter that the user has named must already have all. */
    PythonPeer python(Peer peer, String... packages) throws IOException, InterruptedException {
        if (options.python().isPresent())
            return PythonPeer.in(peer, options.python().get().toAbsolutePath(), folders);
        return PythonPeer.install(peer, folders, packages);
    }

    /** Runs a class of the benchmarks on a new node. */
    static void onNode(Class<?> main, Results results, String... arguments) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.oneNode()) {
            ChildProcess.java(main, cluster.environment(), arguments).measureInto(results);
        }
    }
}
