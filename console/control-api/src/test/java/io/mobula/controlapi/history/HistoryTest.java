package io.mobula.controlapi.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.controlapi.history.HistoryOperations.Ends;
import io.mobula.controlapi.history.LoadHistory.Load;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
    private static Instant minute(int number) {
        return Instant.parse("2026-03-01T00:00:00Z").plus(Duration.ofMinutes(number));
    }

    @Test
    void theLoadOfOneDayIsKeptWithOneSampleForEachMinute(@TempDir Path folder) {
        try (var journal = FolderJournal.open(folder)) {
            var history = new LoadHistory(RecordJournal.ofPrivate(journal));
            List<Load> all = IntStream.range(0, 120)
                    .mapToObj(i -> new Load(minute(30 * i), i / 4.0, i))
                    .toList();
            all.forEach(history::add);
            history.add(new Load(all.getLast().time().plusSeconds(59), 99, 99));
            assertEquals(
                    all.subList(120 - 48, 120), history.before(all.getLast().time()));
            assertEquals(25, journal.listAll("").size());
            assertEquals(List.of(), history.before(minute(30 * 120 + 24 * 60)));
        }
    }

    @Test
    void anHourOfAnEarlierReleaseIsTranslated() {
        var hour = new LoadHistory.Hour(
                List.of(new Load(Instant.ofEpochSecond(60), 1.5, 2), new Load(Instant.ofEpochSecond(120), 0, 0)));
        byte[] earlier = HexFormat.of().parseHex("01023c80808080808080fc3f02780000");
        assertEquals(hour, RecordCodec.read(earlier, LoadHistory.Hour.class));
    }

    @Test
    void runsCountInThePeriodOfTheirEnd() {
        var run = new RunSummary(
                new RunSummary.Identity("job", 1, "", 0),
                "p",
                State.RUNNING,
                minute(1).toEpochMilli(),
                "");
        List<Ends> ends = HistoryOperations.ends(
                List.of(
                        run,
                        run.in(State.FAILED, minute(14).toEpochMilli()),
                        run.in(State.SUCCEEDED, minute(15).toEpochMilli()),
                        run.in(State.FAILED, 0)),
                minute(20));
        assertEquals(List.of(new Ends(minute(0), 0, 1), new Ends(minute(15), 1, 0)), ends.subList(94, ends.size()));
        assertEquals(1, ends.stream().mapToInt(Ends::failed).sum());
    }
}
