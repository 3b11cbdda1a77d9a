package io.mobula.tune.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class AxisTest {
    @Test
    void valuesThatCrowdNearZeroGetALogarithmicScale() {
        Axis axis = Axis.of(List.of(1.0, 10.0, 100.0, 1_000.0, 10_000.0));
        assertEquals(List.of(1.0, 10.0, 100.0, 1_000.0, 10_000.0), axis.ticks());
        assertEquals(0.5, axis.position().applyAsDouble(100.0), 1e-12);
    }

    @Test
    void evenlySpreadValuesGetALinearScaleWithRoundTicks() {
        Axis axis = Axis.of(List.of(1.0, 250.0, 501.0));
        assertEquals(List.of(100.0, 200.0, 300.0, 400.0, 500.0), axis.ticks());
        assertEquals(0.5, axis.position().applyAsDouble(251.0), 1e-12);
        assertEquals(List.of(1.0, 2.0), Axis.of(List.of(1L, 2L)).ticks());
    }

    @Test
    void aRangeThatIsWiderThanADoubleStillHasPositions() {
        Axis axis = Axis.of(List.of(-Double.MAX_VALUE, Double.MAX_VALUE));
        assertEquals(0.25, axis.position().applyAsDouble(-Double.MAX_VALUE));
        assertEquals(0.75, axis.position().applyAsDouble(Double.MAX_VALUE));
    }

    @Test
    void manyCategoriesShareTheAxisAndOnlySomeHaveALabel() {
        Axis axis = Axis.of(List.of("a", "b", "c", "d", "e", "f", "g", "h"));
        assertEquals(List.of("a", "c", "e", "g"), axis.ticks());
        assertEquals(3.5 / 8, axis.position().applyAsDouble("d"));
    }
}
