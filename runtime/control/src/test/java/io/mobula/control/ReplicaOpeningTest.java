package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.control.log.LogSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a replica whose log cannot be opened, because its port is in use. */
class ReplicaOpeningTest {
    private static final long LIMIT_SECONDS = 60;

    @TempDir
    private Path folder;

    private ServerSocket other;
    private LocalReplica replica;

    @BeforeEach
    void take() throws IOException {
        other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var settings = new LogSettings(
                "a", folder.resolve("log"), "127.0.0.1", other.getLocalPort(), "127.0.0.1:1", Optional.empty());
        replica = new LocalReplica(settings, new LeaderInbox(), _ -> {});
        replica.create(UUID.randomUUID());
    }

    @AfterEach
    void close() throws IOException {
        replica.close();
        other.close();
    }

    @Test
    void aNodeThatHasJoinedContinuesWithoutItsReplicaAndCanBeAskedAgain() throws Exception {
        ReplicaAgent.open(replica, LogSettings.Start.JOIN, CompletableFuture.completedFuture("joined"));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (replica.hasFolder()) {
            assertTrue(System.nanoTime() < end);
            Thread.sleep(5);
        }
    }

    @Test
    void aNodeThatHasNotJoinedFailsToStartWithTheReason() {
        var joined = new CompletableFuture<String>();
        ReplicaAgent.open(replica, LogSettings.Start.JOIN, joined);
        var failure = assertThrows(ExecutionException.class, () -> joined.get(LIMIT_SECONDS, TimeUnit.SECONDS));
        Throwable cause = failure.getCause();
        while (!(cause instanceof StartException) && cause.getCause() != null) cause = cause.getCause();
        assertEquals(ErrorCode.PORT_IN_USE, ((StartException) cause).code());
    }
}
