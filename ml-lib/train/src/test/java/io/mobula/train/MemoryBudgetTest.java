package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Resources;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    @Test
    void aRankMayUseExactlyWhatItHasReserved() {
        MemoryBudget budget = MemoryBudget.of(Resources.none().and(Resources.MEMORY, 1 << 30));
        assertEquals(Optional.empty(), budget.shortfall(1 << 30));
        assertEquals(Optional.of("1,025 MiB, but the rank has reserved 1,024 MiB"), budget.shortfall((1 << 30) + 1));
    }

    @Test
    void withoutAReservationTheMachineIsTheLimit() {
        MemoryBudget budget = MemoryBudget.of(Resources.none());
        assertEquals(Optional.empty(), budget.shortfall(1 << 20));
        assertTrue(budget.shortfall(1e18).orElseThrow().contains("but the machine has"));
    }
}
