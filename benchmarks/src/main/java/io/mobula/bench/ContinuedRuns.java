package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Measures a new embedded program that takes up the long run of an ended one. */
final class ContinuedRuns {
    private static final Benchmark CONTINUED = Benchmark.seconds(
            "continued run, 4,900 finished steps",
            "a whole embedded program by `mobula run`, which replays them and runs the last step");
    static final Part PART =
            new Part(List.of(CONTINUED), (bench, results) -> measure(bench.folders(), bench.timing(), results));

    private static final int STEPS = 4_900;
    private static final int QUICK_STEPS = 20;

    private ContinuedRuns() {}

    private static void measure(Folders folders, Timing timing, Results results)
            throws IOException, InterruptedException {
        Path jar = ProgramJar.compile(
                        folders, "long-run", List.of(folders.root().resolve("dist/lib")), "LongRun.java")
                .file();
        int steps = timing.equals(Timing.QUICK) ? QUICK_STEPS : STEPS;
        for (int i = 0; i < timing.starts(); i++) {
            try (DiskFolder folder = DiskFolder.create()) {
                run(folders, jar, "begin", steps, folder);
                if (!timing.equals(Timing.QUICK)) IdleWait.await();
                long startNanos = System.nanoTime();
                run(folders, jar, "continue", steps, folder);
                results.add(CONTINUED, Timing.secondsSince(startNanos));
            }
        }
    }

    private static void run(Folders folders, Path jar, String action, int steps, DiskFolder runs)
            throws IOException, InterruptedException {
        ChildProcess.run(
                        folders.root(),
                        jar.toString(),
                        "LongRun",
                        runs.asMobulaFolder(),
                        action,
                        Integer.toString(steps))
                .finish();
    }
}
