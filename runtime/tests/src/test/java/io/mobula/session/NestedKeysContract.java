package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.TaskContext;
import io.mobula.api.TimerListener;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.Providers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Keys that call keys while their shards lose their lives. */
interface NestedKeysContract extends ContractBase {
    final class Crash {
        private Crash() {}

        /** Ends the life of this shard, as the death of its node would. Only at the first call with this name. */
        static void once(Gate gate, String name) {
            if (gate.isMarked(name)) return;
            gate.mark(name);
            Providers.get().actorLoss().accept("a test has ended it");
            ContractBase.until("the call is interrupted", TaskContext.current()::isCancelled);
            throw new IllegalStateException("its life has ended");
        }
    }

    final class Numbers implements Restorable<List<Integer>>, TimerListener {
        private final ActorsByKey<Numbers> all;
        private final List<Integer> numbers = new ArrayList<>();

        Numbers(ActorsByKey<Numbers> all) {
            this.all = all;
        }

        static ActorsByKey<Numbers> define(Mobula mobula, String name) {
            ActorsByKey<Numbers> all = mobula.byKey(Numbers.class, name);
            return all.define(_ -> new Numbers(all));
        }

        int add(int number) {
            numbers.add(number);
            return numbers.size();
        }

        /** @param name the folder of a gate */
        @Override
        public void onTimer(String name) {
            add(all.of("called by a timer").call(other -> other.add(1)).get());
            var gate = new Gate(name);
            Crash.once(gate, "crash");
            all.of("fails once")
                    .run(_ -> {
                        gate.tell("attempt");
                        if (gate.told().size() == 1) throw new IOException("a passing failure");
                    })
                    .get();
        }

        @Override
        public List<Integer> snapshot() {
            return numbers;
        }

        @Override
        public void restore(List<Integer> saved) {
            numbers.addAll(saved);
        }
    }

    private ActorsByKey<Numbers> numbers() {
        return Numbers.define(mobula(), "numbers");
    }

    static List<Integer> read(KeyHandle<Numbers> key) {
        return key.call(Numbers::snapshot).get();
    }

    @Test
    default void aRepeatedCallGetsTheEarlierResultsOfItsCallsToOtherKeys() {
        KeyHandle<Numbers> other = numbers().of("called again");
        Gate gate = gate();

        ObjectRef<List<Object>> seen = numbers().of("repeated").call(_ -> {
            var results = new ArrayList<Object>();
            results.add(read(other));
            for (int i = 0; i < 2; i++) results.add(other.call(n -> n.add(7)).get());
            try {
                other.run(n -> {
                            gate.tell("thrown");
                            throw new IOException("size " + n.add(8));
                        })
                        .get();
            } catch (TaskFailedException failed) {
                results.add(failed.getCause().getMessage());
            }
            Crash.once(gate, "crash");
            return results;
        });

        assertEquals(List.of(List.of(), 1, 2, "size 3"), seen.get());
        assertEquals(1, gate.told().size());
        assertEquals(List.of(7, 7), read(other));
    }

    @Test
    default void aRepeatWithOtherValuesFailsIfTheFirstCallHasChangedItsKey() {
        KeyHandle<Numbers> other = numbers().of("called otherwise");
        assertEquals(List.of(), read(other));
        Gate gate = gate();

        ObjectRef<Void> call = numbers().of("undecided").run(own -> {
            int attempt = gate.isMarked("crash") ? 2 : 1;
            own.add(other.call(_ -> attempt).get());
            other.call(n -> n.add(attempt)).get();
            Crash.once(gate, "crash");
        });

        String message = assertThrows(MobulaException.class, call::get).getMessage();
        assertTrue(message.contains("but with other values"), message);
        assertEquals(List.of(1), read(other));
        assertEquals(List.of(), read(numbers().of("undecided")));
    }

    @Test
    default void aFurtherCallOfARepeatDoesNotTakeTheReceiptOfAnotherLambda() {
        KeyHandle<Numbers> other = numbers().of("called once more");
        Gate gate = gate();

        ObjectRef<Void> call = numbers().of("filling a cache").run(own -> {
            if (gate.isMarked("crash"))
                own.add(other.call(n -> n.snapshot().getFirst()).get());
            own.add(other.call(n -> n.add(7)).get());
            Crash.once(gate, "crash");
        });

        call.get();
        assertEquals(List.of(7), read(other));
        assertEquals(List.of(7, 1), read(numbers().of("filling a cache")));
    }

    @Test
    default void aCallThatIsUndoneSendsNothing() throws InterruptedException {
        KeyHandle<Numbers> other = numbers().of("not called");
        KeyHandle<Numbers> key = numbers().of("cancelled");
        Gate gate = gate();
        ObjectRef<Void> call = key.run(_ -> {
            other.send(n -> n.add(1));
            gate.pass("sent");
        });
        gate.until("sent");

        call.cancel();
        assertEquals(List.of(), key.call(_ -> read(other)).get());
    }

    @Test
    default void onlyTheSavedAttemptSendsAndNoLaterCallOvertakesIt() {
        KeyHandle<Numbers> other = numbers().of("sent to");
        KeyHandle<Numbers> key = numbers().of("sending");
        Gate gate = gate();

        key.send(_ -> {
            int attempt = gate.isMarked("crash") ? 2 : 1;
            other.send(n -> n.add(attempt));
            Crash.once(gate, "crash");
        });
        ObjectRef<List<Integer>> seen = key.call(_ -> {
            other.send(n -> n.add(3));
            return read(other);
        });

        assertEquals(List.of(2, 3), seen.get());
    }

    @Test
    default void aTimerThatFiresAgainInTheNextLifeOrAfterAFailureCallsOtherKeysOnce() {
        KeyHandle<Numbers> key = numbers().of("with a timer");
        Gate gate = gate();

        key.run(_ -> ActorContext.current().setTimer(gate.folder(), Duration.ZERO))
                .get();

        ContractBase.until("the timer fires", () -> !read(key).isEmpty());
        assertEquals(List.of(1), read(numbers().of("called by a timer")));
    }

    @Test
    default void chainsOfCallsTakeEffectOnceWhereverALifeEnds() {
        ActorsByKey<Numbers> all = numbers();
        Gate gate = gate();
        int chains = 4;
        int calls = 25;
        var random = new Random(1);
        for (int i = 0; i < chains * calls; i++) {
            int number = i / chains;
            String chain = " of chain " + i % chains;
            int crashAt = random.nextInt(30);
            all.of("first" + chain).run(first -> {
                first.add(number);
                all.of("second" + chain)
                        .run(second -> {
                            second.add(number);
                            all.of("third" + chain).send(third -> {
                                third.add(number);
                                if (crashAt == 0) Crash.once(gate, number + chain);
                            });
                            if (crashAt == 1) Crash.once(gate, number + chain);
                        })
                        .get();
                if (crashAt == 2) Crash.once(gate, number + chain);
            });
        }

        for (int chain = 0; chain < chains; chain++) {
            for (String place : List.of("first", "second", "third")) {
                KeyHandle<Numbers> key = all.of(place + " of chain " + chain);
                ContractBase.until(key + " has all calls", () -> read(key).size() >= calls);
                assertEquals(IntStream.range(0, calls).boxed().toList(), read(key), key.key());
            }
        }
    }
}
