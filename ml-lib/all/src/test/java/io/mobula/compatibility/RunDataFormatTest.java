package io.mobula.compatibility;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.api.spi.UnreadableRecord;
import io.mobula.run.earlier.EarlierBytes;
import io.mobula.run.log.RunData;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.train.saved.TrainEntry;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.state.HostSlot;
import io.mobula.tune.state.SweepEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The bytes in these tests are those that earlier releases have written for saved sweeps and training runs. */
class RunDataFormatTest {
    private static final Value VALUE =
            new Value(new SavedValue(new byte[] {7}, List.of(new SavedValue.File("f", 8))), true);
    private static final SweepEntry.Counts COUNTS = new SweepEntry.Counts(2, 3, 4, 5);

    @Test
    void slotsAreTranslated() {
        assertReads("010301070101660801", new RunData.Checkpoint(3, VALUE));
        assertReads("010001070101660801", new RunData.OneValue(VALUE));
        assertReads("0103000000", new HostSlot(3));
    }

    @Test
    void theEntriesOfSweepsAreTranslated() {
        assertReads("010101016101620701", new SweepEntry.Begun(Map.of("a", "b"), 7, true));
        assertReads("0101000000", new SweepEntry.Begun(Map.of(), 0, false));
        assertReads("01030107020001", configured(7, 0.0, Double.MIN_VALUE));
        assertReads("010301010180808080808080fc7f", configured(1, Double.NaN));
        assertReads("0103010000", configured(0));
        assertReads("01040200ac02", new SweepEntry.Retried(List.of(0, 300)));
    }

    private static SweepEntry configured(int trial, Double... values) {
        return new SweepEntry.Configured(Map.of(trial, new SweepEntry.Config(List.of(values))));
    }

    @Test
    void theChangesOfTrialsAreTranslated() {
        var full = new SweepEntry.Change(
                1,
                TrialStatus.CANCELLED,
                "c",
                COUNTS,
                Duration.ofSeconds(6),
                List.of("n"),
                List.of(new SweepEntry.Report(-0.5, VALUE)));
        var empty = new SweepEntry.Change(
                0, TrialStatus.WAITING, "", new SweepEntry.Counts(0, 0, 0, 0), Duration.ZERO, List.of(), List.of());
        assertReads(
                "01028ab4c4c32102010943414e43454c4c454401630203040580f882ad1601016e0180808080808080f0bf0101070101"
                        + "660801000757414954494e470000000000000000",
                new SweepEntry.Progressed(Duration.ofSeconds(9, 10), List.of(full, empty)));
        assertReads("0102090101044c4f53540163020304050601016e0101000000", changedTo(TrialStatus.LOST));
    }

    @ParameterizedTest
    @EnumSource(from = "WAITING", to = "CANCELLED")
    void eachStatusWasWrittenByItsName(TrialStatus status) {
        String name = "%02x".formatted(status.name().length())
                + HexFormat.of().formatHex(status.name().getBytes(UTF_8));
        assertReads("0102090101" + name + "0163020304050601016e0101000000", changedTo(status));
    }

    private static SweepEntry changedTo(TrialStatus status) {
        var report = new SweepEntry.Report(Double.MIN_VALUE, Value.NOTHING);
        var change = new SweepEntry.Change(1, status, "c", COUNTS, Duration.ofNanos(6), List.of("n"), List.of(report));
        return new SweepEntry.Progressed(Duration.ofNanos(9), List.of(change));
    }

    @Test
    void theEntriesOfTrainingRunsAreTranslated() {
        var emptyList = new Value(new SavedValue(EarlierBytes.of("019b00"), List.of()), false);
        assertReads("0101020302016e016d", new TrainEntry.Started(2, 3, List.of("n", "m")));
        assertReads("01020403019b000000", new TrainEntry.Reported(4, emptyList));
        assertReads("01030503019b000000", new TrainEntry.Committed(5, emptyList));
        assertReads("0104060163", new TrainEntry.AttemptFailed(6, "c"));
        assertReads("01050703019b000000", new TrainEntry.Finished(7, emptyList));
        assertReads("01060172", new TrainEntry.Resizing("r"));
    }

    @Test
    void anEntryOfAnUnknownKindIsRefused() {
        for (String hex : List.of("01 63", "02 61 9a06 00", "03 61 9a06 00"))
            assertThrows(UnreadableRecord.class, () -> RecordCodec.read(EarlierBytes.of(hex), SweepEntry.class));
    }

    @Test
    void aSmallEntryIsTranslatedTogetherWithItsEnvelope(@TempDir Path folder) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            var data = new RunData(RunStorage.of(mobula), "r");
            var entry = new SweepEntry.Retried(List.of(5));
            var _ = write(data, entry);
            byte[] earlier = EarlierBytes.of("010004010401050000");

            RecordJournal.of(data.storage()).commit(new Transaction().append(data.log(), earlier));
            assertEquals(List.of(entry, entry), entries(data));
        }
    }

    @Test
    void aLargeEntryIsReadFromItsFile(@TempDir Path folder) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            var data = new RunData(RunStorage.of(mobula), "r");
            var entry = new SweepEntry.Begun(Map.of("a", "x".repeat(600_000)), 1, false);
            assertTrue(write(data, entry).length < 1_000);
            assertEquals(List.of(entry), entries(data));
        }
    }

    /** Returns the record as the journal has it. */
    private static byte[] write(RunData data, SweepEntry entry) {
        var change = new Transaction();
        data.append(change, entry);
        RecordJournal journal = RecordJournal.of(data.storage());
        journal.commit(change);
        return journal.pageOfBytes(data.log(), 0).getLast();
    }

    private static List<SweepEntry> entries(RunData data) {
        var entries = new ArrayList<SweepEntry>();
        var _ = data.read(0, SweepEntry.class, entries::add);
        return entries;
    }
}
