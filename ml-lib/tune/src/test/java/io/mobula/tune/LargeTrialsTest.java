package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunData;
import io.mobula.train.collective.Op;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Trials on several workers, and checkpoints that are folders. */
@Timeout(120)
class LargeTrialsTest {

    private static final Tuner<Config, Epoch> PAIRS = Sweeps.tuner().workers(2).resources(Resources.cpus(0.5));

    @TempDir
    private static Path home;

    private static Mobula mobula;

    @BeforeAll
    static void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @Test
    void allWorkersPauseAndContinueTogether() {
        var results = PAIRS.trials(3).scheduler(Scheduler.asha(3, 1, 3)).fit(mobula, "pairs", (config, trial) -> {
            double[] sum = {trial.checkpoint(Double.class).orElse(config.rate())};
            while (true) {
                trial.worker().orElseThrow().collective().allReduce(sum, Op.SUM);
                trial.report(new Epoch(trial.iteration(), sum[0]), sum[0]);
            }
        });

        assertEquals(5, Sweeps.reports(results));
        assertEquals(8 * results.best().config().rate(), results.best().last().score());
    }

    @Test
    void theExceptionOfOneWorkerIsThatOfItsTrial() {
        var failure = assertThrows(
                SweepException.class,
                () -> PAIRS.trials(1)
                        .retry(Retry.times(1).on(IOException.class))
                        .fit(mobula, "throws", (_, trial) -> {
                            if (trial.worker().orElseThrow().rank() == 1)
                                throw new IOException("attempt " + trial.attempt());
                            trial.report(new Epoch(0, 1));
                        }));

        assertTrue(failure.detail().contains("failed: java.io.IOException: attempt 2"), failure::detail);
    }

    @Test
    void aFolderOfSeveralPartsIsKeptWithItsSweep(@TempDir Path folder) throws IOException {
        byte[] weights = new byte[20 << 20];
        new SplittableRandom(1).nextBytes(weights);
        Files.write(Files.createDirectories(folder.resolve("model/layer")).resolve("weights"), weights);
        Files.createFile(folder.resolve("model/empty"));
        SavedFolder model = SavedFolder.of(mobula, folder.resolve("model"));
        Trainable<Config, Epoch> saves = (_, trial) -> trial.report(new Epoch(0, 1), model);
        var tuner = Sweeps.tuner().trials(1);
        tuner.resume().fit(mobula, "folder", saves);

        SavedFolder best = tuner.find(mobula, "folder")
                .orElseThrow()
                .results()
                .best()
                .checkpoint(SavedFolder.class)
                .orElseThrow();
        best.copyTo(mobula, folder.resolve("copy"));
        assertArrayEquals(weights, Files.readAllBytes(folder.resolve("copy/layer/weights")));
        assertEquals(0, Files.size(folder.resolve("copy/empty")));
        var slot = new RunData(RunStorage.of(mobula), "sweep.folder-1").get("checkpoint/0", RunData.Checkpoint.class);
        assertTrue(slot.orElseThrow().value().sizeBytes() > weights.length, "the slot must keep all parts");

        assertThrows(IOException.class, () -> best.copyTo(mobula, folder));
        assertThrows(IllegalStateException.class, () -> tuner.fit(mobula, "unsaved", saves));
    }

    @Test
    void anEmptyFolderAndALinkAreRefused(@TempDir Path folder) throws IOException {
        assertThrows(IOException.class, () -> SavedFolder.of(mobula, folder));
        Files.createSymbolicLink(folder.resolve("link"), folder);
        assertThrows(IOException.class, () -> SavedFolder.of(mobula, folder));
    }
}
