package io.mobula.python.train;

import io.mobula.api.spi.system.Sigterm;
import io.mobula.python.PythonValue;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.exec.NamedParts;
import io.mobula.train.TrainLoop;
import io.mobula.train.Worker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A training loop that runs in a new Python process for each rank and attempt. The end of an attempt interrupts the
 * loop's thread, which kills that process, wherever it waits.
 *
 * @param role the function of {@code mobula._worker.rank} that runs the target
 * @param arguments the keyword arguments of a function, or the words of a script
 */
public record PythonLoop(ProjectSource source, String role, String target, Object arguments)
        implements TrainLoop<@Nullable Object>, NamedParts {
    private static final String SCRIPT = "run_script";

    /** The result of a rank, with the run's newest checkpoint if it is rank 0. */
    public record Outcome(@Nullable Object value, Optional<PythonValue> checkpoint) {}

    public static PythonLoop function(ProjectSource source, String target, Map<String, ?> arguments) {
        return new PythonLoop(source, "run_function", target, new LinkedHashMap<>(arguments));
    }

    public static PythonLoop script(ProjectSource source, String path, List<String> arguments) {
        return new PythonLoop(source, SCRIPT, path, List.copyOf(arguments));
    }

    @Override
    public @Nullable Object run(Worker worker) throws Exception {
        return run(worker, new RankAsks(worker));
    }

    @Override
    public Map<String, @Nullable Object> parts() {
        var parts = new TreeMap<String, @Nullable Object>();
        parts.put("the interpreter", source);
        parts.put("the name of the function or script", target);
        if (arguments instanceof Map<?, ?> named)
            named.forEach((name, value) -> parts.put("the argument " + name, value));
        else parts.put("an argument of the script", arguments);
        return parts;
    }

    /** The same loop for a run without a folder of checkpoints, whose caller needs the newest one. */
    public TrainLoop<Outcome> withCheckpoint() {
        return new WithCheckpoint(this);
    }

    private record WithCheckpoint(PythonLoop loop) implements TrainLoop<Outcome>, NamedParts {
        @Override
        public Map<String, @Nullable Object> parts() {
            return loop.parts();
        }

        @Override
        public Outcome run(Worker worker) throws Exception {
            var asks = new RankAsks(worker);
            Object value = loop.run(worker, asks);
            return worker.rank() == 0
                    ? new Outcome(value, asks.newestCheckpoint())
                    : new Outcome(null, Optional.empty());
        }
    }

    private @Nullable Object run(Worker worker, RankAsks asks) throws Exception {
        try (PythonWorker python = PythonWorker.start(source, TorchrunVariables.of(worker))) {
            try {
                Object value = python.call(
                        asks, Object.class, "mobula._worker.rank:" + role, target, arguments, worker.iteration());
                if (role.equals(SCRIPT)) Sigterm.distrustSuccess();
                return value;
            } catch (Exception failure) {
                python.kill(); // its exit handlers may wait for the other ranks
                throw failure;
            }
        }
    }
}
