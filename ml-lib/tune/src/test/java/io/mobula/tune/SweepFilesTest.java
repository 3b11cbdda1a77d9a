package io.mobula.tune;

import static io.mobula.tune.ChangedSweepTest.grid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.library.WorkFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that count for a saved sweep. */
class SweepFilesTest {

    private static final Path NAMED = Path.of("target", "named-in-code");

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void open() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private String refusal(Tuner<Config, Epoch> tuner, Trainable<Config, Epoch> trainable) {
        var refusal = assertThrows(SweepException.class, () -> tuner.resume().start(mobula, "s", trainable));
        assertEquals(SweepException.Code.SWEEP_CHANGED, refusal.code());
        return refusal.detail();
    }

    private List<String> changes(Trainable<Config, Epoch> trainable) {
        return grid(1).changes(mobula, "s", trainable);
    }

    @Test
    void aCapturedFileCountsByItsContentsUnlessTheTrialsHaveCreatedIt() throws IOException {
        Path data = Files.writeString(folder.resolve("data"), "1");
        Path log = folder.resolve("log");
        Trainable<Config, Epoch> code = (_, trial) -> {
            Files.writeString(log, trial.id(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            trial.report(new Epoch(0, Double.parseDouble(Files.readString(data))));
        };
        grid(1).resume().fit(mobula, "s", code);
        Files.writeString(data, "1");
        grid(1, 2).resume().fit(mobula, "s", code);
        assertEquals(List.of(), grid(1, 2).changes(mobula, "s", code));
        Files.writeString(data, "22");
        assertEquals(
                List.of("trial-00, trial-01: the file " + data + " has changed"),
                grid(1, 2).changes(mobula, "s", code));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatTheCodeNamesCountsUnlessTheTrialsOnlyWriteIt() throws IOException {
        Files.createDirectories(NAMED);
        Path data = Files.writeString(NAMED.resolve("data"), "1");
        Files.writeString(NAMED.resolve("log"), "earlier");
        Trainable<Config, Epoch> code = (_, trial) -> {
            Files.writeString(NAMED.resolve("log"), trial.id(), StandardOpenOption.APPEND);
            trial.report(new Epoch(0, Double.parseDouble(Files.readString(NAMED.resolve("data")))));
        };
        grid(1).resume().fit(mobula, "s", code);
        grid(1).resume().fit(mobula, "other", code);
        assertEquals(2, grid(1, 2).resume().fit(mobula, "s", code).all().size());

        Files.writeString(data, "2");
        String message = refusal(grid(1, 2), code);
        assertTrue(message.contains("trial-00, trial-01: the file " + data + " has changed"), message);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLogThatTrialsWriteAfterTheirLastReportIsNoInput() throws IOException {
        Files.writeString(Files.createDirectories(NAMED).resolve("late.log"), "earlier");
        Trainable<Config, Epoch> code = (_, trial) -> {
            trial.report(new Epoch(0, 1));
            Files.writeString(NAMED.resolve("late.log"), trial.id(), StandardOpenOption.APPEND);
        };

        grid(1, 2).resume().fit(mobula, "s", code);

        assertEquals(List.of(), grid(1, 2).changes(mobula, "s", code));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void filesThatOnlySomeTrialsWriteAreNoInputs() throws IOException {
        Path models = Files.createDirectories(NAMED.resolve("models"));
        Files.writeString(models.resolve("model-3.bin"), "earlier");
        Files.writeString(NAMED.resolve("warnings.log"), "earlier");
        Trainable<Config, Epoch> code = (config, trial) -> {
            trial.report(new Epoch(0, config.width()));
            if (config.width() <= 2) return;
            Files.writeString(NAMED.resolve("warnings.log"), "wide", StandardOpenOption.APPEND);
            Files.writeString(NAMED.resolve("models").resolve("model-" + config.width() + ".bin"), "new");
        };
        grid(1, 2, 3).concurrency(1).resume().fit(mobula, "s", code);
        assertEquals(List.of(), grid(1, 2, 3).changes(mobula, "s", code));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void inAFolderOnlyTheOpenedFilesCount() throws IOException {
        Path parts =
                Files.createDirectories(NAMED.resolve("parts").resolve("train")).getParent();
        Path data = Files.writeString(parts.resolve("part-1.csv"), "1");
        Files.writeString(parts.resolve("summary.csv"), "1");
        Trainable<Config, Epoch> code = (config, trial) -> {
            String text = Files.readString(Path.of("target/named-in-code/parts", "part-" + config.width() + ".csv"));
            trial.report(new Epoch(0, text.equals("train") ? 0 : 1));
        };
        grid(1).resume().fit(mobula, "s", code);
        Files.writeString(parts.resolve("summary.csv"), "22");
        Files.writeString(parts.resolve("report.txt"), "22");
        assertEquals(List.of(), changes(code));

        Path further = Files.writeString(parts.resolve("part-2.csv"), "2");
        List<String> withFurther = changes(code);
        Files.delete(further);
        assertEquals(List.of("trial-00: the folder " + parts + " has other files"), withFurther);
        Files.writeString(data, "22");
        assertEquals(List.of("trial-00: the file " + data + " has changed"), changes(code));
    }

    @Test
    void anEditWhileTheSweepRunsIsAChange() throws IOException {
        Path data = Files.writeString(Files.createDirectories(NAMED).resolve("edited.csv"), "1");
        Trainable<Config, Epoch> code = (config, trial) -> {
            trial.report(new Epoch(0, Double.parseDouble(Files.readString(NAMED.resolve("edited.csv")))));
            // Stands for an editor: the code does not name this path.
            if (config.width() == 2) Files.writeString(NAMED.resolve("EDITED.CSV".toLowerCase(Locale.ROOT)), "22");
        };

        grid(1, 2).concurrency(1).resume().fit(mobula, "s", code);

        assertEquals(
                List.of("trial-00, trial-01: the file " + data + " has changed"),
                grid(1, 2).changes(mobula, "s", code));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileWithAComputedNameCountsButNoneThatAnEditorHasOpened() throws IOException {
        Path data = Files.writeString(Files.createDirectories(NAMED).resolve("width-1.tsv"), "1");
        Path notes = Files.writeString(NAMED.resolve("notes.org"), "1");
        String hidden = new StringBuilder(NAMED + "/").reverse().toString();
        Trainable<Config, Epoch> code = (config, trial) -> {
            String place = new StringBuilder(hidden).reverse().toString();
            var _ = Files.readString(Path.of(place + new StringBuilder("gro.seton").reverse()));
            trial.report(new Epoch(
                    0,
                    Files.readString(Path.of(place + "width-" + config.width() + ".tsv"))
                            .length()));
        };
        grid(1).resume().fit(mobula, "s", code);

        Files.writeString(notes, "22");
        assertEquals(List.of(), changes(code));
        Files.writeString(data, "22");
        assertEquals(List.of("trial-00: the file " + data + " has changed"), changes(code));
    }

    @Test
    void aFileThatAConfigurationNamesCounts() throws IOException {
        Path data = Files.writeString(folder.resolve("table.csv"), "1");
        var tuner = Tuner.over(SearchSpace.named(Map.of("table", Domain.choice(data.toString()))))
                .maximize("size")
                .search(Search.grid())
                .display(Display.NONE)
                .resume();
        Trainable<Map<String, Object>, Map<String, Object>> code =
                (config, trial) -> trial.report(Map.of("size", Files.size(Path.of((String) config.get("table")))));
        tuner.fit(mobula, "s", code);

        Files.writeString(data, "22");

        assertEquals(List.of("trial-00: the file " + data + " has changed"), tuner.changes(mobula, "s", code));
    }

    @Test
    void textsInTheCodeThatNameNoDataAreNotRecorded() {
        Trainable<Config, Epoch> code = (_, trial) -> {
            String all = Files.readString(Path.of(""))
                    + Files.readString(Path.of("."))
                    + Files.readString(Path.of(System.getProperty("java.io.tmpdir")))
                    + Files.readString(Path.of("in\0valid"))
                    + Files.readString(Path.of(System.getProperty("no.such.password", "secret")));
            trial.report(new Epoch(0, all.length()));
        };
        assertEquals(
                List.of("the code"),
                WorkFacts.of(mobula, code, Trainable.class).toSave().facts().facts().stream()
                        .map(fact -> fact.name())
                        .toList());
    }

    @Test
    void aFileAlsoCountsIfARelativeTextOrAUriNamesIt() throws IOException {
        Path first = Files.writeString(folder.resolve("first.csv"), "1");
        Path second = Files.writeString(folder.resolve("second"), "1");
        String text = Path.of("").toAbsolutePath().relativize(first).toString();
        var uri = second.toUri();
        Trainable<Config, Epoch> code =
                (_, trial) -> trial.report(new Epoch(0, (double) Files.size(Path.of(text)) + Files.size(Path.of(uri))));
        grid(1).resume().fit(mobula, "s", code);
        assertEquals(List.of(), grid(1).changes(mobula, "s", code));

        Files.writeString(first, "22");
        assertEquals(List.of("trial-00: the file " + text + " has changed"), grid(1).changes(mobula, "s", code));
        Files.writeString(first, "1");
        Files.writeString(second, "22");
        assertEquals(List.of("trial-00: the file " + second + " has changed"), grid(1).changes(mobula, "s", code));
    }

    @Test
    void aCapturedFolderCountsByItsFilesOfData() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path first = Files.writeString(data.resolve("1.csv"), "1");
        Trainable<Config, Epoch> code =
                (_, trial) -> trial.report(new Epoch(0, (double) Files.size(data.resolve("1.csv"))));
        grid(1).resume().fit(mobula, "s", code);
        var changed = List.of("trial-00: the folder " + data + " has changed");

        Files.writeString(first, "1");
        Files.writeString(data.resolve("report.txt"), "best");
        assertEquals(List.of(), grid(1).changes(mobula, "s", code));
        Files.writeString(first, "2");
        assertEquals(changed, grid(1).changes(mobula, "s", code));
        grid(1, 2).ifChanged(IfChanged.KEEP).fit(mobula, "s", code);
        assertEquals(changed, grid(1, 2).changes(mobula, "s", code));
        grid(1).ifChanged(IfChanged.REPEAT).fit(mobula, "s", code);
        assertEquals(List.of(), grid(1).changes(mobula, "s", code));
        Files.writeString(data.resolve("2.csv"), "3");
        assertTrue(grid(1).changes(mobula, "s", code).getFirst().endsWith("the folder " + data + " has changed"));
    }

    @Test
    void anEditOfACapturedFolderAfterTheEndOfTheProgramIsAChange() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path rows = Files.writeString(data.resolve("rows.csv"), "1");
        Trainable<Config, Epoch> code = (config, trial) -> {
            if (config.width() == 2) new CountDownLatch(1).await();
            trial.report(new Epoch(0, (double) Files.size(data.resolve("rows.csv"))));
        };
        var secondStarted = new CountDownLatch(2);
        var _ = grid(1, 2)
                .concurrency(1)
                .listener(event -> {
                    if (event instanceof SweepEvent.Started) secondStarted.countDown();
                })
                .resume()
                .start(mobula, "s", code);
        secondStarted.await();
        close();
        open();

        Files.setLastModifiedTime(
                Files.writeString(rows, "22"), FileTime.fromMillis(System.currentTimeMillis() + 60_000));
        assertTrue(refusal(grid(1, 2), code).contains("the folder " + data + " has changed"));
    }

    /** The only trial plays the editor, so no trial has ended before the edit. */
    @ParameterizedTest
    @ValueSource(strings = {"rows.csv", "further.csv"})
    void anEditOfACapturedFolderWhileTheSweepRunsIsAChange(String edited) throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.setLastModifiedTime(Files.writeString(data.resolve("rows.csv"), "1"), FileTime.fromMillis(1));
        Trainable<Config, Epoch> code = (_, trial) -> {
            double value = Double.parseDouble(Files.readString(data.resolve("rows.csv")));
            Files.setLastModifiedTime(Files.writeString(data.resolve(edited), "22"), FileTime.fromMillis(2));
            trial.report(new Epoch(0, value));
        };
        grid(1).resume().fit(mobula, "s", code);

        assertEquals(List.of("trial-00: the folder " + data + " has changed"), changes(code));
    }

    @Test
    void aFolderThatTheCodeListsCountsAsAWhole() throws IOException {
        Path rows = Files.writeString(
                Files.createDirectories(NAMED.resolve("listed")).resolve("a.row"), "1");
        Trainable<Config, Epoch> code = (_, trial) -> {
            try (var files = Files.list(NAMED.resolve("listed"))) {
                trial.report(new Epoch(0, (double) files.count()));
            }
        };
        grid(1).resume().fit(mobula, "s", code);
        Files.setLastModifiedTime(
                Files.writeString(rows, "22"), FileTime.fromMillis(System.currentTimeMillis() + 60_000));

        assertEquals(List.of("trial-00: the folder " + rows.getParent() + " has changed"), changes(code));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFolderToWhichTheTrialsWriteDoesNotCount() throws IOException {
        Path results = Files.createDirectory(folder.resolve("results"));
        Files.setLastModifiedTime(Files.writeString(results.resolve("old.bin"), "0"), FileTime.fromMillis(0));
        Trainable<Config, Epoch> code = (_, trial) -> {
            trial.report(new Epoch(0, 1.0));
            Files.writeString(results.resolve("new.bin"), "1");
        };
        grid(1).resume().fit(mobula, "s", code);
        Files.writeString(results.resolve("best.bin"), "1");
        assertEquals(List.of(), grid(1).changes(mobula, "s", code));
    }

    @Test
    void aCapturedFileThatWasMissingAtOneStartStillCounts() throws IOException {
        Path data = Files.writeString(folder.resolve("data"), "1");
        Trainable<Config, Epoch> code =
                (_, trial) -> trial.report(new Epoch(0, data.toFile().length()));
        grid(1).resume().fit(mobula, "s", code);
        Files.delete(data);
        grid(1, 2).resume().fit(mobula, "s", code);
        Files.writeString(data, "1");
        grid(1, 2, 3).resume().fit(mobula, "s", code);

        Files.writeString(data, "22");

        assertEquals(
                List.of("trial-00, trial-01, trial-02: the file " + data + " has changed"),
                grid(1, 2, 3).changes(mobula, "s", code));
    }
}
