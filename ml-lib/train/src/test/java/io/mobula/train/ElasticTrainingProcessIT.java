package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.cluster.TestCluster;
import io.mobula.train.collective.Op;
import io.mobula.train.data.Batch;
import io.mobula.train.data.DataPosition;
import io.mobula.train.data.Dataset;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Workflows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Elastic groups on a cluster of two nodes, which are killed and drained. Their supervisor starts them again. */
@Timeout(240)
@Tag("slow")
class ElasticTrainingProcessIT {
    private static final int ROWS = 101;
    private static final int BATCH_ROWS = 7;
    private static final int STEPS_PER_EPOCH = 15;
    private static final Trainer ELASTIC =
            Trainer.workers(1, 2).resources(Resources.cpus(1)).strategy(Strategy.STRICT_SPREAD);

    private static TestCluster cluster;

    private final BlockingQueue<Progress> events = new LinkedBlockingQueue<>();
    private final List<Progress> told = new ArrayList<>();

    @TempDir
    private Path folder;

    record Step(int epoch) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record State(double[] timesSeen, DataPosition position) {}

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(2, "executor.heap=256 MiB");
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    /** Counts how often each row is read, until the end of the first epoch in which the file exists. */
    private static State countRows(Worker worker, Dataset<Integer> data, String stopFile) throws InterruptedException {
        State start = worker.checkpoint(State.class, new State(new double[ROWS], DataPosition.START));
        for (Batch<Integer> batch :
                worker.batches(data, BATCH_ROWS).from(start.position).untilEpoch(Integer.MAX_VALUE)) {
            var seen = new double[ROWS + 1];
            batch.rows().forEach(row -> seen[row]++);
            seen[ROWS] = Files.exists(Path.of(stopFile)) ? 1 : 0;
            worker.collective().allReduce(seen, Op.SUM);
            for (int row = 0; row < ROWS; row++) start.timesSeen[row] += seen[row];
            Thread.sleep(20);
            var state = new State(start.timesSeen, batch.next());
            if (batch.index() % 4 == 1) worker.report(new Step(batch.epoch()), state);
            else worker.report(new Step(batch.epoch()));
            if (batch.endsEpoch() && seen[ROWS] > 0) return state;
        }
        throw new AssertionError("The epochs have no end");
    }

    private CompletableFuture<Result<State>> fit(Trainer trainer, Mobula mobula, String name) {
        Dataset<Integer> data = Dataset.ofRefs(
                        mobula,
                        List.of(
                                mobula.put(IntStream.range(0, 90).boxed().toList()),
                                mobula.put(IntStream.range(90, ROWS).boxed().toList())))
                .shuffled(5);
        String stopFile = folder.resolve("stop").toString();
        return CompletableFuture.supplyAsync(
                () -> trainer.onProgress(events::add).fit(mobula, name, worker -> countRows(worker, data, stopFile)),
                task -> Thread.ofPlatform().start(task));
    }

    private void await(String what, Predicate<Progress> wanted) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        do {
            Progress event = events.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (event == null) throw new AssertionError("There was no " + what + " after " + told);
            told.add(event);
        } while (!wanted.test(told.getLast()));
    }

    private void awaitTraining(int ranks) throws InterruptedException {
        await(
                "group of " + ranks,
                event -> event instanceof Progress.Started s && s.nodes().size() == ranks);
        await("checkpoint", Progress.Committed.class::isInstance);
    }

    private Result<State> finish(CompletableFuture<Result<State>> fit) throws Exception {
        Files.createFile(folder.resolve("stop"));
        Result<State> result = fit.get(90, TimeUnit.SECONDS);
        events.drainTo(told);
        int epochs = result.value().position.epoch();
        assertEquals(
                List.of((double) epochs),
                Arrays.stream(result.value().timesSeen).boxed().distinct().toList());
        assertEquals(
                LongStream.rangeClosed(1, (long) epochs * STEPS_PER_EPOCH)
                        .boxed()
                        .toList(),
                result.reports().stream().map(Report::step).toList());
        return result;
    }

    @Test
    void goesOnWithoutAKilledNodeAndTakesItBackAndReadsEachRowOncePerEpoch() throws Exception {
        try (Mobula mobula = cluster.connect()) {
            var fit = fit(ELASTIC, mobula, "killed");
            awaitTraining(2);
            try (var _ = cluster.keepDead("node-2")) {
                awaitTraining(1);
            }
            awaitTraining(2);
            assertEquals(1, finish(fit).restarts());
        }
    }

    /** Both nodes are drained in turn, so the step that leads the run has to move too. */
    @Test
    void aDetachedRunLeavesDrainedNodesWithoutRepeatingAStep() throws Exception {
        try (Mobula mobula = cluster.connect()) {
            var fit = fit(ELASTIC.detached(), mobula, "drained");
            awaitTraining(2);
            cluster.restart("node-2");
            awaitTraining(1);
            awaitTraining(2);
            cluster.restart("node-1"); // the only control node, so no group starts until it is back
            awaitTraining(2);
            Result<State> result = finish(fit);
            List<StepStatus> steps =
                    Workflows.on(mobula).find("train.drained-1").orElseThrow().steps();
            assertTrue(steps.stream().anyMatch(step -> step.path().contains("after move")), steps.toString());
            assertEquals(0, result.restarts());
            assertEquals(
                    result.reports().size(),
                    told.stream().filter(Progress.Reported.class::isInstance).count());
        }
    }

    @Test
    void aModelThatDoesNotFitIsNotTriedAgainAndTheMessageNamesTheSetting() throws Exception {
        try (Mobula mobula = cluster.connect()) {
            var failure = assertThrows(
                    TrainException.class,
                    () -> ELASTIC.retry(Retry.times(2)).fit(mobula, "large", _ -> new float[200_000_000].length));
            assertTrue(failure.getMessage().contains("ran out of memory"), failure.getMessage());
            assertTrue(failure.getMessage().contains("Raise executor.heap"), failure.getMessage());
            assertEquals(0, failure.restarts());
        }
    }
}
