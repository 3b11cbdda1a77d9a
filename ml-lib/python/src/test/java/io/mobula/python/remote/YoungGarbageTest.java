package io.mobula.python.remote;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class YoungGarbageTest {
    @Test
    void enoughGarbageCausesACollection() {
        long before = collections();
        assertTrue(YoungGarbage.add(Long.MAX_VALUE));
        assertTrue(collections() > before);
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
