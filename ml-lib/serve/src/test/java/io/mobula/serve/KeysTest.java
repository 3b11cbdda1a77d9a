package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Emitter;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.serve.infer.BadRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests with keys, objects of keys, and scaling by a metric, in an embedded session. */
@ExtendWith(ErrorLog.class)
class KeysTest extends SharedServeFixture {
    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();
    private static final Semaphore GATE = new Semaphore(0);
    private static volatile double metric;

    static final class Where implements ScalingMetric {
        final String replica = ReplicaContext.current().id();

        String replica(Object input) {
            return replica;
        }

        @Override
        public double scalingMetric() {
            return metric;
        }
    }

    static final class Model implements AutoCloseable {
        final String key = ReplicaContext.current().key();

        Model() throws IOException, InterruptedException {
            EVENTS.add("+" + key);
            switch (key) {
                case "broken" -> throw new IOException("no such file");
                case "unknown" -> throw new BadRequest("No such model");
                case "huge" -> EVENTS.add("" + new long[Integer.MAX_VALUE].length);
                case "slow" -> GATE.acquire();
                default -> {}
            }
        }

        String key(Object input) {
            return key;
        }

        List<String> all(List<?> inputs) {
            return Collections.nCopies(inputs.size(), key + inputs.size());
        }

        void twice(Object input, Emitter<String> out) {
            out.emit(key);
            out.emit(key);
        }

        @Override
        public void close() {
            EVENTS.add("-" + key);
        }
    }

    @AfterEach
    void remove() {
        serve.remove("m");
        EVENTS.clear();
    }

    private Deployment<Model> models(int max) {
        return serve.deployment("m", Model.class)
                .key(RequestKey.header("X-Model"))
                .objectPerKey(max)
                .post("/key", Map.class, Model::key);
    }

    @Test
    void everyFormOfAKeyChoosesTheSameReplica() throws Exception {
        for (RequestKey where :
                List.of(RequestKey.header("k"), RequestKey.path("k"), RequestKey.query("k"), RequestKey.field("k"))) {
            Handle<Where> handle = serve.deployment("m", Where.class)
                    .replicas(3)
                    .key(where)
                    .route("POST /at/{k}", WebRequest.class, Where::replica)
                    .post("/any", Map.class, Where::replica)
                    .deploy(Where::new);
            var used = new HashSet<String>();
            for (int i = 0; i < 20; i++) {
                String key = "user" + i;
                String replica = handle.withKey(key).call(w -> w.replica).get();
                used.add(replica);
                assertEquals(
                        "200 \"" + replica + "\"",
                        ask("POST /at/" + key + "?k=" + key, "{\"k\":\"" + key + "\"}", "K", key));
            }
            assertEquals(3, used.size());
            assertHas("200 ", ask("POST /any", "{}"));
            assertFalse(ask("GET /-/routes", "").contains("keys"));
            serve.remove("m");
        }
    }

    @Test
    void aHandleKeepsItsKeyInATaskAndWithATimeout() {
        Handle<Model> ada = models(2).deploy(Model::new).withKey("Ада").withTimeout(Duration.ofMinutes(1));
        assertEquals("Ада", mobula.submit(() -> ada.call(m -> m.key).get()).get());
        assertEquals("bob", ada.withKey("bob").call(m -> m.key).get());
    }

    @Test
    void loadsOnDemandAndClosesTheObjectThatWasUsedLongestAgo() throws Exception {
        models(2).postStream("/twice", Map.class, Model::twice).deploy(Model::new);
        assertEquals(List.of(), EVENTS);
        for (String key : List.of("a", "b", "a", "c"))
            assertEquals("200 \"" + key + "\"", ask("POST /key", "{}", "X-Model", key));
        assertHas("400 ", ask("POST /key", "{", "X-Model", "d"));
        assertEquals("200 \"b\"\n\"b\"\n", ask("POST /twice", "{}", "X-Model", "b"));
        serve.remove("m");
        assertEquals(List.of("+a", "+b", "-b", "+c", "-a", "+b", "-c", "-b"), EVENTS);
    }

    @Test
    void aSlowLoadRunsOnceOutlivesItsFirstRequestAndHoldsUpNoOtherKey() {
        ObjectRef<String> shared = mobula.put("!");
        Handle<Model> handle = models(2).maxOngoing(16).deploy(() -> {
            var model = new Model();
            EVENTS.add(shared.get());
            return model;
        });
        Handle<Model> slow = handle.withKey("slow");
        ObjectRef<String> first = slow.withTimeout(Duration.ofMillis(300)).call(m -> m.key);
        assertThrows(TaskTimedOutException.class, first::get);
        var waiting = new ArrayList<ObjectRef<String>>();
        for (int i = 0; i < 8; i++) waiting.add(slow.call(m -> m.key));
        assertEquals("a", handle.withKey("a").call(m -> m.key).get());
        GATE.release();
        for (ObjectRef<String> answer : waiting) assertEquals("slow", answer.get());
        assertEquals(List.of("!", "!", "+a", "+slow"), EVENTS.stream().sorted().toList());
    }

    @Test
    void anObjectThatCannotBeCreatedFailsOnlyItsOwnRequests() throws Exception {
        Handle<Model> handle = models(2).deploy(Model::new);
        assertEquals("200 \"a\"", ask("POST /key", "{}", "X-Model", "a"));
        assertOnlyLogged(
                "The object of key \"broken\" could not be created: java.io.IOException: no such file",
                ask("POST /key", "{}", "X-Model", "broken"));
        assertOnlyLogged("does not fit into the memory", ask("POST /key", "{}", "X-Model", "huge"));
        assertEquals("400 {\"error\":\"No such model\"}", ask("POST /key", "{}", "X-Model", "unknown"));
        assertEquals("200 \"a\"", ask("POST /key", "{}", "X-Model", "a"));
        assertEquals(List.of("+a", "+broken", "+huge", "+unknown"), EVENTS);

        ObjectRef<String> broken = handle.withKey("broken").call(m -> m.key);
        Throwable cause = assertThrows(TaskFailedException.class, broken::get).getCause();
        assertInstanceOf(IOException.class, cause.getCause());
    }

    @Test
    void aBatchHasOneKeyAndLoadsOnceAlsoIfItFails() {
        Handle<Model> handle = models(4).batch(4, Duration.ofMinutes(1)).deploy(Model::new);
        List<String> keys = List.of("a", "broken", "b");
        var answers = new ArrayList<ObjectRef<String>>();
        for (int i = 0; i < 12; i++)
            answers.add(handle.withKey(keys.get(i % 3)).<Integer, String>callBatched(Model::all, i));
        for (int i = 0; i < 12; i++) {
            if (i % 3 == 1) assertThrows(RuntimeException.class, answers.get(i)::get);
            else assertEquals(keys.get(i % 3) + 4, answers.get(i).get());
        }
        assertEquals(List.of("+a", "+b", "+broken"), EVENTS.stream().sorted().toList());
    }

    @Test
    void refusesRequestsWithoutAUsableKey() throws Exception {
        Handle<Model> handle = models(1).deploy(Model::new);
        assertEquals(
                "400 {\"error\":\"The request has no key: send it in the header \\\"X-Model\\\"\"}",
                ask("POST /key", "{}"));
        assertHas("200 {\"openapi", ask("GET /-/openapi/m.json", ""));
        assertHas("longer than 1024 bytes", ask("POST /key", "{}", "X-Model", "a".repeat(2_000)));
        assertThrows(IllegalStateException.class, () -> handle.call(m -> m.key));
        assertThrows(IllegalArgumentException.class, () -> handle.withKey(""));
        assertEquals(List.of(), EVENTS);
    }

    @Test
    void refusesOptionsThatCannotWork() {
        Deployment<Model> plain = serve.deployment("m", Model.class).post("/key", Map.class, Model::key);
        assertThrows(IllegalArgumentException.class, () -> plain.objectPerKey(2).deploy(Model::new));
        assertThrows(
                IllegalArgumentException.class,
                () -> plain.key(RequestKey.path("id")).deploy(Model::new));
        assertHas(
                "objectPerKey",
                assertThrows(ServeException.class, () -> plain.deploy(Model::new))
                        .getMessage());
        models(1).deploy(Model::new);
        assertHas(
                "only one",
                assertThrows(ServeException.class, () -> plain.deploy(Model::new))
                        .getMessage());
    }

    @Test
    void aCanaryGetsWholeKeys() throws Exception {
        Deployment<Where> where = serve.deployment("m", Where.class).replicas(1);
        Handle<Where> handle = where.deploy(Where::new);
        where.canary(50).deploy(Where::new);
        var used = new HashSet<String>();
        for (int i = 0; i < 20; i++) {
            Handle<Where> user = handle.withKey("user" + i);
            String replica = user.call(w -> w.replica).get();
            used.add(replica);
            for (int again = 0; again < 3; again++)
                assertEquals(replica, user.call(w -> w.replica).get());
        }
        assertEquals(2, used.size());
    }

    @Test
    void replicasFollowTheMetricThatTheyReport() throws Exception {
        Autoscaling scaling = Autoscaling.between(1, 3)
                .targetMetric(10)
                .window(Duration.ofSeconds(1))
                .downAfter(Duration.ofMillis(200));
        ServeException none = assertThrows(
                ServeException.class,
                () -> serve.deployment("m", Adder.class).autoscale(scaling).deploy(() -> new Adder(1)));
        assertHas("must implement ScalingMetric", none.getMessage());
        Deployment<Where> where = serve.deployment("m", Where.class).autoscale(scaling);
        metric = Double.NaN;
        assertHas(
                "is NaN",
                assertThrows(ServeException.class, () -> where.deploy(Where::new))
                        .getMessage());

        metric = 25;
        Handle<Where> handle = where.deploy(Where::new);
        ServeFixture.until(() -> handle.status().replicas().size() == 3);
        metric = 0;
        ServeFixture.until(() -> handle.status().replicas().size() == 1);
        assertTrue(handle.call(w -> w.replica).get().startsWith("m#"));
    }
}
