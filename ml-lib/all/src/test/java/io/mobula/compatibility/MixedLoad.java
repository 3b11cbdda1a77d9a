package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorHandle;
import io.mobula.api.ActorsByKey;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Resources;
import io.mobula.compatibility.EarlierProgram.Line;
import io.mobula.compatibility.EarlierProgram.Tally;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Keeps tasks, a detached actor with state, actors by key, a deployment and a run busy, and checks every result. */
final class MixedLoad {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int TASKS_AT_ONCE = 6;
    private static final int FIRST_REVISION_WITH_KEYS = 2;

    /** A class of its own, because a release without keys cannot load it. */
    private static final class Keys {
        private static final int COUNT = 8;

        static IntConsumer define(Mobula mobula) {
            ActorsByKey<Tally> tallies = mobula.byKey(Tally.class, "tallies").define(_ -> new Tally());
            return round -> assertEquals(
                    round / COUNT + 1,
                    tallies.of("key " + round % COUNT).call(key -> key.add(1)).get(LIMIT));
        }
    }

    private final Path stop;
    private final Path steps;
    private final Run<Integer> run;
    private final List<CompletableFuture<Void>> loops = new ArrayList<>();

    MixedLoad(Mobula mobula, Serve serve, Path folder) {
        stop = folder.resolve("stop");
        steps = folder.resolve("steps");
        ActorHandle<Tally> tally = mobula.actor()
                .cpus(0)
                .name("tally")
                .maxRestarts(-1)
                .maxTaskRetries(20)
                .detached()
                .start(Tally::new);
        Handle<Line> line = serve.deployment("line", Line.class)
                .replicas(2)
                .resources(Resources.cpus(0))
                .deploy(() -> new Line(2));
        run = Workflows.on(mobula).start(counting(stop.toString(), steps.toString()), 0);

        repeat(round -> {
            List<ObjectRef<Integer>> refs = IntStream.range(0, TASKS_AT_ONCE)
                    .mapToObj(i -> mobula.task().maxRetries(0).submit(() -> {
                        Thread.sleep(50);
                        return round + i;
                    }))
                    .toList();
            for (int i = 0; i < TASKS_AT_ONCE; i++)
                assertEquals(round + i, refs.get(i).get(LIMIT));
        });
        repeat(round ->
                assertEquals(round + 1, tally.call(actor -> actor.add(1)).get(LIMIT)));
        if (EarlierWork.engineRevision() >= FIRST_REVISION_WITH_KEYS) repeat(Keys.define(mobula));
        repeat(round ->
                assertEquals(2.0 * round, line.call(model -> model.at(round)).get(LIMIT)));
    }

    /**
     * Runs the load until standard input ends.
     *
     * @param arguments the folder for its files
     */
    public static void main(String[] arguments) throws IOException {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula)) {
            var load = new MixedLoad(mobula, serve, Path.of(arguments[0]));
            System.in.readAllBytes();
            load.finish();
        }
    }

    /** Each step appends its number to a file, until the stop file exists. */
    private static Workflow<Integer, Integer> counting(String stop, String steps) {
        return Workflow.durable("counting", Integer.class, (w, first) -> {
            for (int next = first; ; next++) {
                int number = next;
                boolean last = w.task("count", () -> {
                    Thread.sleep(300);
                    Files.writeString(
                            Path.of(steps), number + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    return Files.exists(Path.of(stop));
                });
                if (last) return number;
            }
        });
    }

    private void repeat(IntConsumer work) {
        var ended = new CompletableFuture<Void>();
        loops.add(ended);
        Thread.ofPlatform().daemon().start(() -> {
            try {
                boolean last = false;
                for (int round = 0; !last; round++) {
                    last = Files.exists(stop);
                    work.accept(round);
                    Thread.sleep(100);
                }
                ended.complete(null);
            } catch (Throwable failure) {
                ended.completeExceptionally(failure);
            }
        });
    }

    /** Lets each kind of work go one more round. Throws if any of it has failed, or a step of the run was lost or repeated. */
    void finish() throws IOException {
        Files.createFile(stop);
        loops.forEach(CompletableFuture::join);
        int last = run.result(LIMIT);
        assertEquals(IntStream.rangeClosed(0, last).mapToObj(Integer::toString).toList(), Files.readAllLines(steps));
    }
}
