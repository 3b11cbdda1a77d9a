package io.mobula.session.keys;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.Activity;
import io.mobula.api.spi.KeyAdmin.FailedState;
import io.mobula.api.spi.KeyAdmin.FailedWork;
import io.mobula.api.spi.KeyAdmin.Selection;
import io.mobula.api.spi.KeyAdmin.Totals;
import io.mobula.api.spi.ShardRequest;
import io.mobula.api.spi.rule.RestartBackoff;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.FailedWorkProto;
import io.mobula.entries.proto.OutboxCallProto;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sends and timers of a shard whose last attempt has failed. It decides when each is repeated (KEY-11). It sends nothing
 * and reads no clock.
 *
 * <p>Not thread-safe. The store must get the changes of one method before the next is called.
 */
final class Failures {
    private static final RestartBackoff.Limits PAUSES =
            new RestartBackoff.Limits(Duration.ofSeconds(1), Duration.ofMinutes(10), Duration.ZERO);

    private final EntryStore store;

    /** Without their errors, which stay on disk. */
    private final Map<String, FailedWorkProto> byId = new LinkedHashMap<>();

    private final Set<String> running = new HashSet<>();

    Failures(EntryStore store) {
        this.store = store;
        store.withPrefix(KeyEntries.FAILURES).forEach(entry -> remember(parse(entry.value())));
    }

    private static FailedWorkProto parse(byte @Nullable [] entry) {
        return KeyEntries.parse(FailedWorkProto.parser(), Objects.requireNonNull(entry));
    }

    static FailedWorkProto.Builder ofSend(long number, OutboxCallProto call) {
        FailedWorkProto.Builder work =
                FailedWorkProto.newBuilder().setId(call.getId()).setKey(call.getFromKey());
        work.getSendBuilder()
                .setNumber(number)
                .setNamespace(call.getNamespace())
                .setName(call.getName())
                .setKey(call.getKey());
        return work;
    }

    static FailedWorkProto.Builder ofTimer(String id, ShardRequest.Fire timer) {
        FailedWorkProto.Builder work = FailedWorkProto.newBuilder().setId(id).setKey(timer.key());
        work.getTimerBuilder().setName(timer.timer()).setDueMillis(timer.dueMillis());
        return work;
    }

    static ShardRequest.Fire timerOf(FailedWorkProto work) {
        return new ShardRequest.Fire(
                work.getKey(), work.getTimer().getName(), work.getTimer().getDueMillis());
    }

    static Duration pauseOf(FailedWorkProto work) {
        return new RestartBackoff(PAUSES, work.getAttempts() + 1, 0).pause();
    }

    /**
     * Counts an attempt, and returns the new entry.
     *
     * @param attempt has all fields but the count and {@code is_kept}
     */
    FailedWorkProto failed(FailedWorkProto.Builder attempt, int maxAttempts, Changes changes) {
        int before = find(attempt.getId())
                .filter(earlier -> earlier.getVersions().equals(attempt.getVersions()))
                .map(FailedWorkProto::getAttempts)
                .orElse(0);
        FailedWorkProto work = attempt.setAttempts(before + 1)
                .setIsKept(before + 1 >= maxAttempts)
                .build();
        running.remove(work.getId());
        put(work, changes);
        return work;
    }

    private void put(FailedWorkProto work, Changes changes) {
        changes.put(KeyEntries.failure(work.getId()), work.toByteArray());
        remember(work);
    }

    private void remember(FailedWorkProto work) {
        byId.put(work.getId(), work.toBuilder().clearError().build());
    }

    /** The work has succeeded or is gone. It need not have failed before. */
    void ended(String id, Changes changes) {
        running.remove(id);
        if (byId.remove(id) != null) changes.remove(KeyEntries.failure(id));
    }

    /** A key may cancel or replace its timer, and a node of an earlier release ends a send without removing its failure. */
    private boolean exists(FailedWorkProto work) {
        if (work.hasTimer()) return KeyEntries.isSet(store, timerOf(work));
        byte[] call = store.get(KeyEntries.openCall(work.getSend().getNumber()));
        return call != null && OutboxCall.parse(call).fields().getId().equals(work.getId());
    }

    /** Forgets the work that matches and no longer exists. */
    void forgetGone(Predicate<FailedWorkProto> mayBeGone, Changes changes) {
        for (FailedWorkProto work : all()) if (mayBeGone.test(work) && !exists(work)) ended(work.getId(), changes);
    }

    /**
     * Hands over the work whose pause is over, or whose code has a new version. Report each to {@link #failed} or {@link
     * #ended}. The sends from one key to another share the pause of the oldest, so they are repeated in their order.
     */
    List<FailedWorkProto> takeDue(Predicate<FailedWorkProto> hasNewVersion, long nowMillis) {
        var lines = new LinkedHashMap<List<?>, List<FailedWorkProto>>();
        for (FailedWorkProto work : byId.values())
            if (!work.getIsKept() || hasNewVersion.test(work))
                lines.computeIfAbsent(lineOf(work), _ -> new ArrayList<>()).add(work);
        var due = new ArrayList<FailedWorkProto>();
        for (List<FailedWorkProto> line : lines.values()) {
            if (line.stream().anyMatch(this::runs)) continue;
            line.sort(Comparator.comparingLong(work -> work.getSend().getNumber()));
            FailedWorkProto oldest = line.getFirst();
            if (nowMillis - oldest.getFailedMillis() >= pauseOf(oldest).toMillis()
                    || line.stream().anyMatch(hasNewVersion.or(work -> work.getAttempts() == 0))) due.addAll(line);
        }
        due.forEach(work -> running.add(work.getId()));
        return due;
    }

    private static List<?> lineOf(FailedWorkProto work) {
        FailedWorkProto.Send send = work.getSend();
        return List.of(work.getKey(), work.getTimer(), send.getNamespace(), send.getName(), send.getKey());
    }

    private boolean runs(FailedWorkProto work) {
        return running.contains(work.getId());
    }

    /** Implements {@link KeyAdmin#repeatFailed}. */
    int repeat(Selection which, Changes changes) {
        List<FailedWorkProto> chosen = select(which).toList();
        for (FailedWorkProto work : chosen)
            put(withError(work).toBuilder().clearAttempts().clearIsKept().build(), changes);
        return chosen.size();
    }

    /** Implements {@link KeyAdmin#discardFailed}. */
    int discard(Selection which, long nowMillis, Changes changes) {
        List<FailedWorkProto> chosen =
                select(which).filter(work -> !runs(work) && exists(work)).toList();
        for (FailedWorkProto work : chosen) {
            ended(work.getId(), changes);
            if (work.hasTimer()) {
                changes.remove(KeyEntries.due(timerOf(work)));
                changes.remove(KeyEntries.timer(work.getKey(), work.getTimer().getName()));
            } else {
                long number = work.getSend().getNumber();
                OutboxEntries.end(number, OutboxCall.parse(store.get(KeyEntries.openCall(number))), nowMillis, changes);
            }
        }
        return chosen.size();
    }

    private Stream<FailedWorkProto> select(Selection which) {
        return byId.values().stream()
                .filter(work -> which.key().map(work.getKey()::equals).orElse(true))
                .filter(work -> which.id().map(work.getId()::equals).orElse(true));
    }

    /** The failures of one key or of all, without the work that the keys do now. */
    Activity report(Optional<String> key) {
        List<FailedWorkProto> chosen = select(new Selection(key, Optional.empty()))
                .filter(work -> work.hasSend() || exists(work))
                .sorted(Comparator.comparingInt(FailedWorkProto::getAttempts).reversed())
                .toList();
        List<FailedWork> listed =
                chosen.stream().limit(KeyAdmin.MAX_PARTS).map(this::describe).toList();
        return new Activity(List.of(), listed, new Totals(0, 0, 0, 0, chosen.size()), 0);
    }

    private FailedWork describe(FailedWorkProto work) {
        FailedWorkProto.Send send = work.getSend();
        var receiver = new KeyAdmin.Receiver(new KeyAdmin.Name(send.getNamespace(), send.getName()), send.getKey());
        FailedState atRest = work.getIsKept() ? FailedState.KEPT : FailedState.PAUSING;
        return new FailedWork(
                work.getId(),
                work.getKey(),
                Optional.of(receiver).filter(_ -> work.hasSend()),
                Optional.of(work.getTimer().getName()).filter(_ -> work.hasTimer()),
                runs(work) ? FailedState.RUNNING : atRest,
                work.getAttempts(),
                Instant.ofEpochMilli(work.getFailedMillis()),
                withError(work).getError());
    }

    private FailedWorkProto withError(FailedWorkProto work) {
        return parse(store.get(KeyEntries.failure(work.getId())));
    }

    Optional<FailedWorkProto> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    List<FailedWorkProto> all() {
        return List.copyOf(byId.values());
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }
}
