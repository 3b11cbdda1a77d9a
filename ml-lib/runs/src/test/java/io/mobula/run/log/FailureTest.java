package io.mobula.run.log;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.WireWriter;
import io.mobula.run.earlier.EarlierBytes;
import io.mobula.run.record.RecordCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailureTest {
    private static final List<String> CLASSES = List.of("java.io.IOException");
    private static final CommandExit EXIT = new CommandExit("sh", 3);
    private static final String STACK = "java.io.IOException: sh ended with exit code 3. no";

    private static Failure failure(Failure.Thrown thrown) {
        return new Failure("a", Failure.Reason.THREW, "m", thrown);
    }

    @Test
    void theMarksOfAFailureWereNamesAmongItsClasses() {
        var out = new WireWriter();
        for (byte next : EarlierBytes.of("01 00 0161 00 016d 07")) out.varint(next);
        for (String text : List.of(
                "java.io.IOException",
                "asset_check_failed",
                "retry_cannot_help",
                "child_process_died",
                "step_was_marked",
                "process_was_drained",
                "retry_after:1500",
                STACK)) out.withLength(text.getBytes(UTF_8));
        for (byte next : EarlierBytes.of("00 00 00 00")) out.varint(next);
        Failure failure = RecordCodec.read(out.toBytes(), Ending.Failed.class).failure();
        assertEquals(CLASSES, failure.thrown().types());
        assertTrue(failure.isOfCheck() && failure.isLasting() && failure.isOfLostChild());
        assertTrue(failure.isOfMarkedInput() && failure.isOfDrain());
        assertEquals(Duration.ofMillis(1_500), failure.retryAfter());
        assertEquals(Optional.of(EXIT), failure.thrown().exit());
    }

    @Test
    void theExitOfACommandWasOnlyInItsMessage() {
        String released = "020212560a510a01611a016d22490a136a6176612e696f2e494f457863657074696f6e1232"
                + "6a6176612e696f2e494f457863657074696f6e3a20736820656e6465642077697468206578697420636f646520332e206e6f"
                + "120161";
        assertReads(released, new Ending.Failed(failure(new Failure.Thrown(CLASSES, STACK, Value.NOTHING).with(EXIT))));
    }

    @Test
    void theFieldsTravelAndAreStoredWithoutTheirEarlierForms() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var values = new Values(RunStorage.of(mobula), FailureTest.class.getClassLoader());
            IOException thrown = new CommandExitException(EXIT, "other words");
            assertEquals(Optional.of(EXIT), values.failure("a", thrown).thrown().exit());
            assertEquals(
                    CLASSES.getFirst(),
                    values.failure("a", thrown).thrown().types().getFirst());

            Failure failure = failure(Failure.ofDrain("a").thrown().with(EXIT).withRetryAfter(7));
            assertEquals(List.of(), failure.thrown().types());
            assertEquals(failure, values.load(values.save(failure, "a failure")));
            var ending = new Ending.Failed(failure);
            assertEquals(ending, RecordCodec.read(RecordCodec.bytes(ending), Ending.class));
        }
    }
}
