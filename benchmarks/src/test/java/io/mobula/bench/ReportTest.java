package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.text.Console;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.json.JsonMapper;

class ReportTest {
    private static final Machine MACHINE =
            new Machine("Xeon", 2, 24_000_000_000L, "Linux 6", "Java 25", Instant.parse("2026-01-02T03:04:05Z"), 0.5);

    private static Results results(String system, double rate, double seconds) {
        var results = new Results(system, new PrintStream(OutputStream.nullOutputStream()));
        for (double share : new double[] {1, 0.5, 2}) {
            results.addLine("sample\tsingle client tasks sync\t" + rate * share);
            results.addLine("sample\t" + Benchmark.START + "\t" + seconds * share);
        }
        results.addLine("a line of a library");
        return results;
    }

    private static Report report() {
        List<Benchmark> wanted = new Selection(List.of("TASKS sync", "to first result")).of(Benchmark.ALL);
        return new Report(MACHINE, wanted, List.of(results("Mobula", 20_000, 2), results("Ray 2", 500, 10)));
    }

    @Test
    void bothSystemsStandSideBySideAndMoreIsBetterWhereItIs() {
        var out = new StringWriter();
        report().print(Console.plain(out, out));
        List<String> lines = out.toString()
                .lines()
                .map(line -> line.strip().replaceAll(" {2,}", " | "))
                .toList();
        assertTrue(lines.contains("single client tasks sync | 20,000 /s | 500 /s | 40"), out::toString);
        assertTrue(lines.contains("start to first result | 2.00 s | 10.0 s | 5.00"), out::toString);
        assertTrue(lines.contains("start to first result, embedded | – | – | –"), out::toString);
    }

    @Test
    void aPageKeepsItsTextAndGetsNewFigures(@TempDir Path folder) throws Exception {
        Path page = folder.resolve("page.md");
        Files.writeString(page, "before\n<!-- figures of mobula bench -->\nold\n<!-- end of figures -->\nafter\n");
        report().writeMarkdown(page, Peer.RAY.marker());
        String text = Files.readString(page);
        assertTrue(text.startsWith("before\n") && text.endsWith("after\n") && !text.contains("old"), text);
        assertTrue(text.contains("| 20,000 /s (10,000 to 40,000) | 500 /s (250 to 1,000) | 40 |"), text);
    }

    @Test
    void aPeerReplacesOnlyItsOwnTable(@TempDir Path folder) throws Exception {
        Path page = folder.resolve("page.md");
        String kept = Peer.RAY.marker() + "\nkept\n<!-- end of figures -->\n" + Peer.DBOS.marker();
        Files.writeString(page, kept + "\nold\n<!-- end of figures -->\n");
        report().writeMarkdown(page, Peer.DBOS.marker());
        String text = Files.readString(page);
        assertTrue(text.startsWith(kept) && text.contains("20,000 /s") && !text.contains("old"), text);
    }

    @Test
    void durableBenchmarksRunBesideDbosAndNotBesideRay() {
        assertEquals(selected("--only", "durable"), selected("--peer", "dbos"));
        assertTrue(selected("--peer", "ray").stream().noneMatch(Benchmark.DURABLE::contains));
        assertThrows(IllegalArgumentException.class, () -> selected("--peer", "ray", "--peer", "dbos"));
    }

    @Test
    void severalPeersAreMeasuredOnceEachInTheGivenOrder() {
        var options = Bench.Options.parse(new String[] {"--peer", "luigi,dbos", "--peer", "temporal,prefect,luigi"});
        assertEquals(List.of(Peer.LUIGI, Peer.DBOS, Peer.TEMPORAL, Peer.PREFECT), options.peers());
        assertEquals(Benchmark.DURABLE, options.benchmarks());
        assertEquals(Peer.DBOS.marker(), options.marker());
        for (String wrong : List.of("", "dbos,", "dbos,spark", "luigi,ray"))
            assertThrows(IllegalArgumentException.class, () -> selected("--peer", wrong), wrong);
    }

    @Test
    void eachPeerHasAColumnAndTheBestIsCompared(@TempDir Path folder) throws Exception {
        var unmeasured = new Results("C", new PrintStream(OutputStream.nullOutputStream()));
        List<Results> all =
                List.of(results("Mobula", 20_000, 2), results("A", 500, 1), results("B", 4_000, 10), unmeasured);
        Path page = folder.resolve("page.md");
        new Report(MACHINE, report().benchmarks(), all).writeMarkdown(page, Peer.LUIGI.marker());
        String text = Files.readString(page);
        assertTrue(
                text.contains("| Mobula | A | B | C | times better than the best peer |\n" + "|---".repeat(7)), text);
        assertTrue(text.contains("| 500 /s (250 to 1,000) | 4,000 /s (2,000 to 8,000) | – | 5.00 |"), text);
        assertTrue(text.contains("| 1.00 s (0.50 to 2.00) | 10.0 s (5.00 to 20.0) | – | 0.50 |"), text);
    }

    private static List<Benchmark> selected(String... arguments) {
        return Bench.Options.parse(arguments).benchmarks();
    }

    @Test
    void jsonHasEveryRepeat(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("bench.json");
        report().writeJson(file);
        var first = JsonMapper.shared()
                .readTree(Files.readString(file))
                .get("benchmarks")
                .get(0);
        assertEquals("single client tasks sync", first.get("name").asString());
        assertEquals(250, first.get("repeats").get("Ray 2").get(1).asDouble());
    }

    @Test
    void anOptionThatIsWrongIsNamed() {
        for (String wrong : List.of("--fast", "--json"))
            assertThrows(ParameterException.class, () -> selected(wrong), wrong);
        for (String[] wrong : new String[][] {{"--peer", "spark"}, {"--only", "nothing like it"}})
            assertThrows(IllegalArgumentException.class, () -> Bench.Options.parse(wrong), wrong[0]);
    }
}
