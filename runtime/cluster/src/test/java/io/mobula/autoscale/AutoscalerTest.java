package io.mobula.autoscale;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.resource.NodeProvider;
import io.mobula.api.resource.Resources;
import io.mobula.cli.AutoscalerFactory;
import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.scale.ClusterLoad;
import io.mobula.core.scale.Need;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The autoscaler with a cluster and a provider that fail. */
class AutoscalerTest {
    private static final Demand CPU = new Demand(List.of(new Demand.Amount("cpu", Demand.UNIT)));

    private final List<String> log = new ArrayList<>();
    private final Map<String, String> machines = new TreeMap<>();
    private ClusterLoad load = new ClusterLoad(List.of(), List.of());
    private boolean silent;

    private final class Cluster implements ScaledCluster {
        @Override
        public ClusterLoad load() {
            if (silent) throw new ConnectionException(ErrorCode.CONNECTION_REFUSED, "down", null);
            return load;
        }

        @Override
        public void drain(String node) {
            log.add("drain " + node);
        }

        @Override
        public void offer(List<NodeOffer> offers) {
            log.add("offer " + offers.stream().map(NodeOffer::more).toList());
        }

        @Override
        public void undrain(String node) {
            log.add("undrain " + node);
        }
    }

    private final class SoldOut implements NodeProvider.Pool {
        @Override
        public List<NodeProvider.NodeType> types() {
            return List.of(new NodeProvider.NodeType("small", Resources.cpus(2), Map.of("zone", "a")));
        }

        @Override
        public Map<String, String> nodes() {
            return machines;
        }

        @Override
        public String start(String type) throws IOException {
            throw new IOException("sold out");
        }

        @Override
        public void stop(String node) {
            machines.remove(node);
        }

        @Override
        public void close() {}
    }

    private final Autoscaler autoscaler = new Autoscaler(
            new AutoscalerFactory.Limits(
                    0, 2, Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofMinutes(1)),
            new Cluster(),
            new SoldOut(),
            log::add);

    private List<String> at(long... seconds) {
        log.clear();
        for (long time : seconds) autoscaler.decide(Duration.ofSeconds(time).toNanos());
        return log;
    }

    @Test
    void tellsAFailedStartAndPauses() {
        load = new ClusterLoad(List.of(), List.of(new Need(new Need.Shape(Need.Kind.TASK, List.of(CPU)), 2)));
        assertEquals(
                List.of(
                        "Could not start a node of type small: java.io.IOException: sold out",
                        "Starting no nodes for 10s: a start has failed."),
                at(0, 5, 6, 7));
    }

    @Test
    void aTimeWithoutAnswersCountsNeitherAsIdleNorAsAFailureToJoin() {
        machines.putAll(Map.of("idle", "small", "late", "small"));
        load = new ClusterLoad(List.of(new ClusterLoad.Node("idle", CPU, false, ClusterLoad.Activity.IDLE)), List.of());
        assertEquals(List.of(), at(0));
        silent = true;
        assertEquals(
                List.of("Changing nothing until the cluster and the provider answer: down [CONNECTION_REFUSED]"),
                at(1, 2));
        silent = false;
        assertEquals(List.of("The cluster and the provider answer again."), at(600));
        assertEquals(List.of("Draining idle: it has been idle for 1m.", "drain idle"), at(660));
    }

    @Test
    void offersTheNodesThatHaveNotJoinedUntilItEnds() throws IOException {
        machines.putAll(Map.of("joined", "small", "starting", "small"));
        load = new ClusterLoad(
                List.of(new ClusterLoad.Node("joined", CPU, false, ClusterLoad.Activity.BUSY)), List.of());
        assertEquals(List.of(), at(0));
        autoscaler.renewOffers();
        assertEquals(List.of("offer [1]"), log);

        assertEquals(List.of("joined"), autoscaler.shrink());
        autoscaler.renewOffers();
        assertEquals("offer []", log.getLast());
    }
}
