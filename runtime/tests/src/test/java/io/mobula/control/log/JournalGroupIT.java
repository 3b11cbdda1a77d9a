package io.mobula.control.log;

import static io.mobula.journal.JournalContract.count;
import static io.mobula.journal.JournalContract.numbers;
import static io.mobula.journal.JournalContract.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.StartException;
import io.mobula.api.spi.Transaction;
import io.mobula.call.TestPorts;
import io.mobula.control.log.LogSettings.Start;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Replica;
import io.mobula.journal.ClusterJournal;
import io.mobula.journal.JournalLog;
import io.mobula.journal.JournalServer;
import io.mobula.journal.KeptFiles;
import io.mobula.journal.LoopbackNodes;
import io.mobula.journal.StorageSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The journal's Raft group beside the control log, on real disks. */
@Timeout(90)
class JournalGroupIT {
    @TempDir
    Path temp;

    private final UUID cluster = UUID.randomUUID();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, JournalServer> servers = new ConcurrentHashMap<>();
    private final ClusterJournal journal = new ClusterJournal(new LoopbackNodes(servers));

    private final class Node implements ControlLog.Listener {
        final LogSettings settings;
        final Replica replica;
        final Start start = nodes.isEmpty() ? Start.FOUND : Start.JOIN;
        volatile Optional<RatisLog> log = Optional.empty();

        Node(int port) {
            this("127.0.0.1", port);
        }

        Node(String host, int port) {
            String name = "node-" + nodes.size();
            settings = new LogSettings(name, temp.resolve(name), host, port, host + ":" + port, Optional.empty());
            replica = new Replica(
                    StorageFolder.create(settings.folder(), cluster, name).replica(),
                    settings.address(),
                    settings.contact());
            servers.put(
                    name,
                    new JournalServer(
                            () -> log.flatMap(RatisLog::journal),
                            () -> StorageSpace.UNLIMITED,
                            LoopbackNodes::noKeepers));
            nodes.add(this);
            open();
        }

        void open() {
            log = Optional.of(RatisLog.open(settings, start, this));
        }

        void close() {
            Optional<RatisLog> open = log;
            log = Optional.empty();
            open.ifPresent(RatisLog::close);
        }

        Path journalFolder() {
            return JournalGroup.folderIn(settings.folder());
        }

        Path file(String ending) throws IOException {
            try (var files = Files.walk(journalFolder())) {
                return files.filter(file -> file.toString().matches(".*" + ending))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
            }
        }

        @Override
        public void leading(ControlState state, long term) {}

        @Override
        public void following() {}

        @Override
        public void applied(ControlState state) {}
    }

    private RatisLog controlLeader() throws InterruptedException {
        while (true) {
            for (Node node : nodes)
                if (node.log.filter(log -> log.status().leads()).isPresent()) return node.log.orElseThrow();
            Thread.sleep(20);
        }
    }

    private void changeTo(Node... members) throws Exception {
        RatisLog leader = controlLeader();
        leader.change(
                        leader.status().group(),
                        Arrays.stream(members).map(node -> node.replica).toList())
                .toCompletableFuture()
                .get();
    }

    @AfterEach
    void close() {
        journal.close();
        nodes.forEach(Node::close);
    }

    @Test
    void theFirstWriteCreatesAJournalThatTheControlLogDoesNotNeed() throws Exception {
        var node = new Node(0);
        assertEquals(List.of(), journal.list("", ""));
        KeptFiles kept = journal.keptFiles(Duration.ofSeconds(60));
        assertEquals(Optional.of(Set.of()), kept.concerning("node-0", Set.of("a copy")));
        controlLeader()
                .submit(new ControlEntry.ClusterCreated(cluster))
                .toCompletableFuture()
                .get();
        assertFalse(Files.exists(node.journalFolder()));

        count(journal, "a");
        node.close();
        node.open();
        assertEquals(numbers(1), records(journal, "a"));

        node.close();
        FileUtils.deleteFully(node.journalFolder());
        node.open();
        controlLeader().submit(ControlEntry.NOTHING).toCompletableFuture().get();
        assertEquals(0, count(journal, "a"));
    }

    @Test
    @Tag("slow")
    void aClusterOnSeveralHostsMayLoseOneBeforeItsFirstWrite() throws Exception {
        var first = new Node(TestPorts.free());
        var second = new Node(TestPorts.free());
        var elsewhere = new Node("localhost", TestPorts.free());
        changeTo(first, second, elsewhere);
        for (Node node : nodes) while (!node.log.orElseThrow().journalNeeds(node.replica)) Thread.sleep(20);

        elsewhere.close();
        assertEquals(0, count(journal, "a"));
    }

    @Test
    void aFailedChangeSucceedsLaterAlthoughANewMemberAlreadyHasTheWholeLog() throws Exception {
        var founder = new Node(TestPorts.free());
        var early = new Node(TestPorts.free());
        var late = new Node(TestPorts.free());
        late.close();
        assertThrows(ExecutionException.class, () -> changeTo(founder, early, late));
        assertEquals(List.of(founder.replica), controlLeader().status().group());

        // An empty entry for the late node would also help the early one, so the late node stays away.
        changeTo(founder, early);
        assertEquals(
                Set.of(founder.replica, early.replica),
                Set.copyOf(controlLeader().status().group()));
    }

    @Test
    void writesContinueWithEitherFollower() throws Exception {
        changeTo(new Node(TestPorts.free()), new Node(TestPorts.free()), new Node(TestPorts.free()));
        int written = 0;
        while (written < 10) assertEquals(written++, count(journal, "a"));
        List<Node> followers = nodes.stream()
                .filter(node -> node.log
                        .flatMap(RatisLog::journal)
                        .orElseThrow()
                        .leading()
                        .isEmpty())
                .toList();
        // The first follower is behind when it returns, and is then needed for the majority (JRN-14).
        for (Node follower : followers) {
            follower.close();
            for (int i = 0; i < 10; i++) assertEquals(written++, count(journal, "a"));
            follower.open();
        }
    }

    @Test
    void theOnlyReplicaContinuesAtAnotherAddress() throws Exception {
        var node = new Node(0);
        count(journal, "a");
        node.close();

        var moved = new LogSettings("node-0", node.settings.folder(), "127.0.0.1", 0, "127.0.0.1:9", Optional.empty());
        node.log = Optional.of(RatisLog.open(moved, node.start, node));

        assertEquals(1, count(journal, "a"));
        assertEquals(
                moved.contact(), controlLeader().status().group().getFirst().contact());
    }

    @Test
    void theSearchForALeaderSkipsNodesThatHaveNoReplica() throws Exception {
        var node = new Node(0);
        var probes = new AtomicInteger();
        Supplier<Optional<JournalLog>> noReplica = () -> {
            probes.incrementAndGet();
            return Optional.empty();
        };
        servers.put("worker", new JournalServer(noReplica, () -> StorageSpace.UNLIMITED, LoopbackNodes::noKeepers));
        controlLeader();

        // The node refuses the first write, because it must create the journal and then win its election.
        count(journal, "a");

        assertEquals(0, probes.get());
        assertEquals(
                List.of("node-0"),
                node.log.flatMap(RatisLog::journal).orElseThrow().replicaNodes());
    }

    @Test
    @Tag("slow")
    void damageStopsTheStartAndNamesTheJournalsFolder() throws Exception {
        var node = new Node(0);
        for (int i = 0; i < 20; i++) count(journal, "a");
        node.close();

        Files.write(node.file("index-\\d+/\\d+.segment"), new byte[50]);
        String flipped = assertThrows(StartException.class, node::open).detail();
        assertTrue(flipped.contains(".segment is damaged. Move the folder " + node.journalFolder()), flipped);

        FileUtils.deleteFully(node.file("index-\\d+"));
        Path log = node.file("log_inprogress_\\d+");
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), 1_000));
        String cut = assertThrows(StartException.class, node::open).detail();
        assertTrue(cut.contains("Move the folder " + node.journalFolder()), cut);
    }

    @Test
    @Tag("slow")
    void theJournalFollowsTheControlLogToOtherNodes() throws Exception {
        var first = new Node(TestPorts.free());
        for (int i = 0; i < 24; i++)
            journal.write(new Transaction().append("large", new byte[3_000_000]))
                    .get();
        assertEquals(0, count(journal, "a"));

        var second = new Node(TestPorts.free());
        var third = new Node(TestPorts.free());
        changeTo(first, second, third);
        assertTrue(Files.exists(second.file("4.segment.md5")), "a snapshot of several segments was installed");
        assertEquals(1, count(journal, "a"));

        // The founder's disk is replaced: another replica answers at its address.
        first.close();
        assertEquals(2, count(journal, "a"));
        var fourth = new Node(first.settings.port());
        changeTo(second, third, fourth);
        assertEquals(3, count(journal, "a"));

        // One node loses only the journal, and then has the only copy.
        third.close();
        FileUtils.deleteFully(third.journalFolder());
        third.open();
        while (!third.log.orElseThrow().journalNeeds(third.replica)) Thread.sleep(50);
        changeTo(second, third, fourth);
        controlLeader().transfer(third.replica).toCompletableFuture().get();
        changeTo(third);
        nodes.forEach(Node::close);
        third.open();
        assertEquals(numbers(4), records(journal, "a"));
        assertEquals(3_000_000, journal.read("large", 23).getFirst().length);
    }
}
