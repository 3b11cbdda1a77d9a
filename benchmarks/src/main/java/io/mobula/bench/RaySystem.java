package io.mobula.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the benchmarks on Ray, through {@code ray_side.py}. */
record RaySystem(PythonPeer python) implements MeasuredSystem {
    @Override
    public String name() {
        return python.name();
    }

    @Override
    public void micro(Selection selection, Timing timing, Results results) throws IOException, InterruptedException {
        String[] arguments = Stream.concat(Stream.of(selection.argument()), timing.arguments().stream())
                .toArray(String[]::new);
        python.measure(results, "micro", arguments);
    }

    @Override
    public void actorStarts(Results results) throws IOException, InterruptedException {
        python.measure(results, "actors");
    }

    @Override
    public void puts(int bytes, int count, Results results) throws IOException, InterruptedException {
        python.measure(results, "puts", Integer.toString(bytes), Integer.toString(count));
    }

    @Override
    public void start(Results results) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (ChildProcess program = python.program("first")) {
            program.lineWith(FirstResult.DONE_LINE);
            results.add(Benchmark.START, Timing.secondsSince(start));
            results.add(Benchmark.MEMORY, ProcessMemory.idle(List.of(program.process())));
        } catch (IOException e) {
            throw python.withLastLogLine(e);
        }
    }

    @Override
    public void sweeps(int trials, int reports, int rounds, Results results) throws IOException, InterruptedException {
        python.measure(results, "sweep", Integer.toString(trials), Integer.toString(reports), Integer.toString(rounds));
    }

    @Override
    public void serving(Timing timing, Results results) throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        try (ChildProcess program = python.program("serve", Integer.toString(port))) {
            program.lineWith("serving");
            TimeUnit.SECONDS.sleep(1); // Ray's proxy learns the route a moment later
            HttpLoad.measure(port, timing, results);
        } catch (IOException e) {
            throw python.withLastLogLine(e);
        }
    }
}
