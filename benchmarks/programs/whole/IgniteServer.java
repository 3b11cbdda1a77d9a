import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.ignite.Ignition;
import org.apache.ignite.cluster.ClusterNode;
import org.apache.ignite.compute.ComputeJob;
import org.apache.ignite.compute.ComputeJobAdapter;
import org.apache.ignite.compute.ComputeJobResult;
import org.apache.ignite.compute.ComputeTaskAdapter;
import org.apache.ignite.configuration.ClientConnectorConfiguration;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.configuration.ThinClientConfiguration;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;

/** One node of Ignite on loopback, which looks for no others. It keeps its files in the current folder. Argument: the port for thin clients. */
public class IgniteServer {
    private static final String LOOPBACK = "127.0.0.1";

    /** A task that consists of one job. */
    public static class Empty extends ComputeTaskAdapter<Integer, Long> {
        long body(int item) {
            return Work.empty(item);
        }

        @Override
        public Map<? extends ComputeJob, ClusterNode> map(List<ClusterNode> nodes, Integer item) {
            var job = new ComputeJobAdapter() {
                @Override
                public Object execute() {
                    return body(item);
                }
            };
            return Map.of(job, nodes.getFirst());
        }

        @Override
        public Long reduce(List<ComputeJobResult> results) {
            return results.getFirst().getData();
        }
    }

    public static class Compute extends Empty {
        @Override
        long body(int item) {
            return Work.compute(item);
        }
    }

    public static class Price extends Empty {
        @Override
        long body(int item) {
            return MonteCarlo.price(item);
        }
    }

    public static void main(String[] arguments) throws IOException {
        int discoveryPort = freePort();
        var onlyThisNode = new TcpDiscoveryVmIpFinder().setAddresses(List.of(LOOPBACK + ":" + discoveryPort));
        var clients = new ClientConnectorConfiguration()
                .setHost(LOOPBACK)
                .setPort(Integer.parseInt(arguments[0]))
                .setPortRange(0)
                .setThinClientConfiguration(new ThinClientConfiguration().setMaxActiveComputeTasksPerConnection(Integer.MAX_VALUE));
        Ignition.start(new IgniteConfiguration()
                .setLocalHost(LOOPBACK)
                .setWorkDirectory(Path.of("ignite").toAbsolutePath().toString())
                .setDiscoverySpi(new TcpDiscoverySpi().setLocalPort(discoveryPort).setLocalPortRange(0).setIpFinder(onlyThisNode))
                .setConnectorConfiguration(null)
                .setClientConnectorConfiguration(clients)
                .setPublicThreadPoolSize(Runtime.getRuntime().availableProcessors())
                .setMetricsLogFrequency(0));
        System.out.println("The server is ready");
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
