package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.record.RecordCodec;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.tune.core.Ending;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.Scores;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.core.Trials;
import io.mobula.tune.exec.SweepRecording;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.SweepUpdate;
import io.mobula.tune.progress.TrialRow;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Proposals;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Report;
import io.mobula.tune.state.TrialRecords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepRecordingTest {
    @TempDir
    private Path folder;

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @Test
    void aPlainSweepOfAnEmbeddedProgramWritesNothing() {
        try (Mobula mobula = connect()) {
            Sweeps.tuner().trials(2).fit(mobula, "s", Sweeps.learning(1));
        }
        assertFalse(Files.exists(folder.resolve("home")));
    }

    @Test
    void ofAVeryLargeSweepTheFirstTrialsAndEachNewBestOneAreRecorded() {
        int trials = SweepRecording.MOST_TRIALS + 3;
        try (Mobula mobula = connect()) {
            var options = new Options<>(
                    SearchSpace.of(Config.class).check(),
                    new Objective<>(Epoch::score, Objective.Direction.MAXIMIZE),
                    PackageAccess.INSTANCE);
            var setup = new SweepSetup<>(
                    mobula, "large", Sweeps.learning(1), options.with(o -> o.trials = OptionalInt.of(trials)));
            var proposals = new Proposals<>(setup.options(), Proposals.Saved.none());
            // Only the last four trials have started, so that the test stays small.
            TrialState fresh = TrialState.FRESH;
            List<TrialState> states = new ArrayList<>(Collections.nCopies(trials - 4, fresh));
            double[] scores = {2, 1, 3, 3};
            for (double score : scores) states.add(completed(score));
            SweepState initial = SweepState.initial(setup.rules(proposals), trials);
            TrialRecords<Config, Epoch> records =
                    new TrialRecords<>(setup.options(), proposals, withTrials(initial, states));
            for (int i = 0; i < scores.length; i++)
                records.add(trials - 4 + i, new Report(1, scores[i], new Epoch(0, scores[i]), Optional.empty(), false));

            SweepProgress progress =
                    sum(sum(new SweepRecording<>(setup, records).changes()).compact());
            assertEquals(
                    List.of(trials - 4, trials - 2),
                    progress.trials().stream().map(TrialRow::number).toList());
            assertEquals(
                    Map.of("WAITING", trials - 4L, "COMPLETED", 4L),
                    progress.totals().counts());
            assertArrayEquals(new double[] {2, 3}, progress.bestSoFar().values());
            assertEquals(List.of("rate"), progress.setup().logScaled());
        }
    }

    private static SweepState withTrials(SweepState state, List<TrialState> all) {
        List<List<TrialState>> chunks = new ArrayList<>();
        int chunk = state.trials().chunks().getFirst().size();
        for (int from = 0; from < all.size(); from += chunk)
            chunks.add(all.subList(from, Math.min(all.size(), from + chunk)));
        return new SweepState(
                state.rules(),
                1,
                new Trials(chunks),
                all.size(),
                all.size(),
                state.tally(),
                0,
                state.openedNanos(),
                state.finished());
    }

    private static TrialState completed(double score) {
        return new TrialState(
                new Phase.Ended(Ending.COMPLETED, ""), 1, 0, 0, 0, Scores.of(score), 0, 0, OptionalLong.empty());
    }

    private static SweepProgress sum(List<SweepUpdate> entries) {
        var progress = new SweepProgress();
        entries.forEach(entry -> progress.add(RecordCodec.read(RecordCodec.bytes(entry), SweepUpdate.class)));
        return progress;
    }
}
