package io.mobula.workflow.spi;

import io.mobula.workflow.ArtifactStore;
import java.util.Optional;

/** Opens the stores of an optional module by their addresses. Found by {@link java.util.ServiceLoader}. */
public interface StoreProvider {
    /** Empty if the address has another scheme. */
    Optional<ArtifactStore> open(String address);
}
