package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Measures the memory of one node that waits with the dashboard, a trigger and a deployment. No program is connected. */
final class IdleCluster {
    private static final Benchmark ALL_PAGES = new Benchmark(
            "idle cluster, memory", Unit.MEBIBYTES, "one node with the dashboard, a trigger and a deployment");
    private static final Benchmark OWN_PAGES = new Benchmark(
            "idle cluster, memory without files",
            Unit.MEBIBYTES,
            "the same without mapped files, which the system can drop and read again");
    private static final Benchmark ALL_PAGES_LATER = new Benchmark(
            "idle cluster after programs, memory", Unit.MEBIBYTES, "that node after five programs of 10,000 tasks");
    private static final Benchmark OWN_PAGES_LATER = new Benchmark(
            "idle cluster after programs, memory without files", Unit.MEBIBYTES, "the same without mapped files");
    static final List<Benchmark> ALL = List.of(ALL_PAGES, OWN_PAGES, ALL_PAGES_LATER, OWN_PAGES_LATER);

    private static final int PROGRAMS = 5;

    /** Long enough for the next spare executor, and for the JVMs to return their compilers' memory. */
    private static final Duration SETTLE = Duration.ofSeconds(25);

    private static final List<String> DASHBOARD =
            List.of("/", "/api/v1/nodes", "/api/v1/runs", "/api/v1/serving", "/api/v1/triggers");

    record Input(int x) {}

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    static final class Work {
        static final Workflow<Input, Integer> NIGHTLY =
                Workflow.<Input, Integer>durable("nightly", Input.class, (w, input) -> w.task("read", () -> input.x()));

        Input echo(Input input) {
            return input;
        }

        static int deploy(Mobula mobula) {
            try (Serve serve = Serve.on(mobula).http(0).keep()) {
                serve.deployment("echo", Work.class)
                        .post("/echo", Input.class, Work::echo)
                        .deploy(Work::new);
                return serve.uri().getPort();
            }
        }
    }

    private IdleCluster() {}

    static void measure(Folders folders, Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = MobulaSystem.cluster()) {
            try (Mobula mobula = Mobula.connect(cluster.options())) {
                Workflows.on(mobula).register(Work.NIGHTLY);
                Trigger leapDays = Trigger.cron("nights", "30 2 29 2 *", ZoneOffset.UTC);
                Triggers.on(mobula).setJson(leapDays, Work.NIGHTLY.name(), Optional.of("{\"x\": 0}"));
                new HttpLoad("/echo", 1).perSecond(Work.deploy(mobula), 0);
            }
            openDashboard(cluster);
            Thread.sleep(SETTLE);
            results.add(ALL_PAGES.name(), mebibytes(cluster, ProcessMemory.Pages.ALL));
            results.add(OWN_PAGES.name(), mebibytes(cluster, ProcessMemory.Pages.WITHOUT_FILES));
            runPrograms(cluster, folders);
            Thread.sleep(SETTLE);
            results.add(ALL_PAGES_LATER.name(), mebibytes(cluster, ProcessMemory.Pages.ALL));
            results.add(OWN_PAGES_LATER.name(), mebibytes(cluster, ProcessMemory.Pages.WITHOUT_FILES));
        }
    }

    private static double mebibytes(LocalCluster cluster, ProcessMemory.Pages pages) throws IOException {
        return ProcessMemory.mebibytes(List.of(cluster.process()), pages);
    }

    private static void runPrograms(LocalCluster cluster, Folders folders) throws IOException, InterruptedException {
        WholeProgram tasks = WholeProgram.TASKS;
        ProgramSystem byJava = ProgramSystem.mobula(folders).getFirst();
        List<String> command = byJava.launcher()
                .command(
                        tasks,
                        tasks.size(Timing.FULL),
                        cluster.nodes().getFirst().address());
        var log = new LogFile(folders.work().resolve("idle.log"));
        for (int i = 0; i < PROGRAMS; i++) {
            try (var program = ChildProcess.isolated(command, cluster.environment(), folders.work(), log)) {
                var _ = program.finish();
            } catch (IOException e) {
                throw new IOException(e.getMessage() + " " + log.lastLines(), e);
            }
        }
    }

    private static void openDashboard(LocalCluster cluster) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (String path : DASHBOARD) {
                HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.apiUrl() + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Authorization", "Bearer " + cluster.token())
                        .build();
                int status = http.send(request, BodyHandlers.discarding()).statusCode();
                if (status != 200) throw new IOException("The dashboard answered " + path + " with status " + status);
            }
        }
    }
}
