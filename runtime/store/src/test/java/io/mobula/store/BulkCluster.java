package io.mobula.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.resource.Bytes;
import io.mobula.core.id.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Processes in one JVM that have only a store and bulk connections, which they open when needed. */
final class BulkCluster implements AutoCloseable {
    static final int STORE_MIB = 64;

    private record Call(ProcessId from, ProcessId to) {}

    private final Map<ProcessId, Member> members = new ConcurrentHashMap<>();
    private final Set<Call> dialed = ConcurrentHashMap.newKeySet();
    private final Set<ProcessId> refusing = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    final class Member {
        final ProcessId id;
        final ObjectStore objects = new ObjectStore(Bytes.mebi(STORE_MIB));
        final Transfers transfers = new Transfers(objects, this::peer, TransferLimits.DEFAULT);
        final ServedData host = new ServedData(objects, _ -> Optional.empty(), Optional.empty());
        private final Map<ProcessId, BulkPeer> peers = new ConcurrentHashMap<>();

        Member(ProcessId id) {
            this.id = id;
        }

        BulkPeer peer(ProcessId other) {
            return peers.computeIfAbsent(
                    other, _ -> new BulkPeer(other, host, (peer, _) -> dial(this, peer), BulkPeer.RESUME_GRACE));
        }

        long sentBytes() {
            return objects.stats().movedOutBytes();
        }

        void hasSent(long bytes) throws InterruptedException {
            assertSent(bytes, objects);
        }
    }

    /** Waits until the store has sent this many bytes, and not more. A chunk may count only after its reader has received it. */
    static void assertSent(long bytes, ObjectStore store) throws InterruptedException {
        for (int looks = 0; store.stats().movedOutBytes() < bytes && looks < 6_000; looks++) Thread.sleep(10);
        assertEquals(bytes, store.stats().movedOutBytes());
    }

    Member start() {
        var process = new Member(ProcessId.node(members.size() + 1, 1));
        members.put(process.id, process);
        return process;
    }

    boolean hasDialed(Member from, Member to) {
        return dialed.contains(new Call(from.id, to.id));
    }

    /** Refuses new connections to the process. Existing ones stay open. */
    void refuseCallsTo(Member process) {
        refusing.add(process.id);
    }

    private void dial(Member from, BulkPeer to) {
        if (closed) return;
        if (refusing.contains(to.peer())) {
            to.close("it refuses connections");
            return;
        }
        dialed.add(new Call(from.id, to.peer()));
        try {
            Samples.Sockets sockets = Samples.sockets();
            members.get(to.peer()).peer(from.id).attach(sockets.accepted());
            to.attach(sockets.dialed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        closed = true;
        for (Member process : members.values()) {
            process.peers.values().forEach(BulkPeer::close);
            process.objects.close();
        }
    }
}
