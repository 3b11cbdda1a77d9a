package io.mobula.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One table of the results, with its rows and the peers among its columns. */
record Section(Kind kind, List<Benchmark> benchmarks, List<Peer> peers) {
    enum Kind {
        PROGRAMS("<!-- figures of mobula bench, whole programs -->"),
        REAL("<!-- figures of mobula bench, real programs -->"),
        GROWTH("<!-- figures of mobula bench, growth -->"),
        RATES("<!-- figures of mobula bench -->"),
        DURABLE("<!-- figures of mobula bench, durable steps -->"),
        TABLES("<!-- figures of mobula bench, tables -->"),
        PYTHON("<!-- figures of mobula bench, python -->"),
        REMOTE("<!-- figures of mobula bench, remote functions -->"),
        HOSTS("<!-- figures of mobula bench, hosts -->"),
        KEYS("<!-- figures of mobula bench, keys -->");

        private final String marker;

        Kind(String marker) {
            this.marker = marker;
        }

        /** The line of a Markdown page after which this table stands. */
        String marker() {
            return marker;
        }
    }

    /**
     * The tables that the options ask for. Without peers, these are all benchmarks. Peers select the tables that they stand in, but Ray
     * selects the whole programs only together with a pattern that names them. Beside Daft or DuckDB, or with a pattern that names the jobs on tables, Ray runs those instead of its rates.
     *
     * @throws IllegalArgumentException if no benchmark is selected, or a peer has none
     */
    static List<Section> select(Selection selection, List<Peer> peers) {
        List<Section> offered = offered(selection, peers);
        List<Section> selected = offered.stream()
                .map(section -> new Section(section.kind, selection.of(section.benchmarks), section.peers))
                .filter(section -> !section.benchmarks.isEmpty())
                .toList();
        if (selected.isEmpty())
            throw new IllegalArgumentException("no benchmark's name has " + String.join(" or ", selection.patterns())
                    + " in it. There are: "
                    + offered.stream()
                            .flatMap(section -> section.benchmarks.stream())
                            .map(Benchmark::name)
                            .collect(Collectors.joining("; ")));
        for (Peer peer : peers)
            if (selected.stream().noneMatch(section -> section.peers.contains(peer)))
                throw new IllegalArgumentException(peer.word() + " runs none of the benchmarks that --only selects");
        return selected;
    }

    private static List<Section> offered(Selection selection, List<Peer> peers) {
        List<Section> offered = new ArrayList<>();
        if (peers.isEmpty() || peers.stream().anyMatch(Peer::isJava) || selection.names(WholeProgram.PREFIX)) {
            Predicate<Peer> runsOne = peer ->
                    !selection.of(WholeProgram.benchmarksOf(peer.programs())).isEmpty();
            offered.add(new Section(
                    Kind.PROGRAMS,
                    WholeProgram.BENCHMARKS,
                    peers.stream().filter(runsOne).toList()));
        }
        if (selection.names(RealPrograms.PREFIX)) {
            Predicate<Peer> runsOne = peer -> !selection
                    .of(WholeProgram.benchmarksOf(RealPrograms.of(peer)))
                    .isEmpty();
            offered.add(new Section(
                    Kind.REAL, RealPrograms.ALL, peers.stream().filter(runsOne).toList()));
        }
        if (selection.names(GrowthRuns.PREFIX)) offered.add(new Section(Kind.GROWTH, GrowthRuns.ALL, List.of()));
        if (selection.names(HostRuns.PREFIX)) offered.add(new Section(Kind.HOSTS, HostRuns.ALL, List.of()));
        boolean tables = selection.names(TableCase.PREFIX) || peers.contains(Peer.DAFT) || peers.contains(Peer.DUCKDB);
        if (tables)
            offered.add(new Section(
                    Kind.TABLES,
                    TableCase.BENCHMARKS,
                    peers.stream().filter(Peer::hasTables).toList()));
        if (selection.names(PythonRuns.PREFIX))
            offered.add(new Section(
                    Kind.PYTHON,
                    PythonRuns.ALL,
                    peers.stream().filter(Peer.RAY::equals).toList()));
        if (selection.names(RemoteRuns.PREFIX))
            offered.add(new Section(
                    Kind.REMOTE,
                    RemoteRuns.ALL,
                    peers.stream().filter(Peer.RAY::equals).toList()));
        if (selection.names(KeyRuns.PREFIX) || peers.contains(Peer.PEKKO))
            offered.add(new Section(
                    Kind.KEYS,
                    KeyRuns.ALL,
                    peers.stream().filter(Peer.PEKKO::equals).toList()));
        if (peers.isEmpty() || (peers.contains(Peer.RAY) && !tables)) {
            Stream<Benchmark> rates = Stream.concat(
                    (peers.isEmpty() ? Benchmark.ALL : Benchmark.BESIDE_RAY).stream(),
                    selection.names(EmbeddingService.PREFIX) ? EmbeddingService.ALL.stream() : Stream.empty());
            if (selection.names(ServerReplicas.PREFIX)) rates = Stream.concat(rates, ServerReplicas.ALL.stream());
            offered.add(new Section(Kind.RATES, rates.toList(), peers.isEmpty() ? List.of() : List.of(Peer.RAY)));
        }
        List<Peer> durable = peers.stream().filter(Peer::hasDurableSteps).toList();
        if (!durable.isEmpty()) offered.add(new Section(Kind.DURABLE, Benchmark.DURABLE, durable));
        return offered;
    }
}
