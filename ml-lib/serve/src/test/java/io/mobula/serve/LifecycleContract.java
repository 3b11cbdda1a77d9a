package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.serve.Adder.Point;
import io.mobula.serve.ServeException.Code;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Updates and removals of deployments, and the end of listeners and the controller. */
abstract class LifecycleContract extends ContractFixture {
    @Test
    void anUpdateReplacesTheVersionWithoutAFailedRequest() throws Exception {
        adder().replicas(2).deploy(() -> new Adder(1));
        var stop = new AtomicBoolean();
        var wrong = new ArrayList<String>();
        Thread client = Thread.ofVirtual().start(() -> {
            while (!stop.get()) {
                try {
                    String answer = answer("/add", "{\"x\":1,\"y\":2}");
                    if (!answer.startsWith("200 ")) wrong.add(answer);
                } catch (Exception e) {
                    wrong.add(e.toString());
                }
            }
        });
        for (int version = 2; version <= 5; version++) {
            int number = version;
            adder().replicas(2).deploy(() -> new Adder(number));
        }
        until(() -> replicas().stream().filter(r -> r.state().equals("READY")).count() == 2);
        stop.set(true);
        client.join();
        assertEquals(List.of(), wrong);
        assertEquals("200 {\"sum\":3.0,\"version\":5}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void aFactoryThatThrowsLeavesTheOldVersionServing() throws Exception {
        adder().deploy(() -> new Adder(1));
        var failure = assertThrows(
                ServeException.class,
                () -> adder().deploy(() -> {
                    throw new IOException("no model here");
                }));
        assertEquals(Code.DEPLOYMENT_FAILED, failure.code());
        assertEquals(
                "no model here",
                assertInstanceOf(IOException.class, failure.getCause()).getMessage());
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2}"));
        assertEquals(
                ServeStatus.State.RUNNING,
                serve.status().deployments().getFirst().state());
    }

    @Test
    void aFailedUpdateOfAnotherProgramsDeploymentDoesNotRemoveItAtClose() throws Exception {
        adder().deploy(() -> new Adder(1));
        try (Serve other = Serve.on(mobula)) {
            var update = other.deployment("adder", Adder.class);
            assertThrows(
                    ServeException.class,
                    () -> update.deploy(() -> {
                        throw new IOException("no model here");
                    }));
        }
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void anotherClassUnderTheNameAndAnotherDeploymentOfAPathAreRefused() throws Exception {
        adder().deploy(() -> new Adder(1));
        Serve other = Serve.on(mobula);
        var taken = assertThrows(
                ServeException.class,
                () -> other.deployment("adder", String.class).deploy(() -> "x"));
        assertEquals(Code.DEPLOYMENT_NAME_TAKEN, taken.code());
        var path = assertThrows(
                ServeException.class,
                () -> other.deployment("other", Adder.class)
                        .post("/add", Point.class, Adder::add)
                        .deploy(() -> new Adder(1)));
        assertEquals(Code.ROUTE_TAKEN, path.code());
        other.deployment("adder", Adder.class)
                .post("/add", Point.class, Adder::add)
                .deploy(() -> new Adder(2));
        assertEquals(2, serve.status().deployments().getFirst().version());
    }

    @Test
    void aRemovedDeploymentAnswersWhatItHasAndIsGone() throws Exception {
        adder().deploy(() -> new Adder(1));
        var running = sendAsync("/held", "{\"x\":1,\"y\":2}");
        until(() -> gate.entered() == 1);
        Thread removal = Thread.ofVirtual().start(() -> serve.remove("adder"));
        until(() -> send(post("/add", "{\"x\":1,\"y\":2}")).statusCode() != 200);
        gate.open();
        assertEquals(200, running.get(20, TimeUnit.SECONDS).statusCode());
        assertTrue(removal.join(Duration.ofSeconds(20)));
        assertEquals(404, send(post("/add", "{}")).statusCode());
        assertEquals(List.of(), replicas());
    }

    @Test
    void aRemovalEndsWhenTheNameIsDeployedAgain() throws Exception {
        adder().deploy(() -> new Adder(1));
        var running = sendAsync("/held", "{\"x\":1,\"y\":2}");
        until(() -> gate.entered() == 1);
        Thread removal = Thread.ofVirtual().start(() -> serve.remove("adder"));
        until(() -> serve.status().deployments().getFirst().state() == ServeStatus.State.REMOVING);
        adder().deploy(() -> new Adder(2));
        assertTrue(removal.join(Duration.ofSeconds(20)));
        gate.open();
        assertEquals(
                "{\"sum\":3.0,\"version\":1}", running.get(20, TimeUnit.SECONDS).body());
        assertEquals("200 {\"sum\":3.0,\"version\":2}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void aListenerThatHasLostItsControllerMakesRoomForAnother() throws Exception {
        Mobula serving = mobula.withNamespace(Serve.NAMESPACE);
        serving.find(Controller.class, Controller.NAME).orElseThrow().kill();
        until(() -> serving.find(Controller.class, Controller.NAME).isEmpty());
        serve.close();
        serve = Serve.on(mobula).http(0);
        adder().deploy(() -> new Adder(1));
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void anEarlierServeDoesNotEndTheListenerOfTheCurrentController() throws Exception {
        Serve before = serve;
        Mobula serving = mobula.withNamespace(Serve.NAMESPACE);
        serving.find(Controller.class, Controller.NAME).orElseThrow().kill();
        until(() -> serving.find(Controller.class, Controller.NAME).isEmpty());
        serve = Serve.on(mobula).http(0);
        adder().deploy(() -> new Adder(1));
        assertEquals(serve.uri(), before.http(0).uri());
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void aDeploymentMadeWhileItsServeClosesIsRemoved() throws Exception {
        adder().deploy(() -> new Adder(1));
        Serve other = Serve.on(mobula);
        other.close();
        var late = assertThrows(
                ServeException.class,
                () -> other.deployment("late", Adder.class).deploy(() -> new Adder(1)));
        assertEquals(Code.DEPLOYMENT_SUPERSEDED, late.code());
        assertEquals(
                List.of("adder"),
                serve.status().deployments().stream().map(d -> d.name()).toList());
    }

    @Test
    void aKeptDeploymentOutlivesItsServe() throws Exception {
        URI uri = serve.uri();
        Serve first = Serve.on(mobula);
        first.deployment("kept", Adder.class)
                .post("/kept", Point.class, Adder::add)
                .deploy(() -> new Adder(1));
        first.keep().close();
        assertEquals(
                1,
                Serve.on(mobula)
                        .handle("kept", Adder.class)
                        .call(a -> a.add(new Point(1, 1)).version())
                        .get());
        assertEquals(uri, serve.uri());
        serve.remove("kept");
    }

    @Test
    void closingTheLastEndsAllActors() throws Exception {
        adder().deploy(() -> new Adder(1));
        serve.close();
        Mobula serving = mobula.withNamespace(Serve.NAMESPACE);
        assertTrue(serving.find(Controller.class, Controller.NAME).isEmpty());
        until(() -> serving.find(Replica.class, "replica adder#1").isEmpty());
        assertTrue(Serve.status(mobula).isEmpty());
    }
}
