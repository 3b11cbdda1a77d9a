package io.mobula.boot;

import io.mobula.api.resource.Bytes;
import io.mobula.machine.MachineMemory;
import io.mobula.store.ObjectStore;
import java.nio.file.Path;

/** The store of a program whose values are read by other processes, such as Python's. */
final class ProgramStore {
    /** The default size, as a part of the memory. Tasks may reserve the other part. */
    private static final double SHARE_OF_MEMORY = 0.3;

    static final Path ARENAS = Path.of("/dev/shm");

    private ProgramStore() {}

    /**
     * @param size zero for the default size
     * @param folder the user's Mobula folder
     */
    static ObjectStore open(Bytes size, Path folder) {
        Bytes capacity = size.count() > 0 ? size : Bytes.of((long) (MachineMemory.limitBytes() * SHARE_OF_MEMORY));
        return ObjectStore.sharedWithChildren(capacity, ARENAS, folder.resolve("spill"));
    }

    /** The memory that the tasks of an embedded node may reserve. */
    static long taskMemoryBytes() {
        return (long) (MachineMemory.limitBytes() * (1 - SHARE_OF_MEMORY));
    }
}
