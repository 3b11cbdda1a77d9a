package io.mobula.python.train;

import io.mobula.api.Gpus;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.NodeSockets;
import io.mobula.train.RankLayout;
import io.mobula.train.RestartAdvice;
import io.mobula.train.Worker;
import io.mobula.train.collective.Collective;
import io.mobula.train.collective.Op;
import io.mobula.train.group.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Computes the environment variables that torchrun would give a rank. */
public final class TorchrunVariables {
    private static final String GLOO_INTERFACE = "GLOO_SOCKET_IFNAME";
    private static final String NCCL_INTERFACE = "NCCL_SOCKET_IFNAME";

    private TorchrunVariables() {}

    /** All ranks must call this, because they agree on a port and tell each other their GPUs. */
    public static Map<String, String> of(Worker worker) throws IOException {
        RankLayout layout = worker.layout();
        Map<String, String> variables = of(layout, worker.rank());
        if (worker.resources().amount(Resources.GPU) > 0) variables.put(Gpus.VARIABLE, gpusOfNode(worker));
        variables.put("MASTER_PORT", String.valueOf(port(worker.collective(), host(layout, 0))));
        // Otherwise gloo listens on the address of the machine's name, which may be public or unreachable.
        var network = NetworkInterface.getByInetAddress(InetAddress.getByName(host(layout, worker.rank())));
        if (network != null && System.getenv(GLOO_INTERFACE) == null) variables.put(GLOO_INTERFACE, network.getName());
        // NCCL avoids the loopback interface unless it is named.
        if (network != null && network.isLoopback() && System.getenv(NCCL_INTERFACE) == null)
            variables.put(NCCL_INTERFACE, network.getName());
        return variables;
    }

    /** The variables that follow from the layout alone. */
    static Map<String, String> of(RankLayout layout, int rank) {
        List<String> nodes = layout.nodes();
        List<String> distinct = nodes.stream().distinct().toList();
        String node = nodes.get(rank);
        Map<String, Object> values = Map.ofEntries(
                Map.entry("RANK", rank),
                Map.entry("WORLD_SIZE", nodes.size()),
                Map.entry("LOCAL_RANK", Collections.frequency(nodes.subList(0, rank), node)),
                Map.entry("LOCAL_WORLD_SIZE", Collections.frequency(nodes, node)),
                Map.entry("GROUP_RANK", distinct.indexOf(node)),
                Map.entry("GROUP_WORLD_SIZE", distinct.size()),
                Map.entry("ROLE_NAME", "default"),
                Map.entry("ROLE_RANK", rank),
                Map.entry("ROLE_WORLD_SIZE", nodes.size()),
                Map.entry("MASTER_ADDR", host(layout, 0)),
                Map.entry("TORCHELASTIC_RUN_ID", layout.run()),
                Map.entry("TORCHELASTIC_RESTART_COUNT", layout.attempt() - 1),
                Map.entry("TORCHELASTIC_MAX_RESTARTS", layout.maxRestarts()),
                Map.entry("TORCHELASTIC_USE_AGENT_STORE", "False"));
        var variables = new TreeMap<String, String>();
        values.forEach((name, value) -> variables.put(name, value.toString()));
        return variables;
    }

    /** Ranks that all have the same address are on one machine, and use its loopback. */
    private static String host(RankLayout layout, int rank) {
        return layout.hosts().stream().distinct().count() == 1
                ? Hosts.LOOPBACK
                : layout.hosts().get(rank);
    }

    /** Rank 0 finds a free port of its node's range. PyTorch opens it again. */
    private static int port(Collective group, String host) throws IOException {
        double[] port = {0};
        if (group.rank() == 0) {
            try (var free = NodeSockets.of(Mobula.current()).listen(host, 1)) {
                port[0] = ((InetSocketAddress) free.getLocalAddress()).getPort();
            }
        }
        group.broadcast(port, 0);
        return (int) port[0];
    }

    /** The devices of all ranks on this node, in their order, so that {@code LOCAL_RANK} picks a rank's own. */
    private static String gpusOfNode(Worker worker) {
        double each = worker.resources().amount(Resources.GPU);
        if (each < 1) throw new SharedGpu(each);
        List<String> ofRanks =
                gather(worker.collective(), String.join(",", Gpus.current().ids()));
        List<String> here = new ArrayList<>();
        for (int rank = 0; rank < ofRanks.size(); rank++)
            if (worker.layout().nodes().get(rank).equals(worker.node())) here.add(ofRanks.get(rank));
        return String.join(",", here);
    }

    private static final class SharedGpu extends IllegalArgumentException implements RestartAdvice {
        private static final long serialVersionUID = 1L;

        SharedGpu(double each) {
            super("A Python rank asks for " + each
                    + " GPUs, but NCCL refuses ranks that share a device. Give each rank 1 or more");
        }

        @Override
        public boolean restartMayHelp() {
            return false;
        }
    }

    /** Returns the text of each rank. Collectives carry only numbers, so the characters travel as such. */
    private static List<String> gather(Collective group, String own) {
        double[] longest = {own.length()};
        group.allReduce(longest, Op.MAX);
        int width = (int) longest[0];
        double[] letters = new double[width * group.size()];
        for (int i = 0; i < own.length(); i++) letters[width * group.rank() + i] = own.charAt(i);
        group.allReduce(letters, Op.SUM);
        List<String> texts = new ArrayList<>();
        for (int rank = 0; rank < group.size(); rank++) {
            var text = new StringBuilder();
            Arrays.stream(letters, width * rank, width * (rank + 1))
                    .filter(letter -> letter > 0)
                    .forEach(letter -> text.append((char) letter));
            texts.add(text.toString());
        }
        return texts;
    }
}
