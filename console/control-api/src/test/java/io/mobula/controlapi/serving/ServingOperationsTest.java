package io.mobula.controlapi.serving;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.controlapi.ApiFixture;
import io.mobula.credential.Role;
import io.mobula.serve.Autoscaling;
import io.mobula.serve.Deployment;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The operations for deployments, over HTTP, on an embedded node. Each test has its own deployment. */
class ServingOperationsTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final String DEPLOYMENTS = "/api/v1/deployments/";

    record Count(int times) {}

    record Text(String text) {}

    static final class Repeater {
        Text repeat(Count count) throws InterruptedException {
            if (count.times() == 0) new CountDownLatch(1).await();
            return new Text("x".repeat(count.times()));
        }
    }

    private static ApiFixture api;
    private static Serve serve;

    @BeforeAll
    static void start(@TempDir Path folder) {
        api = ApiFixture.embedded(folder);
        assertEquals(0, api.get("/api/v1/serving").ok().get("deployments").size());
        assertTrue(Serve.status(api.session()).isEmpty(), "reading must not start the controller");
        serve = Serve.on(api.session()).http(0);
        // A request that outlasts its try must not hold up those of other tests.
        repeater("open").maxOngoing(16).deploy(Repeater::new);
    }

    @AfterAll
    static void stop() {
        serve.close();
        api.close();
    }

    private static Deployment<Repeater> repeater(String name) {
        return serve.deployment(name, Repeater.class).post("/" + name, Count.class, Repeater::repeat);
    }

    private static Map<String, String> request(String path, int times, String token) {
        return Map.of("path", path, "body", "{\"times\":" + times + "}", "token", token);
    }

    private static JsonNode tryRoute(String name, int times, String token) {
        return api.as(Role.RUNNER)
                .post(DEPLOYMENTS + name + "/try", request("/" + name, times, token))
                .ok();
    }

    @Test
    void aRunnerTriesARouteAndGetsAtMostTheStartOfALargeAnswer() {
        assertEquals("{\"text\":\"xx\"}", tryRoute("open", 2, "").get("body").asString());
        assertEquals(500, tryRoute("open", -1, "").get("status").asInt());
        JsonNode large = tryRoute("open", 300_000, "");
        assertTrue(large.get("truncated").asBoolean());
        assertEquals(256 << 10, large.get("body").asString().length());
        assertEquals(
                403,
                api.as(Role.VIEWER)
                        .post(DEPLOYMENTS + "open/try", request("/open", 1, ""))
                        .status());
    }

    @Test
    void aTryNeedsTheDeploymentsTokenAndOneOfItsOwnRoutes() {
        repeater("locked").token(TOKEN).deploy(Repeater::new);
        assertTrue(api.get(DEPLOYMENTS + "locked").ok().get("needsToken").asBoolean());
        assertEquals(401, tryRoute("locked", 1, "").get("status").asInt());
        assertEquals(
                401,
                tryRoute("locked", 1, "two\nlines of a wrong token")
                        .get("status")
                        .asInt());
        assertEquals(200, tryRoute("locked", 1, TOKEN).get("status").asInt());
        for (String path : List.of("/locked", "/-/routes", "/open/../locked", serve.uri() + "/open"))
            assertEquals(
                    "404 NOT_FOUND",
                    api.post(DEPLOYMENTS + "open/try", request(path, 1, TOKEN)).problem(),
                    path);
    }

    @Test
    void aFailedUpdateIsListedAndOnlyAnAdminRemovesTheDeployment() {
        repeater("old").deploy(Repeater::new);
        assertThrows(
                ServeException.class,
                () -> repeater("old").deploy(() -> {
                    throw new IllegalStateException("no weights");
                }));
        JsonNode json = api.get(DEPLOYMENTS + "old").ok();
        assertEquals(1, json.at("/deployment/version").asInt());
        assertTrue(json.at("/versions/0/problem").asString().contains("no weights"), json::toString);
        assertEquals("FAILED", json.at("/versions/0/end").asString());
        assertEquals(serve.uri().toString(), json.at("/listeners/0").asString());
        assertEquals(403, api.as(Role.RUNNER).delete(DEPLOYMENTS + "old").status());
        assertEquals(204, api.delete(DEPLOYMENTS + "old").status());
        assertEquals(404, api.get(DEPLOYMENTS + "old").status());
    }

    @Test
    @Tag("slow")
    void theHistoryCountsRequestsErrorsAndTimeouts() {
        repeater("busy").timeout(Duration.ofSeconds(5)).deploy(Repeater::new);
        long endNanos = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        for (String counter : List.of("errors", "refused")) {
            while (total("busy", counter) == 0) {
                assertTrue(System.nanoTime() - endNanos < 0, "the history has no " + counter);
                tryRoute("busy", counter.equals("errors") ? -1 : 0, "");
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
        assertTrue(total("busy", "requests") >= total("busy", "errors"));
    }

    @Test
    @Tag("slow")
    void aTryEndsAfterItsTimeLimit() {
        JsonNode answer = tryRoute("open", 0, "");
        assertEquals(504, answer.get("status").asInt());
        assertTrue(answer.get("body").asString().contains("10 s"), answer::toString);
    }

    private static long total(String name, String counter) {
        return api.get(DEPLOYMENTS + name)
                .ok()
                .get("history")
                .valueStream()
                .mapToLong(interval -> interval.get(counter).asLong())
                .sum();
    }

    @Test
    void eachVersionCountsItsOwnReadyReplicas() {
        Deployment<Repeater> pair = repeater("pair").replicas(2);
        pair.deploy(Repeater::new);
        pair.canary(20).deploy(Repeater::new);
        JsonNode versions = api.get(DEPLOYMENTS + "pair").ok().get("versions");
        serve.remove("pair");

        assertEquals(2, versions.at("/0/replicas").asInt());
        assertEquals(1, versions.at("/0/readyReplicas").asInt());
        assertEquals(2, versions.at("/1/readyReplicas").asInt());
    }

    @Test
    void anAdminPromotesACanaryAndRollsItBack() throws InterruptedException {
        Deployment<Repeater> scaled = repeater("tried").autoscale(Autoscaling.between(1, 3));
        scaled.deploy(Repeater::new);
        assertEquals(409, api.post(DEPLOYMENTS + "tried/rollback").status());
        scaled.canary(10).rollbackOnErrors(0.05, Duration.ofHours(1)).deploy(Repeater::new);
        assertEquals(
                403, api.as(Role.RUNNER).post(DEPLOYMENTS + "tried/promote").status());
        String run = "/api/v1/runs/rollout.tried-1";
        while (api.get(run).status() != 200) Thread.sleep(5);
        assertEquals(403, api.as(Role.RUNNER).post(run + "/cancel").status());
        assertEquals(200, api.post(run + "/resume").status());
        assertEquals(204, api.post(DEPLOYMENTS + "tried/promote?percent=40").status());
        JsonNode split = api.get(DEPLOYMENTS + "tried").ok();
        assertEquals(
                "{\"version\":2,\"kind\":\"CANARY\",\"percent\":40}",
                split.get("candidate").toString());
        assertEquals(3, split.at("/autoscaling/maxReplicas").asInt());
        assertEquals(0.05, split.get("errorLimit").asDouble());

        assertEquals(204, api.post(DEPLOYMENTS + "tried/promote").status());
        assertEquals(204, api.post(DEPLOYMENTS + "tried/rollback").status());
        JsonNode back = api.get(DEPLOYMENTS + "tried").ok();
        assertEquals(1, back.at("/deployment/version").asInt());
        assertEquals(
                "Rolled back from version 2 to 1: asked by a user",
                back.at("/decisions/0/text").asString());
        assertEquals("ROLLED_BACK_BY_USER", back.at("/versions/0/end").asString());
        assertTrue(back.at("/versions/0/problem").isMissingNode(), back::toString);
        serve.remove("tried");
    }
}
