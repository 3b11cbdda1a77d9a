package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.tune.Display;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import java.util.UUID;

/** Measures what {@link Tuner#resume} adds to the time of a sweep whose trials only report. */
final class DurableSweeps {
    private static final int REPORTS = 10;

    record Point(@Uniform(min = 0, max = 1) double x) {}

    record Metrics(int step, double x) {}

    private DurableSweeps() {}

    /** Runs pairs of sweeps, so that both kinds meet the same state of the machine. */
    static void measure(Mobula mobula, String place, Timing timing, double warmUpSeconds) {
        int trials = DurableSteps.Sizes.of(timing).trials();
        double warmedSeconds = 0;
        while (warmedSeconds < warmUpSeconds) {
            warmedSeconds += seconds(mobula, tuner(trials), trials);
            warmedSeconds += seconds(mobula, tuner(trials).resume(), trials);
        }
        double[] unsaved = new double[timing.repeats()];
        double[] saved = new double[timing.repeats()];
        for (int i = 0; i < saved.length; i++) {
            unsaved[i] = seconds(mobula, tuner(trials), trials);
            saved[i] = seconds(mobula, tuner(trials).resume(), trials);
        }
        for (double seconds : unsaved) Results.report(DurableRuns.UNSAVED_SWEEP + place, seconds);
        for (double seconds : saved) Results.report(DurableRuns.SAVED_SWEEP + place, seconds);
        for (int i = 0; i < saved.length; i++) Results.report(DurableRuns.SWEEP_COST + place, saved[i] - unsaved[i]);
    }

    private static Tuner<Point, Metrics> tuner(int trials) {
        return Tuner.over(SearchSpace.of(Point.class))
                .maximize(Metrics::x)
                .trials(trials)
                .display(Display.NONE);
    }

    private static double seconds(Mobula mobula, Tuner<Point, Metrics> tuner, int trials) {
        String name = UUID.randomUUID().toString(); // under a used name, a saved sweep would have nothing left to do
        long start = System.nanoTime();
        var results = tuner.fit(mobula, name, (point, trial) -> {
            for (int step = trial.iteration(); step < REPORTS; step++) trial.report(new Metrics(step, point.x()));
        });
        double seconds = Timing.secondsSince(start);
        int reported = results.all().stream()
                .mapToInt(result -> result.reports().size())
                .sum();
        if (reported != trials * REPORTS)
            throw new IllegalStateException(reported + " of " + trials * REPORTS + " reports arrived");
        return seconds;
    }
}
