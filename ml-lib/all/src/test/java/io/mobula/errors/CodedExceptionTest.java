package io.mobula.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.Base64;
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
    void anEncodedExceptionKeepsItsParts() {
        Encoded encoded = codec.encode(nested, RefsPort.NONE);

        assertIsNested(codec.decode(encoded, RefsPort.NONE));
    }

    /** Release 0.5.0 wrote {@code IllegalStateException} in place of the superclass. */
    @Test
    void aStoredExceptionWithAnotherSuperclassIsRead() {
        byte[] stored = Base64.getMimeDecoder().decode("""
                AZACkAA0rO0ABXNyAB9qYXZhLnV0aWwuQ29sbGVjdGlvbnMkRW1wdHlMaXN0ergXtDynnt4CAAB4cJ8BCwdhdHRlbXB0CwMxLzHw
                BaztAAVzcgAnaW8ubW9idWxhLmFwaS5lcnJvci5UYXNrRmFpbGVkRXhjZXB0aW9uAAAAAAAAAAECAAB4cgAjaW8ubW9idWxhLmFw
                aS5lcnJvci5Nb2J1bGFFeGNlcHRpb24AAAAAAAAAAQIAA0wABGNvZGV0AB9MaW8vbW9idWxhL2FwaS9lcnJvci9FcnJvckNvZGU7
                TAAHY29udGV4dHQAGUxqYXZhL3V0aWwvTGlua2VkSGFzaE1hcDtMAAZkZXRhaWx0ABJMamF2YS9sYW5nL1N0cmluZzt4cgAfamF2
                YS5sYW5nLklsbGVnYWxTdGF0ZUV4Y2VwdGlvbuZXVeaaRvJIAgAAeHIAGmphdmEubGFuZy5SdW50aW1lRXhjZXB0aW9unl8GRwo0
                g+UCAAB4cgATamF2YS5sYW5nLkV4Y2VwdGlvbtD9Hz4aOxzEAgAAeHIAE2phdmEubGFuZy5UaHJvd2FibGXVxjUnOXe4ywMABEwA
                BWNhdXNldAAVTGphdmEvbGFuZy9UaHJvd2FibGU7TAANZGV0YWlsTWVzc2FnZXEAfgAEWwAKc3RhY2tUcmFjZXQAHltMamF2YS9s
                YW5nL1N0YWNrVHJhY2VFbGVtZW50O0wAFHN1cHByZXNzZWRFeGNlcHRpb25zdAAQTGphdmEvdXRpbC9MaXN0O3hwcHQAEFRhc2sg
                ZmlyZSBmYWlsZWR1cgAeW0xqYXZhLmxhbmcuU3RhY2tUcmFjZUVsZW1lbnQ7AkYqPDz9IjkCAAB4cAAAAABzcgAfaW8ubW9idWxh
                LndpcmUudmFsdWUuU2hlbGwkSGVsZAAAAAAAAAAAAgABSQAGbnVtYmVyeHAAAAAAeH5yAB1pby5tb2J1bGEuYXBpLmVycm9yLkVy
                cm9yQ29kZQAAAAAAAAAAEgAAeHIADmphdmEubGFuZy5FbnVtAAAAAAAAAAASAAB4cHQAC1RBU0tfRkFJTEVEc3EAfgAQAAAAAXEA
                fgAN
                """);

        var failure = (TaskFailedException) codec.decode(new Encoded(stored, List.of()), RefsPort.NONE);
        assertEquals(List.of("TASK_FAILED", "Task fire failed", Map.of("attempt", "1/1")), parts(failure));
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
