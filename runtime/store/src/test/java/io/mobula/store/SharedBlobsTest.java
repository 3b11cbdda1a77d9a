package io.mobula.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.code.Blob;
import io.mobula.code.Manifest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The readers of a large blob form a chain (BULK-8). No reader keeps the blob, so only passing bytes can serve the next. */
@Timeout(120)
class SharedBlobsTest {
    private static final int CHUNKS = 32;
    private static final byte[] BYTES = Samples.bytes(1, CHUNKS * BulkPeer.CHUNK_BYTES - 7);
    private static final Manifest.Entry BLOB = new Manifest.Entry("model", "ab".repeat(32), BYTES.length);

    private final BulkCluster cluster = new BulkCluster();
    private final BulkCluster.Member source = cluster.start();

    /** The source looks the blob up for each turn and for each chunk. */
    private final AtomicInteger lookUps = new AtomicInteger();

    @TempDir
    private Path folder;

    /** Each further reader pauses earlier, so that it needs only bytes that the one before it has. */
    private int nextPauseBytes = BYTES.length / 2;

    /** Pauses on its way until {@link #goesOn} completes, and fails if that is false. */
    private final class Reader extends OutputStream {
        final BulkCluster.Member member = cluster.start();
        final CompletableFuture<Boolean> hasPaused = new CompletableFuture<>();
        final CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
        private final int pauseBytes = nextPauseBytes;
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final FutureTask<byte[]> fetch = new FutureTask<>(() -> {
            new SharedBlobs(member.id, member::peer, member.host, folder)
                    .at(source.id)
                    .fetch(BLOB, this);
            return received.toByteArray();
        });

        Reader() {
            nextPauseBytes /= 2;
        }

        Reader toPause() throws Exception {
            Thread.startVirtualThread(fetch);
            hasPaused.get();
            return this;
        }

        void toEnd() throws Exception {
            goesOn.complete(true);
            assertArrayEquals(BYTES, fetch.get());
        }

        @Override
        public void write(int one) {
            throw new AssertionError("a single byte");
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            received.write(bytes, offset, length);
            if (received.size() < pauseBytes) return;
            hasPaused.complete(true);
            if (!goesOn.join()) throw new IOException("disk full");
        }
    }

    @BeforeEach
    void serve() {
        source.host.setFiles(_ -> {
            lookUps.incrementAndGet();
            return Optional.of(new Blob.InSegment(MemorySegment.ofArray(BYTES)));
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theSourceSendsOneCopyToThreeReadersAndNothingIsLeft() throws Exception {
        List<Reader> readers = List.of(new Reader().toPause(), new Reader().toPause(), new Reader().toPause());
        for (Reader reader : readers) reader.toEnd(); // each ends while the next one still reads from it
        assertEquals(CHUNKS + readers.size(), lookUps.get());
        assertTrue(cluster.hasDialed(readers.get(2).member, readers.get(1).member));

        for (Reader reader : readers)
            while (reader.member.host.passing().arrival(BLOB.sha256()).isPresent()) Thread.sleep(10);
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @Test
    void whenAReaderFailsOnlyTheNextOneReadsTheRestFromTheSource() throws Exception {
        Reader first = new Reader().toPause();
        Reader second = new Reader().toPause();
        Reader third = new Reader().toPause();
        first.goesOn.complete(false);
        assertEquals(
                "disk full",
                assertThrows(ExecutionException.class, first.fetch::get)
                        .getCause()
                        .getMessage());
        second.toEnd();
        third.toEnd();
        assertTrue(lookUps.get() < 2 * CHUNKS, lookUps + " look-ups");
    }

    @Test
    void aReaderReturnsToTheSourceWhenTheProcessBeforeItDies() throws Exception {
        Reader first = new Reader().toPause();
        Reader second = new Reader().toPause();
        second.member.peer(first.member.id).close("it has died");
        second.toEnd();
        first.toEnd();
    }

    @Test
    void aReaderWithoutAFolderPassesNothingOn() throws Exception {
        folder = folder.resolve("missing");
        Reader first = new Reader().toPause();
        Reader second = new Reader().toPause();
        second.toEnd();
        first.toEnd();
        assertFalse(cluster.hasDialed(second.member, first.member));
    }

    @Test
    void allPassingBlobsTogetherTakeAtMostAQuarterOfTheFreeDisk() throws IOException {
        long sixth = Files.getFileStore(folder).getUsableSpace() / 6;
        var passing = new PassingBlobs();
        var other = new Manifest.Entry("other", "cd".repeat(32), sixth);
        try (var _ = passing.begin(new Manifest.Entry("one", BLOB.sha256(), sixth), folder, Duration.ZERO)
                .orElseThrow()) {
            assertEquals(Optional.empty(), passing.begin(other, folder, Duration.ZERO));
        }
        passing.begin(other, folder, Duration.ZERO).orElseThrow().close();
    }

    @Test
    void aMissingBlobIsNotFound() {
        source.host.setFiles(_ -> Optional.empty());
        var reader = new Reader();
        reader.fetch.run();
        Throwable cause =
                assertThrows(ExecutionException.class, reader.fetch::get).getCause();
        assertEquals(TransferException.Reason.NOT_FOUND, ((TransferException) cause).reason());
        assertEquals(Optional.empty(), reader.member.host.passing().arrival(BLOB.sha256()));
    }
}
