package io.mobula.bench.search;

import io.mobula.tune.SearchSpace;
import io.mobula.tune.Uniform;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Standard test functions of global optimization, each on its usual box. */
final class TestFunctions {
    private record X(@Uniform(min = 0, max = 1) double share) {}

    private record Two(X a, X b) {}

    private record Five(Two a, Two b, X c) {}

    private record Six(Five a, X b) {}

    private record Ten(Five a, Five b) {}

    private static final double[] HARTMANN_DEPTHS = {1.0, 1.2, 3.0, 3.2};
    private static final double[][] HARTMANN_SLOPES = {
        {10, 3, 17, 3.5, 1.7, 8}, {0.05, 10, 17, 0.1, 8, 14}, {3, 3.5, 1.7, 10, 17, 8}, {17, 8, 0.05, 10, 0.1, 14}
    };
    private static final double[][] HARTMANN_CENTERS = {
        {0.1312, 0.1696, 0.5569, 0.0124, 0.8283, 0.5886},
        {0.2329, 0.4135, 0.8307, 0.3736, 0.1004, 0.9991},
        {0.2348, 0.1451, 0.3522, 0.2883, 0.3047, 0.6650},
        {0.4047, 0.8828, 0.8732, 0.5743, 0.1091, 0.0381}
    };

    static final Problem<?> HARTMANN = problem("hartmann6", Six.class, TestFunctions::hartmann);

    static final List<Problem<?>> ALL = List.of(
            problem("branin", Two.class, TestFunctions::branin),
            HARTMANN,
            problem("rosenbrock5", Five.class, TestFunctions::rosenbrock),
            problem("ackley10", Ten.class, TestFunctions::ackley));

    private TestFunctions() {}

    /** @param function takes coordinates from 0 to 1 */
    private static <C> Problem<C> problem(String name, Class<C> type, ToDoubleFunction<double[]> function) {
        SearchSpace<C> space = SearchSpace.of(type);
        return new Problem<>(name, space, config -> function.applyAsDouble(space.pointOf(config)));
    }

    static double branin(double[] point) {
        double a = 15 * point[0] - 5;
        double b = 15 * point[1];
        return square(b - 5.1 / (4 * square(Math.PI)) * a * a + 5 / Math.PI * a - 6)
                + 10 * (1 - 1 / (8 * Math.PI)) * Math.cos(a)
                + 10;
    }

    static double hartmann(double[] point) {
        double sum = 0;
        for (int i = 0; i < HARTMANN_DEPTHS.length; i++) {
            double distance = 0;
            for (int d = 0; d < point.length; d++)
                distance += HARTMANN_SLOPES[i][d] * square(point[d] - HARTMANN_CENTERS[i][d]);
            sum -= HARTMANN_DEPTHS[i] * Math.exp(-distance);
        }
        return sum;
    }

    static double rosenbrock(double[] point) {
        double sum = 0;
        for (int d = 0; d + 1 < point.length; d++) {
            double x = 15 * point[d] - 5;
            sum += 100 * square(15 * point[d + 1] - 5 - x * x) + square(1 - x);
        }
        return sum;
    }

    /** The optimum is moved away from the middle of the box, where some searches begin. */
    static double ackley(double[] point) {
        double squares = 0;
        double waves = 0;
        for (int d = 0; d < point.length; d++) {
            double x = 65.536 * (point[d] - 0.5) - 13 * Math.sin(1 + d);
            squares += x * x / point.length;
            waves += Math.cos(2 * Math.PI * x) / point.length;
        }
        return 20 + Math.E - 20 * Math.exp(-0.2 * Math.sqrt(squares)) - Math.exp(waves);
    }

    private static double square(double x) {
        return x * x;
    }
}
