package io.mobula.train.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.train.Progress;
import io.mobula.train.Report;
import io.mobula.train.group.GroupSize;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
    private final List<String> printed = new ArrayList<>();
    private final ProgressLines lines = new ProgressLines("di\ngits", GroupSize.fixed(2), printed::add);

    record Epoch(double loss, String note) {}

    private void report(long step, double seconds) {
        lines.heard(new Progress.Reported(new Report(step, List.of(new Epoch(0.5, "\u001b[2J")))), seconds);
    }

    @Test
    void aRunIsHeardOfFromTheStartAndThenMoreAndMoreRarely() {
        for (int eighths = 0; eighths <= 80; eighths++) lines.tick(eighths / 8.0);
        lines.heard(new Progress.Started(1, 0, List.of("node-1", "node-2")), 10.25);
        for (int step = 1; step < 500; step++) report(step, 10.25 + step / 8.0);
        lines.heard(new Progress.Finished(1), 75);
        String metrics = "Epoch[loss=0.5, note=\\u001b[2J]";
        assertEquals(
                List.of(
                        "di\\ngits: starting 2 workers, 0.0 s",
                        "di\\ngits: starting 2 workers, 5.0 s",
                        "di\\ngits: 2 workers on node-1, node-2, 10.3 s",
                        "di\\ngits: step 1: " + metrics + ", 10.4 s",
                        "di\\ngits: step 81: " + metrics + ", 20.4 s",
                        "di\\ngits: step 241: " + metrics + ", 40.4 s",
                        "di\\ngits: done, 1 restart; step 499: " + metrics + ", 75.0 s"),
                printed);
    }

    @Test
    void anElasticGroupSaysWhyItChangesAndWhichSizeItGets() {
        var elastic = new ProgressLines("net", GroupSize.elastic(1, 4), printed::add);
        elastic.tick(0);
        elastic.heard(new Progress.Reported(new Report(7, List.of(new Epoch(1, "")))), 1);
        elastic.resizing("node-2 is being drained", 2);
        elastic.heard(new Progress.Started(2, 7, List.of("node-1")), 3);
        assertEquals(
                List.of(
                        "net: starting 1 to 4 workers, 0.0 s",
                        "net: step 7: Epoch[loss=1.0, note=], 1.0 s",
                        "net: resizing after step 7: node-2 is being drained, 2.0 s",
                        "net: attempt 2: 1 worker on node-1, from step 7, 3.0 s"),
                printed);
    }

    @Test
    void metricsThatDifferBetweenRanksAreMarkedAsThoseOfOneRank() {
        lines.heard(new Progress.Reported(new Report(1, List.of(new Epoch(1, ""), new Epoch(2, "")))), 1);
        lines.heard(new Progress.Reported(new Report(2, List.of(new Epoch(3, ""), new Epoch(3, "")))), 100);
        assertEquals(
                List.of(
                        "di\\ngits: step 1: Epoch[loss=1.0, note=] on rank 0, 1.0 s",
                        "di\\ngits: step 2: Epoch[loss=3.0, note=], 100.0 s"),
                printed);
    }

    @Test
    void afterAnInterruptNothingFollows() {
        report(3, 1);
        printed.clear();
        lines.interrupted(2, "Its checkpoints are in runs.");
        lines.heard(new Progress.Finished(0), 3);
        lines.tick(100);
        assertEquals(
                List.of("\n"
                        + "Interrupted. di\\n"
                        + "gits: step 3: Epoch[loss=0.5, note=\\u001b[2J], 2.0 s\n"
                        + "Its checkpoints are in runs."),
                printed);
    }

    @Test
    void manyNodesAndLongMetricsAreShortenedVisibly() {
        lines.heard(new Progress.Started(1, 0, List.of("a", "b", "c", "d", "e", "f", "a")), 1);
        lines.heard(new Progress.Reported(new Report(1, List.of(new Epoch(1, "x".repeat(300))))), 2);
        assertEquals(
                List.of(
                        "di\\ngits: 7 workers on a, b, c, d and 2 more nodes, 1.0 s",
                        "di\\ngits: step 1: Epoch[loss=1.0, note=" + "x".repeat(178) + "…, 2.0 s"),
                printed);
    }

    @Test
    void aRunWithoutReportsEndsWithItsRestarts() {
        lines.heard(new Progress.Finished(2), 1);
        assertEquals(List.of("di\\ngits: done, 2 restarts, 1.0 s"), printed);
    }
}
