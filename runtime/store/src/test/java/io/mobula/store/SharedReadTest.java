package io.mobula.store;

import static io.mobula.store.Samples.bytes;
import static io.mobula.store.Samples.key;
import static io.mobula.store.Samples.object;
import static io.mobula.store.Samples.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.code.Blob;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests transfers of large objects between several processes in one JVM, each with its own store and connections. */
class SharedReadTest {
    private static final int MIB = 1 << 20;
    private static final int LARGE = 32 * MIB;
    private static final int SMALL = 1000;

    private final BulkCluster cluster = new BulkCluster();
    private final BulkCluster.Member source = cluster.start();
    private final byte[] large = bytes(1, LARGE);

    @BeforeEach
    void putOneLargeAndOneSmall() {
        put(source.objects, 1, large);
        put(source.objects, 2, bytes(2, SMALL));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private CompletableFuture<Pin> fetch(BulkCluster.Member reader) {
        return reader.transfers.fetch(key(1), source.id, LARGE);
    }

    private void read(BulkCluster.Member reader) throws Exception {
        read(fetch(reader));
    }

    private void read(CompletableFuture<Pin> fetched) throws Exception {
        try (Pin pin = fetched.get()) {
            assertEquals(-1, pin.bytes().mismatch(MemorySegment.ofArray(large)));
        }
    }

    /** Takes a turn at the source and never ends it, so that the source has one more reader. */
    private BulkPeer takeTurn() throws Exception {
        BulkPeer reader = cluster.start().peer(source.id);
        reader.askTurn(object(1), false, false).get();
        return reader;
    }

    /** Waits until the source has handled all earlier requests. A connection's requests are handled in order, so one more answer is enough. */
    private static void heard(BulkPeer peer) throws Exception {
        peer.fetch(key(2), MemorySegment.ofArray(new byte[SMALL])).get();
    }

    private static TransferException.Reason failure(CompletableFuture<?> future) {
        return ((TransferException)
                        assertThrows(ExecutionException.class, future::get).getCause())
                .reason();
    }

    @Test
    void eightReadersReadAtMostThreeCopiesFromTheSource() throws Exception {
        List<BulkPeer> first = List.of(takeTurn(), takeTurn());
        var fetches = new ArrayList<CompletableFuture<Pin>>();
        for (int i = 0; i < 8; i++) {
            BulkCluster.Member reader = cluster.start();
            fetches.add(fetch(reader));
            heard(reader.peer(source.id));
        }
        source.hasSent(8 * SMALL); // all eight wait for a turn
        for (BulkPeer reader : first) reader.endTurn(object(1), false);
        for (CompletableFuture<Pin> one : fetches) read(one);
        assertTrue(source.sentBytes() <= 3L * LARGE + 8 * SMALL, source.sentBytes() + " bytes sent");
    }

    @Test
    void aReaderThatDoesNotFindTheCopyReadsAtTheSourceAndTheNextOneReadsFromIt() throws Exception {
        takeTurn();
        BulkCluster.Member forgetful = cluster.start();
        read(forgetful);
        forgetful.objects.free(key(1));
        BulkCluster.Member second = cluster.start();
        read(second);
        assertTrue(cluster.hasDialed(second, forgetful));
        source.hasSent(2L * LARGE);
        read(cluster.start());
        source.hasSent(2L * LARGE);
        second.hasSent(LARGE);
        forgetful.hasSent(0);
    }

    @Test
    void aReaderReturnsToTheSourceWhenTheCopyCannotBeReached() throws Exception {
        takeTurn();
        BulkCluster.Member cutOff = cluster.start();
        read(cutOff);
        cluster.refuseCallsTo(cutOff);
        read(cluster.start());
        source.hasSent(2L * LARGE);
    }

    @Test
    void readsTheRestFromTheSourceWhenTheProcessWithTheCopyDies() throws Exception {
        takeTurn();
        BulkCluster.Member dying = cluster.start();
        read(dying);
        BulkCluster.Member reader = cluster.start();
        Samples.Sockets sockets = Samples.sockets();
        reader.peer(dying.id).attach(sockets.dialed());
        CompletableFuture<Pin> fetched = fetch(reader);
        try (var half = new FrameChannel(sockets.accepted())) {
            var turn = (BulkFrame.AskTurn) half.read().orElseThrow();
            assertTrue(turn.insists(), "nobody is sent on from a copy");
            half.write(new BulkFrame.Done(turn.id()));
            var chunk = (BulkFrame.ReadObject) half.read().orElseThrow();
            half.write(new BulkFrame.Data(chunk.id(), chunk.length()), ByteBuffer.wrap(large, 0, chunk.length()));
            // A socket that is closed with unread requests is reset, which could discard the chunk.
            var hasChunk = new CompletableFuture<Boolean>();
            reader.objects.arrivals().get(key(1)).await(chunk.length(), () -> hasChunk.complete(true));
            hasChunk.get();
            cluster.refuseCallsTo(dying);
        }
        read(fetched);
        source.hasSent(2L * LARGE - LARGE / 128);
    }

    /** Starts a reader that stays between the turn and the bytes, until the test supplies them. */
    private Arrival halfway(BulkCluster.Member member, Duration maxStall) throws Exception {
        var arrival = new Arrival(new Blob.InSegment(MemorySegment.ofArray(large)), maxStall);
        arrival.advanceTo(LARGE / 2);
        member.objects.arrivals().put(key(1), arrival);
        member.peer(source.id).askTurn(object(1), false, true).get();
        return arrival;
    }

    @Test
    void bytesArePassedOnWhileTheyArrive() throws Exception {
        BulkCluster.Member first = cluster.start();
        Arrival arrival = halfway(first, Duration.ofMinutes(5));
        BulkCluster.Member second = cluster.start();
        CompletableFuture<Pin> ofSecond = fetch(second);
        first.hasSent(LARGE / 2);
        CompletableFuture<Pin> ofThird = fetch(cluster.start());
        second.hasSent(LARGE / 2);
        assertFalse(ofSecond.isDone());

        put(first.objects, 2, bytes(2, SMALL));
        heard(second.peer(first.id)); // the waiting requests hold up no other read
        arrival.advanceTo(LARGE);
        read(ofSecond);
        read(ofThird);
        source.hasSent(0);
    }

    @Test
    void whenAChainBreaksOnlyTheNextReaderReturnsToTheSource() throws Exception {
        BulkCluster.Member first = cluster.start();
        Arrival arrival = halfway(first, Duration.ofMinutes(5));
        BulkCluster.Member second = cluster.start();
        CompletableFuture<Pin> ofSecond = fetch(second);
        first.hasSent(LARGE / 2);
        CompletableFuture<Pin> ofThird = fetch(cluster.start());
        second.hasSent(LARGE / 2);

        arrival.end();
        read(ofSecond);
        read(ofThird);
        source.hasSent(LARGE / 2);
    }

    @Test
    void aReaderLeavesACopyThatGetsNoMoreBytes() throws Exception {
        halfway(cluster.start(), Duration.ofMillis(1));
        read(cluster.start());
        source.hasSent(LARGE / 2);
    }

    @Test
    void aCopyIsKeptWhileItIsReadAndNotServedAfterItIsFreed() throws Exception {
        BulkCluster.Member holder = cluster.start();
        read(holder);
        BulkPeer reader = cluster.start().peer(holder.id);
        reader.askTurn(object(1), true, false).get();
        byte[] tooMuch = new byte[BulkCluster.STORE_MIB * MIB - LARGE + 1];
        assertThrows(ObjectStoreFullException.class, () -> put(holder.objects, 3, tooMuch));
        holder.objects.free(key(1));
        var target = MemorySegment.ofArray(new byte[LARGE]);
        assertEquals(TransferException.Reason.NOT_FOUND, failure(reader.fetch(key(1), target)));
        assertEquals(TransferException.Reason.NOT_FOUND, failure(reader.askTurn(object(1), true, false)));
        put(holder.objects, 3, tooMuch);
    }

    @Test
    void aReaderThatHasWaitedTooLongReadsAtOnce() throws Exception {
        takeTurn();
        takeTurn();
        BulkCluster.Member reader = cluster.start();
        CompletableFuture<BulkFrame.Answer> waiting = reader.peer(source.id).askTurn(object(1), false, false);
        heard(reader.peer(source.id));
        assertFalse(waiting.isDone());
        var target = new byte[LARGE];
        var impatient = new ReaderTurns.Timeouts(Duration.ofMillis(1), Long.MAX_VALUE, Duration.ZERO);
        new SharedRead(
                        cluster.start()::peer,
                        new HashMap<>(),
                        new Transfer(key(1), source.id, LARGE),
                        MemorySegment.ofArray(target),
                        impatient)
                .begin()
                .get();
        assertEquals(-1, MemorySegment.ofArray(large).mismatch(MemorySegment.ofArray(target)));
        assertFalse(waiting.isDone());
    }

    @Test
    void aTurnEndsWithItsConnection() throws Exception {
        BulkPeer first = takeTurn();
        takeTurn();
        CompletableFuture<BulkFrame.Answer> next =
                cluster.start().peer(source.id).askTurn(object(1), false, false);
        first.close();
        assertTrue(next.get() instanceof BulkFrame.Done);
    }
}
