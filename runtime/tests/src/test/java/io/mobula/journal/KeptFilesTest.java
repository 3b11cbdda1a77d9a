package io.mobula.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.Draining;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.DurableValue;
import io.mobula.node.ViewFileKeepers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal's answers about kept files (JRN-10), compared with a search through all streams. */
class KeptFilesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** A hash with its length, and a size. */
    private static final int FILE_BYTES = 76;

    /** More than three requests and answers without files take. */
    private static final int EMPTY_BYTES = 300;

    @TempDir
    Path folder;

    private final List<JournalReplica> replicas = new ArrayList<>();
    private final Map<String, JournalServer> servers = new ConcurrentHashMap<>();
    private final ClusterJournal journal = new ClusterJournal(new CountingNodes(new LoopbackNodes(servers)));
    private final Map<String, List<SavedValue.File>> streams = new HashMap<>();
    private final Map<String, KeptFiles> readers = new HashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger tables = new AtomicInteger();
    private volatile ClusterView view = ClusterView.EMPTY;
    private volatile JournalReplica latest;

    /** The replica that the node takes for the leader's until it has confirmed its lead. */
    private volatile JournalReplica believed;

    private final class Log implements JournalLog {
        @Override
        public Optional<JournalReplica> leading() {
            return Optional.of(believed);
        }

        @Override
        public CompletionStage<Optional<JournalReplica>> latest() {
            return CompletableFuture.completedFuture(Optional.of(latest));
        }

        @Override
        public CompletionStage<Void> create() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<byte[]> append(byte[] entry) {
            try {
                return CompletableFuture.completedFuture(latest.apply(entry));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public List<String> replicaNodes() {
            return List.of();
        }

        @Override
        public String remedyForDamage() {
            return "";
        }
    }

    private final class CountingNodes implements JournalNodes {
        private final JournalNodes nodes;

        CountingNodes(JournalNodes nodes) {
            this.nodes = nodes;
        }

        @Override
        public List<String> names() {
            return nodes.names();
        }

        @Override
        public ByteChannel dial(String node) throws IOException {
            ByteChannel channel = nodes.dial(node);
            return new ByteChannel() {
                @Override
                public int read(ByteBuffer into) throws IOException {
                    int count = channel.read(into);
                    bytes.addAndGet(Math.max(0, count));
                    return count;
                }

                @Override
                public int write(ByteBuffer from) throws IOException {
                    // Counted first, because the answer may arrive before this returns.
                    bytes.addAndGet(from.remaining());
                    int count = channel.write(from);
                    bytes.addAndGet(-from.remaining());
                    return count;
                }

                @Override
                public boolean isOpen() {
                    return channel.isOpen();
                }

                @Override
                public void close() throws IOException {
                    channel.close();
                }
            };
        }
    }

    @BeforeEach
    void open() throws IOException {
        openReplica(Optional.empty());
        startServer();
    }

    private void openReplica(Optional<Path> snapshot) throws IOException {
        latest = JournalReplica.open(Files.createTempDirectory(folder, "replica"), snapshot);
        believed = latest;
        replicas.add(latest);
    }

    private void installSnapshot() throws IOException {
        Path snapshot = Files.createTempDirectory(folder, "snapshot");
        latest.snapshot(snapshot);
        openReplica(Optional.of(snapshot));
    }

    private void startServer() {
        var server = new JournalServer(() -> Optional.of(new Log()), () -> StorageSpace.UNLIMITED, () -> {
            tables.incrementAndGet();
            return new ViewFileKeepers(() -> view);
        });
        Optional.ofNullable(servers.put("leader", server)).ifPresent(JournalServer::close);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
        servers.values().forEach(JournalServer::close);
        for (JournalReplica replica : replicas) replica.close();
    }

    private static List<SavedValue.File> files(int from, int until) {
        return IntStream.range(from, until)
                .mapToObj(number -> new SavedValue.File("%064x".formatted(number * 0x9e3779b97f4a7c15L), number))
                .toList();
    }

    private static Set<String> hashes(List<SavedValue.File> files) {
        return files.stream().map(SavedValue.File::sha256).collect(Collectors.toSet());
    }

    private void setNodes(IntStream numbers, int leaving) {
        List<ClusterView.Node> nodes = numbers.mapToObj(number ->
                        new ClusterView.Node(ProcessId.node(number, 1), "n" + number, "", "", "", Demand.NONE, true, 1))
                .toList();
        view = new ClusterView(1, nodes, List.of(new Draining(ProcessId.node(leaving, 1), Draining.Aim.LEAVE, 0)));
    }

    private void setNodes(int count) {
        setNodes(IntStream.rangeClosed(1, count), count + 1);
    }

    private void keep(String stream, List<SavedValue.File> files) {
        journal.write(new Transaction().delete(stream).keep(stream, files)).join();
        streams.put(stream, files);
    }

    private void delete(String stream) {
        journal.write(new Transaction().delete(stream)).join();
        streams.remove(stream);
    }

    private Set<SavedValue.File> ask(String node, Set<String> copies) {
        return readers.computeIfAbsent(node, _ -> journal.keptFiles(LIMIT))
                .concerning(node, copies)
                .orElseThrow();
    }

    private Set<SavedValue.File> expected(String node, Set<String> copies) {
        List<String> staying = view.nodes().stream()
                .filter(one -> !view.isToldToLeave(one.process()))
                .map(ClusterView.Node::name)
                .toList();
        var files = new HashSet<SavedValue.File>();
        streams.values().forEach(files::addAll);
        files.removeIf(file -> !copies.contains(file.sha256())
                && !CopyRules.keepers(new DurableValue(file.sha256(), file.sizeBytes()), staying)
                        .contains(node));
        return files;
    }

    private long bytesOf(Runnable question) {
        long before = bytes.get();
        question.run();
        return bytes.get() - before;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aNodeHearsOfItsCopiesAndOfItsShareWhileStreamsNodesAndLeadersChange(long seed) throws IOException {
        var random = new Random(seed);
        for (int step = 0; step < 100; step++) {
            for (int changes = random.nextInt(4); changes > 0; changes--) change(random);
            for (int node = 1; node <= 6; node++) {
                int from = 10 * node + random.nextInt(3);
                Set<String> copies = hashes(files(from, from + 8));
                assertEquals(expected("n" + node, copies), ask("n" + node, copies), "step " + step);
            }
        }
    }

    private void change(Random random) throws IOException {
        int choice = random.nextInt(30);
        int from = random.nextInt(70);
        if (choice == 0) startServer();
        else if (choice == 1) installSnapshot();
        else if (choice < 8)
            setNodes(IntStream.rangeClosed(1, 6).filter(_ -> random.nextInt(4) > 0), 1 + random.nextInt(6));
        else if (choice < 15) delete("run-" + random.nextInt(8));
        else keep("run-" + random.nextInt(8), files(from, from + random.nextInt(15)));
    }

    @Test
    void longSharesAndQuestionsComeInParts() {
        setNodes(4);
        keep("run", files(0, 9_000));
        Set<String> copies = hashes(files(3_000, 12_000));
        assertEquals(expected("n1", copies), ask("n1", copies));
    }

    @Test
    void aLeaderThatIsBehindDoesNotReleaseACopy() throws IOException {
        setNodes(3);
        JournalReplica behind = latest;
        installSnapshot();
        keep("run", files(0, 1));
        believed = behind;
        assertEquals(Set.copyOf(files(0, 1)), ask("no keeper", hashes(files(0, 1))));
    }

    @Test
    void thereIsNoAnswerWithoutALeader() {
        servers.values().forEach(JournalServer::close);
        assertEquals(Optional.empty(), journal.keptFiles(Duration.ofMillis(50)).concerning("n1", Set.of()));
    }

    @Test
    void aNodeGetsOnlyItsOwnFilesAndOnlyAfterTheyHaveChanged() {
        setNodes(100);
        keep("runs", files(0, 10_000));
        Set<String> copies = hashes(files(0, 50));
        int share = expected("n1", Set.of()).size();
        assertTrue(share > 100 && share < 300, "about 2 of 100 files: " + share);
        long first = bytesOf(() -> ask("n1", copies));
        assertTrue(first < (share + 2L * copies.size()) * FILE_BYTES + EMPTY_BYTES, first + " bytes");

        List<SavedValue.File> ofOthers = new ArrayList<>(files(10_000, 11_000));
        streams.put("more runs", ofOthers);
        ofOthers.removeAll(expected("n1", Set.of()));
        keep("more runs", ofOthers);
        long second = bytesOf(() -> ask("n1", copies));
        assertTrue(second < EMPTY_BYTES, second + " bytes");
        assertEquals(1, tables.get(), "the leader has built its table once");
    }
}
