package io.mobula.mixed;

import static io.mobula.mixed.FaultyCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.TaskContext;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.cluster.Until;
import io.mobula.train.Progress;
import io.mobula.train.Result;
import io.mobula.train.TrainLoop;
import io.mobula.train.Trainer;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.collective.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A training run with three ranks. A round is one step, which ends with a checkpoint. Only the ranks that will be killed
 * wait at the gate. The others wait for them in a collective call.
 */
final class TrainingWorkload implements Workload {
    private static final int RANKS = NODES;

    private final Gate gate;
    private final List<Progress> events = new CopyOnWriteArrayList<>();
    private final FutureTask<Result<Weight>> training;

    /** The value is a whole number, so the order of additions does not matter. */
    record Weight(double value) {
        static final Weight FIRST = new Weight(1);

        double share(int rank) {
            return value * (rank + 1) + rank;
        }

        Weight next() {
            return new Weight(IntStream.range(0, RANKS).mapToDouble(this::share).sum());
        }
    }

    TrainingWorkload(Mobula mobula, Path folder) throws IOException {
        gate = Gate.in(folder.resolve("ranks"), RANKS);
        Trainer trainer = Trainer.workers(RANKS)
                .resources(Resources.cpus(0.1))
                .strategy(Strategy.SPREAD)
                .retry(Retry.times(RETRIES).backoff(Duration.ofSeconds(1), 1))
                .startTimeout(LIMIT)
                .checkpoints(Checkpoints.in(folder.resolve("checkpoints")))
                .display(Trainer.Display.NONE)
                .onProgress(events::add);
        training = new FutureTask<>(() -> trainer.fit(mobula, "mixed", loop(gate)));
        Thread.startVirtualThread(training);
    }

    private static TrainLoop<Weight> loop(Gate gate) {
        return worker -> {
            Weight weight = worker.checkpoint(Weight.class).orElse(Weight.FIRST);
            String node = TaskContext.current().node();
            for (Round round : Round.ALL.subList(worker.iteration(), Round.ALL.size())) {
                worker.collective().barrier();
                if (round.victim().map(node::equals).orElse(true)) gate.pass(round, worker.rank());
                else gate.arrive(round, worker.rank());
                double[] sum = {weight.share(worker.rank())};
                worker.collective().allReduce(sum, Op.SUM);
                weight = new Weight(sum[0]);
                worker.report(weight, weight);
            }
            return weight;
        };
    }

    @Override
    public List<Gate> gates() {
        return List.of(gate);
    }

    @Override
    public void finish(Round round, Set<Long> killed) throws Exception {
        Until.holds("the ranks commit a checkpoint", LIMIT, () -> {
            throwIfFailed();
            return events.contains(commit(round));
        });
        if (round.victim().isPresent()) assertRestarted(round, List.copyOf(events));
    }

    private static void assertRestarted(Round round, List<Progress> events) {
        int start = events.indexOf(new Progress.Committed(round.number()));
        List<Progress.AttemptFailed> failures =
                only(Progress.AttemptFailed.class, events.subList(start, events.indexOf(commit(round))));
        assertFalse(failures.isEmpty(), events::toString);
        // Until a new leader has declared the old one dead, further attempts may fail.
        if (round == Round.LEADER) return;
        assertEquals(1, failures.size(), events::toString);
        String victim = round.victim().orElseThrow();
        List<String> nodes =
                only(Progress.Started.class, events.subList(0, start)).getLast().nodes();
        assertTrue(Set.copyOf(nodes).size() > 1, events::toString);
        assertTrue(
                IntStream.range(0, RANKS)
                        .filter(rank -> nodes.get(rank).equals(victim))
                        .anyMatch(rank -> failures.getFirst().cause().contains("rank " + rank + " (" + victim + ")")),
                events::toString);
    }

    private static Progress commit(Round round) {
        return new Progress.Committed(round.number() + 1L);
    }

    private static <T> List<T> only(Class<T> type, List<Progress> events) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void check() throws Exception {
        Result<Weight> result = training.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        List<Weight> expected = Stream.iterate(Weight.FIRST.next(), Weight::next)
                .limit(Round.ALL.size())
                .toList();
        assertEquals(
                expected,
                result.reports().stream()
                        .map(report -> report.first(Weight.class))
                        .toList());
        assertEquals(Collections.nCopies(RANKS, expected.getLast()), result.values());
        assertEquals(expected.getLast(), result.newest().orElseThrow().load(Weight.class));
        assertEquals(only(Progress.AttemptFailed.class, events).size(), result.restarts());
        gate.assertNoFinishedRoundWasRepeated();
    }

    @Override
    public void throwIfFailed() throws Exception {
        if (training.isDone()) training.get();
    }
}
