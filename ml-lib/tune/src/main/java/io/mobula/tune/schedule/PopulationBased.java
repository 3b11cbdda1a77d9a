package io.mobula.tune.schedule;

import io.mobula.tune.Dimension;
import io.mobula.tune.Scheduler;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Standing;
import io.mobula.tune.Standings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Population-based training, see {@link Scheduler#populationBased}. */
public record PopulationBased(int maxIterations, int interval, List<String> parameters) implements Scheduler {
    /** The worst of this many trials is replaced. */
    private static final int REPLACED_ONE_IN = 4;

    private static final double REDRAW_CHANCE = 0.25;
    /** The change of a parameter, as a share of its range. */
    private static final double STEP = 0.1;

    private static final int MOST_ATTEMPTS = 100;

    public PopulationBased {
        parameters = List.copyOf(parameters);
        if (interval < 1 || interval >= maxIterations)
            throw new IllegalArgumentException("interval is " + interval
                    + ": it must be 1 or more, and less than maxIterations, " + maxIterations);
        if (parameters.isEmpty())
            throw new IllegalArgumentException(
                    "populationBased has no parameter to change. Name those that may change during training, such as \"rate\"");
    }

    @Override
    public void check(SearchSpace<?> space) {
        List<String> known = space.dimensions().stream().map(Dimension::name).toList();
        for (String name : parameters)
            if (!known.contains(name))
                throw new IllegalArgumentException("populationBased cannot change " + name + ": the parameters of "
                        + (space.type() == Map.class
                                ? "the space"
                                : space.type().getSimpleName()) + " are " + known);
    }

    @Override
    public Decision afterReport(Standing trial, Standings sweep) {
        if (trial.iterations() >= maxIterations) return Decision.COMPLETE;
        if (trial.iterations() != (trial.promotions() + 1L) * interval) return Decision.CONTINUE;
        if (trial.hasCheckpoint()) return Decision.WAIT;
        throw new IllegalStateException("populationBased needs a checkpoint every " + interval
                + " iterations, but trial " + trial.number() + " has none of iteration " + trial.iterations()
                + ". Call report(metrics, checkpoint)");
    }

    @Override
    public List<Order> review(Standings sweep) {
        if (sweep.active() > 0) return List.of();
        List<Standing> ranked = Rungs.rankLowest(sweep.trials());
        int replaced = Math.min(ranked.size() / 2, Math.ceilDiv(ranked.size(), REPLACED_ONE_IN));
        List<Order> orders = new ArrayList<>();
        for (Standing trial : ranked.subList(0, ranked.size() - replaced))
            orders.add(new Order.Promote(trial.number()));
        for (Standing trial : ranked.subList(ranked.size() - replaced, ranked.size())) {
            RandomGenerator random = sweep.random(trial);
            Standing donor = ranked.get(random.nextInt(replaced));
            List<Double> point =
                    Arrays.stream(allowedChange(donor, sweep, random)).boxed().toList();
            orders.add(new Order.Copy(trial.number(), donor.number(), point));
        }
        return orders;
    }

    private double[] allowedChange(Standing donor, Standings sweep, RandomGenerator random) {
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            double[] point = donor.point();
            for (int d = 0; d < point.length; d++) {
                Dimension dimension = sweep.dimensions().get(d);
                // Another record of a sealed type needs values for its own components.
                if (Double.isNaN(point[d])) point[d] = random.nextDouble();
                else if (parameters.contains(dimension.name())) point[d] = changed(dimension, point[d], random);
            }
            if (sweep.allows(point)) return point;
        }
        return donor.point();
    }

    private static double changed(Dimension dimension, double coordinate, RandomGenerator random) {
        if (random.nextDouble() < REDRAW_CHANCE) return random.nextDouble();
        if (!dimension.ordered()) return coordinate;
        double step = Math.max(STEP, 1.0 / dimension.values().orElse(Long.MAX_VALUE));
        return Math.clamp(coordinate + (random.nextBoolean() ? step : -step), 0, 1);
    }
}
