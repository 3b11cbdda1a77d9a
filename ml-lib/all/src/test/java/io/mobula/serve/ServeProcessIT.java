package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.resource.Resources;
import io.mobula.call.TestPorts;
import io.mobula.cluster.TestCluster;
import io.mobula.serve.ServeException.Code;
import io.mobula.serve.ServeStatus.ReplicaStatus;
import io.mobula.tune.Display;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Sweep;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests serving under load on a cluster of processes, while nodes are killed with {@code kill -9}. */
@Timeout(180)
@Tag("slow")
class ServeProcessIT {
    /** The nodes that are killed. They do not store the control log, and each is killed only as often as its supervisor restarts it. */
    private static final String FIRST = "node-3";

    private static final String SECOND = "node-2";
    private static final int CLIENTS = 4;
    private static final int ENOUGH = 100;
    private static TestCluster cluster;

    @TempDir
    private Path dir;

    private Mobula mobula;
    private Serve serve;
    private IdleActors idleActors;

    record Question(int x) {}

    record Reply(int x, int version) {}

    /** A model that sleeps before it answers. So there are always open requests, while the CPU is free for starting nodes. */
    static final class Model {
        private final int version;

        Model(int version) {
            this.version = version;
        }

        Reply answer(Question question) throws InterruptedException {
            Thread.sleep(20);
            return new Reply(question.x(), version);
        }

        Reply slow(Question question) throws Exception {
            Files.createFile(Path.of(System.getProperty("java.io.tmpdir"), "mobula-slow-" + question.x()));
            Thread.sleep(1_500);
            return new Reply(question.x(), version);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(3);
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    @BeforeEach
    void connect() throws Exception {
        mobula = cluster.connect();
        idleActors = IdleActors.on(mobula);
    }

    @AfterEach
    void close() {
        if (serve != null) serve.close();
        if (mobula != null) mobula.close();
    }

    /** Starts the controller, the listener and the replicas on the given nodes. */
    private void placeActors(String controller, String ingress, Set<String> replicas) throws Exception {
        int port = TestPorts.free();
        idleActors.leave(Set.of(controller), () -> serve = Serve.on(mobula));
        assertEquals(controller, controllerNode());
        idleActors.leave(Set.of(ingress), () -> serve.http(port));
        assertEquals(ingress, ingressNode(port));
        idleActors.leave(
                replicas,
                () -> model().resources(Resources.cpus(2))
                        .replicas(replicas.size())
                        .deploy(() -> new Model(1)));
        assertEquals(replicas, nodes(ready()));
    }

    private Deployment<Model> model() {
        return serve.deployment("model", Model.class)
                .maxOngoing(16)
                .post("/answer", Question.class, Model::answer)
                .post("/slow", Question.class, Model::slow);
    }

    private String controllerNode() {
        return find(Controller.class, Controller.NAME)
                .call(_ -> TaskContext.current().node())
                .get();
    }

    private String ingressNode(int port) {
        return find(Ingress.class, "ingress 127.0.0.1:" + port)
                .call(_ -> TaskContext.current().node())
                .get();
    }

    /** Returns how often an actor was restarted. Its node does not show this: an actor may restart on the same node, if that has already joined again. */
    private <A> int restarts(Class<A> type, String name) {
        return find(type, name).call(_ -> ActorContext.current().restarts()).get();
    }

    private <A> ActorHandle<A> find(Class<A> type, String name) {
        return mobula.withNamespace(Serve.NAMESPACE).find(type, name).orElseThrow();
    }

    private List<ReplicaStatus> ready() {
        return serve.status().deployments().stream()
                .flatMap(deployment -> deployment.replicas().stream())
                .filter(replica -> replica.state().equals("READY"))
                .toList();
    }

    private static Set<String> nodes(List<ReplicaStatus> replicas) {
        return replicas.stream().map(ReplicaStatus::node).collect(Collectors.toSet());
    }

    private static Set<String> ids(List<ReplicaStatus> replicas) {
        return replicas.stream().map(ReplicaStatus::id).collect(Collectors.toSet());
    }

    private Clients clients() {
        return Clients.asking(serve.uri().resolve("/answer"), CLIENTS);
    }

    @FunctionalInterface
    private interface Condition {
        boolean holds() throws Exception;
    }

    private static void until(Condition condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.holds()) {
            if (System.nanoTime() > deadline) throw new AssertionError("it never came true");
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    @Test
    @Tag("drill")
    void aNodeWithAReplicaDiesAndNoRequestFails() throws Exception {
        placeActors(SECOND, SECOND, Set.of("node-1", FIRST));
        Set<String> before = ids(ready());
        try (Clients clients = clients()) {
            clients.awaitMore(ENOUGH);
            cluster.kill(FIRST);
            until(() -> ready().size() == 2 && !ids(ready()).equals(before));
            clients.awaitMore(ENOUGH);
            assertEquals(List.of(), clients.failures());
        }
    }

    @Test
    void theNodeWithTheListenerDiesAndWhoAsksAgainIsAnsweredAtTheSameAddress() throws Exception {
        placeActors(SECOND, FIRST, Set.of("node-1", SECOND));
        int port = serve.uri().getPort();
        Set<String> before = ids(ready());
        try (Clients clients = clients()) {
            clients.awaitMore(ENOUGH);
            cluster.kill(FIRST);
            until(() -> !clients.failures().isEmpty()); // connections break, and then no listener answers
            clients.awaitMore(ENOUGH);
            assertTrue(
                    clients.failures().stream().allMatch(failure -> failure.startsWith("java.")),
                    () -> "no answer but 200: " + clients.failures());
        }
        assertEquals(1, restarts(Ingress.class, "ingress 127.0.0.1:" + port));
        assertEquals(before, ids(ready()));
    }

    record Config(@Uniform(min = 0, max = 1) double x) {}

    record Step(double x) {}

    /** The listener, the controller, the replica and the report inbox of a sweep continue on another node. The node would never end if a replica kept it. */
    @Test
    void aNodeThatIsRestartedInOrderTakesNothingWithIt() throws Exception {
        placeActors(FIRST, FIRST, Set.of(FIRST));
        int port = serve.uri().getPort();
        Set<String> replaced = ids(ready());
        var sweeps = new ArrayList<Sweep<Config, Step>>();
        idleActors.leave(
                Set.of(FIRST),
                () -> sweeps.add(Tuner.over(SearchSpace.of(Config.class))
                        .maximize(Step::x)
                        .trials(2_000)
                        .display(Display.NONE)
                        .start(mobula, "drained", (config, trial) -> {
                            for (int step = 0; step < 5; step++) {
                                Thread.sleep(50);
                                trial.report(new Step(config.x()));
                            }
                        })));
        Sweep<Config, Step> sweep = sweeps.getFirst();
        try (Clients clients = clients()) {
            clients.awaitMore(20);
            cluster.restart(FIRST);
            clients.awaitMore(20);
            assertTrue(
                    clients.failures().stream().allMatch(failure -> failure.startsWith("java.")),
                    () -> "no answer but 200: " + clients.failures());
        }
        assertTrue(restarts(Ingress.class, "ingress 127.0.0.1:" + port) > 0);
        assertTrue(restarts(Controller.class, Controller.NAME) > 0);
        until(() -> ready().size() == 1); // the restarted controller first asks the replica
        assertNotEquals(replaced, ids(ready()));
        long before = completed(sweep);
        until(() -> completed(sweep) > before + 4);
        sweep.stop();
        assertEquals(List.of(), sweep.results().failures());
    }

    private static long completed(Sweep<Config, Step> sweep) {
        return sweep.soFar().stream()
                .filter(result -> result.status() == TrialStatus.COMPLETED)
                .count();
    }

    @Test
    void theControllersNodeDiesAndNoRequestNotices() throws Exception {
        placeActors(SECOND, FIRST, Set.of("node-1", FIRST));
        Set<String> before = ids(ready());
        try (Clients clients = clients()) {
            clients.awaitMore(ENOUGH);
            cluster.kill(SECOND);
            assertEquals(1, serve.status().deployments().getFirst().version(), "status waits for the controller");
            clients.awaitMore(ENOUGH);
            until(() -> {
                try {
                    return restarts(Controller.class, Controller.NAME) == 1;
                } catch (RuntimeException restarting) {
                    return false;
                }
            });
            until(() -> ids(ready()).equals(before));
            // The restarted controller must still make decisions: this update needs the resources of the old replicas.
            model().replicas(2).deploy(() -> new Model(2));
            until(() -> clients.newestVersion() == 2);
            clients.awaitMore(ENOUGH);
            assertEquals(List.of(), clients.failures());
        }
        assertEquals(2, serve.status().deployments().getFirst().version());
    }

    @Test
    void anUpdateGoesThroughAlthoughTheControllersNodeDiesInTheMiddle() throws Exception {
        placeActors(SECOND, FIRST, Set.of("node-1", FIRST));
        String loading = dir.resolve("loading").toString();
        try (Clients clients = clients()) {
            clients.awaitMore(ENOUGH);
            var update = CompletableFuture.runAsync(() -> model().replicas(2).deploy(() -> {
                Files.writeString(Path.of(loading), "");
                Thread.sleep(2_000);
                return new Model(2);
            }));
            until(() -> Files.exists(Path.of(loading)));
            cluster.kill(SECOND);
            update.get(60, TimeUnit.SECONDS);
            until(() -> clients.newestVersion() == 2);
            clients.awaitMore(ENOUGH);
            assertEquals(List.of(), clients.failures());
        }
    }

    @Test
    void updatesRollThroughWithoutAFailedRequest() throws Exception {
        placeActors("node-1", SECOND, Set.of("node-1", SECOND));
        try (Clients clients = clients()) {
            for (int version = 2; version <= 4; version++) {
                clients.awaitMore(ENOUGH);
                int number = version;
                model().replicas(3).deploy(() -> new Model(number));
            }
            until(() -> clients.newestVersion() == 4);
            until(() -> serve.status().deployments().getFirst().replicas().size() == 3);
            clients.awaitMore(ENOUGH);
            assertEquals(List.of(), clients.failures());
        }
    }

    @Test
    void aVersionThatDoesNotLoadLeavesTheOldOneServing() throws Exception {
        placeActors("node-1", SECOND, Set.of("node-1", SECOND));
        try (Clients clients = clients()) {
            clients.awaitMore(ENOUGH);
            var broken = assertThrows(
                    ServeException.class,
                    () -> model().replicas(2).deploy(() -> {
                        throw new IOException("no model here");
                    }));
            assertEquals(Code.DEPLOYMENT_FAILED, broken.code());
            assertEquals(
                    "no model here",
                    assertInstanceOf(IOException.class, broken.getCause()).getMessage());
            var late = assertThrows(
                    ServeException.class,
                    () -> model().replicas(2)
                            .deployTimeout(Duration.ofSeconds(2))
                            .deploy(() -> {
                                Thread.sleep(60_000);
                                return new Model(3);
                            }));
            assertEquals(Code.DEPLOYMENT_NOT_READY, late.code());
            clients.awaitMore(ENOUGH);
            assertEquals(List.of(), clients.failures());
            assertEquals(1, clients.newestVersion());
        }
        assertEquals(
                ServeStatus.State.RUNNING,
                serve.status().deployments().getFirst().state());
    }

    @Test
    void aRemovedDeploymentAnswersWhatItHasBegun() throws Exception {
        placeActors("node-1", SECOND, Set.of("node-1", SECOND));
        int mark = serve.uri().getPort();
        Path begun = Path.of(System.getProperty("java.io.tmpdir"), "mobula-slow-" + mark);
        try (Clients clients = Clients.idle(serve.uri().resolve("/slow"))) {
            var slow = clients.send(mark);
            until(() -> Files.exists(begun));
            serve.remove("model");
            assertEquals("200 {\"x\":" + mark + ",\"version\":1}", slow.get(20, TimeUnit.SECONDS));
            assertTrue(clients.send(mark).get(20, TimeUnit.SECONDS).startsWith("404 "));
        } finally {
            Files.deleteIfExists(begun);
        }
        assertEquals(List.of(), serve.status().deployments());
    }
}
