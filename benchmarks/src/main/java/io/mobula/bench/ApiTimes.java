package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.TaskBuilder;
import io.mobula.report.TaskPosition;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures how fast the control API of a cluster answers for many runs, a run with many steps, and many waiting tasks. The arguments are
 * the server's URL, the numbers of runs and of steps, and optionally that of tasks; a size of 0 skips its part. {@code MOBULA_TOKEN} must be set.
 */
public final class ApiTimes {
    private static final int STARTERS = 64;
    private static final int REPEATS = 20;

    /** Longer than the server shares an answer of the nodes between requests. */
    private static final long SHARING_MILLIS = 1_050;

    private static final Workflow<Integer, Integer> SMALL = Workflow.durable("small", Integer.class, (_, number) -> {
        if (number % 100 == 0) throw new IllegalStateException("no data for " + number);
        return number;
    });

    private static final Signal<Boolean> END = Signal.of("end", Boolean.class);

    /** After its map the run keeps writing, so that every request finds new records. */
    private static final Workflow<Integer, Integer> WIDE = Workflow.durable("wide", Integer.class, (w, steps) -> {
        w.map("each", IntStream.range(0, steps).boxed().toList()).each(item -> w.task("square", () -> item * item));
        while (w.signal(END, Duration.ofMillis(20)).isEmpty()) w.task("tick", () -> 0);
        return steps;
    });

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String server;
    private final Map<String, String> headers;

    ApiTimes(String server, Map<String, String> headers) {
        this.headers = headers;
        this.server = server;
    }

    public static void main(String[] arguments) throws Exception {
        var times = new ApiTimes(arguments[0], Map.of("Authorization", "Bearer " + System.getenv("MOBULA_TOKEN")));
        try (Mobula mobula = Mobula.connect()) {
            Workflows workflows = Workflows.on(mobula);
            int runs = Integer.parseInt(arguments[1]);
            int steps = Integer.parseInt(arguments[2]);
            if (runs > 0) times.manyRuns(workflows, runs);
            if (steps > 0) times.manySteps(workflows, steps);
            int tasks = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 0;
            if (tasks > 0) times.manyTasks(mobula, tasks);
        }
    }

    /** Starts the runs that are missing, so that a second measurement on the same cluster is quick. */
    private void manyRuns(Workflows workflows, int count) throws Exception {
        int existing = workflows.list().size();
        try (var starters = Executors.newFixedThreadPool(STARTERS)) {
            for (int number = existing; number < count; number++) {
                int input = number;
                starters.execute(() -> workflows.startOnce("order-" + input, SMALL, input));
            }
        }
        while (workflows.list().stream()
                .anyMatch(run -> run.workflow().equals("small") && !run.state().hasEnded())) Thread.sleep(1_000);
        System.out.printf(Locale.ROOT, "%6.0f ms  the start of the server, if it did not run%n", millis("workflows"));
        System.out.printf(Locale.ROOT, "%6.0f ms  the first page of %,d runs%n", millis("runs"), count);
        Map<String, List<Double>> times = paths(
                "runs",
                "runs?state=failed",
                "runs?text=order-4711",
                "runs?workflow=small&cursor=" + count / 2,
                "run-counts");
        for (int round = 0; round < REPEATS; round++)
            for (var path : times.entrySet()) {
                workflows.start(SMALL, 1);
                path.getValue().add(millis(path.getKey()));
            }
        print(times);
    }

    private void manySteps(Workflows workflows, int count) throws Exception {
        Run<Integer> watched = workflows.start(WIDE, count);
        Map<String, List<Double>> times = stepPaths(watched);
        while (!hasTicks(watched)) measure(times);
        System.out.printf(Locale.ROOT, "While the map of %,d steps runs:%n", count);
        print(times);
        times = stepPaths(watched);
        for (int round = 0; round < REPEATS; round++) measure(times);
        System.out.println("After the map, while the run adds steps:");
        print(times);
        watched.send(END, true);
        watched.result();

        Run<Integer> unseen = workflows.start(WIDE, count);
        unseen.send(END, true);
        unseen.result();
        System.out.printf(
                Locale.ROOT, "%6.0f ms  the first page of an ended run%n", millis("runs/" + unseen.id() + "/steps"));
    }

    /** The first tasks keep all CPUs, so that the others wait. */
    private void manyTasks(Mobula mobula, int count) throws Exception {
        System.out.printf(Locale.ROOT, "%6.0f ms  the start of the server, if it did not run%n", millis("tasks"));
        TaskBuilder sleeper = mobula.task().name("sleeper");
        for (int i = 0; i < count; i++) {
            var _ = sleeper.submit(() -> Thread.sleep(Duration.ofHours(1)));
        }
        System.out.printf(Locale.ROOT, "%6.0f ms  the first page of %,d waiting tasks%n", millis("tasks"), count);
        // The cursor of a waiting task ends with its number, so a late one can be had without reading all pages.
        String early = JsonMapper.shared()
                .readTree(get("tasks?state=QUEUED"))
                .get("nextCursor")
                .asString();
        TaskPosition first = TaskPosition.ofCursor(early).orElseThrow();
        String late = new TaskPosition(first.section(), first.major(), count * 9L / 10).cursor();
        Map<String, List<Double>> times =
                paths("tasks", "tasks?state=QUEUED&cursor=" + late, "tasks?name=none", "task-counts", "cluster");
        for (int round = 0; round < REPEATS; round++) {
            Thread.sleep(SHARING_MILLIS);
            measure(times);
        }
        print(times);
    }

    private boolean hasTicks(Run<?> run) throws IOException, InterruptedException {
        Thread.sleep(500);
        return get("runs/" + run.id() + "/steps?name=tick&limit=1").contains("\"path\"");
    }

    private static Map<String, List<Double>> stepPaths(Run<?> run) {
        String path = "runs/" + run.id();
        return paths(path + "/steps", path + "/steps?text=4711", path + "/progress", path + "/timeline");
    }

    static Map<String, List<Double>> paths(String... paths) {
        var times = new LinkedHashMap<String, List<Double>>();
        for (String path : paths) times.put(path, new ArrayList<>());
        return times;
    }

    void measure(Map<String, List<Double>> times) throws IOException, InterruptedException {
        for (var path : times.entrySet()) path.getValue().add(millis(path.getKey()));
    }

    private double millis(String path) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        var _ = get(path);
        return (System.nanoTime() - startNanos) / 1e6;
    }

    private String get(String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(server + "/api/v1/" + path));
        headers.forEach(request::header);
        HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) throw new IOException("GET " + path + " was refused: " + answer.body());
        return answer.body();
    }

    private static void print(Map<String, List<Double>> times) {
        times.forEach((path, millis) -> {
            if (millis.isEmpty()) return;
            Collections.sort(millis);
            System.out.printf(
                    Locale.ROOT,
                    "%6.0f ms median, %4.0f ms longest of %d  %s%n",
                    Results.Spread.of(millis).median(),
                    millis.getLast(),
                    millis.size(),
                    path);
        });
    }
}
