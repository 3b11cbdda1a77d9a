package io.mobula.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.report.ProfileFrame;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FlameGraphTest {
    private final FlameGraph graph = new FlameGraph();

    @Test
    void stacksShareTheirOuterMethodsAndTheBusiestComesFirst() {
        graph.add(List.of("main", "load"));
        graph.add(List.of("main", "fit"));
        graph.add(List.of("main", "fit"));
        graph.add(List.of("main"));

        var inner = List.of(new ProfileFrame("fit", 2, List.of()), new ProfileFrame("load", 1, List.of()));
        assertEquals(new ProfileFrame("all", 4, List.of(new ProfileFrame("main", 4, inner))), graph.root());
    }

    @Test
    void methodsTooNarrowToDrawAreLeftOutButStillCount() {
        for (int i = 0; i < 999; i++) graph.add(List.of("hot"));
        graph.add(List.of("rare"));

        assertEquals(new ProfileFrame("all", 1_000, List.of(new ProfileFrame("hot", 999, List.of()))), graph.root());
    }

    @Test
    void aDeepStackIsCutOff() {
        graph.add(IntStream.range(0, 500).mapToObj(i -> "m" + i).toList());

        int depth = 0;
        for (ProfileFrame frame = graph.root();
                !frame.children().isEmpty();
                frame = frame.children().getFirst()) depth++;
        assertEquals(FlameGraph.MOST_DEPTH, depth);
    }
}
