package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SharedMemory;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;

/** A program that puts more values than its store holds, reads them back, and waits for the end of its input. */
final class StoreProgram {
    private static final int MIB = 1 << 20;

    private StoreProgram() {}

    /** @param arguments {@code fill} has another file take all of {@code /dev/shm} after the start */
    public static void main(String[] arguments) throws IOException {
        try (Mobula mobula = Providers.get().connectWithStore(ConnectOptions.embedded(), Bytes.mebi(64))) {
            if (arguments[0].equals("fill")) fillSharedMemory();
            SharedMemory memory = Providers.get().sharedMemory(mobula);
            IO.println("small place: " + isLent(memory, MIB) + ", large place: " + isLent(memory, 15 * MIB));
            var refs = new ArrayList<ObjectRef<byte[]>>();
            for (int i = 0; i < 12; i++) refs.add(mobula.put(value(i)));
            int right = 0;
            for (int i = 0; i < refs.size(); i++) {
                int number = i;
                ObjectRef<byte[]> ref = refs.get(i);
                if (mobula.submit(() -> Arrays.equals(value(number), ref.get())).get()) right++;
            }
            IO.println("right: " + right);
            System.in.readAllBytes();
            refs.forEach(ObjectRef::release);
        }
    }

    private static boolean isLent(SharedMemory memory, long sizeBytes) {
        MemorySegment place = memory.reserve(sizeBytes).orElse(null);
        if (place != null) memory.release(place);
        return place != null;
    }

    private static byte[] value(int number) {
        var bytes = new byte[(number % 2 == 0 ? 20 : 2) * MIB];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    private static void fillSharedMemory() {
        try (OutputStream other = Files.newOutputStream(Path.of("/dev/shm/other"))) {
            for (int i = 0; i < 256; i++) other.write(new byte[MIB]);
        } catch (IOException full) {
            return;
        }
        throw new IllegalStateException("/dev/shm is not a small file system");
    }
}
