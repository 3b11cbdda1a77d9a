package io.mobula.session.keys;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.entries.proto.OutboxCallProto;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendRetriesTest {
    private final SendRetries retries = new SendRetries();
    private long nowNanos;

    private static OutboxCall to(String key) {
        return new OutboxCall(OutboxCallProto.newBuilder()
                .setNamespace("default")
                .setName("accounts")
                .setKey(key)
                .build());
    }

    private void fail(long number, String key) {
        var _ = retries.failed(number, to(key), nowNanos);
    }

    private List<Long> dueAfter(long seconds) {
        nowNanos += SECONDS.toNanos(seconds);
        var due = new ArrayList<Long>();
        retries.takeDue(nowNanos, (_, number) -> due.add(number));
        return due;
    }

    @Test
    void pausesGrowToTenMinutesAndBeginAgainAfterASuccess() {
        for (int seconds : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 600, 600)) {
            fail(1, "ada");
            assertEquals(List.of(), dueAfter(seconds - 1L));
            assertEquals(List.of(1L), dueAfter(1));
        }
        retries.ended(1, to("ada"));
        fail(2, "ada");
        assertEquals(List.of(2L), dueAfter(1));
    }

    @Test
    void theSendsToOneKeyAreRepeatedTogetherAndHoldUpNoOthers() {
        fail(2, "ada");
        fail(1, "ada");
        assertEquals(List.of(1L, 2L), dueAfter(1));

        fail(2, "ada");
        fail(3, "bob");
        assertEquals(List.of(3L), dueAfter(60));
        fail(1, "ada");
        assertEquals(List.of(1L, 2L), dueAfter(0));
    }
}
