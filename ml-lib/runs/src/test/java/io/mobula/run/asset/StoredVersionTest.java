package io.mobula.run.asset;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordCodec;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredVersionTest {
    @Test
    void aStepThatRunsAcrossTheEndOfItsPeriodLeavesItIncomplete() {
        var period = new StoredPartition("day", Optional.of(new StoredPartition.Span(0, 100, "UTC")));
        var made = new StoredVersion(
                "sales",
                VersionReport.EMPTY.withVersion("1"),
                101,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.of(period),
                Map.of());

        assertTrue(RecordCodec.read(RecordCodec.bytes(made.begunAt(99)), StoredVersion.class)
                .isTooOld(102));
        assertFalse(made.begunAt(100).isTooOld(102));
    }
}
