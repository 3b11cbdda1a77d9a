package io.mobula.session.keys;

import java.util.concurrent.ConcurrentHashMap;
import java.util.Queue;
import io.mobula.api.spi.Body;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import io.mobula.session.CellRef;
import io.mobula.api.spi.ShardRequest;
import org.jspecify.annotations.Nullable;
import java.util.List;
import io.mobula.entries.proto.OutboxCallProto;
/**
 * The calls that one turn makes to other keys. A turn that is repeated gives them the same ids again (KEY-9).
 *
 * <p>Thread safety: any thread.
 */
final class TurnCalls {
    /** Submits a request at a level. */
    interface Sender<R extends @Nullable Object> {
        CellRef<R> submit(ShardRequest request, int level);
    }

    private final KeyTurn turn;
    private final KeyShard shard;
    private final Outbox outbox;
    private final Queue<Outbox.Sent> sent = new ConcurrentLinkedQueue<>();

    /** The number of calls for each key and method. So a further call of a repeated turn shifts no ids but those of its kind. */
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    TurnCalls(KeyTurn turn, KeyShard shard, Outbox outbox) {
        this.turn = turn;
        this.shard = shard;
        this.outbox = outbox;
    }

    /** @param named the user's body */
    <R extends @Nullable Object> CellRef<R> send(GroupName group, ShardRequest.InTurn request, Body named, long timeoutNanos, Sender<R> sender) {
        if (shard.hasEnded())
            throw new IllegalStateException("The call of " + shard.describe(turn.key()) + " is repeated on another node");
        outbox.sendLeftCalls(group);
        String kind = String.join(" ", group.definitionStream(), named.code().owner(), named.code().name(), request.key());
        String id = KeyTurn.idOf(turn.id() + " " + counts.merge(kind, 1, Integer::sum) + " " + kind);
        OutboxCallProto.Builder fields = OutboxCallProto.newBuilder()
                .setId(id)
                .setFromKey(turn.key())
                .setNamespace(group.namespace())
                .setName(group.name())
                .setKey(request.key())
                .setTimeoutNanos(timeoutNanos);
        // Encoded now, because the turn may go on to change the captured values.
        if (!KeyTurn.isStream(request)) shard.tryToEncode(request).ifPresent(fields::setRequest);
        OutboxCallProto call = fields.build();
        CellRef<R> ref = shard.nestedCalls().send(call, turn.level(), level -> sender.submit(new ShardRequest.Once(id, level, request), level));
        sent.add(new Outbox.Sent(call, ref.cell));
        return ref;
    }

    List<Outbox.Sent> sent() {
        return List.copyOf(sent);
    }
}
