package io.mobula.run.series;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.series.SeriesRules.Decision;
import io.mobula.run.series.SeriesRules.Load;
import io.mobula.run.series.SeriesRules.Supply;
import org.junit.jupiter.api.Test;

class SeriesRulesTest {
    private static Decision next(Supply supply, int running) {
        return SeriesRules.next(new Load(supply, running, 3), 0);
    }

    @Test
    void takesItemsOnlyBelowItsConcurrency() {
        assertEquals(Decision.TAKE_ITEM, next(Supply.READY, 0));
        assertEquals(Decision.TAKE_ITEM, next(Supply.READY, 2));
        assertEquals(Decision.END_TURN, next(Supply.READY, 3));
    }

    @Test
    void endsOnlyWhenNoItemIsLeftAndNoRunIsUnderWay() {
        assertEquals(Decision.END_SERIES, next(Supply.EXHAUSTED, 0));
        assertEquals(Decision.END_TURN, next(Supply.EXHAUSTED, 1));
        assertEquals(Decision.END_TURN, next(Supply.BLOCKED, 0));
    }

    @Test
    void aTurnSkipsALimitedNumberOfItems() {
        int limit = SeriesRules.MAX_SKIPS_PER_TURN;
        assertEquals(Decision.TAKE_ITEM, SeriesRules.next(new Load(Supply.READY, 0, 1), limit - 1));
        assertEquals(Decision.END_TURN, SeriesRules.next(new Load(Supply.READY, 0, 1), limit));
        assertEquals(Decision.END_SERIES, SeriesRules.next(new Load(Supply.EXHAUSTED, 0, 1), limit));
    }
}
