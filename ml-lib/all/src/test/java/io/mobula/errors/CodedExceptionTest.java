package io.mobula.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.Mobula;
import io.mobula.api.error.CodedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.notification.NotificationException;
import io.mobula.train.TrainException;
import io.mobula.train.Trainer;
import io.mobula.train.collective.CollectiveException;
import io.mobula.trigger.TriggerException;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CodedExceptionTest {
    private final CodedException nested = new TaskFailedException(
            ErrorCode.TASK_FAILED,
            "Task fire failed",
            Map.of("attempt", "1/1"),
            new TriggerException(TriggerException.Code.TRIGGER_PAUSED, "It is paused"));

    private final ValueCodec codec = new ValueCodec(getClass().getClassLoader());

    @Test
    void theExceptionOfALibraryHasACodeADetailAndAContext() {
        try (Mobula mobula = Mobula.connect()) {
            CodedException failure = assertThrows(
                    TrainException.class,
                    () -> Trainer.workers(1).fit(mobula, "broken", _ -> {
                        throw new IOException("no data [TRAIN_FAILED run=other]");
                    }));

            assertEquals("TRAIN_FAILED", failure.codeName());
            assertEquals(Map.of("run", "broken", "step", "0"), failure.context());
            assertEquals(failure.detail() + " [TRAIN_FAILED run=broken step=0]", failure.getMessage());
            assertEquals(
                    IOException.class,
                    failure.cause(IOException.class).orElseThrow().getClass());
        }
    }

    @Test
    void anExceptionThatRepeatsAnotherShowsItsCodeOnce() {
        CodedException again = CollectiveException.aborted("a = b").during(new IOException());

        assertEquals("a = b [COLLECTIVE_ABORTED]", again.getMessage());
        assertEquals(List.of("COLLECTIVE_ABORTED", "a = b", Map.of()), parts(again));
    }

    @Test
    void catchingMobulaExceptionDoesNotCatchThoseOfTheLibraries() {
        try {
            throw new NotificationException(NotificationException.Code.NOTIFICATION_UNKNOWN, "None");
        } catch (MobulaException | NotificationException either) { // compiles only if neither extends the other
            assertEquals("NOTIFICATION_UNKNOWN", either.codeName());
        }
    }

    @Test
    void anEncodedExceptionKeepsItsPartsAndDoesNotNameItsSuperclass() {
        Encoded encoded = codec.encode(nested, RefsPort.NONE);

        assertFalse(new String(encoded.bytes(), StandardCharsets.ISO_8859_1).contains("error.CodedException"));
        assertIsNested(codec.decode(encoded, RefsPort.NONE));
    }

    private static void assertIsNested(Object decoded) {
        var outer = (TaskFailedException) decoded;
        assertEquals(List.of("TASK_FAILED", "Task fire failed", Map.of("attempt", "1/1")), parts(outer));
        assertEquals(
                List.of("TRIGGER_PAUSED", "It is paused", Map.of()),
                parts(outer.cause(TriggerException.class).orElseThrow()));
    }

    private static List<Object> parts(CodedException failure) {
        return List.of(failure.codeName(), failure.detail(), failure.context());
    }
}
