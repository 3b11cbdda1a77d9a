package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.serve.cli.RolloutText;
import io.mobula.serve.core.ReplicaHealth;
import io.mobula.serve.monitor.VersionLabel;
import io.mobula.serve.routing.KeyRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DeploymentManagerTest {
    static final class Model {}

    private final Mobula serving = new LocalMobula().withNamespace(Serve.NAMESPACE);

    private static final Facts FACTS = new Facts(
            "model",
            Model.class.getName(),
            new Options().limits(Model.class),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Facts.Rules.NONE,
            KeyRule.NONE,
            Optional.empty(),
            List.of(),
            false);
    private static final VersionIdentity IDENTITY =
            new VersionIdentity(Optional.of(new VersionLabel(0, Optional.empty())), Optional.empty(), Optional.empty());

    private boolean isThere(String replica) {
        return serving.find(Replica.class, Starter.actor(replica)).isPresent();
    }

    private ActorHandle<Starter> starter() {
        ActorFactory<Model> factory = Model::new;
        var blueprints = Samples.blueprints("model", factory);
        return serving.start(
                () -> new Starter(serving, new Starter.Room(Resources.none(), 1, Map.of()), serving.put(blueprints)));
    }

    @Test
    void aReplicaWhoseProcessEndsIsReplacedAndThenEnded() throws Exception {
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            loop.submit(() -> manager.deploy(FACTS, IDENTITY, starter(), "test"))
                    .get();
            while (!ready(manager, loop).equals(List.of("model#1"))) Thread.sleep(5);
            loop.submit(() -> manager.handle(new ReplicaMonitor.Finding.Answered("model#1", true)))
                    .get();
            while (isThere("model#1")) Thread.sleep(5);
            assertEquals(List.of("model#2"), ready(manager, loop));
            loop.shutdownNow();
        }
    }

    @Test
    void theStatusCountsFaultsAndShowsTheLastCause() throws Exception {
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            loop.submit(() -> manager.deploy(FACTS, IDENTITY, starter(), "test"))
                    .get();
            while (ready(manager, loop).isEmpty()) Thread.sleep(5);
            assertEquals(
                    "Faults of replicas: 1. The last: Replica model#1 is WORN: it leaks",
                    linesAfter(manager, loop, new ReplicaHealth.Decision(ReplicaHealth.State.WORN, "it leaks")));
            assertEquals(
                    "Faults of replicas: 2. The last: Replica model#1 has ended: late",
                    linesAfter(manager, loop, new ReplicaHealth.Decision(ReplicaHealth.State.HUNG, "late")));
            loop.shutdownNow();
        }
    }

    @Test
    void aReplicaThatHasEndedWithItsControllerIsNoFault() throws Exception {
        ControllerSnapshot last;
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            loop.submit(() -> manager.deploy(FACTS, IDENTITY, starter(), "test"))
                    .get();
            while (ready(manager, loop).isEmpty()) Thread.sleep(5);
            last = loop.submit(manager::snapshot).get();
            loop.shutdownNow();
        }
        last.replicas().getFirst().handle().kill();
        while (isThere("model#1")) Thread.sleep(5);
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            loop.submit(() -> manager.restore(last)).get();
            while (!ready(manager, loop).equals(List.of("model#2"))) {
                loop.submit(manager::tick).get();
                Thread.sleep(5);
            }
            var details = loop.submit(() -> manager.details("model")).get().orElseThrow();
            assertEquals(List.of(), details.rollout().decisions());
            loop.shutdownNow();
        }
    }

    private static String linesAfter(DeploymentManager manager, ExecutorService loop, ReplicaHealth.Decision health)
            throws Exception {
        List<String> lines = loop.submit(() -> {
                    manager.handle(new ReplicaMonitor.Finding.Judged("model#1", health));
                    return RolloutText.lines(
                            manager.details("model").orElseThrow().rollout());
                })
                .get();
        return String.join("\n", lines).replaceFirst("^[-: 0-9]+", "");
    }

    private static List<String> ready(DeploymentManager manager, ExecutorService loop) throws Exception {
        return loop.submit(manager::status).get().deployments().getFirst().replicas().stream()
                .filter(replica -> replica.state().equals("READY"))
                .map(ServeStatus.ReplicaStatus::id)
                .toList();
    }

    /** The controller died after it had ordered the replica, but before it knew that the replica was created. */
    @Test
    void aReplicaThatNobodyKnowsAfterTheControllersDeathIsEndedAndReplaced() throws Exception {
        ActorHandle<Starter> starter = starter();
        ControllerSnapshot last;
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            last = loop.submit(() -> {
                        manager.deploy(FACTS, IDENTITY, starter, "test");
                        return manager.snapshot();
                    })
                    .get();
            loop.shutdownNow();
        }
        while (!isThere("model#1")) Thread.sleep(5);
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            loop.submit(() -> manager.restore(last)).get();
            assertEquals(
                    last.versions().getFirst().number(),
                    loop.submit(() -> manager.deploy(FACTS, IDENTITY, starter, "test"))
                            .get(),
                    "the program asks again when it lost the answer");
            while (isThere("model#1") || !isThere("model#2")) Thread.sleep(5);
            loop.shutdownNow();
        }
    }

    @Test
    void aRestoredControllerNeitherShowsNorPublishesADeadReplicaAsReady() throws Exception {
        ControllerSnapshot last;
        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            loop.submit(() -> manager.deploy(FACTS, IDENTITY, starter(), "test"))
                    .get();
            while (ready(manager, loop).isEmpty()) Thread.sleep(5);
            last = loop.submit(manager::snapshot).get();
            loop.shutdownNow();
        }
        last.replicas().getFirst().handle().kill();
        while (isThere("model#1")) Thread.sleep(5);

        try (var loop = Executors.newSingleThreadScheduledExecutor()) {
            var manager = new DeploymentManager(serving, loop);
            Table first = loop.submit(() -> {
                        manager.restore(last);
                        assertEquals(
                                ServeStatus.State.DEGRADED,
                                manager.status().deployments().getFirst().state());
                        return manager.watch(0);
                    })
                    .get()
                    .toCompletableFuture()
                    .get();
            assertEquals(List.of(), first.deployments().getFirst().ready());
            while (!ready(manager, loop).equals(List.of("model#2"))) Thread.sleep(5);
            loop.shutdownNow();
        }
    }
}
