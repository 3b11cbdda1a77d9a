package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.run.record.DryStart;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.workflow.IfChanged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Training runs that start again with another loop. */
class ChangedTrainingTest {
    private static final Trainer PLAIN = Trainer.workers(1).display(Trainer.Display.NONE);

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void open() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    /** Adds up the data once in each epoch. */
    private static TrainLoop<Double> sum(int epochs, double... data) {
        return worker -> {
            double sum = worker.checkpoint(Double.class).orElse(0.0);
            for (int epoch = worker.iteration(); epoch < epochs; epoch++) {
                if (epoch >= data.length) throw new IOException("too few rows");
                sum += data[epoch];
                worker.report(Map.of("sum", sum), sum);
            }
            return sum;
        };
    }

    private double fit(Trainer trainer, TrainLoop<Double> loop) {
        return trainer.fit(mobula, "t", loop).value();
    }

    @Test
    void aFinishedRunDoesNotReturnTheModelOfOtherData() {
        Trainer saved = PLAIN.resume();
        assertEquals(3, fit(saved, sum(2, 1, 2)));
        close();
        open();
        assertEquals(3, fit(saved.retry(Retry.times(2)), sum(2, 1, 2)));
        assertEquals(List.of("the captured value 'data' has changed"), saved.changes(mobula, "t", sum(2, 10, 20)));
        var refusal = assertThrows(TrainChangedException.class, () -> fit(saved, sum(2, 10, 20)));
        assertTrue(refusal.detail().contains("'data' has changed"), refusal::detail);
        assertEquals(3, fit(saved.ifChanged(IfChanged.KEEP), sum(2, 10, 20)));

        Result<Double> again = saved.ifChanged(IfChanged.REPEAT).fit(mobula, "t", sum(1, 10));
        assertEquals(List.of(10.0, 1), List.of(again.value(), again.reports().size()));
        assertEquals(10, fit(saved, sum(1, 10)));
    }

    @Test
    void aCheckpointOfAnotherLoopIsUsedOnlyOnRequest() {
        Trainer saved = PLAIN.resume();
        assertThrows(TrainException.class, () -> fit(saved, sum(2))); // it has no checkpoint to lose
        assertThrows(TrainException.class, () -> fit(saved, sum(2, 1)));
        assertThrows(TrainChangedException.class, () -> fit(saved, sum(2, 10, 20)));
        assertEquals(21, fit(saved.ifChanged(IfChanged.KEEP), sum(2, 10, 20)));
        assertThrows(TrainChangedException.class, () -> fit(saved, sum(2, 10, 20)));
        assertEquals(30, fit(saved.ifChanged(IfChanged.REPEAT), sum(2, 10, 20)));
    }

    @Test
    void aFolderCanBeTrainedLongerButDoesNotPassOffItsModelAsNew() {
        Trainer resuming = PLAIN.checkpoints(Checkpoints.in(folder).resume());
        assertEquals(1, fit(resuming, sum(1, 1, 2)));
        assertEquals(3, fit(resuming, sum(2, 1, 2)));
        assertEquals(3, fit(resuming, sum(2, 1, 2)));
        assertThrows(TrainChangedException.class, () -> fit(resuming, sum(2, 10, 20)));
        assertEquals(3, fit(resuming.ifChanged(IfChanged.KEEP), sum(2, 10, 20)));
        assertEquals(30, fit(resuming.ifChanged(IfChanged.REPEAT), sum(2, 10, 20)));
        assertThrows(IllegalStateException.class, () -> fit(PLAIN.ifChanged(IfChanged.KEEP), sum(1, 1)));
    }

    @Test
    void aFileThatTheRanksReadCountsAndTheirLogDoesNot() throws IOException {
        Path data = Files.createDirectories(Path.of("target/loop-files")).resolve("rows.csv");
        Files.writeString(Path.of("target/loop-files/loop.log"), "earlier");
        TrainLoop<Double> loop = worker -> {
            double value = Double.parseDouble(Files.readString(Path.of("target/loop-files/rows.csv")));
            if (worker.checkpoint(Double.class).isEmpty()) worker.report(Map.of("value", value), value);
            Files.writeString(Path.of("target/loop-files/loop.log"), "done", StandardOpenOption.APPEND);
            return worker.checkpoint(Double.class).orElse(value);
        };
        for (Trainer trainer :
                List.of(PLAIN.resume(), PLAIN.checkpoints(Checkpoints.in(folder).resume()))) {
            Files.writeString(data, "1");
            assertEquals(List.of(1.0, 1.0), List.of(fit(trainer, loop), fit(trainer, loop)));

            Files.writeString(data, "20");

            assertEquals(List.of("the file " + data + " has changed"), trainer.changes(mobula, "t", loop));
            assertEquals(20, fit(trainer.ifChanged(IfChanged.REPEAT), loop));
            assertEquals(List.of(), trainer.changes(mobula, "t", loop));
        }
    }

    @Test
    void aDryRunNamesTheChangeAndKeepsTheSavedWork() {
        Trainer inFolder = PLAIN.checkpoints(Checkpoints.in(folder).resume());
        for (Trainer trainer : List.of(PLAIN.resume(), inFolder)) {
            assertEquals(3, fit(trainer, sum(2, 1, 2)));
            List<String> answer =
                    DryStart.of(Optional.empty(), () -> fit(trainer.ifChanged(IfChanged.REPEAT), sum(2, 10, 20)));
            assertTrue(answer.getFirst().startsWith("Training run t would discard its "), answer::toString);
            assertEquals("  the captured value 'data' has changed", answer.getLast());
            assertEquals(List.of(), trainer.changes(mobula, "t", sum(2, 1, 2)));
        }
        assertEquals(List.of(), DryStart.of(Optional.empty(), () -> fit(PLAIN.resume(), sum(2, 1, 2))));
    }
}
