package io.mobula.session;

import static io.mobula.session.ContractBase.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.Activity;
import io.mobula.api.spi.KeyAdmin.FailedState;
import io.mobula.api.spi.KeyAdmin.Load;
import io.mobula.api.spi.KeyAdmin.Selection;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Keys whose code hangs, fails for good or changes its state's classes, and what an operator can do about it. */
interface KeyFaultsContract extends ContractBase {
    record Card(int points, DayOfWeek day) {}

    final class Member implements Restorable<Card>, TimerListener {
        int points;

        /** @param name the folder of a gate */
        @Override
        public void onTimer(String name) throws IOException {
            addIfFixed(new Gate(name), 100);
        }

        void addIfFixed(Gate gate, int more) throws IOException {
            points += more;
            if (!gate.isMarked("fixed")) throw new IOException("a bug");
        }

        @Override
        public Card snapshot() {
            return new Card(points, DayOfWeek.MONDAY);
        }

        @Override
        public void restore(Card saved) {
            points = saved.points;
        }
    }

    final class NewMember implements Restorable<String> {
        String text = "";

        @Override
        public String snapshot() {
            return text;
        }

        @Override
        public void restore(String saved) {
            text = saved;
        }
    }

    private ActorsByKey<Member> members(String name, KeyOptions options) {
        return mobula().byKey(Member.class, name).define(options, _ -> new Member());
    }

    private static KeyAdmin.Name nameOf(ActorsByKey<?> keys) {
        return new KeyAdmin.Name(KeyAdmin.Name.DEFAULT_NAMESPACE, keys.name());
    }

    private Activity activity(ActorsByKey<?> keys, String key) {
        return KeyAdmin.of(mobula()).activity(nameOf(keys), Optional.of(key));
    }

    private static int points(KeyHandle<Member> key) {
        return key.call(member -> member.points).get();
    }

    private static void assertFails(String words, ObjectRef<?> call) {
        String message = assertThrows(MobulaException.class, call::get).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    default void aKeyThatOutlivesItsTimeoutIsUndoneButAStreamWithProgressGoesOn() {
        ActorsByKey<Member> members = members("timed", KeyOptions.DEFAULT.callTimeout(Duration.ofSeconds(3)));
        Gate gate = gate();
        ObjectStream<Integer> busy = members.of("busy").stream((_, out) -> {
            for (int i = 0; i < 20; i++) {
                Thread.sleep(250);
                out.emit(i);
            }
        });
        ObjectRef<Void> hung = members.of("hung").run(member -> {
            member.points++;
            gate.pass();
        });
        assertEquals(0, points(members.of("hung")));
        assertFails("its timeout of 3 s", hung);
        var elements = new ArrayList<Integer>();
        busy.forEach(elements::add);
        assertEquals(20, elements.size());
        members.remove();
    }

    @Test
    default void anOperatorSeesInterruptsAndDeletesAStuckKey() throws InterruptedException {
        ActorsByKey<Member> members = members("stuck", KeyOptions.DEFAULT);
        KeyHandle<Member> key = members.of("ada");
        KeyAdmin admin = KeyAdmin.of(mobula());
        Gate gate = gate();
        key.run(member -> member.points = 7).get();
        assertFalse(admin.interrupt(nameOf(members), "ada"));
        ObjectRef<Void> first = key.run(_ -> gate.pass("first"));
        ObjectRef<Void> second = key.run(_ -> gate.pass("second"));
        ObjectRef<Integer> third = key.call(member -> member.points);
        gate.until("first");
        until("two calls wait", () -> activity(members, "ada").totals().waitingCalls() == 2);
        assertTrue(admin.interrupt(nameOf(members), "ada"));
        assertFails("an operator has interrupted it", first);
        gate.until("second");
        Load load = activity(members, "ada").busiest().getFirst();
        assertTrue(load.runningCall().isPresent() && load.lastError().isPresent(), load.toString());
        assertTrue(admin.deleteNow(nameOf(members), "ada"));
        assertFails("an operator has interrupted it", second);
        assertEquals(0, third.get());
        members.remove();
    }

    @Test
    default void aKeyWhoseCallsAreUndoneSleepsButKeepsItsRate() {
        ActorsByKey<Member> broken = mobula().byKey(Member.class, "broken").define(_ -> {
            throw new IllegalStateException("a bug");
        });
        for (int i = 0; i < 6; i++) assertFails("a bug", broken.of("ada").call(member -> member.points));
        until("its slot is free", () -> activity(broken, "ada").totals().awakeKeys() == 0);
        assertTrue(activity(broken, "ada").busiest().getFirst().callsPerSecond() > 2 / 60.0);
        broken.remove();
    }

    @Test
    default void failedWorkOfAKeyIsKeptUntilAnOperatorRepeatsOrDiscardsIt() {
        ActorsByKey<Member> members = members("kept", KeyOptions.DEFAULT.maxAttempts(2));
        Gate gate = gate();
        for (String name : List.of("repeated", "discarded")) {
            KeyHandle<Member> key = members.of(name);
            key.send(member -> member.addIfFixed(gate, 1));
            key.run(_ -> {
                key.send(member -> member.addIfFixed(gate, 10));
                ActorContext.current().setTimer(gate.folder(), Duration.ZERO);
            });
        }
        for (String name : List.of("repeated", "discarded"))
            until(
                    "all three are kept",
                    () -> activity(members, name).failed().stream()
                                    .filter(work -> work.state() == FailedState.KEPT
                                            && work.attempts() == 2
                                            && work.error().contains("a bug"))
                                    .count()
                            == 3);
        gate.mark("fixed");
        KeyAdmin admin = KeyAdmin.of(mobula());
        assertEquals(
                3, admin.discardFailed(nameOf(members), new Selection(Optional.of("discarded"), Optional.empty())));
        assertEquals(3, admin.repeatFailed(nameOf(members), new Selection(Optional.empty(), Optional.empty())));
        until("all three have run", () -> activity(members, "repeated").failed().isEmpty());
        assertEquals(List.of(111, 0), List.of(points(members.of("repeated")), points(members.of("discarded"))));
        assertEquals(
                0, admin.inspect(nameOf(members), "discarded").orElseThrow().timerCount());
        members.remove();
    }

    @Test
    default void aKeyIsSlowedByTheFullQueueOfItsReceiver() {
        ActorsByKey<Member> members = members("flooded", KeyOptions.DEFAULT);
        KeyHandle<Member> slow = members.of("slow");
        Gate gate = gate();
        members.of("fast").run(_ -> {
            for (int i = 0; i < 1_100; i++)
                slow.send(member -> {
                    if (member.points++ == 0) gate.pass();
                });
        });
        until("the queue is full", () -> activity(members, "slow").totals().waitingCalls() >= 1_023);
        long beginNanos = System.nanoTime();
        members.of("fast").run(_ -> slow.send(member -> member.points++)).get();
        assertTrue(System.nanoTime() - beginNanos >= TimeUnit.SECONDS.toNanos(1));
        gate.open();
        until("all sends arrive", () -> points(slow) == 1_101);
        members.remove();
    }

    @Test
    default void aProgramDeliversItsSendsToKeysAndItsSuccessorMigratesTheirState() {
        try (Mobula first = another()) {
            KeyHandle<Member> key = first.byKey(Member.class, "migrated")
                    .define(_ -> new Member())
                    .of("ada");
            for (int i = 0; i < 70; i++)
                key.send(member -> {
                    Thread.sleep(5);
                    member.points++;
                });
        }
        try (Mobula second = another()) {
            ActorsByKey<NewMember> members = second.byKey(NewMember.class, "migrated");
            for (KeyOptions unfit : List.of(KeyOptions.DEFAULT, KeyOptions.DEFAULT.migrateState(stored -> stored))) {
                var refusal = assertThrows(CodeException.class, () -> members.define(unfit, _ -> new NewMember()));
                assertTrue(refusal.getMessage().contains("key 'ada'"), refusal.getMessage());
            }
            members.define(
                    KeyOptions.DEFAULT.migrateState(stored -> new TreeMap<>((Map<?, ?>) stored).toString()),
                    _ -> new NewMember());
            assertEquals(
                    "{day=MONDAY, points=70}",
                    members.of("ada").call(NewMember::snapshot).get());
            members.remove();
        }
    }
}
