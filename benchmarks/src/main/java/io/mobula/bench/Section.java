package io.mobula.bench;

import io.mobula.bench.Harness.Measurement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One table of the results, with its rows and the peers among its columns. */
record Section(Kind kind, List<Benchmark> benchmarks, List<Peer> peers) {
    @FunctionalInterface
    interface Installer {
        Measurement install(Harness bench) throws IOException, InterruptedException;
    }

    enum Kind {
        PROGRAMS(", whole programs", WholeProgram.BENCHMARKS, ProgramTimer::install),
        REAL(", real programs", RealPrograms.ALL, bench -> new RealPrograms(bench, bench.folders()).install()),
        GROWTH(", growth", GrowthRuns.ALL, bench -> new GrowthRuns(bench)::measure),
        HOSTS(", hosts", HostRuns.ALL, bench -> new HostRuns(bench)::measure),
        TABLES(", tables", TableCase.BENCHMARKS, bench -> new TableRuns(bench).install()),
        PYTHON(", python", PythonRuns.ALL, PythonRuns::install),
        REMOTE(", remote functions", RemoteRuns.ALL, RemoteRuns::install),
        KEYS(", keys", KeyRuns.ALL, KeyRuns::install),
        RATES("", Part.rowsOf(WarmRates.ALL), WarmRates::install),
        DURABLE(", durable steps", Part.rowsOf(DurableRuns.PARTS), DurableRuns::install);

        private final String title;

        @SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
        private final List<Benchmark> rows;

        @SuppressWarnings("ImmutableEnumChecker") // they have no state
        private final Installer installer;

        Kind(String title, List<Benchmark> rows, Installer installer) {
            this.title = title;
            this.rows = rows;
            this.installer = installer;
        }

        /** The line of a Markdown page after which this table stands. */
        String marker() {
            return "<!-- figures of mobula bench" + title + " -->";
        }

        Measurement install(Harness bench) throws IOException, InterruptedException {
            return installer.install(bench);
        }
    }

    static Benchmark row(String name) {
        return Stream.of(Kind.values())
                .flatMap(kind -> kind.rows.stream())
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No benchmark is called " + name));
    }

    /**
     * The tables that the options ask for. Without peers, these are all benchmarks. Peers select the tables that they stand in, but Ray
     * selects the whole programs only together with a pattern that names them. Beside Daft or DuckDB, or with a pattern that names the jobs on tables, Ray runs those instead of its rates.
     *
     * @throws IllegalArgumentException if no benchmark is selected, or a peer has none
     */
    static List<Section> select(Selection selection, List<Peer> peers) {
        List<Section> selected = new ArrayList<>();
        List<String> offered = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<Benchmark> rows = offered(kind, selection, peers);
            rows.forEach(row -> offered.add(row.name()));
            if (!selection.of(rows).isEmpty())
                selected.add(new Section(
                        kind,
                        selection.of(rows),
                        peers.stream()
                                .filter(peer -> standsIn(kind, peer, selection))
                                .toList()));
        }
        if (selected.isEmpty())
            throw new IllegalArgumentException("no benchmark's name has " + String.join(" or ", selection.patterns())
                    + " in it. There are: " + String.join("; ", offered));
        for (Peer peer : peers)
            if (selected.stream().noneMatch(section -> section.peers.contains(peer)))
                throw new IllegalArgumentException(peer.word() + " runs none of the benchmarks that --only selects");
        return selected;
    }

    private static List<Benchmark> offered(Kind kind, Selection selection, List<Peer> peers) {
        boolean isNamed = selection.names(kind.rows.getFirst());
        boolean isOffered = switch (kind) {
            case PROGRAMS -> isNamed || peers.isEmpty() || peers.stream().anyMatch(Peer::isJava);
            case REAL, GROWTH, HOSTS, PYTHON, REMOTE -> isNamed;
            case TABLES -> isNamed || peers.contains(Peer.DAFT) || peers.contains(Peer.DUCKDB);
            case KEYS -> isNamed || peers.contains(Peer.PEKKO);
            case RATES ->
                peers.isEmpty()
                        || (peers.contains(Peer.RAY)
                                && offered(Kind.TABLES, selection, peers).isEmpty());
            case DURABLE -> peers.stream().anyMatch(Peer::hasDurableSteps);
        };
        if (!isOffered) return List.of();
        if (kind != Kind.RATES) return kind.rows;
        return Stream.concat(
                        Part.rowsOf(peers.isEmpty() ? WarmRates.USUAL : WarmRates.BESIDE_RAY).stream(),
                        Part.rowsOf(peers.isEmpty() ? WarmRates.ON_REQUEST : WarmRates.WITH_DOWNLOADS).stream()
                                .filter(selection::names))
                .toList();
    }

    private static boolean standsIn(Kind kind, Peer peer, Selection selection) {
        return switch (kind) {
            case PROGRAMS ->
                !selection.of(WholeProgram.benchmarksOf(peer.programs())).isEmpty();
            case REAL ->
                !selection.of(WholeProgram.benchmarksOf(RealPrograms.of(peer))).isEmpty();
            case GROWTH, HOSTS -> false;
            case TABLES -> peer.hasTables();
            case PYTHON, REMOTE, RATES -> peer == Peer.RAY;
            case KEYS -> peer == Peer.PEKKO;
            case DURABLE -> peer.hasDurableSteps();
        };
    }
}
