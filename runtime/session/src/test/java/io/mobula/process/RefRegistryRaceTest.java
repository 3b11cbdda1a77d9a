package io.mobula.process;

import io.mobula.RaceSearch;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Value;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.process.ProcessEffects;
import io.mobula.core.process.ProcessEffects.Sealing;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A ref is registered while its task ends and its user releases it. It must be freed exactly once, after its last hold.
 */
@Tag("slow")
public class RefRegistryRaceTest {
    private static final ProcessId SELF = ProcessId.node(1, 1);

    private record Seven() implements Value {
        @Override
        public long sizeBytes() {
            return Integer.BYTES;
        }
    }

    /** Stands for a ref in user code. */
    private static final class Held implements RefRegistry.Handle {
        private boolean released;
        private RefRegistry.@Nullable Hold hold;

        @Override
        public synchronized boolean holdUntilReleased(RefRegistry.Hold newHold) {
            hold = newHold;
            return !released;
        }

        synchronized void release() {
            released = true;
            if (hold != null) hold.run();
        }
    }

    private final AtomicInteger freed = new AtomicInteger();
    private final ProcessCore core = new ProcessCore(
            new ProcessCore.Settings(SELF, Demand.NONE, 1 << 20, 1, 0, 1 << 20), Combiner.PORTS, outside());
    private final RefRegistry book = new RefRegistry(core);
    private final Cell cell = Cell.ofPut(SELF, 1, "cell", TaskId.root(SELF));
    private final Held handle = new Held();

    public RefRegistryRaceTest() {
        cell.setHandle(handle);
    }

    @SuppressWarnings("ReferenceEquality") // a proxy is equal to itself alone
    private ProcessEffects outside() {
        return (ProcessEffects) Proxy.newProxyInstance(
                ProcessEffects.class.getClassLoader(),
                new Class<?>[] {ProcessEffects.class},
                (self, method, arguments) -> {
                    switch (method.getName()) {
                        case "equals" -> { // called by the race checker
                            return arguments[0] == self;
                        }
                        case "hashCode" -> {
                            return 1;
                        }
                        case "freed" -> {
                            freed.incrementAndGet();
                            book.freed((RefKey) arguments[0]);
                        }
                        default -> {}
                    }
                    return null;
                });
    }

    @Operation
    public void escape() {
        book.escape(cell);
    }

    @Operation
    public void complete() {
        book.complete(cell, new Outcome.Inline(new Seven(), List.of()), Sealing.BY_SHELL);
    }

    @Operation
    public void release() {
        handle.release();
    }

    @Validate
    public void isFreedOnceWhenNobodyHoldsIt() {
        complete();
        escape();
        release();
        if (freed.get() != 1 || book.own(cell.key()) != null)
            throw new AssertionError("freed " + freed + " times; still there: " + book.own(cell.key()));
    }

    @Test
    void noHoldIsLostOrEndedTwice() {
        RaceSearch.briefly(RefRegistryRaceTest.class);
    }
}
