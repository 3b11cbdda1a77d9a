package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.python.Python;
import io.mobula.python.PythonActor;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonTrainable;
import io.mobula.python.PythonValue;
import io.mobula.tune.Display;
import io.mobula.tune.Domain;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/**
 * Mobula's side of {@link PythonRuns}; {@code ray_python.py} is Ray's. Arguments: the folder of the code, the interpreter,
 * a {@link Selection} and a {@link Timing}.
 */
record PythonWork(Mobula mobula, PythonProject code, Selection selection, Timing timing) {
    private static final int BATCH = 1_000;

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            new PythonWork(
                            mobula,
                            Python.project(Path.of(arguments[0]), arguments[1]),
                            Selection.parse(arguments[2]),
                            Timing.parse(arguments))
                    .measure();
        }
    }

    private void measure() {
        Task<Void> empty = code.function("arrays:empty").task(Void.class);
        repeat(PythonRuns.SYNC, () -> mobula.submit(empty).get(), one -> 1 / one);
        Runnable batch = () -> Stream.generate(() -> mobula.submit(empty))
                .limit(BATCH)
                .toList()
                .forEach(ObjectRef::get);
        repeat(PythonRuns.ASYNC, batch, one -> BATCH / one);

        Task<PythonValue> make = code.function("arrays:make").task(PythonValue.class);
        Task<Double> total = code.function("arrays:total").task(Double.class, mobula.submit(make));
        repeat(PythonRuns.IN, () -> mobula.submit(total).get(), one -> one * 1_000);
        repeat(PythonRuns.OUT, () -> awaitAndDrop(mobula.submit(make)), one -> one * 1_000);

        repeat(PythonRuns.START, this::startActor, one -> one * 1_000);
        PythonTrainable train = code.trainable("digits:train");
        for (int round = 0; round < timing.starts(); round++)
            sweep(PythonRuns.LONG_SWEEP, timing.size(100, 10), train.reuseProcesses());
        for (int round = 0; round < timing.starts(); round++) sweep(PythonRuns.SHORT_SWEEP, timing.size(20, 10), train);
    }

    private void awaitAndDrop(ObjectRef<PythonValue> array) {
        var _ = mobula.await(List.of(array), 1, Duration.ofMinutes(1));
        array.release();
    }

    private void startActor() {
        ActorHandle<PythonActor> model = mobula.actor().cpus(0).start(code.actor("digits:Model"));
        model.call(actor -> actor.call(Boolean.class, "ready")).get();
        model.kill();
    }

    private void sweep(String name, int trials, PythonTrainable train) {
        if (!selection.has(name)) return;
        long start = System.nanoTime();
        var results = Tuner.over(SearchSpace.named(Map.of("alpha", Domain.logUniform(1e-5, 1e-1))))
                .maximize("accuracy")
                .trials(trials)
                .display(Display.NONE)
                .fit(mobula, "digits", train);
        double seconds = Timing.secondsSince(start);
        if (results.all().stream().filter(trial -> trial.reports().size() == 1).count() != trials)
            throw new IllegalStateException("Not every trial has reported");
        Results.report(name, seconds);
    }

    /** @param convert gives the figure for the seconds of one step */
    private void repeat(String name, Runnable step, DoubleUnaryOperator convert) {
        if (!selection.has(name)) return;
        for (int i = 0; i < 2; i++) step.run(); // these import the libraries
        var _ = meanSeconds(step, timing.warmUpSeconds());
        for (int i = 0; i < timing.repeats(); i++)
            Results.report(name, convert.applyAsDouble(meanSeconds(step, timing.seconds())));
    }

    private static double meanSeconds(Runnable step, double leastSeconds) {
        long start = System.nanoTime();
        int count =
                Timing.valuesDuring(leastSeconds, () -> Timing.secondsOf(step)).size();
        return Timing.secondsSince(start) / count;
    }
}
