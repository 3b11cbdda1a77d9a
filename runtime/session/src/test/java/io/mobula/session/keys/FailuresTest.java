package io.mobula.session.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.entries.Changes;
import io.mobula.entries.EntryStore;
import io.mobula.entries.Image;
import io.mobula.entries.proto.OutboxCallProto;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailuresTest {
    private static final int MAX_ATTEMPTS = 13;

    private final EntryStore store = new EntryStore(Image.empty(), null);
    private Failures failures = new Failures(store);
    private long nowMillis;
    private String version = "first";

    private void fail(long number, String key) {
        var call =
                OutboxCallProto.newBuilder().setId("send " + number).setKey(key).build();
        var changes = new Changes();
        var _ = failures.failed(
                Failures.ofSend(number, call).setVersions(version).setFailedMillis(nowMillis), MAX_ATTEMPTS, changes);
        store.apply(changes);
    }

    private List<Long> dueAfter(long seconds) {
        nowMillis += seconds * 1_000;
        return failures.takeDue(work -> !work.getVersions().equals(version), nowMillis).stream()
                .map(work -> work.getSend().getNumber())
                .toList();
    }

    @Test
    void pausesGrowAcrossLivesUntilTheSendIsKeptForANewVersion() {
        for (int seconds : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 600, 600)) {
            fail(1, "ada");
            failures = new Failures(store);
            assertEquals(List.of(), dueAfter(seconds - 1L));
            assertEquals(List.of(1L), dueAfter(1));
        }
        fail(1, "ada");
        assertEquals(List.of(), dueAfter(1_000_000));
        version = "second";
        assertEquals(List.of(1L), dueAfter(0));
        fail(1, "ada");
        assertEquals(List.of(1L), dueAfter(1));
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
        assertEquals(List.of(1L, 2L), dueAfter(2));
    }
}
