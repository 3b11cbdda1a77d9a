package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import io.mobula.process.Cell;
import java.util.Optional;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import io.mobula.session.CellRef;
import org.jspecify.annotations.Nullable;
import io.mobula.entries.proto.OutboxCallProto;
/** The open calls from the keys of a shard to other keys. Thread safety: any thread. */
final class NestedCalls {
    private record Level(int number, int calls) {}

    private final Map<String, Level> levels = new ConcurrentHashMap<>();
    private final Map<Cell, ShardRequest.Wait> sent = new ConcurrentHashMap<>();
    private final KeyQueues queues;

    NestedCalls(KeyQueues queues) {
        this.queues = queues;
    }

    /**
     * Sends a call one level deeper than the running one, so that it never waits behind calls that wait for it. While a key
     * has open calls their level stays, because only calls of one level keep their order (KEY-6).
     *
     * @param submit gets the level
     */
    <R extends @Nullable Object> CellRef<R> send(OutboxCallProto call, int runningLevel, IntFunction<CellRef<R>> submit) {
        var first = new Level(ShardActors.levelBelow(runningLevel), 1);
        int level = levels.merge(call.getFromKey(), first, (open, _) -> new Level(open.number, open.calls + 1)).number;
        queues.nestedCallOpened(level);
        CellRef<R> ref;
        try {
            ref = submit.apply(level);
        } catch (RuntimeException | Error notSent) {
            ended(call.getFromKey(), level);
            throw notSent;
        }
        Cell cell = ref.cell;
        sent.put(cell, new ShardRequest.Wait(call.getNamespace(), call.getName(), call.getKey(), cell.owner.toString(), cell.number));
        cell.onEnd(_ -> {
            sent.remove(cell);
            ended(call.getFromKey(), level);
        });
        return ref;
    }

    private void ended(String key, int level) {
        levels.computeIfPresent(key, (_, open) -> open.calls == 1 ? null : new Level(level, open.calls - 1));
        queues.nestedCallEnded(level);
    }

    Optional<ShardRequest.Wait> find(Cell call) {
        return Optional.ofNullable(sent.get(call));
    }
}
