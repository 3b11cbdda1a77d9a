package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import io.mobula.process.Cell;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The open calls of one key to other keys. Thread safety: any thread. */
final class NestedCalls {
    private final Map<Cell, ShardRequest.Wait> open = new HashMap<>(2);
    private final KeyQueues queues;
    private int level;

    NestedCalls(KeyQueues queues) {
        this.queues = queues;
    }

    /**
     * The level for the next call: one deeper than the running call, so that it never waits behind calls that wait for it.
     * While calls are open their level stays, because only calls of one level keep their order (KEY-6). A leaving shard
     * admits the level until {@link #release}.
     */
    synchronized int reserveLevel(int ofRunningCall) {
        if (open.isEmpty()) level = ShardActors.levelBelow(ofRunningCall);
        queues.nestedCallOpened(level);
        return level;
    }

    void release(int reserved) {
        queues.nestedCallEnded(reserved);
    }

    void opened(Cell call, int ofCall, GroupName group, String key) {
        queues.nestedCallOpened(ofCall);
        synchronized (this) {
            open.put(
                    call,
                    new ShardRequest.Wait(group.namespace(), group.name(), key, call.owner.toString(), call.number));
        }
        call.onEnd(_ -> {
            synchronized (this) {
                open.remove(call);
            }
            queues.nestedCallEnded(ofCall);
        });
    }

    synchronized boolean isEmpty() {
        return open.isEmpty();
    }

    synchronized Optional<ShardRequest.Wait> find(Cell call) {
        return Optional.ofNullable(open.get(call));
    }
}
