package io.mobula.session.keys;

import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.state.EntryNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The stored part of the {@link Outbox} in one life of a shard: the open calls in their order, and the ended calls whose
 * receipts are not released yet. It sends nothing and reads no clock.
 *
 * <p>Thread safety: any thread, but one at a time may handle releases.
 */
final class OutboxEntries {
    /** A copy of a call from an earlier life may still be on its way when the call ends. */
    static final long RELEASE_DELAY_MILLIS = 30_000;

    private static final int MAX_RELEASES_AT_ONCE = 1_024;

    private final EntryStore store;
    private final AtomicLong lastNumber = new AtomicLong();

    /** The numbers of the saved calls that could not be sent yet, that are due again, or that an earlier life has left, for each called name. */
    private final Map<GroupName, NavigableSet<Long>> left = new ConcurrentHashMap<>();

    /** All ended calls before this name were released. */
    private volatile byte[] firstEnded = KeyEntries.ENDED_CALLS;

    /** @param hasFailed whether the call with this id waits among the {@link Failures} */
    OutboxEntries(EntryStore store, Predicate<String> hasFailed) {
        this.store = store;
        store.withPrefix(KeyEntries.OPEN_CALLS).forEach(entry -> {
            OutboxCall call = OutboxCall.parse(entry.value());
            lastNumber.set(KeyEntries.numberIn(entry.name()));
            if (!hasFailed.test(call.fields().getId())) leave(call.group(), lastNumber.get());
        });
    }

    /** Adds the calls of a turn to its changes. Returns the calls that are still open, by their numbers. */
    Map<Long, OutboxCall> add(List<OutboxCall> calls, long nowMillis, Changes changes) {
        var open = new LinkedHashMap<Long, OutboxCall>();
        for (OutboxCall call : calls) {
            OutboxCallProto fields = call.fields(); // first, because an answer drops the request
            if (call.answered.getNow(false)) {
                addEnded(call, nowMillis, changes);
            } else {
                long number = lastNumber.incrementAndGet();
                changes.put(KeyEntries.openCall(number), fields.toByteArray());
                open.put(number, call);
            }
        }
        return open;
    }

    /** The changes that store other fields for an open call. */
    static Changes replace(long number, OutboxCall call) {
        var changes = new Changes();
        changes.put(KeyEntries.openCall(number), call.fields().toByteArray());
        return changes;
    }

    /** Adds the changes that end an open call. */
    static void end(long number, OutboxCall call, long nowMillis, Changes changes) {
        changes.remove(KeyEntries.openCall(number));
        addEnded(call, nowMillis, changes);
    }

    /** Adds a call that cannot be repeated once these changes are saved. */
    static void addEnded(OutboxCall call, long nowMillis, Changes changes) {
        byte[] name = KeyEntries.endedCall(
                nowMillis + RELEASE_DELAY_MILLIS, call.fields().getId());
        changes.put(name, call.fields().toBuilder().clearRequest().build().toByteArray());
    }

    /** Keeps an open call for {@link #takeLeft}. */
    void leave(GroupName group, long number) {
        left.computeIfAbsent(group, _ -> new ConcurrentSkipListSet<>()).add(number);
    }

    List<GroupName> groupsWithLeftCalls() {
        return left.entrySet().stream()
                .filter(group -> !group.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Hands over the left calls in their order. If {@code each} throws, that call and the later ones stay. */
    void takeLeft(GroupName group, BiConsumer<Long, OutboxCall> each) {
        NavigableSet<Long> numbers = left.get(group);
        if (numbers == null) return;
        synchronized (numbers) {
            for (Long number : List.copyOf(numbers)) {
                numbers.remove(number);
                try {
                    each.accept(number, OutboxCall.parse(store.get(KeyEntries.openCall(number))));
                } catch (RuntimeException notSent) {
                    numbers.add(number);
                    throw notSent;
                }
            }
        }
    }

    /** The next ended calls whose receipts may go. They may not be saved yet, so release them only after a commit. */
    List<Entry> dueReleases(long nowMillis) {
        return store.withPrefix(KeyEntries.ENDED_CALLS, firstEnded)
                .takeWhile(entry -> KeyEntries.numberIn(entry.name()) <= nowMillis)
                .limit(MAX_RELEASES_AT_ONCE)
                .toList();
    }

    /** @param remove removes an entry from the store */
    void released(List<Entry> due, Consumer<byte[]> remove) {
        due.forEach(entry -> remove.accept(entry.name()));
        firstEnded = EntryNames.after(due.getLast().name());
    }
}
