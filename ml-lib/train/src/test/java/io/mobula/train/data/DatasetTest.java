package io.mobula.train.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatasetTest {
    @Test
    void aShardWithANegativeSizeIsNamedBrieflyAndWithoutItsRows() {
        Map.<Object, String>of(List.of("secret row"), "Shard 0", "k".repeat(300), "Shard 0 (" + "k".repeat(199) + "…)")
                .forEach((key, name) -> {
                    var refused = assertThrows(
                            IllegalArgumentException.class, () -> Dataset.of(List.of(key), _ -> -1, _ -> List.of()));
                    assertEquals(name + " has -1 rows: there must be 0 or more", refused.getMessage());
                });
    }

    @Test
    void aPrefetchOrAPositionOutOfRangeIsRefused() {
        Dataset<Integer> data = Dataset.ofRows(List.of(1));
        assertThrows(IllegalArgumentException.class, () -> data.prefetch(-1));
        assertThrows(IllegalArgumentException.class, () -> data.prefetch(65));
        assertThrows(IllegalArgumentException.class, () -> DataPosition.startOf(-1));
        assertThrows(IllegalArgumentException.class, () -> new DataPosition.Range(-1, 1));
        assertThrows(IllegalArgumentException.class, () -> new DataPosition.Range(2, 2));
    }
}
