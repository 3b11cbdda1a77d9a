package io.mobula.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.id.ProcessId;
import org.junit.jupiter.api.Test;

class DialsTest {
    private final Dials dials = new Dials(Runnable::run);
    private int count;
    private boolean isConnected;

    private void request(Runnable duringFirstDial) {
        Runnable dial = () -> {
            isConnected = true;
            if (++count == 1) duringFirstDial.run();
        };
        dials.request(ProcessId.driver(1), dial, () -> isConnected);
    }

    @Test
    void aConnectionThatBreaksBeforeItsDialHasReturnedIsDialedAgain() {
        request(() -> {
            isConnected = false;
            request(() -> {});
            assertEquals(1, count, "one dial at a time");
        });
        assertEquals(2, count);
    }

    @Test
    void aSuccessfulDialServesTheRequestsThatArriveMeanwhile() {
        request(() -> request(() -> {}));
        assertEquals(1, count);
    }

    @Test
    void aFailedDialIsRepeatedOnlyOnRequest() {
        request(() -> isConnected = false);
        assertEquals(1, count);
        request(() -> {});
        assertEquals(2, count);
    }
}
