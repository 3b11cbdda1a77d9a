package io.mobula.notification.send;

import io.mobula.notification.log.Notice;
import io.mobula.notification.log.Target;
import io.mobula.run.RunClient;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.ShortText;
import io.mobula.run.log.StepHistory;
import io.mobula.run.mlflow.Experiment;
import io.mobula.run.mlflow.Experiment.Status;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.run.view.RunView;
import io.mobula.run.view.StepView;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One attempt to log the runs of a message to MLflow, as they are now. It finds what earlier attempts have logged, and
 * sets the status of each run last, so that it can be repeated after a failure at any point.
 */
final class MlflowSender {
    private static final int MAX_STEPS = 1_000;
    private static final int MAX_NOTE_CHARS = 2_000;

    /** The time in which a step that was begun may be finished. The next attempt can begin 10 s after the timeout. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Target.Mlflow target;
    private final Duration timeout;
    private final RunClient client;
    private final long startNanos = System.nanoTime();

    MlflowSender(Target.Mlflow target, Duration timeout, RunClient client) {
        this.target = target;
        this.timeout = timeout;
        this.client = client;
    }

    Receipt send(Message message, ChannelSecrets secrets) throws IOException {
        var environment = new HashMap<>(System.getenv());
        environment.keySet().removeAll(MlflowClient.LOGIN); // the login of a node is not for the servers of its users
        target.secrets().forEach((variable, secret) -> environment.put(variable, secrets.read(secret)));
        long gone = message.dropped();
        try (var mlflow = new MlflowClient(
                URI.create(target.url()), environment, () -> timeLeft().plus(GRACE))) {
            var experiments = new HashMap<String, Experiment>();
            for (Notice notice : message.notices()) {
                String name = target.experiment().orElse(notice.run().workflow());
                if (!experiments.containsKey(name)) experiments.put(name, Experiment.named(mlflow, name));
                if (message.kind() == Message.Kind.SAMPLE) break;
                Optional<RunSummary> run =
                        client.store().find(notice.run().id()).map(RunStore.Stored::summary);
                if (run.isPresent()) log(experiments.get(name), run.get());
                else gone++;
            }
        }
        return new Receipt(
                Receipt.Kind.DELIVERED,
                gone == 0 ? "" : gone + " runs were deleted or dropped before they were logged");
    }

    private void log(Experiment experiment, RunSummary run) throws IOException {
        String key = Experiment.key(run.id(), run.identity().startedMillis());
        Status status = switch (run.state()) {
            case SUCCEEDED -> Status.FINISHED;
            case FAILED -> Status.FAILED;
            case CANCELLED -> Status.KILLED;
            case RUNNING, PAUSED, CANCELLING -> Status.RUNNING;
        };
        Optional<Experiment.Found> known = experiment.find(key);
        if (known.filter(found -> has(found, status, run.changedMillis())).isPresent()) return;
        checkTime();
        String parent = known.isPresent()
                ? known.get().id()
                : experiment.create(
                        run.id(), run.identity().startedMillis(), Map.of(Experiment.KEY, key, "mobula.run", run.id()));
        Map<String, Experiment.Found> logged = known.isPresent() ? experiment.children(parent) : Map.of();
        var facts = new StepView.OfRun(
                RunView.of(run, client),
                client.store().commands(run.id()).restarts().size());
        List<StepHistory> entries = client.store().stepsInOrder(run.id());
        var numbers = new RunMetrics(client.storage(), entries);
        List<StepHistory> steps =
                entries.stream().filter(step -> step.kind().runsOnHost()).toList();
        for (StepHistory step : steps.subList(0, Math.min(steps.size(), MAX_STEPS))) {
            StepView view = StepView.of(step, facts).orElseThrow();
            String stepKey = Experiment.key(key, step.path());
            Experiment.Found child = logged.get(stepKey);
            if (child != null && has(child, status(view), view.sinceMillis())) continue;
            checkTime();
            String id = child != null
                    ? child.id()
                    : experiment.create(
                            step.path(),
                            view.startedMillis(),
                            Map.of(Experiment.KEY, stepKey, Experiment.PARENT, parent));
            experiment.tag(
                    id,
                    Map.of(
                            "mobula.status",
                            view.state().name(),
                            "mobula.attempts",
                            Integer.toString(view.attempts()),
                            "mobula.note",
                            note(view.note())));
            experiment.log(id, Map.of(), numbers.ofStep(step));
            experiment.setStatus(id, status(view), view.sinceMillis());
        }
        String left =
                steps.size() > MAX_STEPS ? "Only " + MAX_STEPS + " of " + steps.size() + " steps are logged. " : "";
        experiment.tag(parent, Map.of("mobula.note", note(left + run.note())));
        experiment.log(parent, Map.of(), numbers.ofRun(client.store().ending(run.id()), run.changedMillis()));
        experiment.setStatus(parent, status, run.changedMillis());
    }

    private static boolean has(Experiment.Found found, Status status, long endMillis) {
        return found.status().equals(status.name()) && found.endMillis() == endMillis;
    }

    private static String note(String text) {
        return ShortText.of(text, MAX_NOTE_CHARS);
    }

    private static Status status(StepView step) {
        return switch (step.state()) {
            case SUCCEEDED, CACHED, SKIPPED -> Status.FINISHED;
            case FAILED -> Status.FAILED;
            case CANCELLED -> Status.KILLED;
            case QUEUED, RUNNING, WAITING, RETRYING -> Status.RUNNING;
        };
    }

    private Duration timeLeft() {
        return timeout.minusNanos(System.nanoTime() - startNanos);
    }

    private void checkTime() throws IOException {
        if (timeLeft().isNegative())
            throw new IOException(
                    "Not all steps were logged within " + timeout.toSeconds() + " s. The next attempt continues");
    }
}
