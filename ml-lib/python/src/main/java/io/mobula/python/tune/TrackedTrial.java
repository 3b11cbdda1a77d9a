package io.mobula.python.tune;

import io.mobula.run.mlflow.Experiment;
import io.mobula.run.mlflow.Experiment.Status;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.run.progress.PlainValues;
import io.mobula.tune.TrialStopped;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The MLflow run of a trial, during one of its tasks. Names get a prefix, because MLflow refuses a second value for a
 * parameter that the function logs too. After the start, a failure of MLflow is only a warning.
 */
final class TrackedTrial implements AutoCloseable {
    private static final Duration SEND_INTERVAL = Duration.ofSeconds(5);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(5);
    private static final Logger LOG = LoggerFactory.getLogger(TrackedTrial.class);

    private final String server;
    private final String trial;
    private final MlflowClient client;
    private final Experiment experiment;
    private final String run;
    private final List<Experiment.Point> unsent = new ArrayList<>();
    private final Map<String, Object> suggested = new HashMap<>();
    private long dueNanos = System.nanoTime() + SEND_INTERVAL.toNanos();
    private Status status = Status.FINISHED;
    private String note = "";

    TrackedTrial(TrialTracking tracking, String trial, Map<String, Object> config, Map<String, String> secrets)
            throws IOException {
        TrialTracking.Parent parent = tracking.parent()
                .orElseThrow(() -> new IllegalStateException(
                        "A trainable with mlflow(…) must be given to the tuner itself, not called by another"));
        this.server = tracking.server();
        this.trial = trial;
        this.client = tracking.connect(secrets);
        this.experiment = new Experiment(client, parent.experiment());
        try {
            this.run = open(parent.run(), config);
        } catch (IOException | RuntimeException failure) {
            client.close();
            throw failure;
        }
    }

    /** A trial continues its run after a pause or a failure. If it has got another configuration, it gets another run. */
    private String open(String parent, Map<String, Object> config) throws IOException {
        var parameters = new HashMap<String, Object>();
        config.forEach((name, value) ->
                PlainValues.parameters(Map.of("config." + name, value)).forEach(parameters::put));
        String key = Experiment.key(parent, trial, config);
        Optional<Experiment.Found> earlier = experiment.find(key);
        String id = earlier.isPresent()
                ? earlier.get().id()
                : experiment.create(
                        trial, System.currentTimeMillis(), Map.of(Experiment.KEY, key, Experiment.PARENT, parent));
        if (earlier.isPresent()) experiment.setStatus(id, Status.RUNNING, 0);
        experiment.log(id, parameters, List.of());
        return id;
    }

    /** The variables that lead MLflow's own client to this run. */
    Map<String, String> variables() {
        return Map.of("MLFLOW_TRACKING_URI", server, "MLFLOW_EXPERIMENT_ID", experiment.id(), "MLFLOW_RUN_ID", run);
    }

    /** Notes a parameter, which is sent with the end of the task. */
    void suggested(String name, Object value) {
        suggested.putAll(PlainValues.parameters(Map.of("config." + name, value)));
    }

    void reported(Map<String, Object> metrics, int iteration) {
        long nowMillis = System.currentTimeMillis();
        metrics.forEach((name, value) -> {
            if (value instanceof Number number)
                unsent.add(new Experiment.Point("reported." + name, number.doubleValue(), iteration, nowMillis));
        });
        if (System.nanoTime() - dueNanos < 0) return;
        try {
            experiment.log(run, Map.of(), unsent);
            unsent.clear();
            dueNanos = System.nanoTime() + SEND_INTERVAL.toNanos();
        } catch (IOException failure) {
            LOG.warn("The reports of {} wait for MLflow: {}", trial, failure.getMessage());
            dueNanos = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
        }
    }

    void endedBy(Throwable end) {
        boolean isCancelled =
                end instanceof InterruptedException || Thread.currentThread().isInterrupted();
        status = isCancelled ? Status.KILLED : end instanceof TrialStopped ? Status.FINISHED : Status.FAILED;
        note = PlainValues.message(end instanceof TrialStopped ? String.valueOf(end.getMessage()) : end.toString());
    }

    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try (client) {
            experiment.log(run, suggested, unsent);
            experiment.tag(run, Map.of("mobula.note", note));
            experiment.setStatus(run, status, System.currentTimeMillis());
        } catch (IOException failure) {
            LOG.warn("MLflow lacks the end of {}: {}", trial, failure.getMessage());
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
