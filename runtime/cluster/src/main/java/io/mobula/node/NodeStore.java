package io.mobula.node;

import io.mobula.api.resource.Bytes;
import io.mobula.config.MobulaConfig;
import io.mobula.config.StoreConfig;
import io.mobula.store.ObjectStore;
import io.mobula.store.StoreSettings;
import io.mobula.store.memory.ArenaMemory;
import io.mobula.store.memory.ArenaUnavailableException;
import io.mobula.store.memory.Memory;
import io.mobula.store.memory.NativeMemory;
import io.mobula.store.spill.SpillFiles;
import io.mobula.store.spill.SpillQuota;
import io.mobula.store.spill.SpillSettings;
import io.mobula.system.LazyLogger;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;

/** Opens a node's object store with the settings from its configuration. */
final class NodeStore {
    private static final Logger LOG = LazyLogger.of(NodeStore.class);

    private NodeStore() {}

    static ObjectStore open(MobulaConfig config, SpillQuota quota) {
        String owner = owner(config.node().name(), config.node().dataDir());
        StoreConfig store = config.store();
        return new ObjectStore(new StoreSettings(
                memory(store, owner),
                spill(store, owner, quota),
                store.patience(),
                System::gc,
                (copy, why) -> LOG.error("Object {} is lost: {}", copy, why)));
    }

    /** A name for the store's files that is stable over restarts. The hash of the data folder tells the nodes of one machine apart. */
    static String owner(String name, Path dataDir) {
        String place = dataDir.toAbsolutePath().normalize().toString();
        return name + "-" + Integer.toHexString(place.hashCode());
    }

    private static Memory memory(StoreConfig store, String owner) {
        if (store.arenaFolder().isPresent()) {
            try {
                return ArenaMemory.open(store.arenaFolder().get(), owner, store.memoryBytes());
            } catch (ArenaUnavailableException e) {
                LOG.warn(
                        "The arena is unavailable, so objects are stored in this process's own memory: {}",
                        e.getMessage());
            }
        }
        return new NativeMemory(store.memoryBytes());
    }

    private static Optional<SpillFiles> spill(StoreConfig store, String owner, SpillQuota quota) {
        if (store.spill().capacityBytes() == 0) return Optional.empty();
        Bytes capacity = Bytes.of(store.spill().capacityBytes());
        return Optional.of(new SpillFiles(SpillSettings.of(store.spill().folders(), owner, capacity), quota));
    }
}
