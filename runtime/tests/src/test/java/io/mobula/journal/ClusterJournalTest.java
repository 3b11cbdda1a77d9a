package io.mobula.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client and server over a log whose leader often fails, before or after it has applied an entry. */
class ClusterJournalTest extends JournalContract {

    private final AtomicBoolean nearlyFull = new AtomicBoolean();
    private final AtomicInteger confirmations = new AtomicInteger();
    private JournalReplica replica;
    /** The replica that the node takes for the leader's until it has confirmed its lead. */
    private volatile JournalReplica believed;

    private JournalServer server;
    private ClusterJournal journal;
    private ClusterJournal other;

    private final class FailingLog implements JournalLog {
        private int entries;

        @Override
        public Optional<JournalReplica> leading() {
            return Optional.of(believed);
        }

        @Override
        public CompletionStage<Optional<JournalReplica>> latest() {
            confirmations.incrementAndGet();
            return CompletableFuture.completedFuture(Optional.of(replica));
        }

        @Override
        public CompletionStage<Void> create() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public synchronized CompletionStage<byte[]> append(byte[] entry) {
            try {
                if (++entries % 50 == 3) throw new IOException("the entry is lost");
                byte[] answer = replica.apply(entry);
                if (entries % 50 == 1) throw new IOException("the answer is lost");
                return CompletableFuture.completedFuture(answer);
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
            return "Replace it.";
        }
    }

    @TempDir
    Path folder;

    @BeforeEach
    void open() throws IOException {
        replica = JournalReplica.open(folder, Optional.empty());
        believed = replica;
        Optional<JournalLog> log = Optional.of(new FailingLog());
        server = new JournalServer(() -> log, () -> new StorageSpace(nearlyFull.get(), 0), LoopbackNodes::noKeepers);
        var nodes = new LoopbackNodes(Map.of(
                "node-1",
                new JournalServer(Optional::empty, () -> StorageSpace.UNLIMITED, LoopbackNodes::noKeepers),
                "node-2",
                server));
        journal = new ClusterJournal(nodes);
        other = new ClusterJournal(nodes);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
        other.close();
        server.close();
        replica.close();
    }

    @Override
    protected Journal journal() {
        return journal;
    }

    @Override
    protected Journal other() {
        return other;
    }

    @Test
    void aNearlyFullDiskAcceptsOnlyDeletions() {
        count(journal, "a");
        nearlyFull.set(true);

        var refused = assertThrows(CompletionException.class, () -> count(journal, "a"));

        assertTrue(assertInstanceOf(ObjectStoreFullException.class, refused.getCause())
                .detail()
                .contains("node-2"));
        assertEquals(
                OptionalLong.of(2), journal.write(new Transaction().delete("a")).join());
    }

    @Test
    void aMonotonicReadConfirmsTheLeadOnlyIfTheLeaderIsBehindItsClient(@TempDir Path empty) throws IOException {
        count(journal, "a");
        confirmations.set(0);
        assertTrue(journal.monotonic().find("a").isPresent());
        assertEquals(0, confirmations.get());

        try (var outdated = JournalReplica.open(empty, Optional.empty())) {
            believed = outdated;
            assertTrue(other.monotonic().find("a").isEmpty(), "the other client has not heard of the write");
            assertTrue(journal.monotonic().find("a").isPresent());
            assertTrue(other.find("a").isPresent());
            assertTrue(other.monotonic().find("a").isPresent(), "the other client has read it now");
            assertEquals(3, confirmations.get());
        }
    }

    @Test
    void aWaitForTheLeaderEndsWithAnInterruptOrWithTheSession() {
        server.close();
        Thread.currentThread().interrupt();
        assertThrows(WaitInterruptedException.class, () -> journal.find("a"));
        assertTrue(Thread.interrupted());

        var waiting = CompletableFuture.supplyAsync(() -> journal.find("a"));
        journal.close();
        assertInstanceOf(
                SessionException.class,
                assertThrows(CompletionException.class, waiting::join).getCause());
    }

    @Test
    void damageNamesTheNodeAndTheFile() throws IOException {
        count(journal, "a");
        Path file = Files.write(Segment.path(folder, 1), new byte[100]);

        String message = assertThrows(ObjectLostException.class, () -> journal.read("a", 0))
                .detail();

        assertTrue(message.contains("node-2") && message.contains(file.toString()), message);
    }
}
