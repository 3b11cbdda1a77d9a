package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.serve.Adder.Point;
import io.mobula.serve.ServeException.Code;
import io.mobula.serve.cli.RolloutText;
import io.mobula.serve.http.HttpLimits;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.monitor.ServeMonitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Autoscaling, canaries and rollbacks over HTTP, on an embedded node. */
@Timeout(120)
class RolloutTest extends ServeFixture {
    private static final String POINT = "{\"x\":1,\"y\":2}";

    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
    }

    private Deployment<Adder> adding(Route<Adder, Point, Adder.Sum> route) {
        return serve.deployment("adder", Adder.class).post("/add", Point.class, route);
    }

    private static String sumOf(int version) {
        return "200 {\"sum\":3.0,\"version\":" + version + "}";
    }

    private Set<String> answers() throws Exception {
        var answers = new HashSet<String>();
        for (int i = 0; i < 40; i++) answers.add(answer("/add", POINT));
        return answers;
    }

    private RolloutDetails rollout() {
        return new ServeMonitor(mobula.withNamespace(Serve.NAMESPACE))
                .details("adder")
                .orElseThrow()
                .rollout();
    }

    @Test
    void requestsWaitForADeploymentThatWasScaledToZeroAndMakeItGrow() throws Exception {
        Autoscaling quickly = Autoscaling.between(0, 3)
                .targetOngoing(1)
                .window(Duration.ofSeconds(1))
                .downAfter(Duration.ofMillis(200));
        adding(Adder::gated).maxOngoing(1).autoscale(quickly).deploy(() -> new Adder(1));
        until(() -> replicas().isEmpty());
        assertEquals(
                "Scaled from 1 to 0 replicas: no requests",
                rollout().decisions().getFirst().text());
        assertEquals(200, send(at("/-/healthz").build()).statusCode());

        var waiting = Stream.generate(() -> sendAsync("/add", POINT)).limit(4).toList();
        until(() -> Adder.ENTERED.get() >= 3);
        Adder.GATE.release(1_000);
        for (var answer : waiting) assertEquals(200, answer.get().statusCode());
        List<String> lines = RolloutText.lines(rollout());
        assertEquals("Scales from 0 to 3 replicas, for 1 ongoing requests each", lines.getFirst());
    }

    @Test
    void versionsWhoseRoutesTakeOtherPartsOfARequestAnswerSideBySide() throws Exception {
        Deployment<Adder> whole = serve.deployment("adder", Adder.class)
                .post("/add", WebRequest.class, (adder, request) -> adder.add(request.json(Point.class)));
        adding(Adder::add).deploy(() -> new Adder(1));
        whole.canary(50).deploy(() -> new Adder(2));
        assertEquals(Set.of(sumOf(1), sumOf(2)), answers());
        serve.promote("adder");
        adding(Adder::add).canary(50).deploy(() -> new Adder(3));
        assertEquals(Set.of(sumOf(2), sumOf(3)), answers());
    }

    @Test
    void versionNumbersOnlyGrowUntilTheDeploymentIsRemoved() {
        adding(Adder::add).deploy(() -> new Adder(1));
        adding(Adder::add).canary(10).deploy(() -> new Adder(2));
        serve.rollback("adder");
        assertEquals(3, adding(Adder::add).deploy(() -> new Adder(3)).status().version());
        serve.rollback("adder");
        assertEquals(4, adding(Adder::add).deploy(() -> new Adder(4)).status().version());
        serve.remove("adder");
        assertEquals(1, adding(Adder::add).deploy(() -> new Adder(1)).status().version());
    }

    @Test
    void onlyAChangedDeployUsesUpTheWayBack(@TempDir Path folder) throws Exception {
        Path model = Files.writeString(folder.resolve("model"), "one");
        mobula.secrets().set("key", "first value");
        Deployment<Adder> same = adding(Adder::add).file(model).environmentSecret("KEY", "key");
        deploy(same, 1);
        assertEquals(1, deploy(same, 2), "another captured value");
        assertEquals(1, deploy(same, 2), "unchanged");
        Files.writeString(model, "other");
        assertEquals(3, deploy(same, 2), "another file");
        mobula.secrets().set("key", "second value");
        assertEquals(4, deploy(same, 2), "another secret");
        assertEquals(5, deploy(same.maxQueued(99), 2), "another option");
        assertEquals(6, deploy(adding(Adder::add), 2), "no file");
        assertEquals(7, deploy(adding(Adder::gated), 2), "another route");
        assertEquals(7, deploy(adding(Adder::gated), 2), "unchanged");
        serve.rollback("adder");
        assertEquals(7, serve.status().deployments().getFirst().version());
    }

    /** Returns the version to which a rollback would return, or 0. */
    private long deploy(Deployment<Adder> deployment, int version) {
        deployment.deploy(() -> new Adder(version));
        return rollout().rollbackVersion().orElse(0L);
    }

    @Test
    void valuesThatCannotBeComparedCountAsAChange() {
        List<Object> models = List.of(
                List.of(mobula.put(1)),
                List.of(mobula.put(2)),
                IntStream.rangeClosed(0, 100_000).boxed().toList(),
                IntStream.rangeClosed(0, 100_000)
                        .map(i -> Math.min(i, 99_999))
                        .boxed()
                        .toList());
        for (int i = 0; i < models.size(); i++) {
            Object model = models.get(i);
            adding(Adder::add).deploy(() -> new Adder(model.hashCode()));
            assertEquals(i, rollout().rollbackVersion().orElse(0L));
        }
    }

    @Test
    void aCanarySharesTheRequestsUntilItIsPromotedAndCanThenBeRolledBack() throws Exception {
        adding(Adder::add).canary(50).deploy(() -> new Adder(1));
        assertEquals(
                Code.VERSION_MISSING,
                assertThrows(ServeException.class, () -> serve.promote("adder")).code());
        adding(Adder::add).canary(50).deploy(() -> new Adder(2));
        assertEquals(Set.of(sumOf(1), sumOf(2)), answers());
        serve.promote("adder");
        assertEquals(Set.of(sumOf(2)), answers());
        serve.rollback("adder");
        assertEquals(Set.of(sumOf(1)), answers());
        assertEquals(
                Code.VERSION_MISSING,
                assertThrows(ServeException.class, () -> serve.rollback("adder"))
                        .code());
    }

    @Test
    void aShadowThatHangsGetsCopiesAndDelaysNobody() throws Exception {
        adding(Adder::add).maxOngoing(1).batch(1).maxQueued(1).deploy(() -> new Adder(1));
        adding(Adder::gated).shadow(100).deploy(() -> new Adder(2));
        assertEquals(Set.of(sumOf(1)), answers());
        until(() -> Adder.ENTERED.get() == 1);
        serve.rollback("adder");
        assertEquals(Optional.empty(), rollout().candidate());
    }

    @Test
    void aVersionWhoseRequestsFailIsRolledBackByItself() throws Exception {
        adding(Adder::add).deploy(() -> new Adder(1));
        adding(Adder::fail).rollbackOnErrors(0.05, Duration.ofHours(1)).deploy(() -> new Adder(2));
        for (int i = 0; i < 5; i++) assertEquals(500, send(post("/add", POINT)).statusCode());
        until(() -> serve.status().deployments().getFirst().version() == 1);
        until(() -> answer("/add", POINT).equals(sumOf(1)));
        assertEquals(
                "Rolled back from version 2 to 1: 5 of 5 requests failed, against 0 of 0 of the earlier version",
                rollout().decisions().getFirst().text());
    }

    @Test
    void routesLimitWhichVersionsMayServe() {
        adding(Adder::add).deploy(() -> new Adder(1));
        Deployment<Adder> moved = serve.deployment("adder", Adder.class).post("/sum", Point.class, Adder::add);
        assertEquals(
                Code.ROUTE_MISSING,
                assertThrows(ServeException.class, () -> moved.canary(5).deploy(() -> new Adder(2)))
                        .code());
        moved.deploy(() -> new Adder(2));
        assertEquals(Optional.of(1L), rollout().rollbackVersion());
        serve.deployment("other", Adder.class)
                .post("/add", Point.class, Adder::add)
                .deploy(() -> new Adder(3));
        assertEquals(Optional.empty(), rollout().rollbackVersion());
    }

    @Test
    void theSnapshotOfTheControllerKeepsRulesAndDecisions() throws Exception {
        adding(Adder::add)
                .autoscale(Autoscaling.between(1, 2).targetLatency(Duration.ofMinutes(1)))
                .deploy(() -> new Adder(1));
        adding(Adder::add).shadow(10).rollbackOnErrors(0.1, Duration.ofHours(1)).deploy(() -> new Adder(2));
        serve.promote("adder", 30);
        Mobula serving = mobula.withNamespace(Serve.NAMESPACE);
        ControllerSnapshot saved = serving.find(Controller.class, Controller.NAME)
                .orElseThrow()
                .call(Controller::snapshot)
                .get();
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var restored = new DeploymentManager(serving, loop);
            loop.submit(() -> restored.restore(saved)).get();
            assertEquals(
                    rollout(),
                    loop.submit(() -> restored.details("adder"))
                            .get()
                            .orElseThrow()
                            .rollout());
            restored.runs().close();
            loop.shutdownNow();
        }
        assertEquals(
                List.of(
                        "Scales from 1 to 2 replicas, for a latency of 60000 ms",
                        "Version 2 is a canary and answers 30 % of the requests",
                        "A rollback returns to version 1, automatically if errors rise by 10 % of the requests"),
                RolloutText.lines(rollout()).subList(0, 3));
    }

    @Test
    void limitsThatAnOpenListenerWouldIgnoreAreRefused() {
        try (Serve second = Serve.on(mobula).keep()) {
            assertEquals(serve.uri(), second.http(0).uri());
            Serve strict = second.limits(HttpLimits.defaults().maxBodyBytes(10));
            assertEquals(
                    Code.INGRESS_FAILED,
                    assertThrows(ServeException.class, () -> strict.http(0)).code());
        }
    }
}
