package io.mobula.session.stored;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.SharedMemory;
import io.mobula.core.id.CopyKey;
import io.mobula.store.CopyKind;
import io.mobula.store.NewObject;
import io.mobula.store.ObjectStore;
import io.mobula.store.Pin;
import io.mobula.store.Reservation;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.function.Supplier;

/** Lends places of a store whose memory is a file. */
record LentMemory(ObjectStore store, Supplier<CopyKey> keys) implements SharedMemory {
    /** A result needs room twice, until it has been copied from its place into its object. */
    private static final int MAX_SHARE_DIVISOR = 4;

    @Override
    public Optional<Place> placeOf(MemorySegment bytes) {
        return store.placeOf(bytes);
    }

    @Override
    public Optional<MemorySegment> reserve(long sizeBytes) {
        if (sizeBytes > store.capacityBytes() / MAX_SHARE_DIVISOR) return Optional.empty();
        CopyKey key = keys.get();
        try (Reservation room = store.reserve(new NewObject(key, CopyKind.PRIMARY, sizeBytes, "a child process"));
                Pin pin = room.seal()) {
            store.free(key); // from now on, only pins keep the place
            return Optional.of(pin.lasting());
        } catch (ObjectStoreFullException full) {
            return Optional.empty();
        }
    }
}
