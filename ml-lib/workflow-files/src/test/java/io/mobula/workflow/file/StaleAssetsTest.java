package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.VersionReport;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.Backfills;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The changes that make the assets of a file stale, and the words for them. Steps note their work in a log. */
@Timeout(180)
class StaleAssetsTest extends FileTests {
    private static final String RATE = """
            name: rates
            inputs: {rate: {type: number, default: 1}}
            steps:
              price: {shell: 'echo $R >>LOG', env: {R: "${{ input.rate }}"}, produces: prices}
            """;

    private Mobula mobula;
    private Assets assets;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
        assets = Assets.on(mobula);
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private String withLog(String text) {
        return text.replace("LOG", '"' + folder.resolve("log").toString() + '"');
    }

    private String apply(String text) {
        Printed printed = command(() -> mobula, "apply", write("w.yaml", withLog(text)));
        assertEquals(0, printed.exitCode(), printed.err());
        return printed.out();
    }

    private List<String> refresh(Refresh refresh) throws IOException, InterruptedException {
        write("log", "");
        RefreshStatus status = assets.refresh(refresh);
        assertEquals(RefreshStatus.State.SUCCEEDED, status.state(), status::toString);
        return Files.readAllLines(folder.resolve("log")).stream().sorted().toList();
    }

    private List<String> reasons(String asset) {
        return assets.find(asset).orElseThrow().reasons().stream()
                .map(AssetStatus.Reason::subject)
                .toList();
    }

    @Test
    void applyTheStatusAndTheRefreshNameAChangeInTheSameWords() throws Exception {
        Refresh prices = Refresh.of("prices");
        apply(RATE);
        assertEquals(List.of("1"), refresh(prices));

        String applied = apply(RATE.replace("default: 1", "default: 2").replace("env: {", "env: {X: 1, "));

        List<String> words =
                List.of("price: its code, files, settings or variables have changed", "input rate has changed");
        assertContains("~ price: its code, files, settings or variables have changed", applied);
        assertContains(String.join("; ", words), applied);
        assertEquals(words, reasons("prices").subList(1, 3));
        assertEquals(words, Refreshes.on(mobula).explain(prices).firstEntry().getValue());
        assertEquals(List.of("2"), refresh(prices));
    }

    @Test
    void anEditedVariableIsOneReason() throws Exception {
        String file = """
                name: best
                vars: {top: 3}
                steps:
                  report: {shell: 'echo $N >>LOG', env: {N: "${{ vars.top }}"}, produces: report}
                """;
        apply(file);
        refresh(Refresh.of("report"));

        String applied = apply(file.replace("top: 3", "top: 4"));

        String words = "report: its code, files, settings or variables have changed";
        assertContains("! asset report becomes stale: " + words + "\n", applied);
        assertEquals(
                List.of(words),
                Refreshes.on(mobula).explain(Refresh.of("report")).firstEntry().getValue());
    }

    @Test
    void applyShowsThatARelativeRootMovesWithTheFile() throws Exception {
        String file = """
                name: rows
                catalog: {root: data, assets: {rows: rows.txt}}
                steps: {load: {shell: 'echo 1 >"$MOBULA_ASSET_ROWS"', produces: rows}}
                """;
        apply(file);
        refresh(Refresh.of("rows"));
        Files.createDirectory(folder.resolve("other"));

        Printed moved = command(() -> mobula, "apply", write("other/w.yaml", file), "--take-over");

        assertContains(
                "! the catalog moves asset rows from %s to %s, but not the data"
                        .formatted(folder.resolve("data/rows.txt"), folder.resolve("other/data/rows.txt")),
                moved.out() + moved.err());
    }

    @Test
    void applyCountsTheFilesThatATriggerLeavesOut() throws IOException {
        Files.createDirectory(folder.resolve("in"));
        for (String name : List.of("a.csv", "b.csv", "c.json")) write("in/" + name, "1");
        String file = """
                name: files
                triggers: {new: {files: '%s', matching: '%s'}}
                steps: {one: {value: 1}}
                """;
        assertContains(
                "starts no run for 2 existing files. To include them, touch them",
                apply(file.formatted(folder.resolve("in"), "*.csv")));
        assertContains("starts no run for 1 existing file.", apply(file.formatted(folder.resolve("in"), "*")));
    }

    @Test
    void aChosenInputStaysUntilARefreshAsksForAnother() throws Exception {
        apply(RATE);
        Refresh prices = Refresh.of("prices");
        assertEquals(List.of("1"), refresh(prices));
        assertEquals(List.of(), refresh(prices.inputJson("{\"rate\": 1}")));
        assertEquals(List.of("2.5"), refresh(prices.inputJson("{\"rate\": 2.5}")));
        assertEquals(List.of(), refresh(prices.inputJson("{\"rate\": 2.5}")));
        assertEquals(List.of(), reasons("prices"));
        assertEquals(List.of("1"), refresh(prices));

        Workflows.on(mobula).start(load(withLog(RATE)), Map.of("rate", 7)).result();
        assertEquals(List.of(), refresh(prices.inputJson("{\"rate\": 7}")));
    }

    @Test
    void schedulesWithDifferentInputsMakeTheUserChoose() throws Exception {
        apply(RATE + """
                triggers:
                  a: {cron: '0 3 1 1 *', start-paused: true, input: {rate: 3}}
                  b: {cron: '0 4 1 1 *', start-paused: true, input: {rate: 4}}
                """);
        assertContains(
                "--input",
                assertThrows(IllegalArgumentException.class, () -> assets.refresh("prices"))
                        .getMessage());
        assertEquals(List.of("4"), refresh(Refresh.of("prices").inputJson("{\"rate\": 4}")));
        assertEquals(List.of(), refresh(Refresh.of("prices")));
    }

    @Test
    void anInnerWorkflowAndAMapPassTheirValuesOn() throws Exception {
        write("inner.yaml", withLog(RATE));
        String outer = """
                name: outer
                inputs: {tax: {type: number, default: 5}}
                vars: {names: [a]}
                steps:
                  inner: {workflow: inner.yaml, input: {rate: "${{ input.tax }}"}}
                  each:
                    for-each: ${{ vars.names }}
                    steps: {one: {shell: 'echo $N >>LOG', env: {N: "${{ item }}"}, produces: names}}
                """;
        Refresh all = Refresh.of("outer");
        apply(outer);
        assertEquals(List.of("5", "a"), refresh(all));
        assertEquals(List.of(), refresh(all));
        apply(outer.replace("default: 5", "default: 6"));
        assertEquals(List.of("6"), refresh(all));
        apply(outer.replace("default: 5", "default: 6").replace("[a]", "[b]"));
        assertEquals(List.of("b"), refresh(all));
    }

    @Test
    void twoWorkflowsThatReadOneInnerWorkflowStayFreshIfItsStepHasACache() throws Exception {
        write("inner.yaml", withLog("""
                name: inner
                steps: {load: {shell: 'echo load >>LOG; echo OK', cache: 1d, produces: raw}}
                result: ${{ steps.load }}
                """));
        for (String name : List.of("a", "b")) apply("""
                name: %1$s
                steps:
                  inner: {workflow: inner.yaml}
                  use: {shell: 'echo %1$s >>LOG', env: {R: '${{ steps.inner }}'}, produces: %1$s-made}
                """.formatted(name));

        assertEquals(List.of("a", "load"), refresh(Refresh.of("a-made")));
        assertEquals(List.of("b"), refresh(Refresh.of("b-made")));
        assertEquals(List.of(), refresh(Refresh.of("a-made")));
    }

    @Test
    void aNewNameOfAStepOrAWorkflowMakesNothingStaleAndHidesNoLaterEdit() throws Exception {
        apply(RATE);
        assertEquals(List.of("1"), refresh(Refresh.of("prices")));
        String renamed = RATE.replace("price:", "cost:");
        apply(renamed);
        assertEquals(List.of(), refresh(Refresh.of("prices")));
        new RegisteredWorkflows(RunClient.of(mobula)).unregister("rates");
        apply(renamed.replace("name: rates", "name: costs").replace("default: 1", "default: 2"));
        assertEquals(List.of("2"), refresh(Refresh.of("prices")));
    }

    @Test
    void aCacheHitConfirmsAVersionAndAForcedRefreshPassesTheCache() throws Exception {
        String file = """
                name: cached
                steps:
                  rate: {shell: echo 1}
                  price: {shell: 'echo $R >>LOG', env: {R: "${{ steps.rate }}"}, cache: 1d, produces: prices}
                """;
        Refresh prices = Refresh.of("prices");
        apply(file);
        assertEquals(List.of("1"), refresh(prices));
        apply(file.replace("echo 1", "true; echo 1"));
        assertEquals(List.of("rate: its code, files, settings or variables have changed"), reasons("prices"));
        assertEquals(List.of(), refresh(prices));
        assertEquals(List.of(), reasons("prices"));
        assertEquals(List.of("1"), refresh(prices.force()));
        assertEquals(List.of(), reasons("prices"));
    }

    @Test
    void aDeletedPartitionIsMadeAgain() throws Exception {
        apply("""
                name: days
                catalog: {assets: {day: "out/{partition}.txt"}}
                steps:
                  day:
                    shell: 'echo $MOBULA_PARTITION >>LOG; echo 1 >"$MOBULA_ASSET_DAY"'
                    produces: {asset: day, partitions: {days: 2025-03-03, until: 2025-03-04}}
                """);
        assertEquals(2, refresh(Refresh.of("day")).size());
        Files.delete(folder.resolve("out/2025-03-04.txt"));

        assertEquals(List.of("its files are gone"), reasons("day"));
        assertEquals(
                AssetStatus.State.FRESH, assets.fromRecords().list().getFirst().state());
        assertEquals(List.of("day"), assets.observe());
        assertEquals(
                AssetStatus.State.STALE, assets.fromRecords().list().getFirst().state());
        assertEquals(List.of("2025-03-04"), refresh(Refresh.of("day")));

        Files.delete(folder.resolve("out/2025-03-03.txt"));
        Backfill missing = Backfill.ofDates("days", LocalDate.of(2025, 3, 3), LocalDate.of(2025, 3, 4))
                .only(Backfill.Only.MISSING);
        assertEquals(List.of("day[2025-03-03]"), Backfills.on(mobula).previewItems(missing, 9));
    }

    @Test
    void aReplayStopsWhereACopiedAndARepeatedStepWouldGetDifferentIds() {
        Run<Object> old = Workflows.on(mobula).start(load(withLog("""
                name: scratch
                vars: {dir: "scratch/${{ run.id }}"}
                steps:
                  fetch: {shell: 'echo fetch $D >>LOG', env: {D: "${{ vars.dir }}"}}
                  load: {shell: 'echo load $D >>LOG', env: {D: "${{ vars.dir }}"}, after: fetch}
                  end: {value: 1, after: load}
                """)), Map.of());
        old.result();

        Run<Object> mixed = old.replayFrom("load");
        WorkflowException stop = assertThrows(WorkflowException.class, mixed::result);

        assertContains("Replay from fetch", stop.getMessage());
        assertEquals(old.result(), old.replayFrom("fetch").result());
        assertEquals(old.result(), old.replayFrom("end").result());
        mixed.retryKeeping("fetch");
        assertEquals(old.result(), mixed.result());
    }

    @Test
    void aPlanCountsTheInputOfATriggerForAStaleAsset() throws Exception {
        String file = RATE + "triggers: {fresh: {stale: prices, start-paused: true, input: {rate: 3}}}";
        apply(file);
        assertEquals(List.of("3"), refresh(Refresh.of("prices")));
        assertContains("prices becomes stale: input rate has changed", apply(file.replace("rate: 3", "rate: 4")));
        assertEquals(List.of("input rate has changed"), reasons("prices"));
    }

    @Test
    void aRefreshStopsAtFilesThatItCannotRead() throws Exception {
        apply("{name: copy, steps: {copy: {shell: 'echo copy >>LOG', reads: raw, produces: copied}}}");
        RunClient client = RunClient.of(mobula);
        // Unlike a file without permissions, a loop of links cannot be read by root either.
        String path = Files.createSymbolicLink(
                        Files.createDirectory(folder.resolve("raw")).resolve("loop"), folder.resolve("raw"))
                .getParent()
                .toString();
        VersionReport files = new Located(path, "csv", "", "1").addTo(VersionReport.EMPTY);
        new AssetStore(client.journal()).addSource("raw", Optional.empty(), files, client.now());
        Workflows.on(mobula)
                .start(WorkflowFile.load(folder.resolve("w.yaml")), Map.of())
                .result();

        assertContains(
                "The files of asset raw cannot be read",
                assertThrows(IllegalArgumentException.class, () -> assets.refresh("copied"))
                        .getMessage());
        assertContains(
                "unknown, because its files cannot be read", reasons("raw").getFirst());
        assertEquals(List.of("raw"), reasons("copied"));
    }

    @Test
    void aRefreshWithoutAModuleForS3FollowsTheRecordsAndSaysSo() throws Exception {
        apply("{name: copy, steps: {copy: {shell: 'echo copy >>LOG', reads: raw, produces: copied}}}");
        RunClient client = RunClient.of(mobula);
        VersionReport files = new Located("s3://bucket/raw.csv", "csv", "", "1").addTo(VersionReport.EMPTY);
        new AssetStore(client.journal()).addSource("raw", Optional.empty(), files, client.now());
        assertEquals(List.of("copy"), refresh(Refresh.of("copied")));

        RefreshStatus again = assets.refresh("copied");

        assertEquals(RefreshStatus.State.SUCCEEDED, again.state());
        assertEquals(0, again.jobs().total());
        assertContains(
                "The files of asset raw were not checked", again.problems().getFirst());
        assertEquals(List.of(), reasons("copied"));
        assertContains(
                "needs the S3 module",
                assertThrows(IllegalArgumentException.class, assets::observe).getMessage());
    }

    @Test
    void theReaderOfAPrintedResultRunsAgainIfOnlyThatChanges() throws Exception {
        String file = """
                name: printed
                catalog: {assets: {rows: out/rows.txt}}
                steps:
                  load: {shell: 'echo same >"$MOBULA_ASSET_ROWS"; echo 1', produces: rows}
                  use: {shell: 'echo $N >>LOG', env: {N: "${{ steps.load }}"}, produces: report}
                """;
        Refresh report = Refresh.of("report");
        apply(file);
        assertEquals(List.of("1"), refresh(report));
        apply(file.replace("echo 1", "echo 2"));
        assertEquals(List.of("2"), refresh(report));
        apply(file.replace("echo 1", "true; echo 2"));
        assertEquals(List.of(), refresh(report));
    }

    @Test
    void aPartitionWhoseInputBecameStaleDuringARefreshIsNotFresh() throws Exception {
        write("raw.txt", "old");
        apply("""
                name: days
                catalog: {assets: {raw: raw.txt, clean: clean.txt}}
                steps:
                  clean: {shell: 'cp "$MOBULA_ASSET_RAW" "$MOBULA_ASSET_CLEAN"', reads: raw, produces: clean}
                  day:
                    shell: 'cat "$MOBULA_ASSET_CLEAN" >>LOG; echo >>LOG; printf new >"$RAW"'
                    env: {RAW: '%s'}
                    reads: clean
                    produces: {asset: day, partitions: {days: 2025-03-03, until: 2025-03-04}}
                """.formatted(folder.resolve("raw.txt")));
        Refresh days = Refresh.of("day").concurrency(1);
        assertEquals(List.of("old", "old"), refresh(days));
        assertEquals(List.of("clean"), reasons("day"));
        assertEquals(List.of("new", "new"), refresh(days));
    }
}
