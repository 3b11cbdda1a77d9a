package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.MadeWith;
import io.mobula.run.asset.Producer;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that a step names count for its cache and its assets without a declaration. */
@Timeout(120)
class NamedFilesTest extends FileTests {
    private static final Workflow<String, String> READ = Workflow.durable(
            "read",
            String.class,
            (w, path) ->
                    w.task("read").cache(Cache.forTime(Duration.ofDays(1))).run(() -> Files.readString(Path.of(path))));

    private Mobula mobula;

    @BeforeEach
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    @Test
    void aJavaStepRunsAgainForTheFileThatItsValueNames() {
        String path = write("rate.txt", "1").toString();
        assertEquals("1", Workflows.on(mobula).start(READ, path).result());
        write("rate.txt", "2");
        assertEquals("2", Workflows.on(mobula).start(READ, path).result());
    }

    @Test
    void aFileThatAppearsIsAChange() {
        String step = "shell: cat DATA/extra.txt || echo none";
        assertContains("none", cached(step).out());
        assertContains("a cached", cached(step).err());
        write("extra.txt", "some");
        assertContains("extra.txt is new", cached(step).err());
    }

    @Test
    void anOutputThatAnotherRunHasOverwrittenIsWrittenAgain() throws IOException {
        for (String country : List.of("italy", "france", "italy")) {
            cached("shell: printf " + country + " >DATA/out.txt");
            assertEquals(country, Files.readString(folder.resolve("out.txt")));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void inAFolderWithOutputsTheOpenedFilesCount() throws IOException {
        String step = "shell: cd DATA && cat *.csv >sum.txt";
        write("a.csv", "1");
        cached(step);
        write("notes.md", "");
        assertContains("a cached", cached(step).err());
        write("a.csv", "2");
        assertContains("a.csv has changed", cached(step).err());
        write("b.csv", "3");
        assertContains("has other files", cached(step).err());
        assertEquals("23", Files.readString(folder.resolve("sum.txt")));
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @ValueSource(
            strings = {
                "cat ${UNSET:-DATA/in/a:b.csv}",
                "cat DATA/with\\ space.csv",
                "cd DATA/links && cat latest.csv plain.csv",
                "cd DATA/in && cat plain.csv .hidden",
                "sh DATA/tool/main.sh"
            })
    void aFileCountsHoweverTheCommandFindsIt(String code) throws IOException {
        for (String name : List.of("in", "links", "tool")) {
            Files.createDirectory(folder.resolve(name));
            write(name + "/plain.csv", "");
        }
        Files.createSymbolicLink(folder.resolve("links/latest.csv"), folder.resolve("with space.csv"));
        write("tool/main.sh", "cat $(dirname $0)/lib.sh");
        for (String value : List.of("one", "two")) {
            for (String name : List.of("in/a:b.csv", "with space.csv", "in/.hidden", "tool/lib.sh")) write(name, value);
            assertContains(value, cached("shell: " + code).out());
            assertContains("a cached", cached("shell: " + code).err());
        }
    }

    @Test
    void anAssetIsFreshAfterItHasWrittenIntoTheFolderOfAnEarlierStep() throws Exception {
        Files.createDirectory(folder.resolve("out"));
        Path file = write("w.yaml", """
                name: w
                steps:
                  prepare: {shell: ls %1$s/out}
                  make: {shell: date +%%N >%1$s/out/r.txt, after: prepare, produces: copy}
                """.formatted(folder));
        assertEquals(0, command(() -> mobula, "apply", file).exitCode());
        Assets.on(mobula).refresh("copy");
        assertEquals(List.of(), status().reasons());
    }

    /** Each command plays the editor once. A write through a hard link is not reported, like one from another machine. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @ValueSource(
            strings = {
                "cat DATA/in/a.csv >DATA/copy.txt; ONCE echo 2 >DATA/in/a.csv",
                "cat DATA/in/a.csv >DATA/copy.txt; ONCE sed -i s/1/2/ DATA/in/a.csv",
                "cat DATA/in/*.csv >DATA/copy.txt; ONCE echo 2 >$(echo DATA/in/*.csv)",
                "cat DATA/in/*.csv >DATA/copy.txt; cd DATA/in; ONCE echo 2 >b.csv",
                "cat DATA/in/a.csv >DATA/copy.txt; cd DATA/other; ONCE echo 2 >link.db"
            })
    void anAssetIsStaleAfterAnEditDuringItsStep(String code) throws Exception {
        for (String name : List.of("in", "other")) Files.createDirectory(folder.resolve(name));
        Files.createLink(folder.resolve("other/link.db"), write("in/a.csv", "1\n"));
        apply(code.replace("ONCE", "! mkdir DATA/once || ") + "; true");
        Assets.on(mobula).refresh("copy");
        assertContains("has changed while the step ran", status().reasons().toString());

        Assets.on(mobula).refresh("copy");
        assertContains("2", Files.readString(folder.resolve("copy.txt")));
        assertEquals(List.of(), status().reasons());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anInputThatIsEditedJustBeforeItsUseStillCounts() throws Exception {
        write("rate.txt", "1");
        write("copy.txt", "old");
        apply("echo 2 >DATA/rate.txt; cp DATA/rate.txt DATA/copy.txt");
        Assets.on(mobula).refresh("copy");
        write("copy.txt", "an output does not count");
        assertEquals(List.of(), status().reasons());

        write("rate.txt", "3");
        assertContains("rate.txt has changed", status().reasons().toString());
    }

    @Test
    void manyFilesFitIntoTheRecordsOfManyAssets() throws Exception {
        Files.createDirectory(folder.resolve("in"));
        for (int i = 0; i < 1_200; i++) write("in/" + i + ".csv", "1");
        String assets = IntStream.range(0, 20).mapToObj(i -> ", a" + i).collect(Collectors.joining());
        Path file = write(
                "w.yaml", "name: w\nsteps: {a: {shell: cat %s/in/*, produces: [copy%s]}}".formatted(folder, assets));
        assertEquals(0, command(() -> mobula, "apply", file).exitCode());
        Assets.on(mobula).refresh("copy");
        assertEquals(List.of(), status().reasons());
        write("in/999.csv", "2");
        assertEquals(AssetStatus.State.STALE, status().state());
    }

    @Test
    void aFolderThatIsTooLargeToWatchPreventsCaching() throws IOException {
        Files.createDirectory(folder.resolve("in"));
        for (int i = 0; i < 20_001; i++) write("in/" + i, "");
        assertContains(
                "is not cached, because Mobula cannot see some of its files",
                cached("shell: test -d DATA/in").err());
    }

    @Test
    void acceptingMakesAnAssetFreshUntilTheNextChange() throws Exception {
        write("rate.txt", "1");
        applyCopy("");
        Assets.on(mobula).refresh("copy");
        write("rate.txt", "2");
        applyCopy("; true");
        assertEquals(AssetStatus.State.STALE, status().state());
        assertEquals(List.of("copy"), Refreshes.on(mobula).accept(Refresh.of("w")));
        assertEquals(List.of(), status().reasons());
        assertEquals(List.of(), Refreshes.on(mobula).accept(Refresh.of("copy")));
        assertEquals("1", Files.readString(folder.resolve("copy.txt")));
        write("rate.txt", "3");
        assertContains("rate.txt has changed", status().reasons().toString());
    }

    @Test
    void acceptingRefusesAnUnknownAssetAndOptionsThatItWouldIgnore() {
        Refreshes refreshes = Refreshes.on(mobula);
        assertThrows(WorkflowException.class, () -> refreshes.accept(Refresh.of("none")));
        assertThrows(
                IllegalArgumentException.class,
                () -> refreshes.accept(Refresh.of("none").force()));
    }

    @Test
    void aVersionOfAnEarlierReleaseIsComparedAsBefore() throws Exception {
        write("rate.txt", "1");
        applyCopy("");
        Assets.on(mobula).refresh("copy");
        var store = new AssetStore(RecordJournal.of(RunStorage.of(mobula)));
        StoredVersion made = store.current("copy").orElseThrow();
        Producer step = made.producer().orElseThrow();
        store.correct(
                made,
                made.withProducer(step.with(step.madeWith()
                                .map(all -> new MadeWith(
                                        all.fixed(), all.inputs(), all.chosenInputs(), Optional.empty(), all.used())))
                        .withReads(Optional.empty())));
        assertEquals(List.of(), status().reasons());
        applyCopy("; true");
        assertFalse(status().reasons().isEmpty());
    }

    @Test
    void aRetrySaysThatItKeepsTheResultOfAChangedFile() {
        write("rate.txt", "1");
        Path file = write("w.yaml", """
                name: w
                steps:
                  a: {command: [cat, %1$s/rate.txt]}
                  b: {command: [cat, %1$s/gate.txt], after: a, retry: 0}
                """.formatted(folder));
        assertEquals(1, command(() -> mobula, "run", file).exitCode());
        write("rate.txt", "2");
        write("gate.txt", "");
        assertContains(
                "rate.txt has changed, and the retry keeps the old result",
                runOrRetry(() -> mobula, file, "retry", "w-1").err());
    }

    private Printed cached(String body) {
        String text = "name: w\nsteps:\n  a:\n    cache: 1d\n    " + body.replace("DATA", folder.toString());
        Printed printed = command(() -> mobula, "run", write("w.yaml", text));
        assertEquals(0, printed.exitCode(), printed.err());
        return printed;
    }

    private void applyCopy(String more) {
        apply("cp DATA/rate.txt DATA/copy.txt" + more);
    }

    private void apply(String shell) {
        Path file = write(
                "w.yaml",
                "name: w\nsteps:\n  a:\n    produces: copy\n    shell: " + shell.replace("DATA", folder.toString()));
        assertEquals(0, command(() -> mobula, "apply", file).exitCode());
    }

    private AssetStatus status() {
        return Assets.on(mobula).find("copy").orElseThrow();
    }
}
