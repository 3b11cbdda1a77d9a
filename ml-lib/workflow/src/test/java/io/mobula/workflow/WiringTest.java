package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.graph.JoinTally;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WiringTest {
    private static void assertRefused(String expected, Workflow.Definition<List<Integer>, Object> definition) {
        String message = assertThrows(RuntimeException.class, () -> Workflow.define("wrong", definition))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void wrongWiringIsRefusedWithItsReason() {
        assertRefused("two steps are called 'a'", (w, _) -> w.all(List.of(w.task("a", () -> 1), w.task("a", () -> 2))));
        assertRefused("cannot be read here", (w, in) -> w.value(in.get()));
        assertRefused("cannot be a name", (w, _) -> w.task("a/b", () -> 1));
        assertRefused("'a\\nb' cannot be a name", (w, _) -> w.task("a\nb", () -> 1));
        assertRefused("A body cannot start steps", (w, _) -> w.task("a", () -> w.task("b", () -> 1)));
        assertRefused("in place of a step", (_, _) -> null);
        assertRefused("nothing to do", (w, in) -> {
            var _ = w.task("a").cpus(2);
            return in;
        });
        assertRefused("is used outside the map", (w, in) -> {
            var inner = new AtomicReference<Out<Integer>>();
            w.map("each", in, _ -> inner.updateAndGet(_ -> w.task("a", () -> 1)));
            return inner.get();
        });
    }

    @Test
    void aCycleCannotBeWiredThroughAnArrayOrAHolder() {
        assertRefused("captures a collection of results", (w, _) -> {
            var self = new Out<?>[1];
            self[0] = w.task("a", () -> self[0].get());
            return self[0];
        });
        assertRefused("cannot form a cycle", (w, _) -> {
            var later = new AtomicReference<Out<Integer>>();
            var first = w.task("a", () -> later.get().get());
            later.set(w.task("b", () -> first.get()));
            return later.get();
        });
    }

    @Test
    void theGraphShowsStepsAndLeavesOutParts() {
        Workflow<Void, List<Integer>> workflow = Workflow.define("drawn", (w, _) -> {
            var load = w.task("load", () -> "a");
            return w.map(
                    "fit",
                    load.map(text -> List.of(text)),
                    item -> w.task("train", () -> item.get().length()));
        });
        assertEquals(
                List.of(
                        new Graph.Node("load", Graph.Kind.TASK, List.of()),
                        new Graph.Node("fit/train", Graph.Kind.TASK, List.of()),
                        new Graph.Node("fit", Graph.Kind.MAP, List.of("load"))),
                workflow.graph().nodes());
    }

    /** The columns: one open and one succeeded; succeeded and failed; succeeded and skipped; failed; skipped. */
    @ParameterizedTest
    @CsvSource({
        "ALL_SUCCEEDED, WAIT FAIL SKIP FAIL SKIP", "ALL_FAILED, WAIT SKIP SKIP RUN SKIP",
                "ALL_SKIPPED, WAIT SKIP SKIP SKIP RUN", "ALL_DONE, WAIT RUN RUN RUN RUN",
        "ALL_DONE_ONE_SUCCEEDED, WAIT RUN SKIP FAIL SKIP", "ONE_SUCCEEDED, RUN RUN RUN FAIL SKIP",
                "ONE_FAILED, WAIT RUN SKIP RUN SKIP", "ONE_DONE, RUN RUN RUN RUN SKIP",
        "NONE_FAILED, WAIT FAIL RUN FAIL RUN", "NONE_FAILED_ONE_SUCCEEDED, WAIT FAIL RUN FAIL SKIP",
                "NONE_SKIPPED, WAIT RUN SKIP RUN SKIP", "ALWAYS, RUN RUN RUN RUN RUN"
    })
    void joinRulesDecide(Join rule, String expected) {
        var tallies = List.of(
                new JoinTally(1, 1, 0, 0, 0),
                new JoinTally(0, 1, 1, 0, 0),
                new JoinTally(0, 1, 0, 0, 1),
                new JoinTally(0, 0, 1, 0, 0),
                new JoinTally(0, 0, 0, 0, 1));
        assertEquals(
                expected,
                tallies.stream().map(tally -> tally.decide(rule).name()).collect(Collectors.joining(" ")));
    }
}
