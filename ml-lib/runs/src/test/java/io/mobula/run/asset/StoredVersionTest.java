package io.mobula.run.asset;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.partition.StoredPartition;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredVersionTest {
    @Test
    void aStepThatRunsAcrossTheEndOfItsPeriodLeavesItIncomplete() {
        var period = new StoredPartition("day", Optional.of(new StoredPartition.Span(0, 100, "UTC")));
        var made = new StoredVersion(
                "sales",
                AssetReport.EMPTY.withVersion("1"),
                101,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.of(period),
                Map.of());

        assertTrue(StoredVersion.read(made.begunAt(99).toBytes()).isTooOld(102));
        assertFalse(made.begunAt(100).isTooOld(102));
    }
}
