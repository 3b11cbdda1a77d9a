package io.mobula.cluster;

import static io.mobula.journal.JournalContract.bytes;
import static io.mobula.journal.JournalContract.numbers;
import static io.mobula.journal.JournalContract.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.attach.server.Capabilities;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Dialer;
import io.mobula.call.Identity;
import io.mobula.call.Purpose;
import io.mobula.call.Token;
import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.cluster.ClusterArchive;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Console;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.journal.ClusterJournal;
import io.mobula.journal.JournalNodes;
import io.mobula.link.BulkLinks;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.ByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The journal of three control nodes with TLS, which are killed, suspended, removed and restored while a client writes. */
@Tag("slow")
class JournalProcessIT {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final List<String> SETTINGS =
            List.of("tls.mode=on", "node.unix-socket=off", LocalCluster.WITHOUT_EXECUTORS, "control.node-timeout=30 s");

    /** Connects as a command line does, which no node declares dead, and remembers the node that it dialed last. */
    private static final class Visitor implements JournalNodes {
        private final List<String> addresses;
        private final Dialer dialer;
        volatile String last = "";

        Visitor(LocalCluster cluster) throws IOException {
            addresses =
                    cluster.state().nodes().stream().map(node -> node.address()).toList();
            var folder = new ClusterFolder(cluster.dir());
            Token token = Token.of(Files.readString(folder.token()).strip());
            UUID id = MobulaConfig.load(ConfigSources.none().withFile(folder.conf()))
                    .cluster()
                    .id()
                    .orElseThrow();
            var identity = new Identity(
                    id,
                    token,
                    Optional.of(BulkLinks.VISITOR),
                    new Capabilities(id, token).of(BulkLinks.VISITOR),
                    Identity.Host.here("test"));
            dialer = Access.of(token, folder.ca()).dialer(identity);
        }

        @Override
        public List<String> names() {
            return NODES;
        }

        @Override
        public ByteChannel dial(String node) throws IOException {
            Address address = Address.Tcp.parse(addresses.get(NODES.indexOf(node)));
            Dialer.Dialed first = dialer.dial(address, new Purpose.Attach(), Duration.ofSeconds(3));
            first.channel().close();
            last = node;
            return dialer.dial(address, new Purpose.Journal(first.welcome().self()), Duration.ofSeconds(3))
                    .channel();
        }
    }

    private final AtomicInteger acknowledged = new AtomicInteger();
    private volatile boolean writing = true;

    /** Appends without a condition, so that a repeated write would show. */
    private void write(Journal journal) {
        while (writing) {
            journal.write(new Transaction().append("a", bytes("" + acknowledged.get())))
                    .join();
            acknowledged.incrementAndGet();
        }
    }

    private void awaitProgress(String when) throws Exception {
        int before = acknowledged.get();
        Until.holds("writes go on " + when, LocalCluster.LIMIT, () -> acknowledged.get() > before + 20);
    }

    private static String mobula(int expectedCode, String... words) {
        var said = new StringWriter();
        assertEquals(expectedCode, Main.run(Services.installed(), Console.plain(said, said), words), said::toString);
        return said.toString();
    }

    @Test
    @Timeout(600)
    void everyAcknowledgedWriteIsThereOnce(@TempDir Path temp) throws Exception {
        Path backup = temp.resolve("backup.zip");
        try (var cluster = LocalCluster.start(3, 3, SETTINGS)) {
            var visitor = new Visitor(cluster);
            try (var journal = new ClusterJournal(visitor)) {
                assertEquals(Optional.empty(), journal.find("a"));
                var writer = CompletableFuture.runAsync(() -> write(journal), Thread.ofVirtual()::start);
                awaitProgress("in a new journal");
                disturb(cluster, visitor);
                writing = false;
                writer.get();
                assertEquals(numbers(acknowledged.get()), records(journal, "a"));
            }
            var folder = new ClusterFolder(cluster.dir());
            CommandFailed refusal = assertThrows(CommandFailed.class, () -> ClusterArchive.backup(folder, backup));
            assertTrue(refusal.getMessage().contains("is running"));
            mobula(0, "cluster", "down", "--dir", folder.dir().toString());
            ClusterArchive.backup(folder, backup);
        }
        var restored = new ClusterFolder(temp.resolve("restored"));
        ClusterArchive.restore(backup, restored);
        try (var cluster = LocalCluster.start(restored, 3, 1, SETTINGS);
                var journal = new ClusterJournal(new Visitor(cluster))) {
            assertEquals(numbers(acknowledged.get()), records(journal, "a"));
        }
    }

    private void disturb(LocalCluster cluster, Visitor visitor) throws Exception {
        String leader = visitor.last;
        int incarnation = cluster.incarnation(leader);
        cluster.kill(leader);
        awaitProgress("after the leader was killed");
        cluster.awaitReturn(leader, incarnation);

        ProcessHandle suspended = cluster.process(visitor.last);
        LocalCluster.signal("STOP", suspended);
        try {
            awaitProgress("while the leader is suspended");
        } finally {
            LocalCluster.signal("CONT", suspended);
        }

        var incarnations = new HashMap<String, Integer>();
        for (String node : NODES) incarnations.put(node, cluster.incarnation(node));
        NODES.forEach(cluster::kill);
        awaitProgress("after all nodes were killed");
        for (String node : NODES) cluster.awaitReturn(node, incarnations.get(node));

        CommandLine.run(cluster, 0, "cluster", "control", "remove", "node-2", "node-3");
        awaitProgress("with one control node");
        for (String node : List.of("node-2", "node-3"))
            Until.holds(
                    node + " has given up its replica",
                    LocalCluster.LIMIT,
                    () -> !Files.exists(cluster.dir().resolve("nodes", node, "control")));
    }
}
