package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.access.Confinement.Rights;
import io.mobula.api.spi.ProjectName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SparePoolTest {
    private static final long KEEP_NANOS = 100;
    private static final JobOwner ANN = owner("sales", "key", "ann");
    private static final JobOwner BOB = owner("sales", "key", "bob");

    private final SparePool<String> pool = new SparePool<>(1, Duration.ofNanos(KEEP_NANOS));

    private static JobOwner owner(String project, String key, String token) {
        return new JobOwner(
                new Rights(new ProjectName(project), Optional.empty(), Optional.of(key)), Optional.of(token));
    }

    @Test
    void aKeptExecutorFitsNoOtherProjectKeyOrToken() {
        pool.addKept("kept", ANN, 0);
        for (JobOwner other : List.of(BOB, owner("ads", "key", "ann"), owner("sales", "new key", "ann")))
            assertEquals(Optional.empty(), pool.take(other));
        pool.addFresh("fresh");
        assertEquals(Optional.of("kept"), pool.take(ANN));
        assertEquals(Optional.of("fresh"), pool.take(ANN));
        assertTrue(pool.isEmpty());
    }

    @Test
    void aKeepOfZeroLeavesOnlyFreshExecutors() {
        var keepsNone = new SparePool<String>(1, Duration.ZERO);
        keepsNone.addFresh("fresh");
        keepsNone.addKept("used", ANN, 0);
        assertEquals(List.of("used"), keepsNone.removeSurplus(0));
        assertEquals(Optional.of("fresh"), keepsNone.take(ANN));
    }

    @Test
    void aKeptExecutorTakesThePlaceOfTheFreshOneUntilItExpires() {
        pool.addFresh("fresh");
        pool.addKept("kept", ANN, 0);
        assertEquals(List.of("fresh"), pool.removeSurplus(KEEP_NANOS - 1));
        assertFalse(pool.lacksFresh());
        assertEquals(List.of("kept"), pool.removeSurplus(KEEP_NANOS));
        assertTrue(pool.lacksFresh());
    }

    @Test
    void anotherOwnerMakesThePlacesFreshUntilOneOwnerComesTwice() {
        var _ = pool.take(ANN);
        pool.addKept("ann's", ANN, 0);
        var _ = pool.take(BOB);
        pool.addKept("bob's first", BOB, 1);
        assertEquals(List.of("ann's", "bob's first"), pool.removeSurplus(1));
        assertTrue(pool.lacksFresh());

        var _ = pool.take(BOB);
        pool.addKept("bob's second", BOB, 2);
        assertEquals(List.of(), pool.removeSurplus(2));
        assertFalse(pool.lacksFresh());
    }
}
