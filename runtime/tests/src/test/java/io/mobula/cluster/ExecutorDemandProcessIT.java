package io.mobula.cluster;

import static io.mobula.cluster.LocalCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job gets executors only on the nodes that it uses. */
@Tag("slow")
class ExecutorDemandProcessIT {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    @TempDir
    private Path dir;

    private static long executors(LocalCluster cluster) {
        return NODES.stream()
                .mapToLong(node -> cluster.process(node).children().count())
                .sum();
    }

    @Test
    void oneTaskOrActorStartsOneExecutorAndManyTasksStartAll() throws Exception {
        try (var cluster = LocalCluster.start(NODES.size(), List.of("executor.spares=0", "executor.heap=96 MiB"));
                Mobula first = cluster.connect();
                Mobula second = cluster.connect()) {
            assertEquals(0, executors(cluster));
            assertEquals(1, first.task().onNode("node-2").submit(() -> 1).get(LIMIT));
            assertEquals(1, executors(cluster));
            var actor = second.actor().onNode("node-3").start(StringBuilder::new);
            assertEquals(0, actor.call(StringBuilder::length).get(LIMIT));
            assertEquals(2, executors(cluster));

            String gate = dir.toString();
            List<ObjectRef<Bodies.Ran>> tasks = IntStream.range(0, 2 * NODES.size())
                    .mapToObj(i -> first.submit(() -> Bodies.behindGate(gate, i)))
                    .toList();
            Until.holds("all CPUs are used", LIMIT, () -> Bodies.count(dir, "run-") == tasks.size());
            assertEquals(NODES.size() + 1, executors(cluster));
            Bodies.openGate(dir);
            first.all(tasks).get(LIMIT);
        }
    }
}
