package io.mobula.python.tune;

import io.mobula.api.ActorHandle;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.MobulaException;
import io.mobula.python.PythonActor;
import io.mobula.python.PythonException;
import io.mobula.python.PythonFunction;
import io.mobula.python.PythonProject;
import io.mobula.tune.Domain;
import io.mobula.tune.Observation;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.rank.Scorer;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Sampler;
import io.mobula.tune.setup.SweepSetup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a study of Optuna in a Python actor, {@code mobula._worker.sampler}. If that actor dies, a new one is told all trials. */
final class OptunaSampler implements Sampler {

    private static final int MAX_STARTS_IN_A_ROW = 3;

    private final PythonFunction factory;
    private final SweepSetup<?, ?> sweep;
    private final Map<Integer, TrialFacts> trials = new TreeMap<>();

    /** The trials that have changed since the study last heard of them. */
    private final Map<Integer, TrialFacts> changed = new TreeMap<>();

    private @Nullable ActorHandle<PythonActor> study;

    OptunaSampler(PythonFunction factory, SweepSetup<?, ?> sweep) {
        this.factory = factory;
        this.sweep = sweep;
    }

    @Override
    public void tell(TrialFacts trial) {
        trials.put(trial.state().number(), trial);
        changed.put(trial.state().number(), trial);
    }

    @Override
    public Object choose(int trial, String name, Domain<?> domain) {
        var answer = (Map<?, ?>) call("choose", trial, name, PlainParameters.of(domain));
        if (answer.get("refusal") instanceof String refusal)
            throw new IllegalArgumentException("Optuna cannot choose " + name + ": " + refusal);
        return answer.get("index") instanceof Number index
                ? domain.grid().get(index.intValue())
                : Objects.requireNonNull(answer.get("number"));
    }

    @Override
    public OptionalInt points() {
        return switch (call("points")) {
            case Number count
            when count.longValue() >= Options.MAX_TRIALS
                    && sweep.options().trials.isEmpty() ->
                throw new IllegalArgumentException(
                        "The sampler's grid has " + count + " points, which is too many. Set trials");
            case Number count -> OptionalInt.of(Math.clamp(count.longValue(), 1, Options.MAX_TRIALS));
            case Object ends -> ends.equals(true) ? OptionalInt.of(Options.MAX_TRIALS) : OptionalInt.empty();
        };
    }

    @Override
    public boolean isExhausted() {
        return (Boolean) call("is_exhausted");
    }

    /** Calls a method of the study, with the changed trials as its first argument. */
    private Object call(String method, Object... more) {
        for (int starts = 1; ; starts++) {
            if (study == null) {
                study = start();
                changed.putAll(trials);
            }
            Object news = changed.values().stream().map(OptunaSampler::plain).toList();
            Object[] arguments = Stream.concat(Stream.of(news), Stream.of(more)).toArray();
            try {
                Object result = study.call(actor -> actor.call(Object.class, method, arguments))
                        .get();
                changed.clear();
                return result;
            } catch (ActorException dead) {
                close();
                Optional<PythonException> thrown = dead.cause(PythonException.class);
                if (thrown.isPresent()) throw thrown.get();
                if (starts == MAX_STARTS_IN_A_ROW)
                    throw sweep.lost("its sampler has died " + starts + " times: " + dead.detail(), dead);
            }
        }
    }

    private ActorHandle<PythonActor> start() {
        List<Boolean> maximizes = sweep.options().ranking().objectives().stream()
                .map(Scorer::maximizes)
                .toList();
        return sweep.mobula()
                .actor()
                .resources(SweepSetup.labelsOf(sweep.options().resources))
                .start(new PythonProject(factory.source())
                        .actor("mobula._worker.sampler:Study", factory.target(), factory.keywords(), maximizes));
    }

    private static Map<String, Object> plain(TrialFacts trial) {
        Observation<?> state = trial.state();
        var domains = new LinkedHashMap<String, Object>();
        trial.parameters().forEach(parameter -> domains.put(parameter.name(), PlainParameters.of(parameter.domain())));
        return Map.of(
                "number",
                state.number(),
                "state",
                stateInOptuna(state),
                "domains",
                domains,
                "config",
                PlainParameters.config((Map<?, ?>) state.config()),
                "fixed",
                PlainParameters.config(trial.fixed()),
                "scores",
                state.scores(),
                "curve",
                state.status() == TrialStatus.STOPPED ? state.curve() : List.of());
    }

    private static String stateInOptuna(Observation<?> trial) {
        if (!trial.status().hasEnded()) return "RUNNING";
        if (trial.status() == TrialStatus.STOPPED) return "PRUNED";
        return trial.scores().isEmpty() ? "FAIL" : "COMPLETE";
    }

    @Override
    public void close() {
        try {
            if (study != null) study.kill();
        } catch (MobulaException closed) {
            // The actor has ended with its session.
        }
        study = null;
    }
}
