package io.mobula.controlapi.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.watch.WatchSource.JobTrace;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressViewTest {
    private final JobSketch job = new JobSketch().passes(86_400, 1, 0).ended("fit", 10, 1);

    @Test
    void aDriverThatHasChangedItsHomeCountsOnce() {
        var later = new JobSketch().passes(30, 1, 0).ended("fit", 25, 1);
        var trace = new JobTrace(List.of(later.node("new home", 30), job.node("old home", 12)), List.of());
        assertEquals(25, ProgressView.of(trace).tasks().total());
    }

    @Test
    void aLongJobOnManyNodesHasASmallAnswer() {
        var nodes = IntStream.range(0, 500).mapToObj(n -> job.node("n" + n, 1)).toList();
        ProgressView view = ProgressView.of(new JobTrace(nodes, List.of()));
        assertEquals(List.of(24, 500), List.of(view.nodes().size(), view.nodeCount()));
        assertTrue(view.nodes().getFirst().load().size() <= 160);
    }

    @Test
    void noLimitIsNamedWhileANodeIsSilent() {
        var nodes = List.of(job.node("left", 1));
        assertTrue(ProgressView.of(new JobTrace(nodes, List.of())).limit().isPresent());
        assertEquals(
                Optional.empty(),
                ProgressView.of(new JobTrace(nodes, List.of("right"))).limit());
    }
}
