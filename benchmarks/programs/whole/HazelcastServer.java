import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;

/** One member of Hazelcast on loopback, which looks for no others. Argument: the port. */
public class HazelcastServer {
    public static void main(String[] arguments) {
        var config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(Integer.parseInt(arguments[0])).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false);
        config.getSerializationConfig().addDataSerializableFactory(HazelcastTasks.FACTORY, _ -> new HazelcastTasks.Task(false, 0));
        config.getExecutorConfig(HazelcastTasks.EXECUTOR)
                .setPoolSize(Runtime.getRuntime().availableProcessors())
                .setStatisticsEnabled(false);
        Hazelcast.newHazelcastInstance(config);
        System.out.println("The server is ready");
    }
}
