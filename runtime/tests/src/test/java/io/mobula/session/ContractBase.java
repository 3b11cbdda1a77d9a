package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Sessions, gates and assertions for all parts of the contract. */
interface ContractBase {
    /** The session all tests of the class share. */
    Mobula mobula();

    /** Another session with the same kind of cluster, to be closed by the test. */
    Mobula another();

    /** Like {@link #another()}, limited to this fraction of each node. */
    Mobula another(double quota);

    /** The folder for the files of gates. */
    Path folder();

    default Gate gate() {
        try {
            return Gate.in(Files.createTempDirectory(folder(), "gate"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** CPUs of one node; every node of a contract's cluster has as many. */
    default double cpusOfNode() {
        return mobula().cluster().nodes().getFirst().capacity().amount("cpu");
    }

    /** Occupies all CPUs of the cluster until the gate opens. Returns when the tasks have started. */
    default List<ObjectRef<Void>> fill(Mobula session, Gate gate) throws InterruptedException {
        int nodes = session.cluster().nodes().size();
        var refs = new ArrayList<ObjectRef<Void>>();
        for (int i = 0; i < nodes; i++) {
            String mark = "full-" + i;
            refs.add(session.task().name("filler").cpus(cpusOfNode()).submit(() -> gate.pass(mark)));
        }
        for (int i = 0; i < nodes; i++) gate.until("full-" + i);
        return refs;
    }

    /** Asserts that {@code get} throws an exception of this type and code, and returns it. */
    static <X extends MobulaException> X failure(Class<X> type, ErrorCode code, ObjectRef<?> ref) {
        X failure = assertThrows(type, ref::get);
        assertEquals(code, failure.code(), failure.getMessage());
        return failure;
    }

    /** Pauses at least as long as a check takes, because a check that collects garbage stops all other threads. */
    static void until(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + 60_000_000_000L;
        for (long began = System.nanoTime(); !condition.getAsBoolean(); began = System.nanoTime()) {
            long checked = System.nanoTime();
            if (checked > end) throw new AssertionError("never: " + what);
            LockSupport.parkNanos(Math.max(500_000, checked - began));
        }
    }
}
