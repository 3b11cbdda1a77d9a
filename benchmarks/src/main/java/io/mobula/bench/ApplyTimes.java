package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Measures {@code mobula apply} and {@code mobula plan} for 1,000 files in 50 projects, on a new cluster of one node. */
final class ApplyTimes {
    private static final Benchmark APPLY =
            Benchmark.seconds("apply of 1,000 workflows", "in 50 projects; each file has five steps and a schedule");
    private static final Benchmark PLAN =
            Benchmark.seconds("apply, second plan", "the same folder; it finds no changes");
    private static final Benchmark PAGES = Benchmark.millis(
            "apply, slowest request afterwards", "the median over the projects, each asked for the first time");
    static final Part PART = new Part(List.of(APPLY, PLAN, PAGES), ApplyTimes::measure);

    private static final int PROJECTS = 50;
    private static final int WORKFLOWS_EACH = 20;
    private static final String FILE = """
            labels: {tier: batch}
            triggers:
              nightly: {cron: "0 2 29 2 *"}
            steps:
              extract: {command: [echo, "${{ run.scheduled }}"]}
              clean: {command: [echo, clean], after: extract}
              count: {command: [echo, count], after: extract}
              load: {command: [echo, load], after: [clean, count], pool: {name: database, slots: 4}}
              report: {command: [echo, report], after: load, timeout: 5m}
            """;

    private ApplyTimes() {}

    private static void measure(Harness bench, Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2)) {
            Path folder = cluster.folder().resolveSibling("pipelines");
            try (Mobula admin = Mobula.connect(cluster.options())) {
                for (int number = 0; number < PROJECTS; number++) {
                    RunStorage.of(admin).projects().create(Project.named(new ProjectName("team" + number)));
                    write(folder, "team" + number);
                }
            }
            results.add(APPLY, seconds(bench, cluster, "apply", folder, "Applied: 1000 added"));
            results.add(PLAN, seconds(bench, cluster, "plan", folder, "No changes: 1000"));
            results.add(PAGES, slowestMillis(cluster));
        }
    }

    private static void write(Path root, String project) throws IOException {
        Path folder = Files.createDirectories(root.resolve(project));
        Files.writeString(folder.resolve("mobula.yaml"), "source: pipelines\nproject: " + project);
        for (int flow = 0; flow < WORKFLOWS_EACH; flow++)
            Files.writeString(folder.resolve("flow" + flow + ".yaml"), "name: flow" + flow + "\n" + FILE);
    }

    private static double seconds(Harness bench, LocalCluster cluster, String action, Path folder, String summary)
            throws IOException, InterruptedException {
        String tool = bench.folders().root().resolve("mobula").toString();
        long startNanos = System.nanoTime();
        String last = ChildProcess.lastLineOf(List.of(
                tool,
                action,
                folder.toString(),
                "--prune",
                "--dir",
                cluster.folder().toString()));
        if (!last.startsWith(summary)) throw new IOException("mobula " + action + " has ended with: " + last);
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static double slowestMillis(LocalCluster cluster) throws IOException, InterruptedException {
        var times = new PageTimes(
                cluster.token(),
                "workflow-overview",
                "workflows?label=tier",
                "workflows/flow0/grid",
                "workflows/flow0/versions/1",
                "workflows/flow0/versions/1/graph",
                "runs?label=tier",
                "triggers",
                "assets",
                "pools");
        for (int number = 0; number < PROJECTS; number++) times.ask(cluster.apiUrl() + "/p/team" + number);
        return times.slowestMedian();
    }
}
