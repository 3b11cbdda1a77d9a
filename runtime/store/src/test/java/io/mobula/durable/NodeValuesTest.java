package io.mobula.durable;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.code.Blob;
import io.mobula.code.BlobFetcher;
import io.mobula.code.Sha256;
import io.mobula.core.control.ClusterView;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.DurableValue;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in one JVM that call each other's methods directly. */
class NodeValuesTest {
    private static final long MIB = 1 << 20;
    private static final ProcessId DRIVER = ProcessId.driver(1);

    @TempDir
    Path dir;

    private final Map<ProcessId, ProcessValues> nodes = new TreeMap<>();
    private final List<NodeValues> open = new ArrayList<>();
    private final List<DurableValue> named = new ArrayList<>();
    private volatile Optional<List<DurableValue>> keptByRuns = Optional.of(List.of());
    private boolean logAnswers = true;
    private Duration unclaimed = Duration.ofHours(1);
    private final AtomicLong read = new AtomicLong();

    private final class Network implements PeerNodes {
        private final BlobFetcher self;

        Network(BlobFetcher self) {
            this.self = self;
        }

        @Override
        public ClusterView view() {
            return new ClusterView(
                    1,
                    nodes.keySet().stream()
                            .map(id -> new ClusterView.Node(id, "n" + id.number(), "", "", "", Demand.NONE, true, 1))
                            .toList());
        }

        @Override
        public void ask(ProcessId node, ValueRequest request, DurableValue value) throws IOException {
            nodes.get(node).fulfil(request, value, self);
        }

        @Override
        public BlobFetcher bytesOf(ProcessId node) {
            return reading(nodes.get(node));
        }
    }

    private BlobFetcher reading(ProcessValues from) {
        return (blob, into) -> {
            Blob found = from.find(blob.sha256()).orElseThrow(() -> new IOException("not there"));
            read.addAndGet(found.sizeBytes());
            found.copyTo(into);
        };
    }

    private Path folder(int number) {
        return dir.resolve("n" + number);
    }

    private ProcessValues node(int number, long capacity) throws IOException {
        return node(number, capacity, 0);
    }

    private ProcessValues node(int number, long capacity, long minFree) throws IOException {
        ProcessId id = ProcessId.node(number, 1);
        var network = new Network((blob, into) -> reading(nodes.get(id)).fetch(blob, into));
        var settings = new NodeValues.Settings(folder(number), capacity, minFree, unclaimed);
        NodeValues own = NodeValues.open(
                settings,
                new NodeValues.Place(network, id, "n" + number, _ -> Optional.empty()),
                copies -> logAnswers ? Optional.of(answer(named, id, copies)) : Optional.empty(),
                copies -> keptByRuns.map(kept -> answer(kept, id, copies)));
        open.add(own);
        ProcessValues node = ProcessValues.ofNode(network, id, own);
        nodes.put(id, node);
        return node;
    }

    /** As little as a leader answers. */
    private List<DurableValue> answer(List<DurableValue> all, ProcessId node, Set<String> copies) {
        List<String> names =
                nodes.keySet().stream().map(id -> "n" + id.number()).toList();
        return all.stream()
                .filter(value -> copies.contains(value.sha256())
                        || CopyRules.keepers(value, names).contains("n" + node.number()))
                .toList();
    }

    private ProcessValues driver() {
        var self = new ProcessValues[1];
        self[0] = ProcessValues.ofDriver(
                new Network((blob, into) -> reading(self[0]).fetch(blob, into)), DRIVER);
        return self[0];
    }

    @AfterEach
    void close() {
        open.forEach(NodeValues::close);
    }

    private static byte[] bytes(int seed) {
        var bytes = new byte[3_000_000];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static Blob blob(byte[] bytes) {
        return new Blob.InSegment(MemorySegment.ofArray(bytes));
    }

    private List<Path> files(DurableValue value) {
        return Stream.of(1, 2, 3)
                .map(number -> folder(number).resolve(value.sha256()))
                .filter(Files::exists)
                .toList();
    }

    @Test
    void aSavedValueIsOnTwoNodesAndIsSentOnce() throws IOException {
        for (int i = 1; i <= 3; i++) node(i, 100 * MIB);
        byte[] bytes = bytes(1);
        DurableValue value = driver().save(blob(bytes));
        assertEquals(2, files(value).size());
        assertEquals(2L * bytes.length, read.get());
        assertEquals(value, driver().save(blob(bytes)));
        assertEquals(2L * bytes.length, read.get(), "bytes that are there are not sent again");
        for (ProcessValues node : nodes.values())
            assertArrayEquals(bytes, node.load(value).toArray(ValueLayout.JAVA_BYTE));
    }

    @Test
    void anUnclaimedValueStaysOnlyWhileTheLogNamesIt() throws IOException {
        for (int i = 1; i <= 3; i++) node(i, 100 * MIB);
        DurableValue unclaimed = driver().save(blob(bytes(1)));
        DurableValue claimed = driver().save(blob(bytes(2)));
        named.add(unclaimed);
        driver().unclaim(unclaimed);

        open.forEach(NodeValues::check);
        assertEquals(2, files(unclaimed).size());

        named.clear();
        open.forEach(NodeValues::check);
        assertEquals(List.of(), files(unclaimed));
        assertEquals(2, files(claimed).size());
    }

    @Test
    void aSingleNodeIsEnough() throws IOException {
        node(1, 100 * MIB);
        assertEquals(1, files(driver().save(blob(bytes(1)))).size());
    }

    @Test
    void aDamagedFileIsReplacedByTheOtherNodesCopy() throws IOException {
        for (int i = 1; i <= 2; i++) node(i, 100 * MIB);
        byte[] bytes = bytes(1);
        DurableValue value = driver().save(blob(bytes));
        Files.write(files(value).getFirst(), new byte[100]);
        for (ProcessValues node : nodes.values())
            assertArrayEquals(bytes, node.load(value).toArray(ValueLayout.JAVA_BYTE));
    }

    @Test
    void aDamagedFileWithoutAnotherCopyIsReportedAndStays() throws IOException {
        ProcessValues only = node(1, 100 * MIB);
        DurableValue value = driver().save(blob(bytes(1)));
        Files.write(files(value).getFirst(), new byte[100]);
        var lost = assertThrows(ObjectLostException.class, () -> only.load(value));
        assertTrue(lost.getMessage().contains("no undamaged copy"), lost.getMessage());
        assertEquals(1, files(value).size());
    }

    @Test
    void refusesAValueOverTheCapacityAndLeavesNothingBehind() throws IOException {
        for (int i = 1; i <= 3; i++) node(i, MIB);
        var full = assertThrows(ObjectStoreFullException.class, () -> driver().save(blob(bytes(1))));
        assertEquals(ErrorCode.DURABLE_STORE_FULL, full.code());
        assertTrue(full.getMessage().contains("durable.capacity"), full.getMessage());
        try (Stream<Path> left = Files.walk(dir)) {
            assertEquals(List.of(), left.filter(Files::isRegularFile).toList());
        }
    }

    @Test
    void refusesValuesWhenTheDiskHasLittleFreeSpace() throws IOException {
        node(1, 100 * MIB, Long.MAX_VALUE / 2);
        var full = assertThrows(ObjectStoreFullException.class, () -> driver().save(blob(bytes(1))));
        assertTrue(full.getMessage().contains("for the control log"), full.getMessage());
    }

    /** The program dies while its value is read. */
    @Test
    void aHalfSentValueLeavesNothingBehind() throws IOException {
        ProcessValues node = node(1, 100 * MIB);
        byte[] bytes = bytes(1);
        DurableValue value = driver().save(blob(bytes));
        var half = new DurableValue("a".repeat(64), bytes.length);
        assertThrows(
                IOException.class,
                () -> node.fulfil(ValueRequest.SAVE, half, (_, out) -> {
                    out.write(bytes, 0, 1000);
                    throw new IOException("it died");
                }));
        try (Stream<Path> left = Files.list(folder(1))) {
            assertEquals(
                    List.of(value.sha256()),
                    left.map(file -> file.getFileName().toString()).toList());
        }
    }

    @Test
    void skipsANodeWithoutRoom() throws IOException {
        node(1, 100 * MIB);
        node(2, MIB);
        node(3, 100 * MIB);
        for (int seed = 1; seed <= 5; seed++)
            assertEquals(2, files(driver().save(blob(bytes(seed)))).size());
    }

    @Test
    void aNodeFetchesTheValuesThatItShouldKeep() throws IOException {
        node(1, 100 * MIB);
        DurableValue value = driver().save(blob(bytes(1)));
        named.add(value);
        node(2, 100 * MIB);
        open.getLast().check();
        assertEquals(2, files(value).size());
    }

    @Test
    void aValueStaysUntilTheJournalSaysThatNoRunKeepsIt() throws IOException {
        unclaimed = Duration.ZERO;
        keptByRuns = Optional.empty();
        node(1, 100 * MIB);
        DurableValue value = driver().save(blob(bytes(1)));
        open.forEach(NodeValues::check);
        assertEquals(1, files(value).size());

        keptByRuns = Optional.of(List.of(value));
        node(2, 100 * MIB);
        open.forEach(NodeValues::check);
        assertEquals(2, files(value).size());

        keptByRuns = Optional.of(List.of());
        open.forEach(NodeValues::check);
        assertEquals(0, files(value).size());
    }

    /** Saves a value on the only node, and adds the two nodes that must keep it. */
    private DurableValue saveOnANodeThatIsNoKeeper() throws IOException {
        DurableValue value = new DurableValue(Sha256.of(bytes(1)), bytes(1).length);
        String last = CopyRules.ranked(value, List.of("n1", "n2", "n3")).getLast();
        node(Integer.parseInt(last.substring(1)), 100 * MIB);
        assertEquals(value, driver().save(blob(bytes(1))));
        for (int i = 1; i <= 3; i++) if (!last.equals("n" + i)) node(i, 100 * MIB);
        return value;
    }

    @Test
    void aCopyOfARunsFileStaysAlsoOnANodeThatIsNoKeeper() throws IOException {
        unclaimed = Duration.ZERO;
        keptByRuns = Optional.empty();
        DurableValue value = saveOnANodeThatIsNoKeeper();
        keptByRuns = Optional.of(List.of(value));
        open.forEach(NodeValues::check);
        assertEquals(3, files(value).size());
    }

    @Test
    void aCopyStaysUntilTheLogSaysThatItIsNotNamedAlsoOnANodeThatIsNoKeeper() throws IOException {
        unclaimed = Duration.ZERO;
        DurableValue value = saveOnANodeThatIsNoKeeper();
        named.add(value);
        open.forEach(NodeValues::check);
        assertEquals(3, files(value).size());

        named.clear();
        logAnswers = false;
        open.forEach(NodeValues::check);
        assertEquals(3, files(value).size());

        logAnswers = true;
        open.forEach(NodeValues::check);
        assertEquals(0, files(value).size());
    }

    @Test
    void claimingALostValueFails() throws IOException {
        node(1, 100 * MIB);
        var lost = new DurableValue("0".repeat(64), 10);
        assertThrows(ObjectLostException.class, () -> driver().claim(lost));
    }
}
