package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class CacheFactsTest {
    @Test
    void onlyTheFirstItemsAndUsesOfANameStoreAFingerprint() {
        for (String path : List.of("load2025", "each[999]/fit", "fit#1000", "a[9]/b[99]/fit"))
            assertTrue(CacheFacts.isCompared(path), path);
        for (String path : List.of("each[1000]/fit", "fit#1001", "a[10]/b[99]/fit"))
            assertFalse(CacheFacts.isCompared(path), path);
    }
}
