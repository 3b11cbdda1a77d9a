package io.mobula.tune;

import static io.mobula.tune.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The values that belong to a search space, and the annotations that define none. */
class SpaceLimitsTest {
    private static SearchSpace<Map<String, Object>> space(Domain<?> domain) {
        return SearchSpace.named(Map.of("x", domain));
    }

    private static void assertBounds(Domain<?> domain, List<Object> inside, List<Object> outside) {
        SearchSpace<Map<String, Object>> space = space(domain);
        for (Object value : inside)
            assertEquals(Map.of("x", value), space.fromValues(space.valuesOf(Map.of("x", value))));
        for (Object value : outside) assertRefused("outside its domain", () -> space.pointOf(Map.of("x", value)));
    }

    @Test
    void aValueIsStoredExactlyOrRefused() {
        assertBounds(Domain.uniform(-1, 1), List.of(-1.0, 0.1, 1.0), List.of(-1.001, 1.001, Double.NaN, "0"));
        assertBounds(Domain.range(-3, 9, 4), List.of(-3, 1, 9), List.of(-7, 13, 0, 1.5));
        assertBounds(Domain.logRange(2, 64), List.of(2, 3, 64), List.of(1, 65, 2.5));
        assertBounds(Domain.choice("a", "b"), List.of("a", "b"), List.of("c", 0));
    }

    @Test
    void aConfigurationWithAnotherNameIsOutsideANamedSpace() {
        assertFalse(space(Domain.choice(1)).contains(Map.of("x", 1, "y", 1)));
        assertFalse(space(Domain.choice(1)).contains(Map.of("y", 1)));
    }

    @Test
    void onlySortedChoicesOfNumbersAreOrdered() {
        assertTrue(space(Domain.choice(8, 4, 2)).dimensions().getFirst().ordered());
        assertFalse(space(Domain.choice(4, 8, 2)).dimensions().getFirst().ordered());
    }

    @Test
    void theGridOfALogarithmicRangeHasNoValueTwice() {
        assertEquals(
                List.of(1, 10, 100, 1_000), Domain.logRange(1, 1_000).points(4).grid());
        assertEquals(List.of(1, 2, 3), Domain.logRange(1, 3).points(10).grid());
    }

    record Boxed(
            @Choice(1) Integer count,
            @Choice(2) Long size,
            @Choice(0.5) Float share,
            @Choice(4) Double scale,
            @Choice Boolean isOn) {}

    @Test
    void boxedComponentsGetValuesOfTheirTypes() {
        SearchSpace<Boxed> space = SearchSpace.of(Boxed.class);
        assertEquals(
                List.of(new Boxed(1, 2L, 0.5f, 4.0, false), new Boxed(1, 2L, 0.5f, 4.0, true)),
                LongStream.range(0, space.gridSize()).mapToObj(space::gridAt).toList());
    }

    sealed interface Model {}

    sealed interface Linear extends Model {}

    record Ridge(@LogUniform(min = 0.1, max = 10) double alpha) implements Linear {}

    record Plain() implements Linear {}

    record Tree(
            @LogIntRange(min = 2, max = 64) int leaves,
            @Uniform(min = 0, max = 1) double sample) implements Model {}

    record Nested(Model model) {}

    @Test
    void eachRecordOfNestedSealedTypesIsRestored() {
        SearchSpace<Nested> space = SearchSpace.of(Nested.class);
        for (Model model : List.of(new Ridge(0.3), new Plain(), new Tree(7, 0.5)))
            assertEquals(new Nested(model), space.fromValues(space.valuesOf(new Nested(model))));
        assertEquals(List.of("model.alpha", "model.leaves"), PackageAccess.INSTANCE.logScaled(space));
    }

    enum Kind {
        A
    }

    record Wrong(
            @Uniform(min = -1e39, max = 0) float low,
            @Choice(1) boolean numbered,
            @Choice(of = "yes") boolean worded,
            @Choice(1) String text,
            @Choice(1) char letter,
            @Choice(of = "1") int quoted,
            @Choice(3e9) int large,
            @Choice(0) Kind kind) {}

    @Test
    void allWrongAnnotationsAreNamedTogether() {
        for (String reason : List.of(
                "exceeds what a float can hold",
                "@Choice of a boolean takes no values",
                "@Choice of a String needs",
                "@Choice does not fit char",
                "@Choice of a number needs",
                "too large for int",
                "@Choice of an enum needs the names")) assertRefused(reason, () -> SearchSpace.of(Wrong.class));
    }

    @Test
    void emptyDomainsAndUnusableNamesAreRefused() {
        assertRefused("is empty", () -> Domain.uniform(Double.NEGATIVE_INFINITY, 0));
        assertRefused("is empty", () -> Domain.uniform(0, Double.NaN));
        assertRefused("is empty", () -> Domain.logRange(3, 2));
        assertRefused("Use SearchSpace.named", () -> SearchSpace.of(Map.class));
        for (String name : List.of(" ", ".rate"))
            assertRefused("cannot be the name", () -> SearchSpace.named(Map.of(name, Domain.choice(1))));
    }
}
