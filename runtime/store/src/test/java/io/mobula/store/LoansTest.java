package io.mobula.store;

import static io.mobula.store.Samples.bytes;
import static io.mobula.store.Samples.key;
import static io.mobula.store.Samples.put;
import static io.mobula.store.Samples.read;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.SharedMemory;
import io.mobula.core.id.ProcessId;
import io.mobula.store.Transfers.Loans;
import io.mobula.store.memory.ArenaAddress;
import io.mobula.store.memory.ArenaReaders;
import io.mobula.store.memory.BorrowedArena;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader borrows places in the arena of a holder (BULK-6, BULK-7). */
class LoansTest {
    private static final int MIB = 1 << 20;
    private static final ProcessId HOLDER = ProcessId.driver(7);
    private static final Duration GRACE = Duration.ofMillis(300);

    @TempDir
    Path folder;

    private final ObjectStore reader = new ObjectStore(Bytes.mebi(64));
    private ObjectStore holder;
    private BulkPeer toHolder;
    private BulkPeer toReader;
    private Transfers transfers;
    private Samples.Sockets sockets;

    private void start(int holderMib) throws IOException {
        start(ObjectStore.sharedWithChildren(Bytes.mebi(holderMib), Path.of("/dev/shm"), folder));
        connect();
    }

    private void start(ObjectStore store) {
        holder = store;
        toHolder = peer(HOLDER, reader);
        toReader = peer(Samples.NODE, holder);
        transfers = new Transfers(reader, _ -> toHolder, TransferLimits.DEFAULT, _ -> true, Loans.READ_IN_PLACE);
    }

    private static BulkPeer peer(ProcessId other, ObjectStore own) {
        return new BulkPeer(other, new ServedData(own, _ -> Optional.empty(), Optional.empty()), (_, _) -> {}, GRACE);
    }

    private void connect() throws IOException {
        sockets = Samples.sockets();
        toReader.attach(sockets.accepted());
        toHolder.attach(sockets.dialed());
    }

    @AfterEach
    void close() {
        toHolder.close();
        toReader.close();
        holder.close();
        reader.close();
    }

    private Pin pin(int number, int sizeBytes) throws Exception {
        return transfers.read(key(number), HOLDER, sizeBytes).get(30, TimeUnit.SECONDS);
    }

    private static void until(String what, BooleanSupplier condition) throws InterruptedException {
        for (long end = System.nanoTime() + 30_000_000_000L; !condition.getAsBoolean(); Thread.sleep(2))
            assertTrue(System.nanoTime() < end, what);
    }

    private void awaitNoLoans() throws InterruptedException {
        until("the loans end", () -> holder.report(0).pinned().objects() == 0);
    }

    private static byte[] readAsChild(SharedMemory.Place place, int sizeBytes) throws IOException {
        try (var file = FileChannel.open(Path.of(place.file()))) {
            var bytes = new byte[sizeBytes];
            file.map(FileChannel.MapMode.READ_ONLY, place.offset(), sizeBytes).get(bytes);
            return bytes;
        }
    }

    @Test
    void readersShareOneLoanThatEndsWithTheirLastPin() throws Exception {
        start(16);
        put(holder, 0, bytes(0, MIB));
        put(holder, 1, bytes(1, 2 * MIB));
        Pin first = pin(1, 2 * MIB);
        Pin second = transfers.read(key(1), HOLDER, 2 * MIB).resultNow();
        assertEquals("another process", holder.report(1).top().getFirst().pinnedBy());
        var lasting = second.lasting();
        first.close();
        second.close();
        assertArrayEquals(
                bytes(1, 2 * MIB), readAsChild(transfers.placeOf(lasting).orElseThrow(), 2 * MIB));
        assertEquals(0, reader.stats().usedBytes() + reader.stats().movedInBytes());
        assertEquals(1, holder.report(0).pinned().objects());
        Pin.release(lasting);
        awaitNoLoans();
        try (Pin again = pin(1, 2 * MIB)) {
            assertArrayEquals(bytes(1, 2 * MIB), read(again));
        }
        awaitNoLoans();
    }

    @Test
    void aHolderLendsHalfOfItsStoreAndCanSpillTheRest() throws Exception {
        start(16);
        var pins = new ArrayList<Pin>();
        for (int i = 0; i < 8; i++) {
            put(holder, i, bytes(i, 4 * MIB));
            pins.add(pin(i, 4 * MIB));
        }
        assertEquals(6 * 4 * MIB, reader.stats().movedInBytes());
        for (int i = 0; i < 8; i++) assertArrayEquals(bytes(i, 4 * MIB), read(pins.get(i)));
        pins.forEach(Pin::close);
    }

    @Test
    void smallObjectsAndFetchesAreCopies() throws Exception {
        start(16);
        put(holder, 1, bytes(1, MIB - 1));
        put(holder, 2, bytes(2, MIB));
        pin(1, MIB - 1).close();
        try (var _ = pin(2, MIB)) {
            transfers.fetch(key(2), HOLDER, MIB).get().close();
        }
        assertTrue(reader.keep(key(1)) && reader.keep(key(2)));
    }

    @Test
    void aCopyFromTheArenaNeedsNoTransferAndOutlastsTheHolder() throws Exception {
        start(16);
        transfers = new Transfers(reader, _ -> toHolder, TransferLimits.DEFAULT, _ -> true, Loans.COPIED);
        put(holder, 1, bytes(1, 2 * MIB));
        try (var _ = pin(1, 2 * MIB)) {
            awaitNoLoans();
        }
        toHolder.close();
        try (Pin pin = pin(1, 2 * MIB)) {
            assertArrayEquals(bytes(1, 2 * MIB), read(pin));
        }
        assertEquals(0, reader.stats().movedInBytes());

        assertThrows(ExecutionException.class, () -> pin(2, MIB));
        assertEquals(2 * MIB, reader.stats().usedBytes(), "the failed fetch has given its room back");
    }

    @Test
    void aJavaDriverLendsOnceItHasStoredMuchAndKeepsItsWholeCapacityBesideTheLoans() throws Exception {
        start(ObjectStore.ofDriver(Bytes.mebi(64), Path.of("/dev/shm")));
        connect();
        put(holder, 1, bytes(1, 16 * MIB));
        pin(1, 16 * MIB).close();
        assertEquals(16 * MIB, reader.stats().movedInBytes());
        holder.free(key(1));

        put(holder, 2, bytes(2, 16 * MIB));
        try (Pin lent = pin(2, 16 * MIB)) {
            assertEquals(16 * MIB, reader.stats().movedInBytes());
            holder.free(key(2));
            put(holder, 3, new byte[64 * MIB]);
            assertArrayEquals(bytes(2, 16 * MIB), read(lent));
            var tooLarge = new NewObject(key(4), CopyKind.PRIMARY, 65 * MIB, "put");
            assertThrows(ObjectStoreFullException.class, () -> holder.reserveLater(tooLarge));
        }
        awaitNoLoans();
    }

    @Test
    void aJavaDriverWithoutAFolderInMemorySendsCopies() throws Exception {
        start(ObjectStore.ofDriver(Bytes.mebi(64), folder.resolve("missing")));
        connect();
        put(holder, 2, new byte[32 * MIB]);
        assertIsCopied();
    }

    @Test
    void aHolderWithoutAnArenaSendsCopies() throws Exception {
        start(new ObjectStore(Bytes.mebi(16)));
        connect();
        assertIsCopied();
    }

    private void assertIsCopied() throws Exception {
        put(holder, 1, bytes(1, MIB));
        try (Pin pin = pin(1, MIB)) {
            assertArrayEquals(bytes(1, MIB), read(pin));
        }
        assertEquals(MIB, reader.stats().movedInBytes());
    }

    @Test
    void aMissingObjectIsNotFound() throws Exception {
        start(16);
        var failure = assertThrows(ExecutionException.class, () -> pin(1, MIB));
        assertEquals(TransferException.Reason.NOT_FOUND, ((TransferException) failure.getCause()).reason());
    }

    @Test
    void aLoanOutlastsItsConnectionAndIsGivenBackOverTheNext() throws Exception {
        start(16);
        put(holder, 1, bytes(1, 4 * MIB));
        put(holder, 2, bytes(2, MIB));
        Pin pin = pin(1, 4 * MIB);
        sockets.dialed().close();
        holder.free(key(1));
        var failure = assertThrows(ExecutionException.class, () -> pin(2, MIB));
        assertEquals(TransferException.Reason.PEER_GONE, ((TransferException) failure.getCause()).reason());
        holder.free(key(2));
        Thread.sleep(1_500); // the holder checks the reader once a second
        for (int i = 3; i < 9; i++) put(holder, i, bytes(i, 4 * MIB));
        assertArrayEquals(bytes(1, 4 * MIB), read(pin));
        for (int i = 3; i < 9; i++) holder.free(key(i));
        pin.close();
        Thread.sleep(GRACE.multipliedBy(2));
        assertEquals(4 * MIB, holder.stats().usedBytes());
        connect();
        until("the place is free", () -> holder.stats().usedBytes() == 0);
    }

    @Test
    void theBytesAndTheirPathOutlastTheHolder() throws Exception {
        start(16);
        put(holder, 1, bytes(1, MIB));
        Pin pin = pin(1, MIB);
        Path ofHolder =
                Path.of("/proc/self/fd/" + holder.arenaAddress().orElseThrow().descriptor());
        Path arena = Files.readSymbolicLink(ofHolder);
        toReader.close();
        toHolder.close();
        holder.close();
        until("the holder closes its file", () -> !leadsTo(ofHolder, arena));
        SharedMemory.Place place = transfers.placeOf(pin.bytes()).orElseThrow();
        assertArrayEquals(bytes(1, MIB), readAsChild(place, MIB));
        pin(1, MIB).close();
        pin.close();
        assertFalse(leadsTo(Path.of(place.file()), arena));
    }

    private static boolean leadsTo(Path link, Path file) {
        try {
            return Files.readSymbolicLink(link).equals(file);
        } catch (IOException closed) {
            return false;
        }
    }

    @Test
    void manyLoansAtOnceKeepTheConnection() throws Exception {
        int count = BulkConnection.MAX_UNANSWERED + 44;
        start(2 * count);
        for (int i = 0; i < count; i++)
            try (Reservation room = holder.reserve(new NewObject(key(i), CopyKind.PRIMARY, MIB, "put"))) {
                room.memory().asByteBuffer().putInt(i);
                room.seal().close();
            }
        List<CompletableFuture<Pin>> reads = new ArrayList<>();
        for (int i = 0; i < count; i++) reads.add(transfers.read(key(i), HOLDER, MIB));
        for (int i = 0; i < count; i++) {
            ByteBuffer bytes = reads.get(i).get().bytes().asByteBuffer();
            assertEquals(i, bytes.getInt());
        }
        reads.forEach(read -> read.join().close());
        awaitNoLoans();
        assertTrue(toHolder.isConnected());
    }

    @Test
    void onlyTheVeryFileIsMappedAndOnlyAProcessThatMapsItBorrows() throws Exception {
        start(16);
        ArenaAddress real = holder.arenaAddress().orElseThrow();
        String other = real.name().replace("program", "another");
        assertTrue(BorrowedArena.open(new ArenaAddress(real.pid(), real.descriptor(), other))
                .isEmpty());
        assertTrue(
                BorrowedArena.open(new ArenaAddress(real.pid(), 0, real.name())).isEmpty());
        assertTrue(BorrowedArena.open(new ArenaAddress(Integer.MAX_VALUE, real.descriptor(), real.name()))
                .isEmpty());
        long parent = ProcessHandle.current().parent().orElseThrow().pid();
        assertTrue(ArenaReaders.find(real, parent).isEmpty());
        assertTrue(ArenaReaders.find(real, real.pid()).orElseThrow().mayStillMap());
    }
}
