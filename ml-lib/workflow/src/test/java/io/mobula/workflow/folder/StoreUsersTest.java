package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.record.RecordCodec;
import io.mobula.workflow.folder.StoreUsers.JournalId;
import org.junit.jupiter.api.Test;

class StoreUsersTest {
    @Test
    void earlierReleasesHaveTheIdOfAJournalAsPlainText() {
        var id = new JournalId("0a1b2c3d4e5f60718293a4b5c6d7e8f9");
        assertEquals(id, RecordCodec.read(id.id().getBytes(UTF_8), JournalId.class));
    }
}
