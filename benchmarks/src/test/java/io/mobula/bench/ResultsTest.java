package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.bench.Results.Spread;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsTest {
    @Test
    void theMedianOfAnOddNumberOfRepeatsIsTheMiddleOne() {
        assertEquals(new Spread(7, 7, 7), Spread.of(List.of(7.0)));
        assertEquals(new Spread(1, 2, 9), Spread.of(List.of(9.0, 1.0, 2.0)));
    }

    @Test
    void theMedianOfAnEvenNumberOfRepeatsIsTheMeanOfTheMiddleTwo() {
        assertEquals(new Spread(4, 4.5, 5), Spread.of(List.of(5.0, 4.0)));
        assertEquals(new Spread(1, 3, 20), Spread.of(List.of(20.0, 2.0, 1.0, 4.0)));
    }
}
