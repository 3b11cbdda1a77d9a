package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckQueueTest {
    private final List<Check> checks = List.of(
            Samples.slow("short", "AIT"),
            Samples.slow("long", "BIT"),
            Samples.slow("long", "CIT"),
            Samples.slow("long", "DIT"));

    @Test
    void theLongestBatchBeginsFirstAndGetsHelpOnlyWhileMuchIsLeft() {
        var queue = new CheckQueue(checks, Samples.each(checks, Duration.ofSeconds(20)));
        for (int next : List.of(1, 0, 2)) assertEquals(Optional.of(checks.get(next)), queue.begin(Check.Load.HEAVY));
        assertEquals(Optional.empty(), queue.begin(Check.Load.HEAVY));
        assertEquals(Optional.empty(), queue.after(checks.get(0)));
        assertEquals(Optional.of(checks.get(3)), queue.after(checks.get(1)));
    }

    @Test
    void recordingKeepsOtherTimesAndDropsThoseOfDeletedChecks(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("times"), "7\tgone\n8\tlong BIT (slow)\n9\tshort AIT (slow)\n");
        Samples.each(checks.subList(0, 1), Duration.ofMillis(2600)).recordIn(file, checks);
        assertEquals("8\tlong BIT (slow)\n3\tshort AIT (slow)\n", Files.readString(file));
    }
}
