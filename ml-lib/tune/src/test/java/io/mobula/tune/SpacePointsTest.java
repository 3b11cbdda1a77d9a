package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Configurations as points and as stored values. */
class SpacePointsTest {
    sealed interface Optimizer {
        record Plain() implements Optimizer {}

        record Sgd(@Uniform(min = 0.1, max = 0.3) float momentum) implements Optimizer {}

        record Adam(@Choice({1, 10, 2}) long steps) implements Optimizer {}
    }

    record Config(
            @LogUniform(min = 1, max = 100) double rate,
            Optimizer optimizer,
            @LogIntRange(min = 1, max = 500) int width,
            @IntRange(min = -4, max = 4, step = 2) int shift,
            @Choice({16, 32}) int batch) {}

    private static final SearchSpace<Config> SPACE = SearchSpace.of(Config.class);

    @Test
    void dimensionsHaveNamesSizesAndConditions() {
        assertEquals(
                List.of(
                        new Dimension("rate", true, OptionalLong.empty(), Optional.empty()),
                        new Dimension("optimizer", false, OptionalLong.of(3), Optional.empty()),
                        new Dimension("optimizer.Sgd.momentum", true, OptionalLong.empty(), variant(1)),
                        new Dimension("optimizer.Adam.steps", false, OptionalLong.of(3), variant(2)),
                        new Dimension("width", true, OptionalLong.of(500), Optional.empty()),
                        new Dimension("shift", true, OptionalLong.of(5), Optional.empty()),
                        new Dimension("batch", true, OptionalLong.of(2), Optional.empty())),
                SPACE.dimensions());
    }

    private static Optional<Dimension.Condition> variant(int index) {
        return Optional.of(new Dimension.Condition(1, index));
    }

    @Test
    void valuesGiveTheSameConfigurationAndPointsNearlySo() {
        for (int number = 0; number < 300; number++) {
            Config config = SPACE.sample(1, number);
            assertEquals(config, SPACE.fromValues(SPACE.valuesOf(config)));
            assertArrayEquals(SPACE.valuesOf(config), SPACE.valuesOf(SPACE.at(SPACE.pointOf(config))), 1e-7);
        }
    }

    @Test
    void bothEndsOfARangeBelongToTheSpace() {
        double[] point = SPACE.pointOf(new Config(100, new Optimizer.Sgd(0.3f), 1, 0, 16));
        assertArrayEquals(new double[] {1, 0.5, 1, Double.NaN, 0.1003, 0.5, 0.25}, point, 1e-4);
        assertEquals(new Optimizer.Sgd(0.3f), SPACE.at(point).optimizer());
    }

    @Test
    void pointsAndConfigurationsOutsideTheSpaceAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> SPACE.at(new double[2]));
        assertThrows(IllegalArgumentException.class, () -> SPACE.at(new double[] {0, 0.5, Double.NaN, 0, 0, 0, 0}));
        assertThrows(
                IllegalArgumentException.class, () -> SPACE.pointOf(new Config(1, new Optimizer.Plain(), 1, 1, 16)));
    }

    @Test
    void anEarlierSpaceMayLackChoicesAndRecordsButNothingElse() {
        String present = EarlierSpace.textOf(SPACE.root());
        String earlier = present.replace("Plain(), ", "").replace("(1, 10, 2)", "(10)");
        SearchSpace<Config> narrow = EarlierSpace.of(SPACE, earlier).orElseThrow();
        assertEquals(
                new Config(2, new Optimizer.Adam(10), 3, 4, 32),
                narrow.fromValues(new double[] {2, 1, Double.NaN, 0, 3, 4, 1}));
        for (String other : List.of(
                present.replace("(16, 32)", "(32, 16)"),
                present.replace("(16, 32)", "(16, 32, 64)"),
                present.replace("100.0", "10.0"),
                present.replace(", batch=choice(16, 32)", "")))
            assertEquals(Optional.empty(), EarlierSpace.of(SPACE, other), other);
    }
}
