package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The reasons that the steps of a run give for a miss of their cache. */
class CacheMissesTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));
    private static final String FIRST = "no earlier result is known";
    private static final String HIT = "hit";
    private static final String PROPERTY = "cache.misses.password";
    private static final AtomicInteger LIMIT = new AtomicInteger();

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
        System.clearProperty(PROPERTY);
    }

    private void assertReasons(Workflow<Void, ?> workflow, String... expected) {
        Run<?> run = Workflows.on(mobula).start(workflow, null);
        var _ = run.result();
        assertEquals(
                List.of(expected),
                run.steps().stream()
                        .sorted(Comparator.comparing(StepStatus::path))
                        .map(step -> step.state() == StepStatus.State.CACHED
                                ? HIT
                                : step.note().replace("cache miss: ", ""))
                        .toList());
    }

    private static Workflow<Void, Integer> scaled(int rate, Cache cache, Integer... items) {
        List<Integer> all = List.of(items);
        return Workflow.durable(
                "job",
                (w, _) -> w.map("each", all, item -> w.task("fit").cache(cache).run(() -> item * rate))
                        .size());
    }

    @Test
    void eachItemIsComparedWithItsOwnLastResult() {
        assertReasons(scaled(5, DAY, 1, 2), FIRST, FIRST);
        assertReasons(scaled(5, DAY, 1, 3, 4), HIT, "the captured value 'item' has changed", FIRST);
        String rate = "the captured value 'rate' has changed";
        assertReasons(scaled(6, DAY, 1, 3), rate, rate);
        assertReasons(scaled(6, DAY.key("v2"), 1), "a text of its key is added");
    }

    @Test
    void namesTheCode() {
        assertReasons(Workflow.durable("job", (w, _) -> w.task("fit").cache(DAY).run(() -> 1)), FIRST);
        assertReasons(Workflow.durable("job", (w, _) -> w.task("fit").cache(DAY).run(() -> 2)), "its code has changed");
        assertReasons(
                Workflow.durable("other", (w, _) -> w.task("fit").cache(DAY).run(() -> 3)), FIRST);
    }

    @Test
    void namesFilesFieldsAndPropertiesWithoutStoringTheirValues() throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "1");
        System.setProperty(PROPERTY, "first");
        Workflow<Void, Integer> workflow = Workflow.durable(
                "job",
                (w, _) -> w.task("fit")
                        .cache(DAY)
                        .readsFile(file)
                        .run(() -> LIMIT.get() + System.getProperty(PROPERTY).length()));
        assertReasons(workflow, FIRST);
        Files.writeString(file, "22");
        assertReasons(workflow, "the file " + file + " has changed");
        LIMIT.incrementAndGet();
        assertReasons(workflow, "the static field io.mobula.workflow.CacheMissesTest.LIMIT has changed");
        System.setProperty(PROPERTY, "opensesame");
        assertReasons(workflow, "the system property " + PROPERTY + " has changed");
        var journal = RecordJournal.of(RunStorage.of(mobula));
        List<StoredFingerprint> stored = journal.listAll(Streams.CACHE.of("step-")).stream()
                .flatMap(stream -> journal.records(stream.name(), 0, StoredFingerprint.class).stream())
                .toList();
        assertEquals(1, stored.size());
        assertFalse(stored.toString().contains("opensesame"));
        Files.delete(file);
        assertReasons(workflow, "a part of its key cannot be read");
    }

    @Test
    void namesTheAssetsThatItReadsAndProduces() {
        Workflow<Void, Integer> workflow = Workflow.durable(
                "job",
                (w, _) ->
                        w.task("fit").cache(DAY).reads("raw").produces("model").run(() -> 1));
        Assets.on(mobula).record(Asset.named("raw"), made -> made.version("1"));
        assertReasons(workflow, FIRST);
        Assets.on(mobula).record(Asset.named("raw"), made -> made.version("2"));
        assertReasons(workflow, "the asset 'raw' has changed");
        Assets.on(mobula).record(Asset.named("model"), made -> made.version("by hand"));
        assertReasons(workflow, "the asset 'model' has another version now");
    }

    @Test
    void aResultWithoutAFingerprintIsAHitThatWritesNothing() {
        assertReasons(scaled(5, DAY, 1), FIRST);
        var journal = RecordJournal.of(RunStorage.of(mobula));
        String steps = Streams.CACHE.of("step-");
        journal.commit(
                new Transaction().delete(journal.listAll(steps).getFirst().name()));
        assertReasons(scaled(5, DAY, 1), HIT);
        assertEquals(List.of(), journal.listAll(steps));
    }

    /** Plays the person who edits the input once, after the step has read it. */
    private static String readAndEdit(Path file, boolean replaces) throws IOException {
        String text = Files.readString(file);
        if (!text.equals("old")) return text;
        Path written = Files.writeString(replaces ? file.resolveSibling("draft") : file, "newer");
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        return text;
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anInputThatIsEditedDuringTheStepGivesNoHit() throws IOException {
        for (boolean replaces : List.of(false, true))
            for (boolean namesFolder : List.of(false, true)) {
                Path file = Files.writeString(
                        Files.createTempDirectory(folder, "data").resolve("in.txt"), "old");
                String named = (namesFolder ? file.resolveSibling("") : file).toString();
                Workflow<Void, String> reading = Workflow.durable(
                        "job",
                        (w, _) -> w.task("read")
                                .cache(DAY)
                                .run(() -> readAndEdit(
                                        namesFolder ? Path.of(named, "in.txt") : Path.of(named), replaces)));

                assertEquals("old", Workflows.on(mobula).start(reading, null).result());
                assertReasons(reading, "the file " + file + " has changed while the step ran");
                assertReasons(reading, HIT);
            }
    }

    @Test
    void aStepThatOverwritesItsOldOutputAndReadsItBackIsCached() throws IOException {
        String out =
                Files.writeString(folder.resolve("out.json"), "from earlier").toString();
        Workflow<Void, String> writing = Workflow.durable(
                "job",
                (w, _) ->
                        w.task("write").cache(DAY).run(() -> Files.readString(Files.writeString(Path.of(out), "new"))));

        assertReasons(writing, FIRST);
        assertReasons(writing, HIT);
    }
}
