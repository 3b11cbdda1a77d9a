package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions.TaskOutput;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.session.TestActors.Counter;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Warnings about tasks that were submitted on a node and wait for capacity. */
@Tag("slow")
class NestedWaitIT {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream usualErr = System.err;

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreErrors() {
        System.setErr(usualErr);
    }

    private List<String> warnings() {
        return err.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("(mobula one) WARN "))
                .toList();
    }

    private static ObjectRef<Integer> submitLarge() {
        return Mobula.current().task().name("large").cpus(2).submit(() -> 7);
    }

    private static void runQueue(Gate gate) {
        Mobula session = Mobula.current();
        session.getAll(Stream.generate(() -> session.submit(() -> gate.pass("queue")))
                .limit(8)
                .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWaitForAnActorIsReportedOnceAndABusyQueueIsNot(boolean hasExecutors, @TempDir Path place) throws Exception {
        Gate gate = Gate.in(Files.createDirectory(place.resolve("gate")));
        try (LoneNode node = LoneNode.start(place, hasExecutors, "node.unix-socket=auto", "executor.heap=256 MiB");
                Mobula mobula = Mobula.connect(node.options().withTaskOutput(TaskOutput.SHOWN))) {
            ActorHandle<Counter> holder = mobula.actor().name("holder").cpus(1).start(() -> new Counter());
            holder.call(Counter::value).get();
            // The queue is older than the large task, so a warning about it would not come later.
            ObjectRef<Void> queue = mobula.submit(() -> runQueue(gate));
            gate.until("queue");
            ObjectRef<Integer> large =
                    mobula.task().cpus(0).submit(() -> submitLarge().get());

            ContractBase.until("the wait is reported", () -> !warnings().isEmpty());

            gate.open();
            holder.stop().get();
            queue.get();
            assertEquals(7, large.get());
        }
        assertEquals(1, warnings().size(), warnings().toString());
        assertTrue(
                warnings().getFirst().contains("Task large waits for 2 cpu: actor holder"),
                warnings().toString());
    }

    @Test
    void anActorsTaskThatWaitsForAnotherProgramIsReported(@TempDir Path place) throws Exception {
        Gate gate = Gate.in(Files.createDirectory(place.resolve("gate")));
        try (LoneNode node = LoneNode.start(place);
                Mobula busy = Mobula.connect(node.options());
                Mobula mobula = Mobula.connect(node.options().withTaskOutput(TaskOutput.SHOWN))) {
            ObjectRef<Void> running = busy.task().cpus(2).submit(() -> gate.pass("busy"));
            gate.until("busy");
            ObjectRef<Integer> large =
                    mobula.start(() -> new Counter()).call(_ -> submitLarge().get());

            ContractBase.until("the wait is reported", () -> !warnings().isEmpty());

            gate.open();
            running.get();
            assertEquals(7, large.get());
        }
        assertEquals(1, warnings().size(), warnings().toString());
        assertTrue(
                warnings().getFirst().contains("Task large waits for 2 cpu: 1 running task of"),
                warnings().toString());
    }
}
