package io.mobula.compatibility;

import static io.mobula.run.earlier.EarlierBytes.assertReads;

import io.mobula.run.progress.Headline;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.progress.Series;
import io.mobula.train.progress.TimeShares;
import io.mobula.train.progress.TrainUpdate;
import io.mobula.tune.progress.SweepUpdate;
import io.mobula.tune.progress.TrialRow;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** The bytes in these tests are those that earlier releases have written to progress logs. */
class ProgressFormatTest {
    private static Series point() {
        var series = new Series();
        series.add(1, 0);
        return series;
    }

    private static Series curve() {
        var series = new Series();
        series.add(0, -0.0);
        series.add(300, 1.5);
        return series;
    }

    private static Map<String, Object> valuesOfEachKind() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("w", -1L);
        values.put("r", 0.5);
        values.put("t", "é");
        values.put("0", 0L);
        values.put("e", "");
        return values;
    }

    @Test
    void theEntriesOfSweepsAreTranslated() {
        assertReads(
                "010101730161010201016c01016f0201740170",
                new SweepUpdate.Setup("s", "a", true, 2, List.of("l"), Map.of("o", "t"), "p"));
        assertReads("010100000000000000", new SweepUpdate.Setup("", "", false, 0, List.of(), Map.of(), ""));
        assertReads("010301015300020304010177", new SweepUpdate.Totals(Map.of("S", 2L), 3, 4, List.of("w")));
        assertReads("01030101530000000000", new SweepUpdate.Totals(Map.of("S", 0L), 0, 0, List.of()));
        assertReads("0104017401630173", new SweepUpdate.FirstFailure("t", "c", "s"));
    }

    @Test
    void aChangedTrialIsTranslated() {
        var row = new TrialRow(
                2,
                "t",
                "S",
                TrialRow.Stage.ENDED,
                3,
                OptionalDouble.of(0.25),
                4,
                List.of("n", "m"),
                Duration.ofSeconds(5, 6),
                "c",
                valuesOfEachKind(),
                Map.of("b", 7L));
        assertReads(
                "01020201740153010380808080808080e83f0402016e016d86e497d012016305017700ffffffffffffffffff01017201"
                        + "80808080808080f03f01740202c3a901300000016502000101620007010161020080808080808080808001ac02808080"
                        + "80808080fc3f",
                new SweepUpdate.TrialChanged(row, Map.of("a", curve())));
    }

    @Test
    void aValueOfZeroDiffersFromNoValue() {
        var zero = new TrialRow(
                2,
                "t",
                "S",
                TrialRow.Stage.FAILED,
                3,
                OptionalDouble.of(0),
                4,
                List.of("n"),
                Duration.ofNanos(5),
                "c",
                Map.of("a", 6L),
                Map.of("b", 0.0));
        assertReads(
                "010202017401530203000401016e05016301016100060101620100010161010100",
                new SweepUpdate.TrialChanged(zero, Map.of("a", point())));
        var none = new TrialRow(
                0,
                "",
                "",
                TrialRow.Stage.OPEN,
                0,
                OptionalDouble.empty(),
                0,
                List.of(),
                Duration.ZERO,
                "",
                Map.of(),
                Map.of());
        assertReads(
                "0102000000000080808080808080fc7f000000000000010000",
                new SweepUpdate.TrialChanged(none, Map.of("", new Series())));
    }

    @Test
    void theEntriesOfTrainingRunsAreTranslated() {
        assertReads("0101017402000170", new TrainUpdate.Setup("t", 2, Map.of(), "p"));
        assertReads(
                "010101740205017700ffffffffffffffffff0101720180808080808080f03f01740202c3a901300000016502000170",
                new TrainUpdate.Setup("t", 2, valuesOfEachKind(), "p"));
        assertReads("010203", new TrainUpdate.Reserving(3));
        assertReads("010200", new TrainUpdate.Reserving(0));
        assertReads("0103030401016e", new TrainUpdate.Started(3, 4, List.of("n")));
        assertReads("01040161010100", new TrainUpdate.Points("a", point()));
        assertReads("01040161020080808080808080808001ac0280808080808080fc3f", new TrainUpdate.Points("a", curve()));
        var time = new TimeShares(5, 6, 7, 8);
        assertReads(
                "01050304010005060708", new TrainUpdate.Reached(3, 4, List.of(new TrainUpdate.Rank(Map.of(), time))));
        var idle = new TrainUpdate.Rank(Map.of(), new TimeShares(0, 0, 0, 0));
        assertReads(
                "01050304020101610180808080808080f03f050607080000000000",
                new TrainUpdate.Reached(3, 4, List.of(new TrainUpdate.Rank(Map.of("a", 0.5), time), idle)));
        assertReads("0106030405060170", new TrainUpdate.Committed(3, 4, 5, 6, "p"));
        assertReads("01070301630173", new TrainUpdate.Failed(3, "c", "s"));
        assertReads("01080172", new TrainUpdate.Resizing("r"));
    }

    @Test
    void theHeaderIsTranslatedWithAndWithoutAJob() {
        var edition = new ProgressHeader.Edition(2, 3);
        assertReads(
                "0102030104050600",
                new ProgressHeader(edition, true, 4, new Headline(5, 6, Map.of()), Optional.empty()));
        assertReads(
                "0102030104050605017700ffffffffffffffffff0101720180808080808080f03f01740202c3a9013000000165020001"
                        + "6a",
                new ProgressHeader(edition, true, 4, new Headline(5, 6, valuesOfEachKind()), Optional.of("j")));
        assertReads(
                "0100000000000000",
                new ProgressHeader(
                        new ProgressHeader.Edition(0, 0), false, 0, new Headline(0, 0, Map.of()), Optional.empty()));
    }
}
