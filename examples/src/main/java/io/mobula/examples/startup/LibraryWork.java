package io.mobula.examples.startup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.serve.Serve;
import io.mobula.train.Trainer;
import io.mobula.train.collective.Op;
import io.mobula.tune.Display;
import io.mobula.tune.Scheduler;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;

/**
 * Uses each library once. The AOT cache of executors then has their classes, and those of Netty and Jackson (ADR 67).
 * The actors of the libraries may start on any node, so the cluster should have only the node whose executor records.
 */
final class LibraryWork {
    private static final int TRIALS = 3;
    private static final int EPOCHS = 3;
    private static final int REQUESTS = 20;
    /** Enough for the JVMs to compile the methods that each step calls once. The cache notes only compiled methods. */
    private static final int STEPS = 400;

    private static final String BODY = "{\"text\":\"a\",\"count\":1,\"numbers\":[0.5],\"pixels\":[1]}";

    record Config(@Uniform(min = 0, max = 1) double rate) {}

    record Epoch(double loss) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Sample(String text, int count, List<Double> numbers, int[] pixels) {}

    static final class Echo {
        Sample one(Sample sample) {
            return sample;
        }

        List<Sample> many(List<Sample> samples) {
            return samples;
        }
    }

    private static final Workflow<List<String>, Integer> COUNT = Workflow.define("count", (w, words) -> {
        var lengths =
                w.map("each", words, word -> w.task("length", () -> word.get().length()));
        return w.task("sum", () -> lengths.get().stream().mapToInt(n -> n).sum());
    });

    private static final Workflow<Config, Double> FIT = Workflow.durable("fit", Config.class, (w, config) -> {
        double rate = w.task("tune", () -> tune(Mobula.current(), "rate"));
        return w.task("train", () -> train(Mobula.current(), rate + config.rate()));
    });

    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    private static final Workflow<Integer, Integer> CHAIN = Workflow.durable("chain", Integer.class, (w, steps) -> {
        int sum = w.signal(GO);
        for (int i = 0; i < steps; i++) {
            int item = i;
            sum += w.task("echo", () -> item);
        }
        return sum;
    });

    private LibraryWork() {}

    static void run(Mobula mobula) throws IOException {
        Workflows workflows = Workflows.on(mobula);
        var counted = workflows.start(COUNT, List.of("a", "bc"));
        var fitted = workflows.start(FIT, new Config(0));
        serve(mobula);
        var _ = counted.result();
        var _ = fitted.result();
        runAndReplay(workflows);
    }

    /** Each step of a chain is one write of the journal. The retry replays all steps but the last. */
    private static void runAndReplay(Workflows workflows) {
        var chain = workflows.start(CHAIN, STEPS);
        chain.send(GO, 0);
        var _ = chain.result();
        chain.retryFrom("echo#" + STEPS);
        var _ = chain.result();
    }

    static double tune(Mobula mobula, String name) {
        return Tuner.over(SearchSpace.of(Config.class))
                .minimize(Epoch::loss)
                .trials(TRIALS)
                .scheduler(Scheduler.asha(EPOCHS))
                .resume()
                .display(Display.NONE)
                .fit(mobula, name, (config, trial) -> {
                    double[] state = trial.checkpoint(double[].class).orElseGet(() -> new double[1]);
                    while (trial.iteration() < EPOCHS) trial.report(new Epoch(config.rate()), state);
                })
                .best()
                .config()
                .rate();
    }

    private static double train(Mobula mobula, double rate) {
        return Trainer.workers(2)
                .resources(Resources.cpus(0.25))
                .resume()
                .display(Trainer.Display.NONE)
                .fit(mobula, "sum", worker -> {
                    double[] state = {rate};
                    while (worker.iteration() < EPOCHS) {
                        worker.collective().allReduce(state, Op.SUM);
                        worker.report(new Epoch(state[0]), state);
                    }
                    return state[0];
                })
                .value();
    }

    private static void serve(Mobula mobula) throws IOException {
        try (Serve serve = Serve.on(mobula).http(0)) {
            serve.deployment("echo", Echo.class)
                    .resources(Resources.none())
                    .post("/one", Sample.class, Echo::one)
                    .postBatched("/many", Sample.class, Echo::many)
                    .deploy(Echo::new);
            post(serve.uri().resolve("/one"));
            post(serve.uri().resolve("/many"));
        }
    }

    /** Uses a plain socket, because an HTTP client would add its classes to the cache of every driver. */
    private static void post(URI uri) throws IOException {
        String head = "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n"
                .formatted(uri.getPath(), BODY.length());
        String requests = (head + "\r\n" + BODY).repeat(REQUESTS - 1) + head + "Connection: close\r\n\r\n" + BODY;
        try (var socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.getOutputStream().write(requests.getBytes(US_ASCII));
            String answers = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            if (answers.split("200 OK", -1).length != REQUESTS + 1)
                throw new IOException(uri + " did not answer all requests: " + answers);
        }
    }
}
