package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.bench.Results.Role;
import io.mobula.bench.Section.Kind;
import io.mobula.cli.text.Console;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ReportTest {
    private static final Machine MACHINE =
            new Machine("Xeon", 2, 24_000_000_000L, "Linux 6", "Java 25", Instant.parse("2026-01-02T03:04:05Z"), 0.5);

    private static Results results(String system, double rate, double seconds) {
        var results = new Results(
                system,
                system.startsWith("Mobula") ? Role.MOBULA : system.equals("plain") ? Role.LIMIT : Role.PEER,
                new PrintStream(OutputStream.nullOutputStream()));
        for (double share : new double[] {1, 0.5, 2}) {
            results.addLine("sample\tsingle client tasks sync\t" + rate * share);
            results.addLine("sample\t" + WarmRates.START.name() + "\t" + seconds * share);
        }
        results.addLine("a line of a library");
        return results;
    }

    private static Report report() {
        return report(Kind.RATES);
    }

    private static Report report(Kind kind) {
        List<Benchmark> wanted =
                new Selection(List.of("TASKS sync", "to first result")).of(Part.rowsOf(WarmRates.USUAL));
        return new Report(MACHINE, kind, wanted, List.of(results("Mobula", 20_000, 2), results("Ray 2", 500, 10)));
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
    void theTerminalShowsTheSpreadOfRemoteFunctions() {
        var out = new StringWriter();
        report(Kind.REMOTE).print(Console.plain(out, out));
        assertTrue(out.toString().contains("2.00 s (1.00 to 4.00)"), out::toString);
    }

    @Test
    void aPageKeepsItsTextAndGetsNewFigures(@TempDir Path folder) throws Exception {
        Path page = folder.resolve("page.md");
        Files.writeString(page, "before\n<!-- figures of mobula bench -->\nold\n<!-- end of figures -->\nafter\n");
        Report.writeMarkdown(page, List.of(report()));
        String text = Files.readString(page);
        assertTrue(text.startsWith("before\n") && text.endsWith("after\n") && !text.contains("old"), text);
        assertTrue(text.contains("| 20,000 /s (10,000 to 40,000) | 500 /s (250 to 1,000) | 40 |"), text);
    }

    @Test
    void aPeerReplacesOnlyItsOwnTable(@TempDir Path folder) throws Exception {
        Path page = folder.resolve("page.md");
        String kept = Kind.RATES.marker() + "\nkept\n<!-- end of figures -->\n" + Kind.DURABLE.marker();
        Files.writeString(page, kept + "\nold\n<!-- end of figures -->\n");
        Report.writeMarkdown(page, List.of(report(Kind.DURABLE)));
        String text = Files.readString(page);
        assertTrue(text.startsWith(kept) && text.contains("20,000 /s") && !text.contains("old"), text);
    }

    @Test
    void aTableIsAddedOnlyToAPageThatHasAnotherOfTheRun(@TempDir Path folder) throws Exception {
        Path page = Files.writeString(folder.resolve("page.md"), "notes\n");
        List<Report> both = List.of(report(Kind.PROGRAMS), report());
        assertThrows(IOException.class, () -> Report.writeMarkdown(page, both));
        assertEquals("notes\n", Files.readString(page));

        Files.writeString(page, Kind.RATES.marker() + "\nold\n<!-- end of figures -->\nnotes\n");
        Report.writeMarkdown(page, both);
        String text = Files.readString(page);
        assertTrue(text.contains("notes\n\n" + Kind.PROGRAMS.marker() + "\n2 × Xeon") && !text.contains("old"), text);
    }

    @Test
    void bothColumnsOfMobulaAreComparedWithPeersAndNotWithTheLimit(@TempDir Path folder) throws Exception {
        List<Results> all = List.of(
                results("Mobula 1", 1, 4), results("Mobula 2", 1, 2), results("A", 1, 8), results("plain", 1, 1));
        Path page = folder.resolve("page.md");
        Report.writeMarkdown(page, List.of(new Report(MACHINE, Kind.PROGRAMS, report().benchmarks(), all)));
        String text = Files.readString(page);
        assertTrue(text.contains("| 1.00 s (0.50 to 2.00) | 2.00 / 4.00 |"), text);
    }

    @Test
    void eachPeerHasAColumnAndTheBestIsCompared(@TempDir Path folder) throws Exception {
        var unmeasured = new Results("C", Role.PEER, new PrintStream(OutputStream.nullOutputStream()));
        List<Results> all =
                List.of(results("Mobula", 20_000, 2), results("A", 500, 1), results("B", 4_000, 10), unmeasured);
        Path page = folder.resolve("page.md");
        Report.writeMarkdown(page, List.of(new Report(MACHINE, Kind.DURABLE, report().benchmarks(), all)));
        String text = Files.readString(page);
        assertTrue(
                text.contains("| Mobula | A | B | C | times better than the best peer |\n" + "|---".repeat(7)), text);
        assertTrue(text.contains("| 500 /s (250 to 1,000) | 4,000 /s (2,000 to 8,000) | – | 5.00 |"), text);
        assertTrue(text.contains("| 1.00 s (0.50 to 2.00) | 10.0 s (5.00 to 20.0) | – | 0.50 |"), text);
    }

    @Test
    void jsonHasEveryRepeat(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("bench.json");
        Report.writeJson(file, List.of(report()));
        var first = JsonMapper.shared()
                .readTree(Files.readString(file))
                .get("benchmarks")
                .get(0);
        assertEquals("single client tasks sync", first.get("name").asString());
        assertEquals(250, first.get("repeats").get("Ray 2").get(1).asDouble());
    }
}
