package io.mobula.examples.digits;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.mobula.api.Cluster;
import io.mobula.examples.digits.ServeClient.Served;
import io.mobula.examples.digits.TrainStep.Trained;
import io.mobula.examples.digits.TuneStep.Tuned;
import io.mobula.workflow.Run;
import io.mobula.workflow.StepStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The results of all stages, as text or JSON.
 *
 * @param check the accuracy on the held-out images
 * @param attempts how often each step of the run was started
 */
record Summary(
        long seed,
        String on,
        Stage<Tuned> tune,
        Stage<Trained> train,
        double check,
        Stage<Served> serve,
        Cluster.Traffic traffic,
        Map<String, Integer> attempts,
        double seconds) {
    private static final double MEGABYTE = 1e6;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    /**
     * The result and the failures of one stage.
     *
     * @param resumed the work that went on after a failure
     */
    record Stage<T>(@JsonUnwrapped T result, Optional<KilledNode> killed, List<String> resumed, double seconds) {}

    static Summary of(
            long seed,
            String on,
            Run<Pipeline.Outcome> run,
            Served served,
            RunView view,
            Faults faults,
            boolean deployedAgain) {
        Pipeline.Outcome outcome = run.result();
        Map<String, Integer> attempts = new LinkedHashMap<>();
        Map<String, StepStatus> steps = new HashMap<>();
        for (StepStatus step : run.steps()) {
            attempts.put(step.path(), step.attempts());
            steps.put(step.path(), step);
        }
        if (deployedAgain) attempts.merge(Pipeline.SERVE, 1, Integer::sum); // a retry of the run counts anew
        Instant now = Instant.now();
        return new Summary(
                seed,
                on,
                new Stage<>(
                        outcome.tuned(),
                        faults.killed(Pipeline.TUNE),
                        view.resumedTrials(),
                        seconds(steps.get(Pipeline.TUNE))),
                new Stage<>(
                        outcome.trained(),
                        faults.killed(Pipeline.TRAIN),
                        view.resumedTraining(),
                        seconds(steps.get(Pipeline.TRAIN))),
                outcome.accuracy(),
                new Stage<>(
                        served,
                        faults.killed(Pipeline.SERVE),
                        List.of(),
                        seconds(steps.get(Pipeline.CHECK).since(), now)),
                outcome.tuned().traffic(),
                attempts,
                seconds(run.status().started(), now));
    }

    private static double seconds(StepStatus ended) {
        return seconds(ended.started(), ended.since());
    }

    private static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toMillis() / 1e3;
    }

    /** Whether every request was answered. */
    boolean isGood() {
        return serve.result().load().failed() == 0;
    }

    String json() {
        return JSON.writeValueAsString(this) + "\n";
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        Config best = tune.result().config();
        LoadGenerator.Figures load = serve.result().load();
        line(
                lines,
                "trials",
                Text.format(
                        "%d run, %d of them stopped early",
                        tune.result().trials().size(), tune.result().stopped()));
        line(
                lines,
                "best",
                Text.format(
                        "%s: rate %.4f, width %d, batch %d, momentum %.3f",
                        tune.result().best(), best.rate(), best.width(), best.batch(), best.momentum()));
        line(lines, "accuracy", Text.format("%.4f on held-out images, %.4f through HTTP", check, load.accuracy()));
        line(
                lines,
                "requests",
                Text.format(
                        "%,d, %d failed; %,.0f/s, p50 %.1f ms, p99 %.1f ms",
                        load.requests(), load.failed(), load.perSecond(), load.p50Millis(), load.p99Millis()));
        String tasks = tune.result().nodes().entrySet().stream()
                .map(node -> node.getKey() + " " + node.getValue())
                .collect(Collectors.joining(", "));
        line(
                lines,
                "tasks",
                Text.format(
                        "of trials: %s; %.1f MB of objects sent, %.1f MB received",
                        tasks, traffic.sentBytes() / MEGABYTE, traffic.receivedBytes() / MEGABYTE));
        line(
                lines,
                "attempts",
                attempts.entrySet().stream()
                        .map(step -> step.getKey() + " " + step.getValue())
                        .collect(Collectors.joining(", ")));
        killed(lines, "tune", tune.killed(), "trials that were started again: " + list(tune.resumed()));
        killed(lines, "train", train.killed(), "went on " + list(train.resumed()));
        killed(
                lines,
                "serve",
                serve.killed(),
                Text.format(
                        "%d requests sent again; new: %s",
                        load.retried(), list(serve.result().replaced())));
        line(
                lines,
                "seconds",
                Text.format(
                        "tune %.1f, train %.1f, serve %.1f, in all %.1f",
                        tune.seconds(), train.seconds(), serve.seconds(), seconds));
        return lines;
    }

    private static void killed(List<String> lines, String stage, Optional<KilledNode> kill, String recovery) {
        kill.ifPresent(k -> line(lines, "killed", Text.format("%s: %s; %s", stage, k, recovery)));
    }

    private static String list(List<String> items) {
        return items.isEmpty() ? "none" : String.join(", ", items);
    }

    private static void line(List<String> lines, String name, String value) {
        lines.add(Text.format("%-9s %s", name, value));
    }
}
