import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;

/**
 * Pekko's Cluster Sharding on loopback. A message is only its key, and one actor takes all answers, which is faster than
 * {@code ask}.
 *
 * <p>Arguments: {@code server}, a port, and PostgreSQL's port if the counters are to be saved. Or {@code many} or
 * {@code saved}, a size, and the server's port.
 */
public class PekkoKeys {
    private static final String TYPE = "counter";
    private static final String HOST_ROLE = "host";
    private static final int SHARDS = 32;

    /** The tables of Pekko Persistence JDBC for PostgreSQL. */
    private static final String TABLES = """
            CREATE TABLE event_journal (
              ordering bigserial UNIQUE, persistence_id text, sequence_number bigint, deleted boolean NOT NULL DEFAULT false,
              writer text, write_timestamp bigint, adapter_manifest text,
              event_ser_id integer, event_ser_manifest text, event_payload bytea,
              meta_ser_id integer, meta_ser_manifest text, meta_payload bytea,
              PRIMARY KEY (persistence_id, sequence_number));
            CREATE TABLE event_tag (event_id bigint, tag text, PRIMARY KEY (event_id, tag))
            """;

    private static final ShardRegion.MessageExtractor KEYS = new ShardRegion.HashCodeMessageExtractor(SHARDS) {
        @Override
        public String entityId(Object message) {
            return (String) message;
        }
    };

    static final class Counter extends AbstractActor {
        private long count;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(_ -> getSender().tell(++count, ActorRef.noSender()))
                    .build();
        }
    }

    static final class SavedCounter extends AbstractPersistentActor {
        private long count;

        @Override
        public String persistenceId() {
            return getSelf().path().name();
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().match(Long.class, saved -> count = saved).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, _ -> persistAsync(++count, saved -> getSender().tell(saved, ActorRef.noSender())))
                    .build();
        }
    }

    /** Keeps a window of calls open, and adds up their answers. */
    static final class Caller extends AbstractActor {
        private final ActorRef counters;
        private final int keys;
        private final int calls;
        private final CompletableFuture<Long> result;
        private int sent;
        private int answered;
        private long sum;

        Caller(ActorRef counters, int keys, int calls, CompletableFuture<Long> result) {
            this.counters = counters;
            this.keys = keys;
            this.calls = calls;
            this.result = result;
        }

        @Override
        public void preStart() {
            for (int i = 0; i < KeyLoad.WINDOW; i++) send();
        }

        private void send() {
            if (sent < calls) counters.tell(KeyLoad.key(sent++ % keys), getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Long.class, count -> {
                        sum += count;
                        send();
                        if (++answered == calls) result.complete(sum);
                    })
                    .build();
        }
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("server")) {
            serve(arguments[1], arguments.length > 2 ? Optional.of(arguments[2]) : Optional.empty());
            return;
        }
        ActorSystem system = join("0", arguments[2], "caller", "");
        ActorRef counters = ClusterSharding.get(system).startProxy(TYPE, Optional.of(HOST_ROLE), KEYS);
        // The shards are placed before the measurement, as Mobula's are by define.
        for (int i = 0; i < 10 * SHARDS; i++)
            Patterns.ask(counters, "start-" + i, Duration.ofMinutes(1))
                    .toCompletableFuture()
                    .get();
        KeyLoad.Calls calls = (keys, count) -> {
            var result = new CompletableFuture<Long>();
            system.actorOf(Props.create(Caller.class, () -> new Caller(counters, keys, count, result)));
            return result.get(4, TimeUnit.MINUTES);
        };
        int size = Integer.parseInt(arguments[1]);
        try {
            if (arguments[0].equals("many")) KeyLoad.many(calls, size);
            else KeyLoad.saved(calls, size);
        } catch (Exception failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void serve(String port, Optional<String> databasePort) throws Exception {
        String more = "";
        if (databasePort.isPresent()) {
            String url = "jdbc:postgresql://127.0.0.1:" + databasePort.get() + "/postgres?reWriteBatchedInserts=true";
            try (var database = DriverManager.getConnection(url, "postgres", System.getenv("PGPASSWORD"))) {
                database.createStatement().execute(TABLES);
            }
            more = """
                    pekko.persistence.journal.plugin = jdbc-journal
                    pekko.persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store
                    jdbc-journal { bufferSize = 10000, batchSize = 1000, parallelism = 2 }
                    jdbc-journal.slick {
                      profile = "slick.jdbc.PostgresProfile$"
                      db { url = "%s", user = postgres, password = ${PGPASSWORD}, driver = org.postgresql.Driver }
                      db { numThreads = 4, maxConnections = 4, minConnections = 4 }
                    }
                    """.formatted(url);
        }
        ActorSystem system = join(port, port, HOST_ROLE, more);
        Props entity = databasePort.isPresent()
                ? Props.create(SavedCounter.class, SavedCounter::new)
                : Props.create(Counter.class, Counter::new);
        ClusterSharding.get(system)
                .start(TYPE, entity, ClusterShardingSettings.create(system).withRole(HOST_ROLE), KEYS);
        System.out.println("The server is ready");
    }

    private static ActorSystem join(String port, String seedPort, String role, String more) throws Exception {
        Config config = ConfigFactory.parseString("""
                pekko {
                  loglevel = OFF
                  stdout-loglevel = OFF
                  actor.provider = cluster
                  remote.artery.canonical { hostname = "127.0.0.1", port = %s }
                  remote.artery.advanced.outbound-message-queue-size = 30000
                  coordinated-shutdown.run-by-jvm-shutdown-hook = off
                  cluster {
                    seed-nodes = ["pekko://bench@127.0.0.1:%s"]
                    roles = [%s]
                    jmx.enabled = off
                    failure-detector.acceptable-heartbeat-pause = 60s
                    sharding.passivation.strategy = none
                  }
                }
                """.formatted(port, seedPort, role) + more);
        ActorSystem system = ActorSystem.create("bench", ConfigFactory.load(config));
        var up = new CompletableFuture<Void>();
        Cluster.get(system).registerOnMemberUp(() -> up.complete(null));
        up.get(1, TimeUnit.MINUTES);
        return system;
    }
}
