package io.mobula.services;

import io.mobula.cli.SimRunner;
import io.mobula.sim.SimFailure;
import io.mobula.sim.SimWorld;
import io.mobula.sim.SimWorld.Report;
import io.mobula.sim.scale.ScaleSimulation;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Carries out {@code mobula sim}: runs one seed on each core and reports the results in the order of the seeds, or measures one large cluster. */
public final class SimService implements SimRunner {
    private static final int TOLD_EVERY = 500;

    @Override
    public int run(Request request, PrintWriter out) {
        if (request.size().isPresent()) {
            Size size = request.size().get();
            ScaleTable.print(new ScaleSimulation.Size(size.nodes(), size.drivers()), request.firstSeed(), out);
            return 0;
        }
        int cores = Runtime.getRuntime().availableProcessors();
        ExecutorService pool =
                Executors.newFixedThreadPool(cores, Thread.ofPlatform().daemon().factory());
        try {
            return new Run(request, out, pool, 2 * cores).play();
        } finally {
            pool.shutdownNow();
            out.flush();
        }
    }

    private static final class Run {
        private final Request request;
        private final PrintWriter out;
        private final ExecutorService pool;
        /** The largest number of seeds that may run before the oldest one is reported. */
        private final int ahead;

        private final ArrayDeque<Future<Report>> underWay = new ArrayDeque<>();
        private final SortedMap<String, Integer> probes = new TreeMap<>();
        private long tasks;
        private long failed;
        private long deaths;
        private long steps;

        Run(Request request, PrintWriter out, ExecutorService pool, int ahead) {
            this.request = request;
            this.out = out;
            this.pool = pool;
            this.ahead = ahead;
        }

        int play() {
            long start = System.nanoTime();
            int begun = 0;
            for (int done = 0; done < request.seeds(); ) {
                while (begun < request.seeds() && underWay.size() < ahead) begin(request.firstSeed() + begun++);
                try {
                    take(underWay.remove().get());
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof SimFailure failure)) throw new IllegalStateException(e.getCause());
                    out.println(failure.getMessage());
                    return 1;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return 130;
                }
                if (++done % TOLD_EVERY == 0) {
                    out.printf("  %,d seeds, %,d steps%n", done, steps);
                    out.flush();
                }
            }
            out.printf(
                    "%,d seeds kept every invariant: %,d tasks (%,d failed as they should), %,d deaths, %,d steps, %.1f"
                            + " s%n",
                    request.seeds(), tasks, failed, deaths, steps, (System.nanoTime() - start) / 1e9);
            probes.forEach((probe, times) -> out.printf("  %,d × %s%n", times, probe));
            return 0;
        }

        private void begin(long seed) {
            underWay.add(pool.submit(() -> SimWorld.run(seed)));
        }

        private void take(Report report) {
            tasks += report.tasks();
            failed += report.failed();
            deaths += report.deaths();
            steps += report.steps();
            report.probes().forEach((probe, times) -> probes.merge(probe, times, Integer::sum));
        }
    }
}
