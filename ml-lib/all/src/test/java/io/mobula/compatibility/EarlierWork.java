package io.mobula.compatibility;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.compatibility.EarlierSweep.Config;
import io.mobula.compatibility.EarlierSweep.Epoch;
import io.mobula.train.Trainer;
import io.mobula.tune.Display;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Leaves work to a cluster and ends. It runs with the last release, so it uses only the API of that release. */
final class EarlierWork {
    /** The result of the workflow {@code odd} for the input 3. */
    static final String ODD_RESULT = "[1, null, 3]";

    private static final int TRIALS = 4;

    private EarlierWork() {}

    /** @param arguments nothing to register workflows; a folder to start a sweep and a training run as well */
    public static void main(String[] arguments) throws InterruptedException {
        try (Mobula mobula = Mobula.connect()) {
            Workflows.on(mobula).register(odd());
            Workflows.on(mobula).register(Workflow.durable("revision", Integer.class, (_, _) -> engineRevision()));
            if (arguments.length == 0) return;
            String folder = arguments[0];
            startSweep(mobula, folder);
            Thread watcher = Thread.ofPlatform().daemon().start(() -> train(mobula, folder));
            while (!Files.exists(Path.of(folder, "trial waits")) || !Files.exists(Path.of(folder, "rank waits")))
                if (watcher.join(Duration.ofMillis(100))) throw new AssertionError("The training run has ended");
            watcher.setUncaughtExceptionHandler((_, _) -> {}); // closing the session ends its wait with an exception
        }
    }

    /** The revision of the libraries that run this code. Each release has a higher one. */
    static int engineRevision() {
        try (InputStream file = Workflow.class.getResourceAsStream("/io/mobula/run/revision.txt")) {
            return Integer.parseInt(new String(file.readAllBytes(), US_ASCII).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Workflow<Integer, String> odd() {
        return Workflow.define("odd", Integer.class, (w, in) -> {
            var kept = w.map(
                    "each",
                    in.map(last -> List.of(1, 2, last)),
                    n -> w.task("keep").when(() -> n.get() % 2 == 1).run(() -> n.get()));
            return w.task("show", () -> kept.get().toString());
        });
    }

    private static Tuner<Config, Epoch> tuner() {
        return Tuner.over(SearchSpace.of(Config.class))
                .maximize(Epoch::score)
                .trials(TRIALS)
                .seed(5)
                .concurrency(1)
                .resources(Resources.cpus(0))
                .display(Display.NONE)
                .detached();
    }

    /** Two trials finish, and the third waits for the gate. */
    private static void startSweep(Mobula mobula, String folder) {
        var _ = tuner().start(mobula, "detached", (config, trial) -> {
            Path finished = Path.of(folder, "trials");
            if (Files.exists(finished) && Files.readAllLines(finished).size() == 2) awaitGate(folder, "trial waits");
            Files.writeString(finished, trial.id() + "\n", CREATE, APPEND);
            trial.report(new Epoch(config.rate()));
        });
    }

    /** The rank waits for the gate after two of its three steps, and returns its sum. */
    private static void train(Mobula mobula, String folder) {
        var _ = Trainer.workers(1)
                .resources(Resources.cpus(0.5))
                .display(Trainer.Display.NONE)
                .detached()
                .fit(mobula, "trained", worker -> {
                    int sum = worker.checkpoint(Integer.class).orElse(0);
                    for (int step = worker.iteration(); step < 3; step++) {
                        if (step == 2) awaitGate(folder, "rank waits");
                        sum += step + 1;
                        worker.report(new Epoch(sum), sum);
                    }
                    return sum;
                });
    }

    private static void awaitGate(String folder, String sign) throws IOException, InterruptedException {
        Files.writeString(Path.of(folder, sign), "");
        while (!Files.exists(Path.of(folder, "gate"))) Thread.sleep(100);
    }

    /** Lets the sweep and the training run finish, and checks that no trial has run twice. */
    static void finish(Mobula mobula, Path folder) throws IOException {
        Files.createFile(folder.resolve("gate"));
        var results = tuner().find(mobula, "detached").orElseThrow().results();
        assertEquals(List.of(), results.failures());
        assertEquals(
                results.all().stream().map(trial -> trial.id()).sorted().toList(),
                Files.readAllLines(folder.resolve("trials")).stream().sorted().toList());
        assertEquals(TRIALS, results.all().size());
        assertEquals(
                6,
                Trainer.workers(1)
                        .<Integer>watch(mobula, "trained")
                        .orElseThrow()
                        .value());
    }
}
