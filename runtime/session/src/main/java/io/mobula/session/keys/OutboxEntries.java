package io.mobula.session.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.state.EntryNames;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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
    private static final int MAX_ERROR_CHARS = 2_000;

    private final EntryStore store;
    private final AtomicLong lastNumber = new AtomicLong();

    /** The numbers of the saved calls that could not be sent yet, that are due again, or that an earlier life has left, for each called name. */
    private final Map<GroupName, NavigableSet<Long>> left = new ConcurrentHashMap<>();

    /** The ids of the calls that have a stored error. It spares the other calls a read at their end. */
    private final Set<String> withError = ConcurrentHashMap.newKeySet();

    /** All ended calls before this name were released. */
    private volatile byte[] firstEnded = KeyEntries.ENDED_CALLS;

    OutboxEntries(EntryStore store) {
        this.store = store;
        Set<String> failed = idsWithError();
        store.withPrefix(KeyEntries.OPEN_CALLS).forEach(entry -> {
            OutboxCall call = OutboxCall.parse(entry.value());
            lastNumber.set(KeyEntries.numberIn(entry.name()));
            leave(call.group(), lastNumber.get());
            if (failed.contains(call.fields().getId()))
                withError.add(call.fields().getId());
        });
    }

    private Set<String> idsWithError() {
        return store.withPrefix(KeyEntries.CALL_ERRORS)
                .map(entry -> KeyEntries.idIn(entry.name()))
                .collect(Collectors.toSet());
    }

    /** A node of an earlier release ends a call without removing its error. */
    void removeUnusedErrors(Consumer<byte[]> remove) {
        for (String id : idsWithError()) if (!withError.contains(id)) remove.accept(KeyEntries.callError(id));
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

    /** The changes that store the last error of an open call. There are none if it has this error already. */
    Changes setError(OutboxCall call, String error) {
        byte[] name = KeyEntries.callError(call.fields().getId());
        byte[] text =
                error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)).getBytes(UTF_8);
        withError.add(call.fields().getId());
        var changes = new Changes();
        if (!Arrays.equals(text, store.get(name))) changes.put(name, text);
        return changes;
    }

    /** The changes that end an open call. */
    Changes end(long number, OutboxCall call, long nowMillis) {
        var changes = new Changes();
        changes.remove(KeyEntries.openCall(number));
        String id = call.fields().getId();
        if (withError.remove(id)) changes.remove(KeyEntries.callError(id));
        addEnded(call, nowMillis, changes);
        return changes;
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
