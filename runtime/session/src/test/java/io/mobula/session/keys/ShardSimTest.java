package io.mobula.session.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.keys.Levels;
import io.mobula.core.keys.ShardEffects;
import io.mobula.core.keys.ShardTurns;
import io.mobula.core.keys.Turn;
import io.mobula.core.keys.Turn.Ending;
import io.mobula.core.keys.Turn.Next;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryStore;
import io.mobula.entries.Image;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.entries.proto.ReceiptProto;
import io.mobula.session.state.EntryNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Accounts pay each other while one of them has faults, versions are bad, and shards move or die. The state machine, the
 * outbox's entries, the repeats and the rule of the receipts are the real ones. The user's code, commits and links are a model.
 */
class ShardSimTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 20_000 : 300;
    private static final int SHARDS = 2;
    private static final int KEYS = 6;
    private static final int PAYMENTS = 60;
    private static final int FAULTY_KEY = 0;
    private static final int MAX_ATTEMPTS = 3;
    private static final long SECOND = 1_000_000_000;
    private static final long HEALED = 120 * SECOND;
    private static final GroupName GROUP = new GroupName("", "");
    private static final ShardTurns.Limits LIMITS = new ShardTurns.Limits(3 * SECOND, 5 * SECOND);

    private enum Fault {
        NONE,
        THROWS,
        HANGS,
        IGNORES_INTERRUPTS,
        EXITS,
        CANNOT_WAKE,
        SLOW_WITH_PROGRESS
    }

    /** @param payee present for a payment, and empty for the send that completes it */
    private record Request(String id, int key, OptionalInt payee, Consumer<Boolean> ended) {}

    private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();
    private final Set<String> reached = new TreeSet<>();
    private final Shard[] shards = new Shard[SHARDS];
    private Random random;
    private long now;
    private int version;
    private boolean isBadVersion;
    private int openRequests;
    private int openObjects;

    @Test
    void eachPaymentArrivesOnceAndHealthyKeysSeeNoError() {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                run(seed);
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
        assertEquals(
                "[CANCEL, FAIL, FORGET, OPERATOR, RUN_AGAIN, SAVE, TIMEOUT, abandoned, cancelled, kept, left, left by force, receipt]",
                reached.toString());
    }

    private void run(int seed) {
        random = new Random(seed);
        now = 0;
        events.clear();
        Arrays.setAll(shards, index -> new Shard(index, new ArrayList<>()));
        long[] expected = new long[KEYS];
        for (int i = 0; i < PAYMENTS; i++) {
            int payer = random.nextInt(FAULTY_KEY + 1, KEYS);
            int payee = random.nextInt(KEYS);
            expected[payer]--;
            expected[payee]++;
            var payment = new Request(
                    "payment " + i, payer, OptionalInt.of(payee), isDone -> assertTrue(isDone, "a healthy call"));
            within(HEALED, () -> submit(payment));
        }
        for (int i = 0; i < 3; i++) {
            within(HEALED, () -> shards[random.nextInt(SHARDS)].end());
            within(HEALED, () -> define(random.nextBoolean()));
            within(HEALED, () -> shards[FAULTY_KEY].disturb());
        }
        after(HEALED, () -> define(false));
        while (now < 3 * HEALED) {
            now = events.firstKey();
            events.pollFirstEntry().getValue().forEach(Runnable::run);
        }
        for (int key = 0; key < KEYS; key++)
            assertEquals(expected[key], shards[key % SHARDS].balance(key), "key " + key);
        for (Shard shard : shards)
            assertTrue(shard.failures.isEmpty() && shard.core.loads(now).isEmpty());
        assertEquals(List.of(0, 0), List.of(openRequests, openObjects));
    }

    private void define(boolean isBad) {
        version++;
        isBadVersion = isBad;
        for (Shard shard : shards) {
            var _ = shard.core.beginToLeave(now);
        }
    }

    private void after(long nanos, Runnable event) {
        events.computeIfAbsent(now + nanos, _ -> new ArrayList<>()).add(event);
    }

    private void within(long nanos, Runnable event) {
        after(random.nextLong(nanos), event);
    }

    private void submit(Request request) {
        openRequests++;
        within(SECOND, () -> {
            Shard shard = shards[request.key % SHARDS];
            var call = new Call(request);
            if (shard.core.arrived(call, now)) shard.start(call);
        });
    }

    private static final class Account {
        long balance;
        boolean isInUse;
    }

    private static final class Call extends Turn<Account> {
        final Request request;
        Consumer<Ending> end = _ -> {};
        boolean ignoresInterrupts;

        Call(Request request) {
            this.request = request;
        }

        @Override
        public String key() {
            return Integer.toString(request.key);
        }

        @Override
        public int level() {
            return request.payee.isPresent() ? Levels.TASK : Levels.below(Levels.TASK);
        }
    }

    /** One life. */
    private final class Shard implements ShardEffects<Call, Account> {
        final ShardTurns<Call, Account> core = new ShardTurns<>(this);
        final Failures failures;
        private final int index;
        private final String ownVersion = Integer.toString(version);
        private final boolean isBad = isBadVersion;
        private final EntryStore store = new EntryStore(Image.empty(), null);
        private final List<Changes> saved;
        private final ArrayDeque<Runnable> commits = new ArrayDeque<>();
        private final OutboxEntries outbox;

        Shard(int index, List<Changes> saved) {
            this.index = index;
            this.saved = saved;
            saved.forEach(store::apply);
            failures = new Failures(store);
            outbox = new OutboxEntries(store, id -> failures.find(id).isPresent());
            after(0, this::tick);
        }

        long balance(int key) {
            byte[] state = store.get(KeyEntries.state(Integer.toString(key)));
            return state == null ? 0 : EntryNames.number(state);
        }

        private void tick() {
            if (core.life() == ShardTurns.Life.ENDED) return;
            core.ticked(LIMITS, now);
            core.sleepIdleSince(now - 5 * SECOND);
            if (core.life() == ShardTurns.Life.SERVING) {
                failures.takeDue(work -> !work.getVersions().equals(ownVersion), now / 1_000_000)
                        .forEach(work -> outbox.leave(GROUP, work.getSend().getNumber()));
                outbox.takeLeft(GROUP, this::send);
            }
            after(SECOND, this::tick);
        }

        /** An operator interrupts the faulty key, and the sender of a waiting call gives up. */
        void disturb() {
            String key = Integer.toString(FAULTY_KEY);
            var _ = core.interruptKey(key, now);
            core.findWaiting(key, _ -> true).ifPresent(call -> core.cancelled(call, now));
        }

        @Override
        public void start(Call call) {
            Fault fault = call.request.key == FAULTY_KEY && now < HEALED - 30 * SECOND
                    ? List.of(Fault.values()).get(random.nextInt(Fault.values().length))
                    : Fault.NONE;
            boolean wakes = call.objectAtStart() == null;
            Account account = wakes ? wake(call.request.key) : call.objectAtStart();
            assertFalse(account.isInUse, "two calls have one object");
            account.isInUse = true;
            var hasEnded = new AtomicBoolean();
            Consumer<Ending> end = ending -> {
                if (!hasEnded.getAndSet(true)) ended(call, account, ending);
            };
            call.end = end;
            call.ignoresInterrupts = fault == Fault.IGNORES_INTERRUPTS;
            boolean fails = (isBad && call.request.payee.isEmpty())
                    || fault == Fault.THROWS
                    || (wakes && fault == Fault.CANNOT_WAKE);
            switch (fault) {
                case NONE, THROWS, CANNOT_WAKE ->
                    within(SECOND, () -> end.accept(fails ? Ending.FAILED : Ending.COMPLETED));
                case HANGS -> {}
                case IGNORES_INTERRUPTS -> within(30 * SECOND, () -> end.accept(Ending.COMPLETED));
                case EXITS -> within(SECOND, () -> crash(end));
                case SLOW_WITH_PROGRESS -> {
                    for (int second = 1; second < 12; second++)
                        after(second * SECOND, () -> core.progressed(call, now));
                    after(12 * SECOND, () -> end.accept(Ending.COMPLETED));
                }
            }
        }

        private Account wake(int key) {
            openObjects++;
            var account = new Account();
            account.balance = balance(key);
            return account;
        }

        private void crash(Consumer<Ending> ofCause) {
            if (random.nextBoolean()) ofCause.accept(Ending.LOST_OWN_PROCESS);
            else for (Call each : core.unanswered()) each.end.accept(Ending.LOST_SHARED_PROCESS);
        }

        /** The object is changed whatever the ending, so one that is wrongly kept shows in the balances. */
        private void ended(Call call, Account account, Ending ending) {
            account.isInUse = false;
            boolean hasRun = Receipts.findBinding(store, call.request.id, "").isPresent();
            if (hasRun) reached.add("receipt");
            else account.balance += call.request.payee.isPresent() ? -1 : 1;
            Next next = core.ran(call, ending, now);
            reached.add(next.name());
            if (next != Next.SAVE) openObjects--;
            switch (next) {
                case SAVE -> save(call, account, hasRun ? OptionalInt.empty() : call.request.payee);
                case FAIL -> fail(call);
                case RUN_AGAIN -> start(call);
                case FORGET -> {}
            }
        }

        private void save(Call call, Account account, OptionalInt payee) {
            var changes = new Changes();
            changes.put(KeyEntries.state(call.key()), EntryNames.bytes(account.balance));
            changes.put(
                    KeyEntries.receipt(call.request.id),
                    ReceiptProto.newBuilder().setHasEffects(true).build().toByteArray());
            List<OutboxCall> sends = payee.stream()
                    .mapToObj(key -> new OutboxCall(OutboxCallProto.newBuilder()
                            .setId("send of " + call.request.id)
                            .setFromKey(call.key())
                            .setKey(Integer.toString(key))
                            .build()))
                    .toList();
            Map<Long, OutboxCall> open = outbox.add(sends, 0, changes);
            commit(changes, () -> {
                open.forEach(this::send);
                if (core.answered(call)) answer(call, true);
            });
            core.passed(call, account, now);
        }

        private void fail(Call call) {
            commit(new Changes(), () -> {
                if (core.answered(call)) answer(call, false);
            });
            core.passed(call, null, now);
        }

        private void answer(Call call, boolean isDone) {
            openRequests--;
            within(SECOND, () -> call.request.ended.accept(isDone));
        }

        private void send(long number, OutboxCall send) {
            int level = Levels.below(Levels.TASK);
            OutboxCallProto fields = send.fields();
            core.nestedCallOpened(level);
            submit(new Request(fields.getId(), Integer.parseInt(fields.getKey()), OptionalInt.empty(), isDone -> {
                var changes = new Changes();
                if (isDone) {
                    failures.ended(fields.getId(), changes);
                    OutboxEntries.end(number, send, 0, changes);
                } else {
                    var attempt = Failures.ofSend(number, fields)
                            .setVersions(ownVersion)
                            .setFailedMillis(now / 1_000_000);
                    // Callers reach an earlier version for a while, so the last one must not give up.
                    int maxAttempts = now < HEALED ? MAX_ATTEMPTS : Integer.MAX_VALUE;
                    if (failures.failed(attempt, maxAttempts, changes).getIsKept()) reached.add("kept");
                }
                commit(changes, () -> core.nestedCallEnded(level));
            }));
        }

        /** Commits are saved in their order, and none after the end of the life (KEY-1). */
        private void commit(Changes changes, Runnable whenSaved) {
            store.apply(changes);
            commits.add(() -> {
                saved.add(changes);
                within(SECOND, whenSaved);
            });
            within(SECOND, () -> {
                if (core.life() != ShardTurns.Life.ENDED) commits.remove().run();
            });
        }

        void end() {
            if (!core.end()) return;
            shards[index] = new Shard(index, saved);
            within(SECOND, core::left);
        }

        @Override
        public void interrupt(Call call, Turn.Stop why) {
            reached.add(why.name());
            if (!call.ignoresInterrupts) within(SECOND, () -> call.end.accept(Ending.FAILED));
        }

        @Override
        public void abandon(Call call) {
            reached.add("abandoned");
            within(SECOND, () -> fail(call));
        }

        @Override
        public void answerCancelled(Call call) {
            reached.add("cancelled");
            answer(call, false);
        }

        @Override
        public void giveBack(Call call) {
            openRequests--;
            submit(call.request);
        }

        @Override
        public void close(String key, Account account) {
            assertFalse(account.isInUse, "an object is closed during a call");
            openObjects--;
            within(SECOND, () -> core.closed(key, now));
        }

        @Override
        public void leave() {
            reached.add("left");
            within(SECOND, core::left);
            after(3 * SECOND, this::end);
        }

        @Override
        public void leaveByForce() {
            reached.add("left by force");
            after(0, this::end);
        }
    }
}
