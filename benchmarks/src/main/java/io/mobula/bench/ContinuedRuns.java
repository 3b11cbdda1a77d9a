package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Measures a new embedded program that takes up the long run of an ended one. */
final class ContinuedRuns {
    private static final Benchmark CONTINUED = new Benchmark(
            "continued run, 4,900 finished steps",
            Unit.SECONDS,
            "a whole embedded program by `mobula run`, which replays them and runs the last step");
    static final List<Benchmark> ALL = List.of(CONTINUED);

    private static final int STEPS = 4_900;
    private static final int QUICK_STEPS = 20;

    private ContinuedRuns() {}

    static void measure(Folders folders, Timing timing, Results results) throws IOException, InterruptedException {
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
                results.add(CONTINUED.name(), Timing.secondsSince(startNanos));
            }
        }
    }

    private static void run(Folders folders, Path jar, String action, int steps, DiskFolder runs)
            throws IOException, InterruptedException {
        Map<String, String> environment = Map.of("MOBULA_DIR", runs.path().toString());
        try (ChildProcess program = ChildProcess.run(
                folders.root(), jar.toString(), "LongRun", environment, action, Integer.toString(steps))) {
            var _ = program.finish();
        }
    }
}
