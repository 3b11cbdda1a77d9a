package io.mobula.run.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.SavedValue;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordRoomTest {
    private static final int RESULT_BYTES = 15_000;
    private static final Value RESULT = new Value(new SavedValue(new byte[RESULT_BYTES], List.of()), false);

    private final List<Result> unrecorded = new ArrayList<>();
    private long freeBytes = 2 << 20;
    private int checks;
    private final RecordRoom room = new RecordRoom(this::check, () -> unrecorded);

    private void check(long bytes) {
        checks++;
        if (bytes > freeBytes) throw new ObjectStoreFullException(ErrorCode.DURABLE_STORE_FULL, "No room.", null);
    }

    private void endSteps(int count) {
        for (int i = 0; i < count; i++) {
            room.require(RESULT);
            unrecorded.add(Result.of(new Ending.Succeeded(RESULT)));
        }
    }

    @Test
    void resultsStopAtTheLimitEvenIfTheJournalWritesNothing() {
        assertThrows(ObjectStoreFullException.class, () -> endSteps(2_000));

        long acceptedBytes = (long) unrecorded.size() * RESULT_BYTES;
        assertTrue(acceptedBytes <= freeBytes, acceptedBytes + " bytes");
        assertTrue(acceptedBytes > freeBytes - 2 * RecordRoom.BYTES_PER_CHECK, acceptedBytes + " bytes");
    }

    @Test
    void afterARefusalEvenAnEmptyResultWaitsUntilThereIsRoom() {
        assertThrows(ObjectStoreFullException.class, () -> endSteps(2_000));
        assertThrows(ObjectStoreFullException.class, () -> room.require(Value.NOTHING));

        freeBytes = Long.MAX_VALUE;
        unrecorded.clear();
        endSteps(2_000);
        assertEquals(2_000, unrecorded.size());
    }

    @Test
    void aThousandEmptyResultsNeedNoCheck() {
        for (int i = 0; i < 1_000; i++) room.require(Value.NOTHING);
        assertEquals(0, checks);
    }
}
