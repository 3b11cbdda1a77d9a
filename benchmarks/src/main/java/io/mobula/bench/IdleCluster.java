package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Measures the memory of one node that waits with the dashboard, a trigger and a deployment. No program is connected. */
final class IdleCluster {
    private static final Benchmark ALL_PAGES =
            Benchmark.mebibytes("idle cluster, memory", "one node with the dashboard, a trigger and a deployment");
    private static final Benchmark OWN_PAGES = Benchmark.mebibytes(
            "idle cluster, memory without files",
            "the same without mapped files, which the system can drop and read again");
    private static final Benchmark ALL_PAGES_LATER =
            Benchmark.mebibytes("idle cluster after programs, memory", "that node after five programs of 10,000 tasks");
    private static final Benchmark OWN_PAGES_LATER =
            Benchmark.mebibytes("idle cluster after programs, memory without files", "the same without mapped files");
    static final Part PART = new Part(
            List.of(ALL_PAGES, OWN_PAGES, ALL_PAGES_LATER, OWN_PAGES_LATER),
            (bench, results) -> measure(bench.folders(), results));

    private static final int PROGRAMS = 5;

    /** Long enough for the next spare executor, and for the JVMs to return their compilers' memory. */
    private static final Duration SETTLE = Duration.ofSeconds(25);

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

    private static void measure(Folders folders, Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.oneNode()) {
            try (Mobula mobula = Mobula.connect(cluster.options())) {
                Workflows.on(mobula).register(Work.NIGHTLY);
                Trigger leapDays = Trigger.cron("nights", "30 2 29 2 *", ZoneOffset.UTC);
                Triggers.on(mobula).setJson(leapDays, Work.NIGHTLY.name(), Optional.of("{\"x\": 0}"));
                new HttpLoad("/echo", 1).perSecond(Work.deploy(mobula), 0);
            }
            var dashboard = new PageTimes(cluster.token(), "nodes", "runs", "serving", "triggers");
            var _ = dashboard.get(cluster.apiUrl() + "/");
            dashboard.ask(cluster.apiUrl());
            Thread.sleep(SETTLE);
            results.add(ALL_PAGES, mebibytes(cluster, ProcessMemory.Pages.ALL));
            results.add(OWN_PAGES, mebibytes(cluster, ProcessMemory.Pages.WITHOUT_FILES));
            runPrograms(cluster, folders);
            Thread.sleep(SETTLE);
            results.add(ALL_PAGES_LATER, mebibytes(cluster, ProcessMemory.Pages.ALL));
            results.add(OWN_PAGES_LATER, mebibytes(cluster, ProcessMemory.Pages.WITHOUT_FILES));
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
        for (int i = 0; i < PROGRAMS; i++)
            ChildProcess.isolated(command, cluster.environment(), folders.work())
                    .finish();
    }
}
