package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.tune.exec.Failures;
import io.mobula.tune.progress.Csv;
import io.mobula.tune.rank.TrialRanking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ResultsTest {
    sealed interface Shape {
        record Plain() implements Shape {}

        record Deep(int layers) implements Shape {}
    }

    record Config(double rate, Shape shape) {}

    record Epoch(double loss, String note) {}

    private static Result<Config, Epoch> result(int trial, TrialStatus status, Shape shape, double... losses) {
        List<Epoch> reports = java.util.Arrays.stream(losses)
                .mapToObj(loss -> new Epoch(loss, "so, \"so\""))
                .toList();
        return new Result<>(
                "trial-0" + trial,
                status,
                new Config(0.1 * trial, shape),
                reports,
                losses.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(losses[losses.length - 1]),
                1,
                List.of("node-1"),
                Duration.ofMillis(1500),
                status.isFailure() ? "java.io.IOException: no" : "",
                Optional.empty());
    }

    private static TrialRanking<Epoch> ranking(Objective.Direction direction) {
        return new TrialRanking<>(List.of(new Objective<>(Epoch::loss, direction)), 1);
    }

    private static Results<Config, Epoch> minimize(List<Result<Config, Epoch>> all) {
        return new Results<>("digits", ranking(Objective.Direction.MINIMIZE), all);
    }

    private final Results<Config, Epoch> results = minimize(List.of(
            result(0, TrialStatus.STOPPED, new Shape.Plain(), 3),
            result(1, TrialStatus.COMPLETED, new Shape.Deep(2), 3, 1),
            result(2, TrialStatus.COMPLETED, new Shape.Deep(3), 1),
            result(3, TrialStatus.FAILED, new Shape.Plain(), 0.1),
            result(4, TrialStatus.CANCELLED, new Shape.Plain())));

    @Test
    void theBestDoesNotComeFromAFailureAndTiesGoToTheLowerNumber() {
        assertEquals("trial-01", results.best().id());
        assertEquals(1.0, results.best().last().loss());
        assertEquals(1, results.failures().size());
        List<String> order = results.table()
                .lines()
                .skip(1)
                .map(line -> line.substring(0, 8))
                .toList();
        assertEquals(List.of("trial-01", "trial-02", "trial-00", "trial-03", "trial-04"), order);
    }

    @Test
    void severalBestTrialsComeInOrderAndWithoutFailures() {
        assertEquals(
                List.of("trial-01", "trial-02"),
                results.best(2).stream().map(Result::id).toList());
        assertEquals(3, results.best(10).size());
    }

    @Test
    void maximizeTurnsTheOrderAround() {
        List<Result<Config, Epoch>> completed = List.of(
                result(0, TrialStatus.COMPLETED, new Shape.Plain(), 1),
                result(1, TrialStatus.COMPLETED, new Shape.Plain(), 3));
        assertEquals(
                "trial-01",
                new Results<>("digits", ranking(Objective.Direction.MAXIMIZE), completed)
                        .best()
                        .id());
    }

    @Test
    void nothingIsBestWhereNothingCounts() {
        SweepException e = assertThrows(
                SweepException.class,
                () -> minimize(List.of(result(0, TrialStatus.DIVERGED, new Shape.Plain(), 1)))
                        .best());
        assertTrue(e.getMessage().startsWith("Sweep digits has no best trial: each of its 1 trials"), e.getMessage());
    }

    @Test
    void aSweepWhoseTrialsAllFailSaysEachCauseOnce() {
        List<Result<Config, Epoch>> all = List.of(
                result(0, TrialStatus.FAILED, new Shape.Plain()),
                result(1, TrialStatus.DIVERGED, new Shape.Plain()),
                result(2, TrialStatus.FAILED, new Shape.Plain()));
        IOException cause = new IOException("no");
        SweepException e = assertThrows(
                SweepException.class,
                () -> Failures.check(PackageAccess.INSTANCE, "digits", all, Map.of(0, cause), Optional.empty()));
        assertEquals(
                "Sweep digits has no result: all 3 trials failed: java.io.IOException: no."
                        + " Test the trainable with a single configuration, or set retry(…) if"
                        + " the cause is temporary [SWEEP_FAILED sweep=digits]",
                e.getMessage());
        assertEquals(cause, e.getCause());
        Failures.check(PackageAccess.INSTANCE, "digits", results.all(), Map.of(), Optional.empty());
    }

    @Test
    void csvHasOneLinePerTrialAndAColumnForEveryVariant(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("results.csv");
        results.toCsv(file);
        List<String> lines = Files.readAllLines(file);
        assertEquals(
                "trial,status,iterations,value,attempts,nodes,seconds,cause,config.rate,config.shape,config.shape.layers,metrics.loss,metrics.note",
                lines.get(0));
        assertEquals("trial-01,COMPLETED,2,1.0,1,node-1,1.5,,0.1,Deep,2,1.0,\"so, \"\"so\"\"\"", lines.get(2));
        assertEquals("trial-04,CANCELLED,0,,1,node-1,1.5,,0.4,Plain,,,", lines.get(5));
    }

    @Test
    void aSpreadsheetTakesTextForTextAndNumbersForNumbers() {
        assertEquals("'=1+1", Csv.field("=1+1"));
        assertEquals("\"'@SUM(A1,A2)\"", Csv.field("@SUM(A1,A2)"));
        assertEquals("'+x", Csv.field("+x"));
        assertEquals("'-adam", Csv.field("-adam"));
        assertEquals("' =1", Csv.field(" =1"));
        assertEquals("\"'\t=1\"", Csv.field("\t=1"));
        assertEquals("'＝1", Csv.field("＝1"));
        for (Object number : List.of(-0.5, -3, 1e-12, "-0.5", "+3", "-1e-5"))
            assertEquals(String.valueOf(number), Csv.field(number));
        assertEquals("a=b", Csv.field("a=b"));
        assertEquals("\"a;=1\"", Csv.field("a;=1"));
    }

    @Test
    void aResultFileIsReplacedAsAWhole(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("results.csv"), "earlier");
        Path link = Files.createSymbolicLink(folder.resolve("link.csv"), file);
        results.toCsv(link);
        assertTrue(Files.isSymbolicLink(link));
        assertTrue(Files.readString(file).startsWith("trial,status,"));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(2, files.count(), "nothing else is left");
        }
    }

    @Test
    void jsonHasEveryReport(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("results.json");
        results.toJson(file);
        JsonNode tree = new ObjectMapper().readTree(Files.readString(file));
        assertEquals("trial-01", tree.get("best").asString());
        JsonNode second = tree.get("trials").get(1);
        assertEquals(2, second.get("reports").size());
        assertEquals(3.0, second.get("reports").get(0).get("loss").asDouble());
        assertEquals(2, second.get("config").get("shape.layers").asInt());
    }
}
