package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SharedMemory;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;

/** A program that prints the place of a task's result, and keeps it until the end of its input. */
final class BorrowingProgram {
    static final int BYTES = 8 << 20;
    static final byte VALUE = 5;

    private BorrowingProgram() {}

    static MemorySegment filled(int sizeBytes, int value) {
        return MemorySegment.ofArray(new byte[sizeBytes]).fill((byte) value).asReadOnly();
    }

    public static void main(String[] arguments) throws IOException {
        try (Mobula mobula = Providers.get().connectWithStore(ConnectOptions.to(arguments[0]), Bytes.of(0))) {
            MemorySegment result = mobula.task()
                    .onNode("node-2")
                    .submit(() -> filled(BYTES, VALUE))
                    .get();
            SharedMemory.Place place =
                    Providers.get().sharedMemory(mobula).placeOf(result).orElseThrow();
            IO.println(place.file());
            IO.println(place.offset());
            try {
                System.in.readAllBytes();
            } finally {
                Reference.reachabilityFence(result);
            }
        }
    }
}
