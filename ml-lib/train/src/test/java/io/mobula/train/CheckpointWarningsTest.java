package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.saved.RunCheckpoints;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The warnings of a run whose checkpoints may not be what its user expects. */
class CheckpointWarningsTest {
    @AutoClose
    private final Mobula mobula = Mobula.connect(ConnectOptions.embedded());

    @TempDir
    private Path folder;

    record Loss(double value) {}

    private Checkpoints lowest() {
        return Checkpoints.in(folder).keepLowest(1, Loss.class, Loss::value).resume();
    }

    private List<String> logged(Class<?> source, TrainLoop<Integer> loop) {
        var logger = (Logger) LoggerFactory.getLogger(source);
        var events = new ListAppender<ILoggingEvent>();
        events.start();
        logger.addAppender(events);
        try {
            Trainer.workers(2)
                    .resources(Resources.cpus(0.1))
                    .display(Trainer.Display.NONE)
                    .checkpoints(lowest())
                    .fit(mobula, "run", loop);
        } finally {
            logger.detachAppender(events);
        }
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private static int reportTwice(Worker worker, double loss) {
        for (int step = 0; step < 2; step++) worker.report(new Loss(loss), step);
        return 0;
    }

    private static void assertOne(String text, List<String> warnings) {
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains(text), warnings::toString);
    }

    @Test
    void aMetricThatIsNoNumberIsNamedOnce() {
        assertEquals(List.of(), logged(RunCheckpoints.class, worker -> reportTwice(worker, worker.rank())));
        assertOne("cannot be the best", logged(RunCheckpoints.class, worker -> reportTwice(worker, Double.NaN)));
    }

    @Test
    void aLoopThatContinuesWithoutItsCheckpointIsWarned() {
        assertEquals(List.of(), logged(RankWorker.class, worker -> reportTwice(worker, 1)));
        assertEquals(
                List.of(),
                logged(
                        RankWorker.class,
                        worker -> reportTwice(
                                worker, worker.checkpoint(Integer.class).orElseThrow())));
        assertOne("continues after step 4", logged(RankWorker.class, worker -> reportTwice(worker, 1)));
    }

    @Test
    void aSecondRankingDoesNotReplaceTheFirst() {
        assertThrows(IllegalStateException.class, () -> lowest().keepHighest(1, Loss.class, Loss::value));
    }
}
