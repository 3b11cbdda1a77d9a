package io.mobula.autoscale;

import io.mobula.core.message.NodeOffer;
import io.mobula.core.scale.ClusterLoad;
import java.util.List;

/** The operations that the autoscaler needs from its cluster. Each throws a {@code MobulaException} if it fails. */
public interface ScaledCluster {
    ClusterLoad load();

    /** Lets a node leave as soon as it loses nothing, however long that takes. */
    void drain(String node);

    void undrain(String node);

    /** Lets work wait for these nodes, for the time of one lease. Any thread may call this. */
    void offer(List<NodeOffer> offers);
}
