package io.mobula.xgboost;

import static io.mobula.xgboost.Samples.VALIDATION;
import static io.mobula.xgboost.Samples.classifier;
import static io.mobula.xgboost.Samples.trainOnShards;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.train.Progress;
import io.mobula.train.Result;
import io.mobula.train.Trainer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three ranks on three nodes, which have neither XGBoost nor this module until the program sends them. */
@EnabledIfSystemProperty(named = "tests.models", matches = "true")
@TestMethodOrder(OrderAnnotation.class)
class BoostingProcessIT {
    private static final Boosting BOOSTING =
            classifier(Map.of("subsample", 0.8)).rounds(40);
    private static final Trainer TRAINER =
            Trainer.workers(3).resources(Resources.cpus(0.25)).display(Trainer.Display.NONE);

    @TempDir
    private static Path folder;

    private static Process cluster;
    private static ConnectOptions options;

    @BeforeAll
    @Timeout(120)
    static void startCluster() throws IOException {
        List<String> command =
                command("cluster", "up", "--foreground", "--until-stdin-ends", "--nodes", "3", "--cpus", "1");
        command.addAll(List.of("--set", "api.port=0"));
        command.addAll(List.of("--set", "node.flags=[\"-XX:TieredStopAtLevel=1\"]"));
        cluster = new ProcessBuilder(command).redirectErrorStream(true).start();
        String address = cluster.inputReader()
                .lines()
                .filter(line -> line.contains("MOBULA_ADDRESS="))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The cluster did not start"))
                .replaceFirst(".*=", "");
        options = ConnectOptions.to(address).withDirectory(folder.resolve("cluster"));
    }

    private static List<String> command(String... arguments) {
        JvmCommand java = JvmCommand.small(System.getProperty("tests.product"));
        List<String> command = new ArrayList<>(java.running("io.mobula.cli.Main", List.of(arguments)));
        command.addAll(List.of("--dir", folder.resolve("cluster").toString()));
        return command;
    }

    @AfterAll
    static void stopCluster() throws Exception {
        cluster.getOutputStream().close();
        assertTrue(cluster.waitFor(60, TimeUnit.SECONDS), "the cluster has stopped");
    }

    /** Rank 0 also has the tracker. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aKilledRankCostsOnlyTheRoundsSinceTheCheckpoint(int victim) {
        String pidFile = folder.resolve("pid").toString();
        List<Progress> events = new ArrayList<>();
        Trainer trainer = TRAINER.strategy(Strategy.STRICT_SPREAD)
                .retry(Retry.times(1)
                        .on(IOException.class)) // so the errors of the other ranks must not count as theirs
                .onProgress(event -> {
                    boolean first = events.stream().noneMatch(Progress.AttemptFailed.class::isInstance);
                    if (first && event instanceof Progress.Reported(var report) && report.step() == 14)
                        Samples.kill(Path.of(pidFile));
                    events.add(event);
                });
        Result<Model> result;
        try (Mobula mobula = Mobula.connect(options)) {
            result = trainer.fit(mobula, "killed", worker -> {
                if (worker.rank() == victim)
                    Files.writeString(
                            Path.of(pidFile),
                            Long.toString(ProcessHandle.current().pid()));
                return trainOnShards(BOOSTING, worker);
            });
        }

        assertEquals(
                List.of(0L, 10L),
                only(Progress.Started.class, events).stream()
                        .map(Progress.Started::fromStep)
                        .toList());
        String cause = only(Progress.AttemptFailed.class, events).getFirst().cause();
        assertTrue(cause.startsWith("rank " + victim), cause);
        try (Mobula embedded = Mobula.connect(ConnectOptions.embedded())) {
            Result<Model> undisturbed = TRAINER.fit(embedded, "whole", worker -> trainOnShards(BOOSTING, worker));
            assertEquals(undisturbed.reports(), result.reports());
            assertArrayEquals(
                    undisturbed.value().predict(VALIDATION), result.value().predict(VALIDATION));
        }
    }

    @Test
    @Timeout(240)
    @Order(Integer.MAX_VALUE) // it leaves the cluster with two nodes
    void anElasticGroupGrowsAndLeavesADrainedNodeWithoutRepeatingARound() {
        String grownFile = folder.resolve("grown").toString();
        List<Progress> events = new ArrayList<>();
        Result<Model> result;
        try (Mobula mobula = Mobula.connect(options)) {
            PlacementGroup other = mobula.group().bundle(Resources.cpus(1)).reserve(Duration.ofMinutes(1));
            result = Trainer.workers(1, 3)
                    .display(Trainer.Display.NONE)
                    .onProgress(event -> {
                        events.add(event);
                        if (event.equals(new Progress.Committed(10))) other.close();
                        if (event instanceof Progress.Started started
                                && started.nodes().size() == 3) drain("node-3");
                    })
                    .fit(mobula, "elastic", worker -> {
                        if (worker.size() == 3) Files.writeString(Path.of(grownFile), "");
                        boolean last = worker.size() == 2 && Files.exists(Path.of(grownFile));
                        int rounds = last ? worker.iteration() + 15 : Integer.MAX_VALUE;
                        return trainOnShards(classifier(Map.of("eta", 0.01)).rounds(rounds), worker);
                    });
        }

        assertEquals(
                List.of(2, 3, 2),
                only(Progress.Started.class, events).stream()
                        .map(started -> started.nodes().size())
                        .toList());
        assertEquals(0, result.restarts());
        List<Round> rounds = only(Progress.Reported.class, events).stream()
                .map(reported -> reported.report().first(Round.class))
                .toList();
        for (int i = 1; i < rounds.size(); i++) {
            assertEquals(i + 1, rounds.get(i).round());
            assertTrue(
                    rounds.get(i).training() < rounds.get(i - 1).training(),
                    "round " + (i + 1) + " improves the model");
        }
        assertEquals(rounds.getLast().validation(), Samples.loss(result.value().predict(VALIDATION)), 1e-5);
    }

    /** Does not wait, because the drain ends only when the run has left the node. */
    private static void drain(String node) {
        try {
            new ProcessBuilder(command("drain", node))
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("drain.log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> List<T> only(Class<T> type, List<Progress> events) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
