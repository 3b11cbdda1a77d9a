package io.mobula.store;

import static io.mobula.store.Samples.bytes;
import static io.mobula.store.Samples.key;
import static io.mobula.store.Samples.object;
import static io.mobula.store.Samples.put;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.call.Address;
import io.mobula.call.Conduit;
import io.mobula.call.SilenceRule;
import io.mobula.call.SilentNetwork;
import io.mobula.code.BlobSource;
import io.mobula.code.CodeStore;
import io.mobula.code.Manifest;
import io.mobula.code.ShippedCode;
import io.mobula.core.id.ProcessId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BulkPeerTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final SilenceRule QUICK = new SilenceRule(Duration.ofMillis(60), Duration.ofMillis(300));

    @TempDir
    Path dir;

    private final ObjectStore objects = new ObjectStore(Bytes.mebi(64));
    private final ObjectStore none = new ObjectStore(Bytes.mebi(1));
    private final LinkedBlockingQueue<String> down = new LinkedBlockingQueue<>();
    private BulkPeer asker;
    private BulkPeer server;

    @BeforeEach
    void connectTwo() throws IOException {
        server = new BulkPeer(ProcessId.driver(1), host(objects), (_, _) -> {}, LONG);
        asker = new BulkPeer(Samples.NODE, host(none), (_, reason) -> down.add(reason), LONG);
    }

    @AfterEach
    void close() {
        asker.close();
        server.close();
    }

    private static ServedData host(ObjectStore objects) {
        return new ServedData(objects, _ -> Optional.empty(), Optional.empty());
    }

    private Samples.Sockets connect() throws IOException {
        Samples.Sockets sockets = Samples.sockets();
        asker.attach(sockets.dialed());
        server.attach(sockets.accepted());
        return sockets;
    }

    private static TransferException failure(CompletableFuture<?> future) {
        var failed = assertThrows(ExecutionException.class, future::get);
        return (TransferException) failed.getCause();
    }

    @Test
    void fetchesObjectsOfAnySizeInBothDirectionsAtOnce() throws Exception {
        connect();
        int[] sizes = {0, 1, BulkPeer.CHUNK_BYTES, 20 * BulkPeer.CHUNK_BYTES + 5};
        var arrivals = new ArrayList<CompletableFuture<Void>>();
        var targets = new ArrayList<byte[]>();
        put(none, 9, bytes(9, 100_000));
        byte[] back = new byte[100_000];
        for (int i = 0; i < sizes.length; i++) {
            put(objects, i, bytes(i, sizes[i]));
            targets.add(new byte[sizes[i]]);
            arrivals.add(asker.fetch(key(i), MemorySegment.ofArray(targets.get(i))));
        }
        arrivals.add(server.fetch(key(9), MemorySegment.ofArray(back)));
        for (var arrival : arrivals) arrival.get();
        for (int i = 0; i < sizes.length; i++) assertArrayEquals(bytes(i, sizes[i]), targets.get(i));
        assertArrayEquals(bytes(9, 100_000), back);
    }

    @Test
    void worksOverUnixSockets() throws Exception {
        var address = UnixDomainSocketAddress.of(dir.resolve("bulk.sock"));
        try (var listener =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
            asker.attach(Conduit.plain(SocketChannel.open(address)));
            server.attach(Conduit.plain(listener.accept()));
        }
        put(objects, 1, bytes(1, 5_000_000));
        byte[] target = new byte[5_000_000];
        asker.fetch(key(1), MemorySegment.ofArray(target)).get();
        assertArrayEquals(bytes(1, 5_000_000), target);
    }

    @Test
    void twoPeersThatSendAtTheSameTimeDoNotBlockEachOther() throws Exception {
        var big = new ObjectStore(Bytes.mebi(64));
        asker = new BulkPeer(Samples.NODE, host(big), (_, _) -> {}, LONG);
        connect();
        int size = 30 * BulkPeer.CHUNK_BYTES;
        put(objects, 1, bytes(1, size));
        put(big, 2, bytes(2, size));
        byte[] there = new byte[size];
        byte[] back = new byte[size];
        var first = asker.fetch(key(1), MemorySegment.ofArray(there));
        var second = server.fetch(key(2), MemorySegment.ofArray(back));
        first.get();
        second.get();
        assertArrayEquals(bytes(1, size), there);
        assertArrayEquals(bytes(2, size), back);
    }

    @Test
    void refusesUnknownKeysAndWrongSizesAndStaysConnected() throws Exception {
        connect();
        assertEquals(
                TransferException.Reason.NOT_FOUND,
                failure(asker.fetch(key(1), MemorySegment.ofArray(new byte[10])))
                        .reason());
        put(objects, 1, bytes(1, 1000));
        var tooLong = failure(asker.fetch(key(1), MemorySegment.ofArray(new byte[1001])));
        assertEquals(TransferException.Reason.REFUSED, tooLong.reason());
        assertTrue(tooLong.getMessage().contains("has 1000 bytes"), tooLong.getMessage());
        byte[] target = new byte[1000];
        asker.fetch(key(1), MemorySegment.ofArray(target)).get();
        assertArrayEquals(bytes(1, 1000), target);
        assertTrue(down.stream().allMatch(reason -> reason.contains("wanted")), "the connection stayed: " + down);
    }

    @Test
    void continuesOverTheNextConnectionWithTheMissingChunks() throws Exception {
        int size = 6 * BulkPeer.CHUNK_BYTES;
        byte[] expected = bytes(1, size);
        put(objects, 1, expected);
        byte[] target = new byte[size];
        // A peer that answers two chunks and closes the connection.
        Samples.Sockets sockets = Samples.sockets();
        asker.attach(sockets.dialed());
        CompletableFuture<Void> arrival = asker.fetch(key(1), MemorySegment.ofArray(target));
        try (var half = new FrameChannel(sockets.accepted())) {
            var requests = new ArrayList<BulkFrame.ReadObject>();
            for (int i = 0; i < 6; i++)
                requests.add((BulkFrame.ReadObject) half.read().orElseThrow());
            var twoChunks = new BulkServer(host(objects));
            for (int i = 0; i < 2; i++) twoChunks.answer(requests.get(i), half);
        }
        assertEquals("the peer closed the connection", down.take());
        assertFalse(arrival.isDone());
        long sentBefore = objects.stats().movedOutBytes();
        connect();
        arrival.get();
        assertArrayEquals(expected, target);
        assertEquals(2L * BulkPeer.CHUNK_BYTES, sentBefore);
        BulkCluster.assertSent(size, objects); // no chunk came twice
    }

    @Test
    void failsWaitingTransfersWhenThePeerIsClosed() throws Exception {
        CompletableFuture<Void> waiting = asker.fetch(key(1), MemorySegment.ofArray(new byte[10]));
        asker.close("node-1.1 died: UNREACHABLE");
        TransferException gone = failure(waiting);
        assertEquals(TransferException.Reason.PEER_GONE, gone.reason());
        assertEquals(
                "Could not transfer bytes from node-1.1: node-1.1 died: UNREACHABLE [PEER_GONE]", gone.getMessage());
        assertEquals(
                TransferException.Reason.PEER_GONE,
                failure(asker.fetch(key(2), MemorySegment.ofArray(new byte[10])))
                        .reason());
        Samples.Sockets late = Samples.sockets();
        asker.attach(late.dialed());
        assertEquals(-1, late.accepted().read(ByteBuffer.allocate(1)), "a late connection is closed");
    }

    @Test
    void failsWaitingTransfersWithoutAConnectionWithinTheGracePeriod() throws Exception {
        asker = new BulkPeer(Samples.NODE, host(none), (_, reason) -> down.add(reason), Duration.ofMillis(20));
        TransferException gone = failure(asker.fetch(key(1), MemorySegment.ofArray(new byte[10])));
        assertEquals(TransferException.Reason.PEER_GONE, gone.reason());
        assertTrue(gone.getMessage().contains("no connection for 20 ms"), gone.getMessage());
        assertEquals(1, down.size());
        // A later transfer has its own grace period and asks for a connection again.
        put(objects, 1, bytes(1, 10));
        asker = new BulkPeer(Samples.NODE, host(none), (_, reason) -> down.add(reason), LONG);
        CompletableFuture<Void> later = asker.fetch(key(1), MemorySegment.ofArray(new byte[10]));
        assertEquals(2, down.size());
        connect();
        later.get();
    }

    @Test
    void repeatsRequestsOnTheNextConnectionWhenThePeerWasSilent() throws Exception {
        asker = new BulkPeer(Samples.NODE, host(none), (_, reason) -> down.add(reason), LONG, QUICK);
        put(objects, 1, bytes(1, 5_000_000));
        byte[] target = new byte[5_000_000];
        try (var network = connectOver(server)) {
            network.silence();
            CompletableFuture<Void> arrival = asker.fetch(key(1), MemorySegment.ofArray(target));
            assertEquals("the peer was silent for 300 ms", down.take());
            connect();
            arrival.get();
        }
        assertArrayEquals(bytes(1, 5_000_000), target);
    }

    @Test
    void aSlowPeerIsNotConsideredLost() throws Exception {
        Path classes = Files.createDirectories(dir.resolve("classes"));
        Files.write(classes.resolve("data.bin"), bytes(1, 1_000));
        ShippedCode code = ShippedCode.of(List.of(classes));
        var rule = new SilenceRule(Duration.ofMillis(100), Duration.ofSeconds(1));
        BlobSource slow = hash -> {
            LockSupport.parkNanos(rule.lostAfter().multipliedBy(2).toNanos());
            return code.find(hash);
        };
        asker = new BulkPeer(Samples.NODE, host(none), (_, reason) -> down.add(reason), LONG, rule);
        server = new BulkPeer(
                ProcessId.driver(1), new ServedData(none, slow, Optional.empty()), (_, _) -> {}, LONG, rule);
        try (var network = connectOver(server)) {
            asker.fetch(code.manifest().entries().getFirst(), new ByteArrayOutputStream());
            assertEquals(1, network.connections());
            assertEquals(List.of(), List.copyOf(down)); // before the network closes, which breaks the connection
        }
    }

    private SilentNetwork connectOver(BulkPeer accepting) throws IOException {
        try (var listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            var target = new Address.Tcp(
                    listener.socket().getInetAddress().getHostAddress(),
                    listener.socket().getLocalPort());
            var network = new SilentNetwork(target);
            asker.attach(Conduit.plain(SocketChannel.open(network.address().resolve())));
            accepting.attach(Conduit.plain(listener.accept()));
            network.awaitConnection();
            return network;
        }
    }

    @Test
    void fetchesAndOffersBlobs() throws Exception {
        Path classes = Files.createDirectories(dir.resolve("classes"));
        Files.write(classes.resolve("data.bin"), bytes(1, 9_000_001));
        ShippedCode code = ShippedCode.of(List.of(classes));
        Manifest.Entry entry = code.manifest().entries().getFirst();
        CodeStore store = CodeStore.open(dir.resolve("code"), Bytes.mebi(20), List.of());
        BlobSource nothing = _ -> Optional.empty();
        BulkPeer driver = new BulkPeer(Samples.NODE, new ServedData(none, code, Optional.empty()), (_, _) -> {}, LONG);
        BulkPeer node = new BulkPeer(
                ProcessId.driver(1), new ServedData(none, nothing, Optional.of(store)), (_, _) -> {}, LONG);
        Samples.Sockets sockets = Samples.sockets();
        driver.attach(sockets.dialed());
        node.attach(sockets.accepted());
        try (driver;
                node) {
            var copy = new ByteArrayOutputStream();
            node.fetch(entry, copy);
            assertEquals(entry.sizeBytes(), copy.size());

            driver.sendBlob(entry).get();
            store.use(entry.sha256()).orElseThrow().close();
            driver.sendBlob(entry).get(); // the peer already has it

            var unknown = new Manifest.Entry("x.jar", "0".repeat(64), 10);
            assertThrows(TransferException.class, () -> node.fetch(unknown, new ByteArrayOutputStream()));
            assertEquals(
                    TransferException.Reason.REFUSED,
                    failure(driver.sendBlob(unknown)).reason());
            assertEquals(
                    TransferException.Reason.REFUSED,
                    failure(node.sendBlob(entry)).reason());
        }
    }

    @Test
    void offersManyBlobsAFewAtATime() throws Exception {
        Samples.Sockets sockets = Samples.sockets();
        asker.attach(sockets.dialed());
        var entries = new ArrayList<Manifest.Entry>();
        for (int i = 0; i <= BulkConnection.MAX_UNANSWERED; i++)
            entries.add(new Manifest.Entry("a.jar", String.format(Locale.ROOT, "%064x", i), 10));
        List<String> missing =
                entries.stream().skip(1).map(Manifest.Entry::sha256).toList();
        CompletableFuture<Void> sent = asker.sendBlobs(new Manifest(entries), missing);
        var _ = asker.askTurn(object(1), false, false); // this request is sent after the offers
        var offered = new ArrayList<String>();
        try (var other = new FrameChannel(sockets.accepted())) {
            var open = new ArrayDeque<BulkFrame.OfferBlob>();
            while (other.read().orElseThrow() instanceof BulkFrame.OfferBlob offer) open.add(offer);
            assertEquals(BulkPeer.WINDOW_OFFERS, open.size());
            while (!open.isEmpty()) {
                BulkFrame.OfferBlob offer = open.remove();
                offered.add(offer.sha256());
                other.write(new BulkFrame.Done(offer.id()));
                if (offered.size() + open.size() < missing.size())
                    open.add((BulkFrame.OfferBlob) other.read().orElseThrow());
            }
            sent.get();
        }
        assertEquals(missing, offered);
    }

    @Test
    void anObjectFreedDuringItsTransferIsNotFoundAndWritesNothingLater() throws Exception {
        Samples.Sockets sockets = Samples.sockets();
        asker.attach(sockets.dialed());
        CompletableFuture<Void> arrival =
                asker.fetch(key(1), MemorySegment.ofArray(new byte[3 * BulkPeer.CHUNK_BYTES]));
        try (var other = new FrameChannel(sockets.accepted())) {
            var first = (BulkFrame.ReadObject) other.read().orElseThrow();
            var second = (BulkFrame.ReadObject) other.read().orElseThrow();
            other.write(new BulkFrame.NotFound(first.id(), "object"));
            other.write(new BulkFrame.NotFound(second.id(), "object"));
            var third = (BulkFrame.ReadObject) other.read().orElseThrow();
            assertFalse(arrival.isDone(), "a chunk may still be written to the target");
            other.write(new BulkFrame.NotFound(third.id(), "object"));
            assertEquals(TransferException.Reason.NOT_FOUND, failure(arrival).reason());
        }
    }
}
