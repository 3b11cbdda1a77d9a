package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partitions and mappings in workflow files. Each step writes a line about its partition. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FilePartitionsTest extends FileTests {
    private Mobula mobula;

    @BeforeAll
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    /** Applies a file in which NOTE stands for such a step, and returns the sorted lines of a refresh. */
    private List<String> refresh(String file, Refresh refresh) throws IOException, InterruptedException {
        Path log = write("log", "");
        String note = "shell: 'echo $TEXT $(cut -f2 \"$MOBULA_PARTITION_INPUTS\") >> \"%s\"'".formatted(log);
        Printed printed = command(() -> mobula, "apply", write("w.yaml", file.replace("NOTE", note)));
        assertEquals(0, printed.exitCode(), printed.err());
        RefreshStatus status = Assets.on(mobula).refresh(refresh);
        assertEquals(RefreshStatus.State.SUCCEEDED, status.state(), status::toString);
        return Files.readAllLines(log).stream().sorted().toList();
    }

    @Test
    void aShortDayReadsItsTwentyThreeHours() throws Exception {
        List<String> lines = refresh("""
                name: clock
                zone: Europe/Berlin
                vars: {span: "${{ partition.start }} ${{ partition.end }}"}
                steps:
                  hour:
                    NOTE
                    env: {TEXT: "hour ${{ partition }} ${{ vars.span }}"}
                    produces: {asset: hourly, partitions: {hours: 2025-03-29}}
                  day:
                    NOTE
                    env: {TEXT: "day ${{ partition }}"}
                    reads: hourly
                    produces: {asset: daily, partitions: {days: 2025-03-29}}
                """, Refresh.of("daily").partitions("2025-03-30"));

        assertEquals(24, lines.size());
        assertContains("day 2025-03-30 2025-03-30T00+0100 2025-03-30T01+0100 2025-03-30T03+0200", lines.getFirst());
        assertEquals(2 + 23, lines.getFirst().split(" ", -1).length);
        assertEquals("hour 2025-03-30T01+0100 2025-03-30T01:00:00+01:00 2025-03-30T03:00:00+02:00", lines.get(2));
    }

    @Test
    void mappingsChooseTheInputsOfMonths() throws Exception {
        List<String> lines =
                refresh("""
                name: months
                steps:
                  region:
                    NOTE
                    env: {TEXT: "region ${{ partition }}"}
                    produces: {asset: regions, partitions: {names: [north, south]}}
                  balance:
                    NOTE
                    env: {TEXT: "balance ${{ partition }}:"}
                    reads: {asset: balance, partitions: {previous: 1}}
                    produces: {asset: balance, partitions: {months: 2024-12}}
                  trend:
                    NOTE
                    env: {TEXT: "trend ${{ partition }}:"}
                    reads: [{asset: balance, partitions: {last: 2}}, {asset: regions, partitions: all}]
                    produces: {asset: trend, partitions: {months: 2024-12}}
                """, Refresh.of("trend").from(LocalDate.of(2025, 2, 10)).to(LocalDate.of(2025, 2, 11)));

        assertEquals(
                List.of(
                        "balance 2024-12:",
                        "balance 2025-01: 2024-12",
                        "balance 2025-02: 2025-01",
                        "region north",
                        "region south",
                        "trend 2025-02: 2025-01 2025-02 north south"),
                lines);
    }

    @Test
    void aCommandRunsForEachFile(@TempDir Path store) throws Exception {
        Assets assets = Assets.on(mobula);
        assets.folder(Asset.named("texts"), ArtifactStore.folder(store))
                .commit("", change -> change.put("a", new byte[] {'1'}).put("b", new byte[] {'2'}));
        var _ = refresh("""
                name: texts
                steps:
                  copy:
                    command: [cp, "in/${{ partition }}", "out/${{ partition }}.copy"]
                    produces: {asset: copies, partitions: {files: texts, glob: "/*"}}
                  join:
                    shell: cat in/a.copy in/b.copy reads/texts/a > out/all
                    reads: texts
                    produces: {asset: joined, partitions: {files: copies, glob: /}}
                """, Refresh.of("joined"));
        assertEquals(
                "121",
                new String(assets.folder("joined").orElseThrow().snapshot().bytes("all"), UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            produces: {asset: a, partitions: {days: 2025-02-30}}              | is not a date such as
            produces: {asset: a, partitions: {months: 2025-02-01}}            | is not a month such as
            produces: {asset: a, partitions: daily}                           | expected a kind of partitions
            produces: {asset: a, partitions: {names: [x, x]}}                 | has 'x' twice
            produces: {asset: a, partitions: {added: x, zone: UTC}}           | belongs to partitions by time
            produces: {asset: a, partitions: {files: b, glob: '*'}}           | must begin with a slash
            produces: {asset: a, partitions: {files: b}}, outputs: x          | has no result
            produces: [b, {asset: a, partitions: {added: x}}]                 | need the same "partitions"
            reads: {asset: a, partitions: {last: 1, previous: 1}}             | previous
            produces: a, env: {A: '${{ partition }}'}                         | exists only in the work of a task
            when: "${{ vars.file == 'a' }}"                                   | vars.file reads the partition
            env: {A: '${{ partition.stop }}'}                                 | there is no name "partition.stop"
            """)
    void lintFindsMistakes(String keys, String message) {
        String text = "name: w\nvars: {file: '${{ partition }}.csv'}\nsteps: {s: {command: date, " + keys + "}}";
        assertContains(message, mistakes(write("w.yaml", text)));
    }

    @Test
    void aMapMayStillCallItsItemPartition() {
        Printed printed = command(() -> mobula, "run", write("w.yaml", """
                name: items
                steps: {all: {for-each: [{start: 7}], as: partition, steps: {one: {value: "${{ partition.start }}"}}}}
                """));
        assertContains("7", printed.out());
    }

    /** Runs a step for each file, and returns its output for the file "a". */
    private String tag(String word, String cache) throws IOException {
        var workflow = load("""
                name: tag
                inputs: {word: text, list: text}
                steps:
                  tag:
                    command: [sh, tag.sh, "${{ partition }}", "${{ input.list }}"]
                    files: [tag.sh]
                    env: {WORD: "${{ input.word }}"}
                    %s
                    produces: {asset: tagged, partitions: {files: untagged}}
                """.formatted(cache));
        Map<String, Object> input =
                Map.of("word", word, "list", folder.resolve("list").toString());
        Workflows.on(mobula).start(workflow, input).result();
        return new String(
                        Assets.on(mobula)
                                .folder("tagged")
                                .orElseThrow()
                                .snapshot()
                                .bytes("a"),
                        UTF_8)
                .strip();
    }

    @Test
    void aStepForEachFileFollowsItsScriptItsInputAndItsDeclaredFiles() throws IOException {
        Assets.on(mobula)
                .folder(Asset.named("untagged"), ArtifactStore.folder(folder.resolve("store")))
                .commit("", change -> change.put("a", new byte[0]));
        write("list", "x");
        write("tag.sh", "echo $WORD $(cat $2) > out/$1");
        assertEquals("one x", tag("one", ""));
        assertEquals("two x", tag("two", ""));
        write("tag.sh", "echo $(cat $2) $WORD > out/$1");
        assertEquals("x two", tag("two", ""));

        String cache = "cache: {for: 1d, files: ['${{ input.list }}']}";
        assertEquals("x two", tag("two", cache));
        write("list", "y");
        assertEquals("y two", tag("two", cache));

        write("tag.sh", "echo z > $2; cat $2 > out/$1");
        assertEquals("z", tag("two", cache));
        write("list", "y");
        tag("two", cache);
        assertEquals(
                "1",
                Assets.on(mobula).versions("tagged").getFirst().metadata().get("files.processed"),
                "the declared file has changed during the run before");
    }
}
