package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.journal.FolderJournal;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleanupClockTest {
    @TempDir
    private Path folder;

    /** The times of the cleanups for these readings of the clock, all in hours. */
    private List<Long> cleanupHours(long... clockHours) {
        try (var journal = FolderJournal.open(folder)) {
            return LongStream.of(clockHours)
                    .map(hour -> CleanupClock.read(
                            RecordJournal.ofPrivate(journal),
                            Duration.ofHours(hour).toMillis()))
                    .mapToObj(millis -> Duration.ofMillis(millis).toHours())
                    .toList();
        }
    }

    @Test
    void aSteadyClockIsFollowed() {
        assertEquals(List.of(100L, 112L, 124L, 136L, 148L, 160L), cleanupHours(100, 112, 124, 136, 148, 160));
    }

    @Test
    void aJumpCountsAsTwoDaysUntilItHasLastedForADay() {
        assertEquals(List.of(100L, 148L, 148L, 148L, 9024L), cleanupHours(100, 9000, 9000, 9023, 9024));
    }

    @Test
    void aWrongDateThatWasCorrectedIsNotTrustedWhenItComesAgain() {
        assertEquals(List.of(9000L, 100L, 148L), cleanupHours(9000, 100, 9000));
    }
}
