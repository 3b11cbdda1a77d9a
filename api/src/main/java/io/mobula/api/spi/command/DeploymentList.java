package io.mobula.api.spi.command;

import io.mobula.api.Mobula;
import java.util.List;

/**
 * Lists the deployments of a cluster for {@code mobula runs}, which finds the implementation with
 * {@link java.util.ServiceLoader}. So workflows do not depend on serving.
 */
public interface DeploymentList {
    /** Asks the controller of the deployments, and blocks while it restarts. */
    List<Entry> list(Mobula mobula);

    /** @param summary the version and the replicas, in a few words */
    record Entry(String name, Enum<?> state, String summary) {}
}
