package io.mobula.run.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Tracer;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.log.Ending;
import io.mobula.run.partition.StepPartitions;
import io.mobula.run.reads.ReadTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostedStepTest {
    @Test
    void aFailedStepIsReportedAndFailsItsTask() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var diverged = new IllegalStateException("diverged");
            assertEquals(diverged, failureOfTask(mobula, diverged));
            assertNull(failureOfTask(mobula, new IllegalStateException(new OutOfMemoryError()))
                    .getCause());
        }
    }

    private static Exception failureOfTask(Mobula mobula, Exception thrown) {
        StepBody body = (_, _) -> {
            throw thrown;
        };
        var work = new Work(
                "fit",
                body,
                HostedStepTest.class,
                new Demand(Map.of(), 0),
                Optional.empty(),
                Optional.empty(),
                StepPartitions.NONE,
                ReadTracker.Need.FILES);
        var step = new HostedStep(new AttemptId("nightly-1", "fit", 1, 1), work, mobula.submit(() -> {}));
        step.task.get();
        var endings = new ArrayList<Ending>();
        Exception failure = assertThrows(
                Exception.class,
                () -> step.run(
                        RunStorage.of(mobula), new RecordRoom(_ -> {}, List::of), Tracer.of(mobula), endings::add));
        assertEquals(1, endings.size());
        assertInstanceOf(Ending.Failed.class, endings.getFirst());
        return failure;
    }
}
