package io.mobula.store;

import io.mobula.RaceSearch;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.core.store.Extents;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a pinned object keeps its bytes, while an arena with room for only one object is reused all the time. */
@Tag("slow")
public class PinRaceTest {
    private static final long BYTES = Extents.UNIT_BYTES;

    private final ObjectStore store = new ObjectStore(StoreSettings.inMemory(new ReusedMemory(BYTES), Duration.ZERO));

    /** Stores a copy, which the store may drop while nobody reads it. */
    private void bring(int n) {
        try (Reservation room = store.reserve(new NewObject(Samples.key(n), CopyKind.COPY, BYTES, "copy"))) {
            room.memory().set(ValueLayout.JAVA_BYTE, 0, (byte) n);
            room.memory().set(ValueLayout.JAVA_BYTE, BYTES - 1, (byte) n);
            Pin sealed = room.seal();
            read(n, sealed);
        } catch (ObjectStoreFullException | IllegalStateException taken) {
            // Another thread reads the other object, or is already storing this one.
        }
    }

    private void read(int n, Pin open) {
        try (Pin pin = open) {
            MemorySegment bytes = pin.bytes();
            byte first = bytes.get(ValueLayout.JAVA_BYTE, 0);
            byte last = bytes.get(ValueLayout.JAVA_BYTE, store.stats().capacityBytes() - 1);
            if (first != n || last != n) throw new AssertionError("object " + n + " reads " + first + " … " + last);
        }
    }

    @Operation
    public void bringOne() {
        bring(1);
    }

    @Operation
    public void bringTwo() {
        bring(2);
    }

    @Operation
    public void readOne() {
        store.pin(Samples.key(1)).ifPresent(pin -> read(1, pin));
    }

    @Operation
    public void freeOne() {
        store.free(Samples.key(1));
    }

    @Validate
    public void whatIsFreedIsGivenBackOnce() {
        store.free(Samples.key(1));
        store.free(Samples.key(2));
        long used = store.stats().usedBytes();
        if (used != 0) throw new AssertionError(used + " bytes are taken for nobody");
    }

    @Test
    void aPinnedObjectKeepsItsMemory() {
        RaceSearch.briefly(PinRaceTest.class);
    }
}
