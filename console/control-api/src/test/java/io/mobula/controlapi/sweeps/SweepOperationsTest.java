package io.mobula.controlapi.sweeps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.ApiFixture;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.record.RecordJournal;
import io.mobula.session.JobRuntime;
import io.mobula.train.Trainer;
import io.mobula.train.collective.Op;
import io.mobula.tune.Choice;
import io.mobula.tune.Display;
import io.mobula.tune.LogUniform;
import io.mobula.tune.Results;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Sweep;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The operations for sweeps and training runs, over HTTP, with real runs of an embedded node. */
class SweepOperationsTest {
    record Config(
            @LogUniform(min = 1e-3, max = 1) double rate,
            @Choice(of = {"=adam()", "sgd"}) String optimizer) {}

    record Epoch(int epoch, double loss, double spare) {}

    private static final Tuner<Config, Epoch> TUNER =
            Tuner.over(SearchSpace.of(Config.class)).minimize(Epoch::loss).display(Display.NONE);

    @TempDir
    private static Path folder;

    private static ApiFixture api;
    private static Results<Config, Epoch> results;
    private static String sweep;

    @BeforeAll
    static void start() {
        api = ApiFixture.embedded(folder);
        JobRuntime.of(api.session()).setHasDashboard();
        results = TUNER.trials(30).concurrency(1).fit(api.session(), "first <b>", (config, trial) -> {
            if (config.rate() > 0.3) throw new IllegalStateException("too fast");
            for (int epoch = 0; epoch < 6; epoch++)
                trial.report(new Epoch(epoch, config.rate() / (epoch + 1), Double.NaN));
        });
        sweep = await(
                "sweeps", "sweep.first", run -> run.at("/run/state").asString().equals("succeeded"));
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    /** Waits until a list has a run that meets the condition, and returns the path of that run. */
    private static String await(String list, String name, Predicate<JsonNode> condition) {
        long endNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (true) {
            JsonNode run = api.get("/api/v1/" + list + "?text=" + name).ok().at("/items/0");
            if (!run.isMissingNode() && condition.test(run))
                return "/api/v1/" + list + "/" + run.at("/run/id").asString();
            assertTrue(System.nanoTime() - endNanos < 0, () -> "The run is still " + run);
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    private static List<String> column(JsonNode items, String pointer) {
        return items.valueStream().map(item -> item.at(pointer).asString()).toList();
    }

    @Test
    void aPlainSweepHasItsBestTrialAndItsFirstFailure() {
        JsonNode json = api.get(sweep).ok();
        assertEquals("first <b>", json.get("name").asString());
        assertEquals("loss", json.get("objective").asString());
        assertFalse(json.get("saved").asBoolean());
        assertEquals(results.best().id(), json.at("/best/id").asString());
        assertEquals(
                results.best().config().rate(), json.at("/best/config/rate").asDouble());
        assertEquals("NaN", json.at("/best/metrics/spare").asString());
        assertEquals(results.failures().size(), json.at("/counts/FAILED").asInt());
        assertEquals(
                results.failures().getFirst().id(),
                json.at("/firstFailure/trial").asString());
        assertTrue(json.at("/firstFailure/stack").asString().contains("SweepOperationsTest"), json::toString);
    }

    @Test
    void theLogOfAPlainSweepHasALineForEachTrial() {
        JsonNode log = api.get(sweep.replace("/sweeps/", "/runs/") + "/logs").ok();
        assertEquals(
                results.all().stream().map(trial -> trial.id()).toList(),
                column(log.get("entries"), "/step").stream().distinct().sorted().toList());
        assertTrue(log.get("ended").asBoolean());
    }

    @Test
    void theFeedHasTheEndOfARunWhoseProgramIsGone() {
        String events = "/api/v1/run-events?workflow=train.lost&waitMillis=10000&after=";
        var run = new RunSummary.Identity("train.lost", 1, "", 0);
        var change = new Transaction();
        RunStore.setSummary(change, new RunSummary(run, "attached.unsaved.@gone", RunSummary.State.RUNNING, 0, ""));
        long started =
                RecordJournal.of(RunStorage.of(api.session())).commit(change).orElseThrow();
        assertEquals(List.of("failed"), column(api.get(events + started).ok().get("events"), "/state"));
        JsonNode log = api.get("/api/v1/runs/train.lost-1/logs").ok();
        assertTrue(log.at("/entries/0/text").asString().contains("its program is gone"), log::toString);
    }

    @Test
    void anAdaptiveSweepThatEndsEarlyShowsTheTrialsThatItHad() {
        int had = TUNER.search(Search.tpe())
                .trials(500)
                .patience(12)
                .concurrency(1)
                .fit(api.session(), "patient", (_, trial) -> trial.report(new Epoch(0, 1, 1)))
                .all()
                .size();
        String path = await(
                "sweeps",
                "sweep.patient",
                run -> run.at("/run/state").asString().equals("succeeded"));
        JsonNode json = api.get(path).ok();
        assertEquals(13, had);
        assertEquals(had, json.get("trials").asInt());
        assertEquals("{\"COMPLETED\":13}", json.get("counts").toString());
        assertEquals("tpe()", json.at("/options/search").asString());
        assertEquals(had, api.get(path + "/trials").ok().get("total").asInt());
    }

    @Test
    void theCsvFileIsThatOfTheProgram() throws IOException {
        results.toCsv(folder.resolve("results.csv"));
        String csv = api.get(sweep + "/csv").text();
        assertEquals(Files.readString(folder.resolve("results.csv")), csv);
        assertTrue(csv.contains(",'=adam(),"), csv);
    }

    @Test
    void trialsAreFilteredSortedAndPaged() {
        List<String> expected = results.all().stream()
                .filter(trial -> trial.status() == TrialStatus.COMPLETED
                        && trial.config().rate() >= 0.002
                        && trial.config().optimizer().equals("sgd"))
                .sorted((a, b) -> Double.compare(b.config().rate(), a.config().rate()))
                .map(trial -> trial.id())
                .toList();
        String query = sweep
                + "/trials?status=COMPLETED&where=config.rate:2e-3..&where=config.optimizer%3Dsgd&sort=-config.rate&limit=2";
        JsonNode first = api.get(query).ok();
        assertEquals(expected.size(), first.get("total").asInt());
        JsonNode second =
                api.get(query + "&cursor=" + first.get("nextCursor").asString()).ok();
        assertEquals(expected.subList(2, 4), column(second.get("items"), "/id"));
        assertEquals(
                results.failures().size(),
                api.get(sweep + "/trials?text=TOO+FAST").ok().get("total").asInt());
        assertEquals(400, api.get(sweep + "/trials?where=value:a..b").status());
        assertEquals(404, api.get("/api/v1/sweeps/sweep.none-1").status());
        assertEquals(404, api.get(sweep.replace("/sweeps/", "/training/")).status());
    }

    @Test
    void curvesCoordinatesAndImportanceComeFromTheReports() {
        JsonNode best = api.get(sweep + "/curves?trials=1&points=4").ok().at("/curves/0/curve");
        assertEquals(results.best().id(), best.get("name").asString());
        assertEquals(List.of("1", "2", "5", "6"), column(best.get("steps"), ""));
        assertEquals(results.best().value().orElseThrow(), best.at("/values/3").asDouble());

        JsonNode axes = api.get(sweep + "/coordinates").ok().get("axes");
        assertEquals(List.of("config.rate", "config.optimizer", "value"), column(axes, "/column"));
        assertEquals(List.of("true", "false", "false"), column(axes, "/log"));
        assertEquals(List.of("=adam()", "sgd"), column(axes.at("/1/categories"), ""));

        JsonNode importance = api.get(sweep + "/importance").ok();
        assertEquals(List.of("rate", "optimizer"), column(importance.get("parameters"), "/parameter"));
    }

    @Test
    void failedTrialsEndTheCoordinatesWithTheirParametersAndNoValue() {
        JsonNode json = api.get(sweep + "/coordinates").ok();
        assertEquals(30, json.get("trials").size());
        assertEquals(results.failures().size(), json.get("failed").asInt());
        for (int trial = 0; trial < 30; trial++) {
            boolean hasFailed = trial >= 30 - results.failures().size();
            assertEquals(hasFailed, json.at("/axes/0/values/" + trial).asDouble() > 0.3);
            assertEquals(hasFailed, json.at("/axes/2/values/" + trial).isNull());
        }
    }

    @Test
    @Tag("slow")
    void aRunningSweepSaysWhatItWaitsForAndCanBeCancelled() {
        Sweep<Config, Epoch> running = TUNER.trials(3).concurrency(1).start(api.session(), "held", (_, trial) -> {
            trial.report(new Epoch(0, 1, 0));
            new CountDownLatch(1).await();
        });
        String path = await("sweeps", "sweep.held", run -> run.get("metrics").has("loss"));
        JsonNode json = api.get(path).ok();
        assertEquals(List.of("2 trials wait for a turn; the limit is 1 at a time"), column(json.get("waits"), ""));
        api.post(path.replace("/sweeps/", "/runs/") + "/cancel").ok();
        assertEquals(TrialStatus.CANCELLED, running.results().all().getFirst().status());
        await("sweeps", "sweep.held", run -> run.at("/run/state").asString().equals("cancelled"));
        assertEquals(3, api.get(path).ok().at("/counts/CANCELLED").asInt());
    }

    @Test
    void aResumedSweepShowsTheTrialsOfAllItsStarts() {
        for (int trials : new int[] {2, 3}) {
            TUNER.trials(trials).resume().fit(api.session(), "saved", (_, trial) -> trial.report(new Epoch(0, 1, 0)));
            await("sweeps", "sweep.saved", run -> run.path("done").asInt(0) == trials);
        }
        JsonNode curves = api.get("/api/v1/sweeps/sweep.saved-1/curves").ok().get("curves");
        assertEquals(List.of("trial-00", "trial-01", "trial-02"), column(curves, "/curve/name"));
    }

    @Test
    void aTrainingRunHasItsAttemptsRanksCheckpointsAndMeans() {
        String marker = folder.resolve("failed-once").toString();
        Trainer.workers(2)
                .resources(Resources.cpus(0.1))
                .retry(Retry.times(1))
                .display(Trainer.Display.NONE)
                .fit(api.session(), "line", worker -> {
                    for (int epoch = worker.iteration(); epoch < 4; epoch++) {
                        if (epoch == 2 && worker.rank() == 1 && new File(marker).createNewFile())
                            throw new IOException("a bad batch");
                        worker.collective().allReduce(new double[1], Op.SUM);
                        worker.report(new Epoch(epoch, 10.0 * epoch + worker.rank(), 0), epoch);
                    }
                    return 0;
                });
        String path = await(
                "training", "train.line", run -> run.at("/run/state").asString().equals("succeeded"));
        JsonNode json = api.get(path).ok();
        assertEquals(List.of("failed", "succeeded"), column(json.get("attempts"), "/state"));
        assertEquals(List.of("0", "2"), column(json.get("attempts"), "/fromStep"));
        assertTrue(json.at("/attempts/0/stack").asString().contains("a bad batch"), json::toString);
        assertEquals(List.of("4", "3", "2", "1"), column(json.get("checkpoints"), "/step"));
        assertEquals(List.of("30.0", "31.0"), column(json.get("ranks"), "/metrics/loss"));
        assertTrue(json.at("/ranks/1/time/collectiveMillis").asDouble() > 0, json::toString);
        assertTrue(json.at("/ranks/1/time/checkpointMillis").asDouble() > 0, json::toString);
        JsonNode loss = api.get(path + "/curves").ok().at("/curves/1");
        assertEquals(List.of("0.5", "10.5", "20.5", "30.5"), column(loss.get("values"), ""));
    }
}
