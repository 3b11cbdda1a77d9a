package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.report.TaskPosition;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Measures how fast the control API of one node answers for many runs, a run with many steps, and many waiting tasks. */
record ApiTimes(Mobula mobula, String server, String token) {
    private static final Benchmark FIRST_RUNS =
            Benchmark.millis("api: first page of runs", "of 100,000; it builds an index");
    private static final Benchmark RUNS = Benchmark.millis("api: page of runs", "a new run has made the index stale");
    private static final Benchmark RUN_QUERIES =
            Benchmark.millis("api: queries of runs", "the slowest filter, search or count");
    private static final Benchmark RUNNING_MAP =
            Benchmark.millis("api: running map", "its slowest page, with 50,000 steps");
    private static final Benchmark AFTER_MAP =
            Benchmark.millis("api: after the map", "the same while the run adds steps");
    private static final Benchmark ENDED_MAP = Benchmark.millis("api: ended map", "the first page of such a run");
    private static final Benchmark TASKS =
            Benchmark.millis("api: waiting tasks", "the slowest page, with 1,000,000 tasks");
    static final Part PART = new Part(
            List.of(FIRST_RUNS, RUNS, RUN_QUERIES, RUNNING_MAP, AFTER_MAP, ENDED_MAP, TASKS), ApiTimes::measure);

    private static final int QUICK_DIVISOR = 500;
    private static final int REPEATS = 20;

    /** Longer than the server shares an answer of the nodes between requests. */
    private static final long SHARING_MILLIS = 1_050;

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    private static final class Work {
        static final Workflow<Integer, Integer> SMALL = Workflow.durable("small", Integer.class, (_, number) -> {
            if (number % 100 == 0) throw new IllegalStateException("no data for " + number);
            return number;
        });

        static final Signal<Boolean> END = Signal.of("end", Boolean.class);

        /** After its map the run keeps writing, so that every request finds new records. */
        static final Workflow<Integer, Integer> WIDE = Workflow.durable("wide", Integer.class, (w, steps) -> {
            w.map("each", IntStream.range(0, steps).boxed().toList()).each(item -> w.task("square", () -> item * item));
            while (w.signal(END, Duration.ofMillis(20)).isEmpty()) w.task("tick", () -> 0);
            return steps;
        });

        static Task<Boolean> sleeper() {
            return () -> {
                Thread.sleep(Duration.ofHours(1));
                return true;
            };
        }
    }

    private static void measure(Harness bench, Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2)) {
            var environment = new HashMap<>(cluster.environment());
            environment.put("MOBULA_TOKEN", cluster.token());
            ChildProcess.plain(ApiTimes.class.getName(), environment, bench.arguments(cluster.apiUrl()))
                    .measureInto(results);
        }
    }

    /** @param arguments the server's URL, a {@link Selection} and a {@link Timing} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Selection selection = Selection.parse(arguments[1]);
        Timing timing = Timing.parse(arguments);
        try (Mobula mobula = Mobula.connect()) {
            var times = new ApiTimes(mobula, arguments[0], System.getenv("MOBULA_TOKEN"));
            var _ = times.slowest(1, "workflows"); // starts the server
            if (selection.hasAny(FIRST_RUNS, RUNS, RUN_QUERIES)) times.manyRuns(timing.size(100_000, QUICK_DIVISOR));
            if (selection.hasAny(RUNNING_MAP, AFTER_MAP, ENDED_MAP))
                times.manySteps(timing.size(50_000, QUICK_DIVISOR));
            if (selection.hasAny(TASKS)) times.manyTasks(timing.size(1_000_000, QUICK_DIVISOR));
        }
    }

    private void manyRuns(int count) throws IOException, InterruptedException {
        Workflows workflows = Workflows.on(mobula);
        RunSizes.inThreads(count, number -> workflows.startOnce("order-" + number, Work.SMALL, number));
        while (workflows.list().stream().anyMatch(run -> !run.state().hasEnded())) Thread.sleep(1_000);
        FIRST_RUNS.report(slowest(1, "runs"));
        RUNS.report(staleMedian("runs"));
        double slowest = 0;
        for (String path : List.of(
                "runs?state=failed", "runs?text=order-4711", "runs?workflow=small&cursor=" + count / 2, "run-counts"))
            slowest = Math.max(slowest, staleMedian(path));
        RUN_QUERIES.report(slowest);
    }

    private double staleMedian(String path) throws IOException, InterruptedException {
        var times = new PageTimes(token, path);
        for (int round = 0; round < REPEATS; round++) {
            Workflows.on(mobula).start(Work.SMALL, 1);
            times.ask(server);
        }
        return times.slowestMedian();
    }

    private void manySteps(int count) throws IOException, InterruptedException {
        Run<Integer> watched = Workflows.on(mobula).start(Work.WIDE, count);
        String run = "runs/" + watched.id();
        String[] paths = {run + "/steps", run + "/steps?text=4711", run + "/progress", run + "/timeline"};
        var running = new PageTimes(token, paths);
        do {
            running.ask(server);
            Thread.sleep(500);
        } while (!running.get(server + "/api/v1/" + run + "/steps?name=tick&limit=1")
                .contains("\"path\""));
        RUNNING_MAP.report(running.slowestMedian());
        AFTER_MAP.report(slowest(REPEATS, paths));
        watched.send(Work.END, true);
        watched.result();

        Run<Integer> unseen = Workflows.on(mobula).start(Work.WIDE, count);
        unseen.send(Work.END, true);
        unseen.result();
        ENDED_MAP.report(slowest(1, "runs/" + unseen.id() + "/steps"));
    }

    /** The first tasks keep all CPUs, so that the others wait. */
    private void manyTasks(int count) throws IOException, InterruptedException {
        TaskBuilder sleeper = mobula.task().name("sleeper");
        for (int i = 0; i < count; i++) {
            var _ = sleeper.submit(Work.sleeper());
        }
        // The cursor of a waiting task ends with its number, so a late one can be had without reading all pages.
        String page = new PageTimes(token).get(server + "/api/v1/tasks?state=QUEUED");
        TaskPosition first = TaskPosition.ofCursor(
                        JsonMapper.shared().readTree(page).get("nextCursor").asString())
                .orElseThrow();
        String late = new TaskPosition(first.section(), first.major(), count * 9L / 10).cursor();
        var times = new PageTimes(
                token, "tasks", "tasks?state=QUEUED&cursor=" + late, "tasks?name=none", "task-counts", "cluster");
        for (int round = 0; round < REPEATS; round++) {
            Thread.sleep(SHARING_MILLIS);
            times.ask(server);
        }
        TASKS.report(times.slowestMedian());
    }

    private double slowest(int rounds, String... paths) throws IOException, InterruptedException {
        var times = new PageTimes(token, paths);
        for (int round = 0; round < rounds; round++) times.ask(server);
        return times.slowestMedian();
    }
}
