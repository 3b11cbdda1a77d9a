package io.mobula.controlapi.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ThisProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class JobProgressClusterIT {
    @TempDir
    private static Path folder;

    private static OneNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new OneNode(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The driver of the tasks with this name. */
    private static String driverOf(String task) {
        return node.await(
                        "/api/v1/tasks?name=" + task, page -> page.get("total").asInt() > 0)
                .at("/items/0/job")
                .asString();
    }

    private static JsonNode await(String driver, Predicate<JsonNode> wanted) {
        return node.await("/api/v1/jobs/" + driver + "/progress", wanted);
    }

    private static Map<String, Integer> errors(JsonNode job) {
        return job.get("errors")
                .valueStream()
                .collect(Collectors.toMap(
                        cause -> cause.get("text").asString().replaceAll("\\d+", "N"),
                        cause -> cause.get("count").asInt()));
    }

    private static int refuse(int row) {
        throw new IllegalStateException("row " + row + " is bad");
    }

    @Test
    void eachTaskCountsOnceAlsoIfItIsRetriedOrNeverRunsAndAfterItsProgramHasLeft() {
        try (Mobula mobula = node.connect()) {
            ObjectRef<Integer> input =
                    mobula.task().name("input").retry(Retry.times(2)).submit(() -> refuse(1));
            // The second task is submitted when the input has already failed.
            for (int i = 0; i < 2; i++)
                assertThrows(
                        MobulaException.class,
                        mobula.task().name("skipped").after(input).submit(() -> 1)::get);
            var _ = mobula.task().name("left open").submit(() -> Thread.sleep(Duration.ofHours(1)));
        }
        String driver = driverOf("input");
        JsonNode job = await(
                driver,
                found -> found.at("/tasks/cancelled").asInt() == 1
                        && found.at("/errors/0/count").asInt(0) == 3);
        assertEquals(4, job.at("/tasks/total").asInt());
        assertEquals(3, job.at("/tasks/failed").asInt());
        assertEquals(
                Map.of(
                        "java.lang.IllegalStateException: row N is bad", 3,
                        "Did not run, because a task that it needs has failed", 2),
                errors(job));
        JsonNode counts =
                node.api().get("/api/v1/task-counts?name=skipped&job=" + driver).ok();
        assertEquals(2, counts.at("/items/0/counts/FAILED").asInt());
    }

    private static JsonNode ended(String driver, String state) {
        node.await(
                "/api/v1/jobs?state=" + state,
                page -> page.get("items")
                        .valueStream()
                        .anyMatch(job -> job.get("id").asString().equals(driver)));
        return node.await(
                "/api/v1/jobs/" + driver, job -> job.get("state").asString().equals(state));
    }

    @Test
    void aProgramStaysListedWithTheOutcomeThatItHasTold() {
        for (String state : List.of("SUCCEEDED", "FAILED", "CANCELLED", "LOST")) {
            try (Mobula mobula = node.connect()) {
                mobula.task().name("before-" + state).submit(() -> 1).get();
                var _ = mobula.task().name("open").submit(() -> Thread.sleep(Duration.ofHours(1)));
                System.setProperty(ThisProgram.END, state + " for a reason");
            } finally {
                System.clearProperty(ThisProgram.END);
            }
            String driver = driverOf("before-" + state);
            assertEquals("for a reason", ended(driver, state).get("cause").asString());
            JsonNode job = await(driver, found -> found.at("/tasks/cancelled").asInt() == 1);
            assertEquals(1, job.at("/tasks/finished").asInt());
        }
    }

    @Test
    void aProgramThatOnlyClosesItsSessionHasNotSucceeded() {
        try (Mobula mobula = node.connect()) {
            mobula.task().name("unknown-end").submit(() -> 1).get();
        }
        JsonNode job = ended(driverOf("unknown-end"), "ENDED");
        assertTrue(job.has("ended") && !job.has("cause"), job::toString);
    }

    private static int wrap(String reason) {
        throw new IllegalStateException(
                "cannot load",
                new RuntimeException(
                        "between",
                        reason.equals("no access") ? new SecurityException(reason) : new IOException(reason)));
    }

    @Test
    void oneWrapperAroundDifferentCausesHasARowForEach() {
        try (Mobula mobula = node.connect()) {
            for (String reason : List.of("disk full", "no access", "disk full"))
                assertThrows(
                        MobulaException.class, mobula.task().name("wrapped").submit(() -> wrap(reason))::get);
        }
        JsonNode job = await(
                driverOf("wrapped"),
                found -> found.get("errors").size() == 2
                        && found.at("/errors/0/count").asInt(0) == 2);
        String wrapper = "java.lang.IllegalStateException: cannot load; caused by ";
        assertEquals(
                Map.of(
                        wrapper + "java.io.IOException: disk full",
                        2,
                        wrapper + "java.lang.SecurityException: no access",
                        1),
                errors(job));
    }

    private static int parse(String text) {
        return Integer.parseInt(text);
    }

    @Test
    void aFailedTaskAndAFailedItemNameTheLineOfTheUser() {
        int line = assertThrows(NumberFormatException.class, () -> parse("a"))
                .getStackTrace()[3]
                .getLineNumber();
        try (Mobula mobula = node.connect()) {
            assertThrows(MobulaException.class, mobula.task().name("parse").submit(() -> parse("b"))::get);
            assertThrows(MobulaException.class, () -> mobula.map(List.of("1", "c"), text -> parse(text)));
        }
        String driver = driverOf("parse");
        JsonNode job = await(driver, found -> found.at("/errors/0/count").asInt(0) == 2);
        assertEquals(2, job.at("/tasks/failed").asInt());
        String place = "JobProgressClusterIT.java:" + line;
        assertEquals(place, job.at("/errors/0/place").asString());
        String traceback = job.at("/errors/0/traceback").asString();
        assertTrue(traceback.contains("(" + place + ")") && !traceback.contains("io.mobula.session"), traceback);
        JsonNode failed =
                node.api().get("/api/v1/tasks?state=FAILED&job=" + driver).ok();
        assertEquals(place, failed.at("/items/0/place").asString(), failed::toString);
    }

    @Test
    void anotherProjectSeesNothingOfAJob() {
        node.api().post("/api/v1/projects", Map.of("name", "sales")).ok();
        try (Mobula mobula = node.connect()) {
            mobula.task().name("private").submit(() -> 1).get();
        }
        String driver = driverOf("private");
        await(driver, found -> found.at("/tasks/finished").asInt() == 1);
        JsonNode foreign =
                node.api().get("/p/sales/api/v1/jobs/" + driver + "/progress").ok();
        assertEquals(0, foreign.at("/tasks/total").asInt());
        assertFalse(foreign.toString().contains("private"), foreign::toString);
        ended(driver, "ENDED");
        assertEquals(0, node.api().get("/p/sales/api/v1/jobs").ok().get("total").asInt());
    }

    @Test
    void countsAndEarlyErrorsOutlastTheTimeline() {
        try (Mobula mobula = node.connect()) {
            var refs = new ArrayList<ObjectRef<Integer>>();
            for (int i = 0; i < 40_000; i++) {
                int row = i;
                refs.add(mobula.task().name("many").submit(() -> row < 5 ? refuse(row) : row));
            }
            var _ = mobula.await(refs, refs.size(), Duration.ofMinutes(2));
        }
        JsonNode job = await(
                driverOf("many"),
                found -> found.at("/tasks/finished").asInt() == 39_995
                        && found.at("/errors/0/count").asInt(0) == 5);
        assertEquals(40_000, job.at("/tasks/total").asInt());
        assertEquals(1_500, job.at("/nodes/0/bars").size());
        assertFalse(job.at("/nodes/0/hasAllBars").asBoolean());
    }

    @Test
    void aParentWaitsWhileItsChildComputesAndALargeResultIsMoved() {
        try (Mobula mobula = node.connect()) {
            mobula.task()
                    .name("parent")
                    .submit(() -> mobula.task()
                            .name("child")
                            .submit(() -> {
                                Thread.sleep(200);
                                return new byte[1 << 20];
                            })
                            .get()
                            .length)
                    .get();
        }
        JsonNode job =
                await(driverOf("parent"), found -> found.at("/tasks/finished").asInt() == 2);
        Map<String, JsonNode> bars = job.at("/nodes/0/bars")
                .valueStream()
                .collect(Collectors.toMap(bar -> bar.get("name").asString(), bar -> bar));
        assertTrue(bars.get("parent").get("waitMillis").asDouble() >= 200, bars::toString);
        assertEquals(0, bars.get("child").get("waitMillis").asDouble());
        assertTrue(bars.get("child").get("moveMillis").asDouble() > 0, bars::toString);
    }

    @Test
    void aRunningMapIsCountedInItems() {
        List<Integer> items = IntStream.range(0, 100).boxed().toList();
        CompletableFuture<?> map;
        try (Mobula mobula = node.connect()) {
            map = CompletableFuture.runAsync(() -> mobula.task()
                    .name("held-map")
                    .map(items, item -> {
                        if (item == 99) Thread.sleep(Duration.ofHours(1));
                        return item;
                    }));
            JsonNode job = await(
                    driverOf("held-map"), found -> found.at("/maps/0/done").asInt(0) > 0);
            assertEquals(100, job.at("/maps/0/total").asInt());
        }
        assertThrows(RuntimeException.class, map::join);
    }
}
