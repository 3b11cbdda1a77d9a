package io.mobula.data.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
    /** Finishes a shard of a million rows at each of these seconds. */
    private static List<String> report(Progress.Style style, long... seconds) {
        var text = new ByteArrayOutputStream();
        var progress = new Progress(new PrintStream(text, true, UTF_8), style, "write", seconds.length, 0);
        for (long second : seconds) {
            progress.finished(1_000_000);
            progress.show(SECONDS.toNanos(second));
        }
        progress.end(SECONDS.toNanos(seconds[seconds.length - 1]));
        return text.toString(UTF_8).lines().toList();
    }

    @Test
    void longWorkReportsItsRowsASecond() {
        assertEquals(
                List.of(
                        "write: 2 of 4 shards, 2,000,000 rows, 500,000 rows/s, 4 s",
                        "write: 4 of 4 shards, 4,000,000 rows, 200,000 rows/s, 20 s"),
                report(Progress.Style.LINES, 1, 4, 8, 20));
    }

    @Test
    void noRateIsShownBeforeAShardHasFinished() {
        var text = new ByteArrayOutputStream();

        new Progress(new PrintStream(text, true, UTF_8), Progress.Style.LINES, "write", 2, 0).show(SECONDS.toNanos(3));

        assertEquals("write: 0 of 2 shards, 3 s\n", text.toString(UTF_8));
    }

    @Test
    void shortOrSilencedWorkReportsNothing() {
        assertEquals(List.of(), report(Progress.Style.LINES, 0, 1));
        assertEquals(List.of(), report(Progress.Style.OFF, 4, 20));
    }
}
