package io.mobula.session.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShardBalanceTest {
    @Test
    void aMoveThatChangesNothingIsTriedAgainAfterGrowingPauses() {
        ProcessId full = ProcessId.node(1, 1);
        var counts = new TreeMap<>(Map.of(full, 32, ProcessId.node(2, 1), 0));
        var balance = new ShardBalance();
        var moves = new ArrayList<Integer>();
        for (int look = 0; look < 120; look++) {
            if (!balance.shouldMove(full, counts)) continue;
            balance.moved(counts);
            moves.add(look);
        }
        assertEquals(List.of(0, 16, 47, 108), moves);
    }
}
