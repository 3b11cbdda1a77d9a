package io.mobula.control.log;

import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;

/** Submits entries and requests for snapshots to one Raft group of this process. Thread safety: any thread. */
final class GroupWriter {
    private static final Logger LOG = LazyLogger.of(GroupWriter.class);
    private static final long SNAPSHOT_LIMIT_MILLIS = 60_000;

    private final RaftServer server;
    private final RaftGroupId group;
    private final LogHealth health;
    private final String description;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicBoolean snapshotAsked = new AtomicBoolean();

    /** @param description names the log and its folder in messages */
    GroupWriter(RaftServer server, RaftGroupId group, LogHealth health, String description) {
        this.server = server;
        this.group = group;
        this.health = health;
        this.description = description;
    }

    /**
     * Completes with the state machine's answer, once the entry is on the disks of a majority and applied here. The calling
     * thread must not be interrupted, because Ratis would close the group.
     */
    CompletableFuture<byte[]> append(byte[] entry) {
        var request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        health.submitted(System.nanoTime());
        CompletableFuture<RaftClientReply> reply;
        try {
            // The server's own method would pass the request to another thread, and block this one meanwhile.
            reply = ((RaftClientAsynchronousProtocol) server.getDivision(group)).submitClientRequestAsync(request);
        } catch (IOException | RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        return reply.whenComplete((_, _) -> health.answered(System.nanoTime()))
                .thenCompose(GroupWriter::succeeded)
                .thenApply(done -> done.getMessage().getContent().toByteArray());
    }

    static CompletionStage<RaftClientReply> succeeded(RaftClientReply reply) {
        return reply.isSuccess()
                ? CompletableFuture.completedFuture(reply)
                : CompletableFuture.failedFuture(reply.getException());
    }

    /** Asks Ratis for a snapshot, which the thread that applies entries writes later. */
    void snapshot() {
        if (!snapshotAsked.compareAndSet(false, true)) return;
        var request = SnapshotManagementRequest.newCreate(
                client, server.getId(), group, calls.incrementAndGet(), SNAPSHOT_LIMIT_MILLIS, 1);
        var _ = server.snapshotManagementAsync(request).whenComplete((reply, failure) -> {
            snapshotAsked.set(false);
            if (failure != null || !reply.isSuccess())
                LOG.warn(
                        "Could not write a snapshot of the {}: {}. Trying again with the next entry.",
                        description,
                        failure != null ? failure : reply.getException());
        });
    }

    /** See {@link ControlLog#failure}. */
    Optional<String> failure() {
        return health.failure(System.nanoTime())
                .map(why -> "its " + description + " cannot be written: " + why
                        + ". Free space on the disk or replace it, then restart the node");
    }
}
