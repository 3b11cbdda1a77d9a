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
    static final List<Benchmark> ALL = List.of(ALL_PAGES, OWN_PAGES);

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

    static void measure(Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = MobulaSystem.cluster()) {
            try (Mobula mobula = Mobula.connect(cluster.options())) {
                Workflows.on(mobula).register(Work.NIGHTLY);
                Trigger leapDays = Trigger.cron("nights", "30 2 29 2 *", ZoneOffset.UTC);
                Triggers.on(mobula).setJson(leapDays, Work.NIGHTLY.name(), Optional.of("{\"x\": 0}"));
                new HttpLoad("/echo", 1).perSecond(Work.deploy(mobula), 0);
            }
            openDashboard(cluster);
            Thread.sleep(SETTLE);
            List<ProcessHandle> supervisor = List.of(cluster.process());
            results.add(ALL_PAGES.name(), ProcessMemory.mebibytes(supervisor, ProcessMemory.Pages.ALL));
            results.add(OWN_PAGES.name(), ProcessMemory.mebibytes(supervisor, ProcessMemory.Pages.WITHOUT_FILES));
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
