package io.mobula.cluster;

import static io.mobula.cluster.LocalCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorsByKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The calls of all {@link LedgerCaller}s, with their times on the machine's monotonic clock.
 *
 * <p>Values are unique and each answer names a prefix, so the final list of a key fixes the only possible order of its calls.
 * The history is linearizable if each answer fits that order, and the order respects time. No search is needed, and keys are
 * checked one by one (Herlihy and Wing, 1990).
 *
 * <p>Thread safety: any thread.
 */
final class LedgerHistory {
    private record Answer(long nanos, Ledger.Prefix seen) {}

    private record Call(String id, long beginNanos, String key, String kind, Optional<Answer> answer) {
        String caller() {
            return id.substring(0, id.indexOf('/'));
        }

        boolean isRead() {
            return kind.equals("read");
        }
    }

    /** @param rank odd for an append, and even for the reads between two appends */
    private record Ranked(Call call, int rank) {}

    /** The calls of each caller are in the order in which it has made them. */
    private final Map<String, Call> calls = new LinkedHashMap<>();

    private final Map<String, Long> answeredBegins = new HashMap<>();
    private final Set<String> mayFail = new HashSet<>();
    private final List<String> failures = new ArrayList<>();

    synchronized void add(String line) {
        String[] words = line.split(" ", -1);
        switch (words[0]) {
            case "begin" ->
                calls.put(words[1], new Call(words[1], Long.parseLong(words[2]), words[3], words[4], Optional.empty()));
            case "end" -> {
                Call call = calls.get(words[1]);
                var seen = new Ledger.Prefix(Integer.parseInt(words[3]), Long.parseLong(words[4]));
                var answer = Optional.of(new Answer(Long.parseLong(words[2]), seen));
                calls.put(call.id, new Call(call.id, call.beginNanos, call.key, call.kind, answer));
                answeredBegins.put(call.caller() + " " + call.key, call.beginNanos);
            }
            case "failed" -> {
                if (!mayFail.contains(words[1])) failures.add(line);
            }
            default -> System.out.println(line);
        }
    }

    /** Allows the calls of all callers so far to fail. */
    synchronized void allowFailures() {
        calls.values().forEach(call -> mayFail.add(call.caller()));
    }

    synchronized void allowFailuresOf(String caller) {
        mayFail.add(caller);
    }

    /** The number of answers that this caller has got to calls that began after this time. */
    synchronized long countAnswers(String caller, long afterNanos) {
        return calls.values().stream()
                .filter(call -> call.caller().equals(caller) && call.beginNanos - afterNanos > 0)
                .filter(call -> call.answer.isPresent())
                .count();
    }

    /** Whether this caller has an answer from every key, to a call that began after this time. */
    synchronized boolean hasAnswers(String caller, long afterNanos) {
        assertEquals(List.of(), failures);
        return LedgerCaller.KEYS.stream()
                .allMatch(key -> answeredBegins.getOrDefault(caller + " " + key, afterNanos) - afterNanos > 0);
    }

    /** Whether every timer that these values have set has appended its own. */
    private synchronized boolean haveTimersFired(List<String> values) {
        var present = new HashSet<>(values);
        return values.stream().filter(this::setsTimer).allMatch(value -> present.contains(Ledger.TIMER + value));
    }

    private boolean setsTimer(String value) {
        return calls.containsKey(value) && calls.get(value).kind.equals("timer");
    }

    /** Waits for the timers, and checks the calls of all keys. The callers must have ended. */
    void check(ActorsByKey<Ledger> ledgers) throws Exception {
        for (String key : LedgerCaller.KEYS) {
            List<String> values = Until.value(
                    "all timers fire",
                    LIMIT,
                    () -> ledgers.of(key).call(Ledger::values).get(LIMIT),
                    this::haveTimersFired);
            check(key, values);
        }
        System.out.println("checked calls: " + this);
    }

    /** @param values the key's final list */
    private synchronized void check(String key, List<String> values) {
        assertEquals(List.of(), failures);
        var positions = new HashMap<String, Integer>();
        var prefixes = new ArrayList<>(List.of(Ledger.Prefix.EMPTY));
        for (String value : values) {
            String id = value.replace(Ledger.TIMER, "");
            Call call = calls.get(id);
            assertTrue(call != null && call.key.equals(key) && !call.isRead(), () -> "nobody has appended " + value);
            assertTrue(id.equals(value) || (setsTimer(id) && positions.containsKey(id)), () -> value + " was not set");
            assertEquals(null, positions.put(value, positions.size()), () -> value + " is there twice");
            prefixes.add(prefixes.getLast().and(value));
        }
        var ranked = new ArrayList<Ranked>();
        for (Call call : calls.values())
            if (call.key.equals(key)) rank(call, positions, prefixes).ifPresent(ranked::add);
        checkOrderOfCallers(ranked);
        checkTimes(ranked);
    }

    /** Empty for a call without an answer that has left no trace. */
    private static Optional<Ranked> rank(Call call, Map<String, Integer> positions, List<Ledger.Prefix> prefixes) {
        Optional<Integer> position = Optional.ofNullable(positions.get(call.id));
        if (call.answer.isEmpty()) return position.map(at -> new Ranked(call, 2 * at + 1));
        Ledger.Prefix seen = call.answer.get().seen;
        assertTrue(
                seen.size() < prefixes.size() && prefixes.get(seen.size()).equals(seen),
                () -> call + " has seen values that are lost");
        if (call.isRead()) return Optional.of(new Ranked(call, 2 * seen.size()));
        assertEquals(Optional.of(seen.size()), position, () -> "the position of " + call);
        return Optional.of(new Ranked(call, 2 * seen.size() + 1));
    }

    /** A read that is repeated gets its first answer, so even reads keep their place. */
    private static void checkOrderOfCallers(List<Ranked> ranked) {
        var last = new HashMap<String, Ranked>();
        for (Ranked next : ranked) {
            Ranked before = last.put(next.call.caller(), next);
            assertTrue(before == null || before.rank <= next.rank, () -> next + " has overtaken " + before);
        }
    }

    /** No call may have ended before the beginning of a call that took effect earlier. */
    private static void checkTimes(List<Ranked> ranked) {
        Comparator<Ranked> byBegin = Comparator.comparingLong(each -> each.call.beginNanos);
        Optional<Ranked> latest = Optional.empty();
        for (Ranked next : ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::rank).thenComparing(byBegin))
                .toList()) {
            Ranked earlier =
                    latest.filter(known -> byBegin.compare(known, next) > 0).orElse(next);
            next.call.answer.ifPresent(answer -> assertTrue(
                    answer.nanos >= earlier.call.beginNanos,
                    () -> next + " had ended when " + earlier + " began, but took effect later"));
            latest = Optional.of(earlier);
        }
    }

    @Override
    public synchronized String toString() {
        return calls.values().stream()
                .collect(Collectors.groupingBy(
                        call -> call.answer.isPresent() ? call.kind : "without an answer", Collectors.counting()))
                .toString();
    }
}
