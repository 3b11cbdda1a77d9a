package io.mobula.session.keys;

import io.mobula.api.ObjectId;
import io.mobula.core.actor.CallKey;
import io.mobula.core.actor.SavedAnswer;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId.ObjectKind;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.session.host.SavedAnswerCodec;
import io.mobula.session.state.EntryNames;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The answers that callers have not acknowledged, as entries of the shard. A repeated call gets its saved answer, and does
 * not run again (KEY-3).
 *
 * <p>Thread safety: any thread.
 */
final class SavedAnswers {
    private record Lane(ProcessId caller, int number) {
        static Lane of(CallKey call) {
            return new Lane(call.caller(), call.lane());
        }
    }

    private final byte[] prefix;
    private final Consumer<byte[]> remove;

    /** The answers of earlier lives, by the numbers of their calls. */
    private final Map<Lane, Map<Long, Outcome>> earlier = new ConcurrentHashMap<>();

    /** The calls that this life has answered, until they are acknowledged. */
    private final Map<HostedTask, byte[]> given = new ConcurrentHashMap<>();

    /**
     * @param callers see {@link KeyShard#callers}
     * @param remove removes an entry with the next commit
     */
    SavedAnswers(EntryStore store, String callers, Consumer<byte[]> remove) {
        this.prefix = EntryNames.branch(KeyEntries.ANSWERS, 'P', callers);
        this.remove = remove;
        for (Entry entry : store.withPrefix(KeyEntries.ANSWERS).toList()) {
            SavedAnswer answer = SavedAnswerCodec.decode(Objects.requireNonNull(entry.value()));
            if (Arrays.equals(entry.name(), name(answer.call())))
                earlier.computeIfAbsent(Lane.of(answer.call()), _ -> new ConcurrentHashMap<>())
                        .put(answer.call().number(), answer.outcome());
            else remove.accept(entry.name());
        }
    }

    /** The answer that the call got in an earlier life. Ask once for each call, in the order of its concurrency group. */
    Optional<Outcome> ofEarlierLife(HostedTask call) {
        if (earlier.isEmpty()) return Optional.empty();
        CallKey key = CallKey.of(call);
        // Repeated calls come first (CALL-6), so the other answers for this lane have arrived.
        if (call.push.attempt() == 1) drop(Lane.of(key));
        Map<Long, Outcome> ofLane = earlier.get(Lane.of(key));
        Outcome outcome = ofLane == null ? null : ofLane.remove(key.number());
        if (outcome != null) given.put(call, name(key));
        return Optional.ofNullable(outcome);
    }

    /** @param lasts false if a repeated call can only be told that its answer is lost */
    void add(HostedTask call, Outcome outcome, boolean lasts, Changes changes) {
        CallKey key = CallKey.of(call);
        ObjectId result = call.push.id().object(ObjectKind.RESULT, 0);
        SavedAnswer answer = lasts ? new SavedAnswer(key, result, outcome).lasting() : SavedAnswer.lost(key, result);
        byte[] name = name(key);
        changes.put(name, SavedAnswerCodec.encode(answer));
        given.put(call, name);
    }

    void acknowledged(HostedTask call) {
        byte[] name = given.remove(call);
        if (name != null) remove.accept(name);
    }

    void dropThoseOf(Predicate<ProcessId> isDead) {
        for (Lane lane : earlier.keySet()) if (isDead.test(lane.caller)) drop(lane);
    }

    private void drop(Lane lane) {
        Map<Long, Outcome> dropped = earlier.remove(lane);
        if (dropped != null)
            for (long number : dropped.keySet()) remove.accept(name(new CallKey(lane.caller, lane.number, number)));
    }

    private byte[] name(CallKey call) {
        ProcessId caller = call.caller();
        return ByteBuffer.allocate(prefix.length + 1 + 4 * Integer.BYTES + Long.BYTES)
                .put(prefix)
                .put((byte) (caller.isNode() ? 1 : 0))
                .putInt(caller.number())
                .putInt(caller.executor())
                .putInt(caller.incarnation())
                .putInt(call.lane())
                .putLong(call.number())
                .array();
    }
}
