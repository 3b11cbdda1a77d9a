package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.compatibility.EarlierSweep.Config;
import io.mobula.compatibility.EarlierSweep.Epoch;
import io.mobula.run.progress.ProgressReader;
import io.mobula.run.record.RecordJournal;
import io.mobula.train.progress.TrainProgress;
import io.mobula.tune.Domain;
import io.mobula.tune.Result;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Trainable;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.TrialRow;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Continues the runs that {@link EarlierSweep} and {@link EarlierProgress} left unfinished. */
class StoredSweepTest {
    @Test
    void itEndsLikeAnUninterruptedOneAndThenTakesAnotherChoice(@TempDir Path folder) throws IOException {
        StoredData.unpack("0.1.0-sweep.zip", folder);
        SearchSpace<Config> space = SearchSpace.of(Config.class);
        var tuner = EarlierSweep.tuner(space);
        Trainable<Config, Epoch> learning = EarlierSweep.learning("none");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            List<Result<Config, Epoch>> stored =
                    tuner.find(mobula, "earlier").orElseThrow().soFar();
            assertEquals(
                    List.of(2, 2, 1, 2, 1, 1, 1, 1),
                    stored.stream().map(trial -> trial.reports().size()).toList());
            assertEquals(new Config(0.06525473930370229, 2), stored.getFirst().config());

            var expected = outcome(tuner.fit(mobula, "plain", learning).all());
            assertEquals(
                    expected,
                    outcome(tuner.resume().fit(mobula, "earlier", learning).all()));

            var wider = EarlierSweep.tuner(space.with(Config::width, Domain.choice(1, 2, 3, 4)));
            var all = wider.trials(16).resume().fit(mobula, "earlier", learning).all();
            assertEquals(expected, outcome(all.subList(0, 8)));
            assertTrue(all.stream().anyMatch(trial -> trial.config().width() == 4));
        }
    }

    @Test
    void aSweepAndATrainingRunOfTheLastReleaseShowTheirProgressAndContinue(@TempDir Path folder) throws Exception {
        StoredData.unpack("4427cfea-progress.zip", folder);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            RecordJournal journal = RecordJournal.of(RunStorage.of(mobula));
            var sweep = new ProgressReader<>("sweep.earlier-1", SweepProgress::new);
            var training = new ProgressReader<>("train.earlier-1", TrainProgress::new);
            assertEquals(
                    List.of(1, 1, 1, 1, 1, 0),
                    sweep.refresh(journal).orElseThrow().trials().stream()
                            .map(TrialRow::iterations)
                            .toList());
            assertArrayEquals(
                    new double[] {32, 16, 8},
                    training.refresh(journal).orElseThrow().curves().get("loss").values());

            var tuner = EarlierSweep.tuner(SearchSpace.of(Config.class));
            Trainable<Config, Epoch> learning = EarlierSweep.learning("none");
            assertEquals(
                    outcome(tuner.fit(mobula, "plain", learning).all()),
                    outcome(tuner.resume().fit(mobula, "earlier", learning).all()));
            var trained = EarlierProgress.TRAINER.fit(mobula, "earlier", EarlierProgress.loop(-1));
            assertEquals(List.of(3, 3), trained.values());
            assertEquals(6, trained.reports().size());

            // The end of a run waits only briefly for the last write of its progress.
            Trace.until(() -> sweep.refresh(journal).orElseThrow().totals().ended() >= 8
                    && training.refresh(journal).orElseThrow().headline().done() >= 6);
            assertEquals(8, sweep.refresh(journal).orElseThrow().totals().ended());
            assertArrayEquals(
                    new double[] {32, 16, 8, 4, 2, 1},
                    training.refresh(journal).orElseThrow().curves().get("loss").values());
        }
    }

    private static List<List<?>> outcome(List<Result<Config, Epoch>> trials) {
        return trials.stream()
                .<List<?>>map(trial -> List.of(trial.status(), trial.config(), trial.reports()))
                .toList();
    }
}
