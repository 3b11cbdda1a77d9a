package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ObjectReleasedException;
import io.mobula.train.group.Drains;
import io.mobula.train.progress.TimeShares;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MailboxTest {
    private record Epoch(int number) {}

    @Test
    void aStepThatIsReleasedLeavesNoCheckpointBehind() {
        try (var mobula = Mobula.connect(ConnectOptions.embedded())) {
            var mailbox = new Mailbox(new Drains(mobula));
            ObjectRef<byte[]> value = mobula.put(new byte[] {1});
            var waits = mailbox.report(new RankReport(
                            0, 1, new Epoch(1), Optional.of(value), new TimeShares(0, 0, 0, 0), List.of()))
                    .toCompletableFuture();
            assertEquals(1, value.get().length);
            mailbox.release(1);
            assertTrue(waits.join());
            assertThrows(ObjectReleasedException.class, value::get);
        }
    }
}
