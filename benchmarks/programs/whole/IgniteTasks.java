import org.apache.ignite.Ignition;
import org.apache.ignite.client.ClientCompute;
import org.apache.ignite.client.IgniteClient;
import org.apache.ignite.configuration.ClientConfiguration;

/** The whole programs as thin clients of Ignite, which name a task class of the server. Arguments: the program, its size, and the server's port. */
public class IgniteTasks {
    public static void main(String[] arguments) throws Exception {
        String program = arguments[0];
        int count = Integer.parseInt(arguments[1]);
        var config = new ClientConfiguration().setAddresses("127.0.0.1:" + arguments[2]).setClusterDiscoveryEnabled(false);
        try (IgniteClient client = Ignition.startClient(config)) {
            ClientCompute compute = client.compute();
            String task = switch (program) {
                case "compute" -> "IgniteServer$Compute";
                case "monte-carlo" -> "IgniteServer$Price";
                default -> "IgniteServer$Empty";
            };
            long sum = program.equals("in-turn")
                    ? Work.inTurn(count, item -> compute.<Integer, Long>executeAsync2(task, item))
                    : Work.atOnce(count, item -> compute.<Integer, Long>executeAsync2(task, item));
            Work.check(program, count, sum);
        }
    }
}
