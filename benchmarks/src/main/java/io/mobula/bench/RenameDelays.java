package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.system.FileTrees;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Measures how soon a file that is renamed into a watched folder starts its run. The cluster has one node. */
final class RenameDelays {
    private static final Benchmark MEDIAN =
            Benchmark.millis("triggers, renamed file, median", "from the rename until the code of its run begins");
    private static final Benchmark SLOWEST =
            Benchmark.millis("triggers, renamed file, slowest", "of 31, including the first");

    static final Part PART = new Part(List.of(MEDIAN, SLOWEST), (_, results) -> measure(results));

    private static final int FILES = 31;
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    record Begun(long atMillis, List<String> files) {}

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    private static final class Work {
        static final Workflow<Void, Begun> LOAD = Workflow.durable(
                "load",
                Void.class,
                (w, _) -> new Begun(w.now().toEpochMilli(), w.cause().files()));
    }

    private RenameDelays() {}

    /** Another file grows all the time, and must start no run. */
    private static void measure(Results results) throws IOException, InterruptedException {
        Path inbox = Files.createTempDirectory("mobula-inbox-");
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2);
                Mobula mobula = Mobula.connect(cluster.options())) {
            Triggers.on(mobula).set(Trigger.files("inbox", inbox.toString()), Work.LOAD);
            Thread.sleep(SETTLE);
            var delays = new ArrayList<Long>();
            try (OutputStream growing = Files.newOutputStream(inbox.resolve("growing"))) {
                for (int number = 1; number <= FILES; number++) {
                    growing.write(number);
                    Thread.sleep(500);
                    delays.add(delayMillis(Workflows.on(mobula), inbox, number));
                }
            }
            Collections.sort(delays);
            results.add(MEDIAN, delays.get(FILES / 2).doubleValue());
            results.add(SLOWEST, delays.getLast().doubleValue());
        } finally {
            FileTrees.delete(inbox);
        }
    }

    private static long delayMillis(Workflows workflows, Path inbox, int number)
            throws IOException, InterruptedException {
        Path hidden = Files.writeString(inbox.resolve(".part"), "a,b");
        long renamedMillis = System.currentTimeMillis();
        Path file = Files.move(hidden, inbox.resolve(number + ".csv"));
        String id = "load-" + number;
        while (workflows.find(id).isEmpty()) {
            if (System.currentTimeMillis() - renamedMillis > LIMIT.toMillis())
                throw new IOException(file + " has started no run");
            Thread.sleep(50);
        }
        Begun run = workflows.find(Work.LOAD, id).orElseThrow().result(LIMIT);
        if (!run.files().equals(List.of(file.toString())))
            throw new IOException("Run " + id + " got " + run.files() + " instead of " + file);
        return run.atMillis() - renamedMillis;
    }
}
