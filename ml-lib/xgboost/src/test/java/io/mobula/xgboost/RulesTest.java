package io.mobula.xgboost;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.train.MemoryBudget;
import io.mobula.xgboost.BoostingException.Code;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.junit.jupiter.api.Test;

/** The parts that need no native library. */
class RulesTest {
    private static Round round(int number, String metric, double validation) {
        return new Round(number, metric, 0, validation, Map.of());
    }

    @Test
    void theLastMetricOfALineIsTheMainOne() {
        assertEquals(
                new Round(
                        4,
                        "ndcg@5-",
                        0.5,
                        Double.NaN,
                        Map.of("training-error", 0.25, "validation-error", Double.POSITIVE_INFINITY)),
                Round.parse(
                        4,
                        "[3]\ttraining-error:0.25\ttraining-ndcg@5-:0.5\tvalidation-error:inf\tvalidation-ndcg@5-:-nan"));
    }

    private static Optional<String> memoryWarning(String depth, String cachedNodes) {
        var configuration = Configuration.parse("""
                {"model":{"num_feature":"2000"},"tree":{"max_bin":"256","max_depth":"%s","max_cached_hist_node":"%s"}}""".formatted(depth, cachedNodes));
        var need = new MemoryNeed(new MatrixSize(10_000, 20_000_000), new MatrixSize(0, 0), configuration);
        MemoryBudget budget = MemoryBudget.of(Resources.cpus(1).memory(Bytes.gibi(4)));
        need.check(budget);
        return need.warning(budget);
    }

    @Test
    void histogramsThatMayOutgrowTheMemoryCauseOnlyAWarning() {
        assertEquals(Optional.empty(), memoryWarning("6", "65536"));
        assertEquals(Optional.empty(), memoryWarning("12", "64"));
        String warning = memoryWarning("12", "65536").orElseThrow();
        assertTrue(warning.contains("up to 32,192 MiB, but the rank has reserved 4,096 MiB"), warning);
        assertTrue(memoryWarning("0", "65536").isPresent(), "depth 0 has no limit");
    }

    @Test
    void aTableIsRefusedBeforeItIsCopied() {
        MemoryBudget small = MemoryBudget.of(Resources.cpus(1).memory(Bytes.mebi(1)));
        List<Rows> rows = List.of(Samples.rows(20_000, 8, 0));
        String message = assertThrows(BoostingException.class, () -> MemoryNeed.checkCopy(rows, small))
                .getMessage();
        assertTrue(message.contains("its copy of the rows needs 2 MiB"), message);

        var values = new float[2_000 * 100];
        Arrays.fill(values, 100, values.length, Float.NaN);
        assertDoesNotThrow(() -> MemoryNeed.checkCopy(List.of(Table.of(values, 100, new float[2_000])), small));
    }

    @Test
    void aFailedAllocationIsALackOfMemory() {
        BoostingException failure = NativeLibrary.failure(
                Code.XGBOOST_FAILED, "XGBoost could not train", new XGBoostError("std::bad_alloc"));
        assertEquals(Code.XGBOOST_TOO_LARGE, failure.code());
        assertFalse(failure.restartMayHelp());
    }

    @Test
    void theBestRoundFollowsTheDirectionOfItsMetric() {
        Map.of("auc", 2, "ndcg@10", 2, "map-", 2, "mape", 1, "error@0.7", 1)
                .forEach((metric, best) -> assertEquals(
                        best,
                        BestRound.NONE
                                .after(round(1, metric, 0.1))
                                .after(round(2, metric, 0.9))
                                .after(round(3, metric, Double.NaN))
                                .number(),
                        metric));
    }

    @Test
    void savesAtItsIntervalAndAtTheEnd() {
        var schedule = new Schedule(100, OptionalInt.of(5), 10);
        var best = new BestRound(18, "rmse", 1);
        assertEquals(
                List.of(10, 20, 23),
                IntStream.rangeClosed(1, 23)
                        .filter(round -> schedule.savesAfter(round, best))
                        .boxed()
                        .toList());
        assertFalse(schedule.endsAfter(22, best));
        assertTrue(schedule.endsAfter(23, best));
    }

    @Test
    void threadsFollowTheCpusUnlessTheyAreGiven() {
        assertEquals(List.of("3"), Parameters.withDefaults(Map.of(), 3.5).get("nthread"));
        assertEquals(List.of("1"), Parameters.withDefaults(Map.of(), 0.25).get("nthread"));
        assertEquals(
                List.of("7"),
                Parameters.withDefaults(Parameters.of(Map.of("nthread", 7)), 2).get("nthread"));
    }

    @Test
    void shardsTakeTurnsAndMayBeEmpty() {
        Table table = Table.of(new float[6], 2, new float[] {0, 1, 2});
        assertEquals(2, table.shard(0, 2).label(1));
        assertEquals(1, table.shard(1, 2).rows());
        assertEquals(0, table.shard(3, 4).rows());
    }

    @Test
    void refusesImpossibleArgumentsAtOnce() {
        assertEquals(
                "A table with 3 labels and 2 features needs 6 values, but it has 5",
                assertThrows(IllegalArgumentException.class, () -> Table.of(new float[5], 2, new float[3]))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> Samples.VALIDATION.shard(2, 2));
        assertThrows(IllegalArgumentException.class, () -> Boosting.of(Map.of()).checkpointEvery(0));
    }

    @Test
    void aMissingOpenMpNamesItsPackages() {
        var error = new UnsatisfiedLinkError("libxgboost4j.so: libgomp.so.1: cannot open shared object file");
        assertTrue(NativeLibrary.notLoaded(error).getMessage().contains("Install OpenMP on every node"));
    }

    @Test
    void messagesLoseTheNativeStack() {
        var error = new XGBoostError("[08:00:01] /src/objective.cc:7: Bad\nlabel.\nStack trace:\n  [bt] (0) lib.so");
        assertEquals("Bad label", NativeLibrary.reason(error));
    }
}
