import io.mobula.api.Mobula;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.NodeSockets;
import io.mobula.serve.Serve;
import io.mobula.train.Trainer;
import io.mobula.train.collective.Op;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Trains on two hosts and leaves a deployment behind. LibrariesNetworkIT checks what it prints. */
public class TrainAndServe {
    record Amount(int value) {}

    static final class Doubler {
        Amount twice(Amount amount) {
            return new Amount(2 * amount.value());
        }
    }

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).withoutTokens().keep()) {
            List<String> ranks = Trainer.workers(2)
                    .strategy(Strategy.STRICT_SPREAD)
                    .fit(mobula, "sum", worker -> {
                        float[] values = new float[1_000_000];
                        Arrays.fill(values, worker.rank() + 1);
                        worker.collective().allReduce(values, Op.SUM);
                        String seen = "sum " + values[values.length - 1] + ", other ports " + otherPorts();
                        worker.collective().barrier(); // keeps the connection open until both ranks have looked
                        return seen + ", TLS " + usesTls();
                    })
                    .values();
            ranks.forEach(rank -> System.out.println("rank: " + rank));

            serve.deployment("doubler", Doubler.class)
                    .post("/twice", Amount.class, Doubler::twice)
                    .deploy(Doubler::new);
            System.out.println("any node: " + serve.http(Serve.NODE_HOST, 0).uri());
            System.out.println("all interfaces: " + serve.http("0.0.0.0", 8001).uri());
            for (String host : arguments)
                System.out.println("one node: " + serve.http(host, 8000).uri());
        }
    }

    /** The connections of this host that have none of the documented ports at either end. */
    static List<String> otherPorts() throws IOException {
        var others = new ArrayList<String>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            if (!Files.exists(table)) continue;
            for (String line : Files.readAllLines(table)) {
                String[] columns = line.strip().split("\\s+");
                boolean established = columns[3].equals("01");
                if (established && !isDocumented(columns[1]) && !isDocumented(columns[2])) others.add(line);
            }
        }
        return others;
    }

    static boolean isDocumented(String address) {
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
        return (port >= 7400 && port <= 7402) || (port >= 17_400 && port <= 17_999);
    }

    /** Whether the sockets that ranks get begin a connection with a record of the TLS handshake. */
    static boolean usesTls() throws Exception {
        NodeSockets sockets = NodeSockets.of(Mobula.current());
        try (ServerSocketChannel server = sockets.listen("127.0.0.1", 1);
                SocketChannel dialed = SocketChannel.open(server.getLocalAddress());
                SocketChannel accepted = server.accept()) {
            Thread.startVirtualThread(() -> {
                try (dialed) {
                    var _ = sockets.secureDialed(dialed, "127.0.0.1", Duration.ofMinutes(1));
                } catch (IOException nobodyAnswers) {
                    // Only the first byte matters.
                }
            });
            return accepted.socket().getInputStream().read() == 22;
        }
    }
}
