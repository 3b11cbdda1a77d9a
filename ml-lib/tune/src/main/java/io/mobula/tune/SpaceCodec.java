package io.mobula.tune;

import io.mobula.tune.state.SweepDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Converts the configurations of a space to numbers and back.
 *
 * <p>The <i>values</i> of a configuration describe it exactly, with one number for each dimension: the number itself for a range, the index for a choice or a sealed type, and NaN for a component that it does not have. Saved sweeps
 * store them. Its <i>point</i> has the same numbers scaled to the range from 0 to 1.
 */
final class SpaceCodec {
    private static final double HALF = 0.5;

    private final SpaceNode root;
    private final List<Dimension> dimensions = new ArrayList<>();
    /** The leaf or the sum of each dimension. */
    private final List<SpaceNode> nodes = new ArrayList<>();

    SpaceCodec(SpaceNode root) {
        this.root = root;
        describe(root, Optional.empty());
    }

    List<Dimension> dimensions() {
        return List.copyOf(dimensions);
    }

    /** Throws {@code IllegalArgumentException} if a component is outside its domain. */
    double[] values(Object config) {
        double[] values = new double[nodes.size()];
        Arrays.fill(values, Double.NaN);
        read(root, config, values, 0);
        return values;
    }

    Object config(double[] values) {
        return make(root, values, 0);
    }

    double[] point(Object config) {
        double[] point = values(config);
        for (int d = 0; d < point.length; d++)
            point[d] = nodes.get(d) instanceof SpaceNode.Leaf leaf
                    ? coordinate(leaf.domain(), point[d])
                    : (point[d] + HALF) / dimensions.get(d).values().orElseThrow();
        return point;
    }

    private void describe(SpaceNode node, Optional<Dimension.Condition> condition) {
        switch (node) {
            case SpaceNode.Group group -> group.parts().forEach(part -> describe(part, condition));
            case SpaceNode.Leaf leaf -> {
                nodes.add(leaf);
                String name = leaf.path().replaceFirst("^\\.", "");
                dimensions.add(new Dimension(name, isOrdered(leaf.domain()), count(leaf.domain()), condition));
            }
            case SpaceNode.Sum(String name, List<SpaceNode> variants) -> {
                int own = nodes.size();
                nodes.add(node);
                dimensions.add(new Dimension(name, false, OptionalLong.of(variants.size()), condition));
                for (int i = 0; i < variants.size(); i++)
                    describe(variants.get(i), Optional.of(new Dimension.Condition(own, i)));
            }
        }
    }

    private static boolean isOrdered(Domain<?> domain) {
        if (!(domain instanceof Domain.Values<?>(List<?> choices))) return true;
        if (!choices.stream().allMatch(Number.class::isInstance)) return false;
        List<Double> numbers =
                choices.stream().map(value -> ((Number) value).doubleValue()).toList();
        List<Double> sorted = numbers.stream().sorted(Comparator.naturalOrder()).toList();
        return numbers.equals(sorted) || numbers.equals(sorted.reversed());
    }

    private static OptionalLong count(Domain<?> domain) {
        return switch (domain) {
            case Domain.Real real -> real.min() == real.max() ? OptionalLong.of(1) : OptionalLong.empty();
            case Domain.Steps(int min, int max, int step) -> OptionalLong.of(((long) max - min) / step + 1);
            case Domain.LogWhole whole -> OptionalLong.of(whole.max() - whole.min() + 1L);
            case Domain.Values<?> choice -> OptionalLong.of(choice.values().size());
        };
    }

    private static void read(SpaceNode node, Object value, double[] values, int from) {
        switch (node) {
            case SpaceNode.Leaf leaf -> values[from] = number(leaf, value);
            case SpaceNode.Group group -> {
                int next = from;
                for (int i = 0; i < group.parts().size(); i++) {
                    read(group.parts().get(i), group.component(value, i), values, next);
                    next += group.parts().get(i).dimensions();
                }
            }
            case SpaceNode.Sum sum -> {
                int chosen = 0;
                while (!holds(sum.variants().get(chosen), value)) chosen++;
                values[from] = chosen;
                read(sum.variants().get(chosen), value, values, from + sum.offset(chosen));
            }
        }
    }

    private static boolean holds(SpaceNode variant, Object value) {
        return variant instanceof SpaceNode.Sum sum
                ? sum.variants().stream().anyMatch(inner -> holds(inner, value))
                : ((SpaceNode.Group) variant).type().isInstance(value);
    }

    private static double number(SpaceNode.Leaf leaf, Object value) {
        if (leaf.domain() instanceof Domain.Values<?>(List<?> choices)) {
            for (int i = 0; i < choices.size(); i++)
                if (Objects.deepEquals(leaf.conversion().convert(choices.get(i)), value)) return i;
        } else if (value instanceof Number number && isInRange(leaf, number.doubleValue())) return number.doubleValue();
        throw new IllegalArgumentException(leaf.path() + " is " + value + ", which is outside its domain "
                + SweepDefinition.domain(leaf.domain()));
    }

    private static boolean isInRange(SpaceNode.Leaf leaf, double number) {
        return switch (leaf.domain()) {
            // The ends are rounded like the component, which may be a float.
            case Domain.Real real -> number >= rounded(leaf, real.min()) && number <= rounded(leaf, real.max());
            case Domain.Steps(int min, int max, int step) ->
                number >= min && number <= max && (number - min) % step == 0;
            case Domain.LogWhole whole -> number >= whole.min() && number <= whole.max() && number == Math.rint(number);
            case Domain.Values<?> _ -> false;
        };
    }

    private static double rounded(SpaceNode.Leaf leaf, double number) {
        return ((Number) leaf.conversion().convert(number)).doubleValue();
    }

    private static Object make(SpaceNode node, double[] values, int from) {
        return switch (node) {
            case SpaceNode.Leaf(var _, Domain<?> domain, Conversion conversion) ->
                conversion.convert(
                        switch (domain) {
                            case Domain.Real _ -> (Object) values[from];
                            case Domain.Steps _, Domain.LogWhole _ -> (Object) (int) values[from];
                            case Domain.Values<?> choice -> choice.values().get((int) values[from]);
                        });
            case SpaceNode.Group group -> {
                Object[] components = new Object[group.parts().size()];
                int next = from;
                for (int i = 0; i < components.length; i++) {
                    components[i] = make(group.parts().get(i), values, next);
                    next += group.parts().get(i).dimensions();
                }
                yield group.make(components);
            }
            case SpaceNode.Sum sum -> {
                int chosen = (int) values[from];
                yield make(sum.variants().get(chosen), values, from + sum.offset(chosen));
            }
        };
    }

    /** The inverse of {@link Domain#at}. */
    private static double coordinate(Domain<?> domain, double value) {
        if (Double.isNaN(value)) return value;
        return switch (domain) {
            case Domain.Real real when real.min() == real.max() -> HALF;
            case Domain.Real real when real.scale() == Domain.Scale.LOG -> logShare(value, real.min(), real.max());
            case Domain.Real real -> share(value, real.min(), real.max());
            case Domain.LogWhole whole -> logShare(value, whole.min() - HALF, whole.max() + HALF);
            case Domain.Steps steps ->
                ((value - steps.min()) / steps.step() + HALF) / count(steps).orElseThrow();
            case Domain.Values<?> choice -> (value + HALF) / choice.values().size();
        };
    }

    private static double logShare(double value, double min, double max) {
        return share(StrictMath.log(value), StrictMath.log(min), StrictMath.log(max));
    }

    /** All numbers are halved first, because the width of a range may exceed a {@code double}. */
    private static double share(double value, double min, double max) {
        return Math.clamp((value / 2 - min / 2) / (max / 2 - min / 2), 0, 1);
    }
}
