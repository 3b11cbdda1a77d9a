package io.mobula.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.code.CodeStore;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Outcome;
import io.mobula.executor.BodyInvoker;
import io.mobula.session.setup.NodeSessions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpTest {
    private static final Path JAR = Path.of(URI.create(
            Test.class.getProtectionDomain().getCodeSource().getLocation().toString()));

    @TempDir
    Path folder;

    private final AtomicInteger succeeded = new AtomicInteger();
    private final AtomicInteger looks = new AtomicInteger();
    private WarmUp warmUp;

    private record Parts(CodeStore code, AtomicInteger succeeded) implements ExecutorParts {
        @Override
        public Demand capacity() {
            return new Demand(List.of(new Demand.Amount("cpu", Demand.UNIT)));
        }

        @Override
        public List<Path> jars() {
            return List.of(JAR);
        }

        @Override
        public BodyInvoker wrap(BodyInvoker bodies) {
            return (task, run) -> {
                Outcome outcome = bodies.invoke(task, run);
                if (!(outcome instanceof Outcome.Failed)) succeeded.incrementAndGet();
                return outcome;
            };
        }

        @Override
        public void observe(NodeSessions sessions) {}

        @Override
        public void close() {}
    }

    /** @param isBusy gets the number of the look at the machine's load, from 1 */
    private int rounds(Predicate<Integer> isBusy) throws Exception {
        warmUp = new WarmUp(() -> isBusy.test(looks.incrementAndGet()), new AtomicInteger());
        return warmUp.run(this::parts);
    }

    private Parts parts() throws IOException {
        return new Parts(CodeStore.open(folder, Bytes.mebi(1), List.of(JAR)), succeeded);
    }

    @Test
    void onAnIdleMachineItEndsWithItsBudget() throws Exception {
        assertEquals(WarmUp.ROUNDS, rounds(_ -> false));
        assertTrue(succeeded.get() > 5_000, succeeded + " bodies have succeeded");
    }

    @Test
    void onABusyMachineItRunsNothing() throws Exception {
        assertEquals(0, rounds(look -> {
            if (look == 3) warmUp.close();
            return true;
        }));
        assertEquals(0, succeeded.get());
    }

    @Test
    void aJobEndsItAfterThePresentRound() throws Exception {
        assertEquals(1, rounds(_ -> {
            if (succeeded.get() > 0) warmUp.close();
            return false;
        }));
    }
}
