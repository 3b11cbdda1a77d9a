package io.mobula.bench;

import static io.mobula.bench.RemoteSystem.CLUSTER;
import static io.mobula.bench.RemoteSystem.EMBEDDED;
import static io.mobula.bench.RemoteSystem.PLAIN;
import static io.mobula.bench.RemoteSystem.RAY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.bench.Section.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

class SectionTest {
    private static List<Section> sections(String... arguments) {
        return Bench.Options.parse(arguments).sections();
    }

    @Test
    void wholeProgramsComeFirst() {
        assertEquals(
                List.of(
                        new Section(Kind.PROGRAMS, WholeProgram.BENCHMARKS, List.of()),
                        new Section(Kind.RATES, Part.rowsOf(WarmRates.USUAL), List.of())),
                sections());
    }

    @Test
    void rayAloneSelectsOnlyItsRates() {
        assertEquals(
                List.of(new Section(Kind.RATES, Part.rowsOf(WarmRates.BESIDE_RAY), List.of(Peer.RAY))),
                sections("--peer", "ray"));
    }

    @Test
    void remoteFunctionsHaveATableOfTheirOwn() {
        assertEquals(
                List.of(new Section(Kind.REMOTE, RemoteRuns.ALL, List.of(Peer.RAY))),
                sections("--only", "remote", "--peer", "ray"));
    }

    @Test
    void theSystemsAndRoundsOfRemoteFunctionsCanBeChosen() {
        assertEquals(
                new RemoteRuns.Plan(List.of(EMBEDDED, CLUSTER, PLAIN), 5),
                Bench.Options.parse(new String[] {"--only", "remote"}).remote());
        assertEquals(
                new RemoteRuns.Plan(List.of(EMBEDDED, CLUSTER, RAY, PLAIN), 1),
                Bench.Options.parse("--only remote --peer ray --quick".split(" "))
                        .remote());
        var chosen = Bench.Options.parse("--only remote --systems ray,cluster,ray --rounds 2".split(" "));
        assertEquals(new RemoteRuns.Plan(List.of(CLUSTER, RAY), 2), chosen.remote());
        assertEquals(List.of(new Section(Kind.REMOTE, RemoteRuns.ALL, List.of(Peer.RAY))), chosen.sections());
    }

    @Test
    void systemsAndRoundsThatWouldHaveNoEffectAreRefused() {
        for (String wrong : List.of(
                "--rounds|2",
                "--only|real|--only|growth|--rounds|2",
                "--only|real|--systems|cluster",
                "--only|real|--earlier|no-such-clone",
                "--only|remote|--earlier|..",
                "--only|remote|--only|keys|--systems|cluster",
                "--only|remote|--rounds|0",
                "--only|remote|--systems|dask",
                "--only|remote: wait|--systems|plain"))
            assertThrows(IllegalArgumentException.class, () -> sections(wrong.split("[|]")), wrong);
    }

    @Test
    void realProgramsAndGrowthHaveTablesOfTheirOwn() {
        assertEquals(
                List.of(
                        new Section(Kind.REAL, RealPrograms.ALL, List.of(Peer.IGNITE, Peer.RAY)),
                        new Section(Kind.GROWTH, GrowthRuns.ALL, List.of())),
                sections("--only", "real", "--only", "growth", "--peer", "ignite,ray"));
        assertThrows(IllegalArgumentException.class, () -> sections("--only", "real: monte", "--peer", "ray"));
    }

    @Test
    void besideOtherPeersOfTablesRayRunsOnlyTables() {
        assertEquals(
                List.of(new Section(Kind.TABLES, TableCase.BENCHMARKS, List.of(Peer.DAFT, Peer.RAY, Peer.DUCKDB))),
                sections("--peer", "daft,ray,duckdb"));
        assertEquals(
                List.of(new Section(Kind.TABLES, List.of(TableCase.ALL.getLast().benchmark()), List.of(Peer.RAY))),
                sections("--peer", "ray", "--only", "tables: map as a function, 100"));
    }

    @Test
    void severalPeersAreMeasuredOnceEachInTheGivenOrder() {
        List<Peer> peers = List.of(Peer.LUIGI, Peer.DBOS, Peer.TEMPORAL, Peer.PREFECT);
        assertEquals(
                List.of(new Section(Kind.DURABLE, Part.rowsOf(DurableRuns.PARTS), peers)),
                sections("--peer", "luigi,dbos", "--peer", "temporal,prefect,luigi"));
    }

    @Test
    void eachPeerOfAMixStandsInItsOwnTables() {
        assertEquals(
                List.of(
                        new Section(
                                Kind.PROGRAMS, WholeProgram.BENCHMARKS, List.of(Peer.RAY, Peer.IGNITE, Peer.DBOS_JAVA)),
                        new Section(Kind.RATES, Part.rowsOf(WarmRates.BESIDE_RAY), List.of(Peer.RAY)),
                        new Section(Kind.DURABLE, Part.rowsOf(DurableRuns.PARTS), List.of(Peer.LUIGI, Peer.DBOS_JAVA))),
                sections("--peer", "ray,luigi,ignite,dbos-java"));
    }

    @Test
    void onePatternSelectsOnlyTheWholePrograms() {
        assertEquals(
                List.of(new Section(Kind.PROGRAMS, WholeProgram.BENCHMARKS, List.of(Peer.RAY, Peer.TEMPORAL_JAVA))),
                sections("--only", "program", "--peer", "ray,temporal-java"));
        assertEquals(
                Kind.PROGRAMS,
                sections("--only", "program: one", "--peer", "ray").getFirst().kind());
    }

    @Test
    void onePatternSelectsOnlyTheDurableSteps() {
        assertEquals(
                List.of(new Section(Kind.DURABLE, Part.rowsOf(DurableRuns.PARTS), List.of(Peer.DBOS_JAVA))),
                sections("--only", "durable", "--peer", "dbos-java"));
    }

    @Test
    void longPartsRunOnlyIfAPatternBeginsWithTheirFirstWord() {
        assertEquals(List.of(new Section(Kind.RATES, RunSizes.ROWS, List.of())), sections("--only", "large runs"));
        assertThrows(IllegalArgumentException.class, () -> sections("--only", "new session"));
    }

    @Test
    void wrongOptionsAreRefused() {
        for (String wrong : List.of("--fast", "--json"))
            assertThrows(ParameterException.class, () -> sections(wrong), wrong);
        for (String wrong : List.of("", "dbos,", "dbos,spark"))
            assertThrows(IllegalArgumentException.class, () -> sections("--peer", wrong), wrong);
        assertThrows(IllegalArgumentException.class, () -> sections("--only", "nothing like it"));
    }

    @Test
    void aPeerThatWouldRunNothingIsRefused() {
        for (String peer : List.of("luigi", "dbos-java")) {
            var refusal = assertThrows(
                    IllegalArgumentException.class, () -> sections("--only", "program: one task", "--peer", peer));
            assertEquals(peer + " runs none of the benchmarks that --only selects", refusal.getMessage());
        }
    }
}
