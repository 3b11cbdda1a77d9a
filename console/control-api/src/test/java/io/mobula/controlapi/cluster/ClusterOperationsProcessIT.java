package io.mobula.controlapi.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.controlapi.ApiFixture;
import io.mobula.credential.Role;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class ClusterOperationsProcessIT {
    @TempDir
    private static Path folder;

    private static OneNode node;
    private static ApiFixture api;

    @BeforeAll
    static void start() throws IOException {
        node = new OneNode(folder);
        api = node.api();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    public static final class Greeter {
        public int greet(String name) {
            System.out.println("hello " + name);
            return 1;
        }
    }

    public static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            for (int i = 0; i < 5; i++) System.out.println(System.getenv("WORD") + " " + arguments[0] + " " + i);
            if (arguments.length > 1) LockSupport.parkNanos(Duration.ofHours(1).toNanos());
        }
    }

    private static List<String> texts(JsonNode array, String pointer) {
        return array.valueStream().map(item -> item.at(pointer).asString()).toList();
    }

    private static int spinUntilCancelled() {
        long sum = 0;
        while (!Thread.currentThread().isInterrupted()) for (int i = 0; i < 1_000_000; i++) sum += sum ^ i;
        return (int) sum;
    }

    @Test
    void tasksAreListedWhereverTheyWaitAndTheRunningOneCanBeInspected() {
        try (Mobula mobula = node.connect()) {
            ObjectRef<Integer> first = mobula.task().name("spin").cpus(2).submit(() -> spinUntilCancelled());
            node.await(
                    "/api/v1/tasks?name=spin&state=RUNNING",
                    page -> page.get("total").asInt() == 1);
            for (int i = 0; i < 11_000; i++) mobula.task().name("queued").submit(() -> 1);
            for (int i = 0; i < 3; i++) mobula.task().name("dependent").submit(() -> first.get());

            JsonNode groups = node.await(
                    "/api/v1/task-counts",
                    page -> page.at("/items/0/total").asInt() == 11_000
                            && page.at("/items/1/counts/BLOCKED").asInt() == 3);
            assertTrue(groups.at("/items/0/counts/QUEUED").asInt() > 10_000, groups.toString());
            var listed = new ArrayList<String>();
            for (String cursor = ""; ; ) {
                JsonNode page = api.get("/api/v1/tasks?state=QUEUED&includeInternal=false&limit=1000" + cursor)
                        .ok();
                listed.addAll(texts(page.get("items"), "/id"));
                if (!page.has("nextCursor")) break;
                cursor = "&cursor=" + page.get("nextCursor").asString();
            }
            assertTrue(listed.size() > 10_000, () -> listed.size() + " tasks were listed");
            assertEquals(listed.size(), new HashSet<>(listed).size());
            assertEquals(
                    0,
                    api.get("/api/v1/tasks?state=QUEUED&node=one")
                            .ok()
                            .get("total")
                            .asInt());
            node.await(
                    "/api/v1/cluster",
                    summary -> summary.get("tasksWaiting").asInt() == 11_003
                            && summary.get("tasksRunning").asInt() == 1);

            JsonNode detail = api.get("/api/v1/nodes/one").ok();
            assertEquals(2.0, detail.at("/holders/0/resources/cpu").asDouble());
            assertEquals(2.0, detail.at("/node/resources/0/used").asDouble());
            assertEquals(
                    ProcessHandle.current().pid(), detail.at("/processes/0/pid").asLong());
            assertTrue(detail.at("/node/machine/diskTotalBytes").asLong() > 0, detail.toString());
            assertTrue(api.get("/api/v1/nodes/one/stack").ok().toString().contains("spinUntilCancelled"));
            JsonNode profile =
                    api.post("/api/v1/nodes/one/profile?durationMillis=2000").ok();
            assertTrue(profile.toString().contains("spinUntilCancelled"), profile.toString());
            assertEquals(
                    "403 ROLE_TOO_LOW",
                    api.as(Role.VIEWER).get("/api/v1/nodes/one/stack").problem());
            assertEquals(404, api.get("/api/v1/nodes/other/stack").status());

            assertEquals(
                    204,
                    api.post("/api/v1/nodes/one/drain?restart=true&deadlineMillis=600000")
                            .status());
            node.await(
                    "/api/v1/nodes?state=DRAINING",
                    nodes -> nodes.at("/items/0/drainWaitsFor").asString("").contains("spin"));
            assertEquals(204, api.post("/api/v1/nodes/one/undrain").status());
            node.await("/api/v1/nodes?state=ALIVE", nodes -> nodes.get("total").asInt() == 1);
        }
    }

    /** Takes long enough that two tasks never end in the same millisecond. */
    private static int slowly(String number) throws InterruptedException {
        Thread.sleep(5);
        return Integer.parseInt(number);
    }

    @Test
    void endedTasksAreListedTheLatestFirstAndCounted() {
        try (Mobula mobula = node.connect()) {
            for (int i = 0; i < 3; i++)
                mobula.task().name("ended " + i).submit(() -> slowly("1")).get();
            ObjectRef<Integer> failing = mobula.task().name("ended 3").submit(() -> slowly("none"));
            assertThrows(RuntimeException.class, failing::get);

            JsonNode page = node.await(
                    "/api/v1/tasks?name=ended&limit=2",
                    found -> found.get("total").asInt() == 4
                            && found.at("/items/0/ended").isString());

            assertEquals(List.of("ended 3", "ended 2"), texts(page.get("items"), "/name"));
            assertEquals(List.of("FAILED", "FINISHED"), texts(page.get("items"), "/state"));
            assertEquals(
                    "java.lang.NumberFormatException: For input string: \"none\"",
                    page.at("/items/0/error").asString());
            assertTrue(page.at("/items/1/error").isMissingNode());
            JsonNode rest = api.get("/api/v1/tasks?name=ended&limit=2&cursor="
                            + page.get("nextCursor").asString())
                    .ok();
            assertEquals(List.of("ended 1", "ended 0"), texts(rest.get("items"), "/name"));
            assertFalse(rest.has("nextCursor"));
            assertEquals(400, api.get("/api/v1/tasks?cursor=100").status());
            assertEquals(
                    1,
                    api.get("/api/v1/task-counts?name=ended+3")
                            .ok()
                            .at("/items/0/counts/FAILED")
                            .asInt());
        }
    }

    @Test
    void actorsObjectsAndTheirOutputAreShown() {
        try (Mobula mobula = node.connect()) {
            ActorHandle<Greeter> greeter =
                    mobula.actor().name("greeter").cpus(0.5).start(Greeter::new);
            greeter.call(it -> it.greet("you")).get();
            ObjectRef<byte[]> large = mobula.submit(() -> {
                System.out.println("from a task");
                return new byte[1 << 20];
            });
            assertEquals(1 << 20, large.get().length);

            String job = node.await(
                            "/api/v1/actors?name=greet&state=ALIVE",
                            page -> page.get("total").asInt() == 1)
                    .at("/items/0/job")
                    .asString();
            node.await(
                    "/api/v1/nodes/one",
                    detail -> texts(detail.get("holders"), "/kind").equals(List.of("ACTOR")));
            assertEquals(
                    List.of(job),
                    texts(api.get("/api/v1/objects?job=" + job).ok().get("items"), "/owner"));
            assertEquals(
                    "actor",
                    api.get("/api/v1/explanations?subject=greeter")
                            .ok()
                            .at("/items/0/what")
                            .asString());
            assertTrue(api.get("/api/v1/timeline").ok().get("traceEvents").size() > 1);
            assertEquals(
                    0, api.get("/api/v1/placement-groups").ok().get("total").asInt());

            String metrics = api.get("/metrics").text();
            assertTrue(metrics.contains("mobula_node_resource_capacity{node=\"one\",resource=\"cpu\"} 2.0"), metrics);
            assertTrue(metrics.contains("mobula_tasks_ended_total{node=\"one\",outcome=\"finished\"}"), metrics);

            String log = "/api/v1/jobs/" + job + "/task-log";
            assertEquals(2, api.get(log).ok().get("lines").size());
            JsonNode own = api.get(log + "?actor=greeter").ok();
            assertEquals(1, own.get("lines").size());
            greeter.call(it -> it.greet("again")).get();
            JsonNode more = api.get(log + "?waitMillis=20000&offset="
                            + own.get("nextOffset").asString())
                    .ok();
            assertTrue(more.at("/lines/0").asString().endsWith("hello again"), more.toString());
            assertFalse(more.get("ended").asBoolean());
            assertEquals(
                    "409 CONFLICT", api.post("/api/v1/jobs/" + job + "/stop").problem());
            large.release();
        }
    }

    private static byte[] jar() throws IOException {
        var bytes = new ByteArrayOutputStream();
        String file = Program.class.getName().replace('.', '/') + ".class";
        try (var jar = new ZipOutputStream(bytes);
                InputStream code = Program.class.getResourceAsStream("/" + file)) {
            jar.putNextEntry(new ZipEntry(file));
            code.transferTo(jar);
        }
        return bytes.toByteArray();
    }

    @Test
    void anUploadedJarRunsAndIsFollowedSearchedAndStopped() throws IOException {
        String main = Program.class.getName();
        String id = api.post("/api/v1/jobs?name=words&env=WORD%3Da%3Db&arg=line&arg=stay&mainClass=" + main, jar())
                .ok()
                .get("id")
                .asString();

        var lines = new ArrayList<String>();
        String offset = "0";
        for (int asked = 0; asked < 20 && lines.size() < 5; asked++) {
            JsonNode part = api.get("/api/v1/jobs/words/log?waitMillis=20000&offset=" + offset)
                    .ok();
            lines.addAll(texts(part.get("lines"), ""));
            offset = part.get("nextOffset").asString();
        }
        assertEquals(IntStream.range(0, 5).mapToObj(i -> "a=b line " + i).toList(), lines);
        assertEquals(
                lines.subList(3, 5),
                texts(api.get("/api/v1/jobs/words/log?tail=2").ok().get("lines"), ""));
        assertEquals(
                lines.subList(1, 2),
                texts(api.get("/api/v1/jobs/words/log?search=LINE+1").ok().get("lines"), ""));

        api.post("/api/v1/jobs/" + id + "/stop").ok();

        JsonNode job = node.await(
                "/api/v1/jobs/" + id, now -> now.get("state").asString().equals("STOPPED"));
        assertEquals(main + " line stay", job.get("command").asString());
        assertTrue(api.get("/api/v1/jobs/words/log?offset=" + offset)
                .ok()
                .get("ended")
                .asBoolean());
        assertEquals(
                List.of(id), texts(api.get("/api/v1/jobs?state=STOPPED").ok().get("items"), "/id"));
        node.await(
                "/api/v1/events?search=" + id,
                events -> events.at("/items/0/text").asString("").endsWith("was stopped"));
        assertEquals(
                0,
                api.get("/api/v1/events?severity=ERROR&search=" + id)
                        .ok()
                        .get("total")
                        .asInt());
        assertEquals(
                0,
                api.get("/api/v1/events?since=2999-01-01T00:00:00Z")
                        .ok()
                        .get("total")
                        .asInt());
    }

    @Test
    void wrongRequestsAreRefused() throws IOException {
        assertEquals(
                "400 JOB_FILE_INVALID", api.post("/api/v1/jobs", new byte[100]).problem());
        assertEquals("400 JOB_MAIN_MISSING", api.post("/api/v1/jobs", jar()).problem());
        assertEquals("404 NOT_FOUND", api.get("/api/v1/jobs/job-none").problem());
        assertEquals("404 NOT_FOUND", api.post("/api/v1/nodes/other/drain").problem());
        assertEquals(
                "403 ROLE_TOO_LOW",
                api.as(Role.RUNNER).post("/api/v1/nodes/one/drain").problem());
        assertEquals("one", api.get("/api/v1/control").ok().get("leader").asString());
        assertEquals(
                "409 CONTROL_REFUSED",
                api.post("/api/v1/control/change", Map.of("remove", List.of("one")))
                        .problem());
        assertEquals(
                "409 CONTROL_REFUSED",
                api.post("/api/v1/control/transfer?node=other").problem());
    }
}
