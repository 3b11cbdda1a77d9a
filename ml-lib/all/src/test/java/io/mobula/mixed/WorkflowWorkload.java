package io.mobula.mixed;

import static io.mobula.mixed.FaultyCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.cluster.Until;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A run that has three steps in each round. The steps have no retries, because a kill must not use one. */
final class WorkflowWorkload implements Workload {
    private static final List<Integer> ITEMS = IntStream.range(0, NODES).boxed().toList();

    private final Gate gate;
    private final Run<Integer> run;

    WorkflowWorkload(Mobula mobula, Path folder) throws IOException {
        gate = Gate.in(folder.resolve("steps"), NODES);
        run = Workflows.on(mobula).start(workflow(gate), 1);
    }

    private static Workflow<Integer, Integer> workflow(Gate gate) {
        return Workflow.durable("mixed", Integer.class, (w, first) -> {
            int value = first;
            for (Round round : Round.ALL) {
                int input = value;
                List<Integer> parts = w.map("round-" + round.number(), ITEMS)
                        .each(item -> w.task("part")
                                .resources(place(round, item))
                                .retry(Retry.none())
                                .run(() -> {
                                    gate.pass(round, item);
                                    return input + item;
                                }));
                value = parts.hashCode();
            }
            return value;
        });
    }

    /** Spreads the steps over the nodes. If a whole node may die, each step has a choice of two. */
    private static Resources place(Round round, int item) {
        return Resources.cpus(0.1)
                .where((round == Round.EXECUTORS ? "node=" : "node!=") + FaultyCluster.nodeName(item));
    }

    @Override
    public List<Gate> gates() {
        return List.of(gate);
    }

    /** Only the step of a killed process may run again, also if the decider was killed. */
    @Override
    public void finish(Round round, Set<Long> killed) throws Exception {
        if (round == Round.ALL.getLast()) run.result(LIMIT);
        else
            Until.value(
                    "the run reaches its next round",
                    LIMIT,
                    gate::arrivals,
                    all -> all.stream()
                                    .filter(arrival -> arrival.round() > round.number())
                                    .count()
                            >= NODES);
        List<Gate.Arrival> attempts = gate.arrivals().stream()
                .filter(arrival -> arrival.round() == round.number())
                .toList();
        assertEquals(
                ITEMS,
                attempts.stream()
                        .filter(attempt -> !killed.contains(attempt.pid()))
                        .map(Gate.Arrival::member)
                        .sorted()
                        .toList(),
                attempts + ", killed " + killed);
    }

    @Override
    public void check() {
        int expected = 1;
        for (Round _ : Round.ALL)
            expected = List.of(expected, expected + 1, expected + 2).hashCode();
        assertEquals(expected, run.result(LIMIT));
        gate.assertNoFinishedRoundWasRepeated();
        assertEquals(gate.arrivals().stream().distinct().toList(), gate.arrivals(), "a process runs a step once");
    }
}
