package io.mobula.session;

import static io.mobula.session.ContractBase.until;
import static io.mobula.session.NestedKeysContract.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.FailedWork;
import io.mobula.session.NestedKeysContract.Crash;
import io.mobula.session.NestedKeysContract.Numbers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Saved sends whose receivers fail. */
interface FailedSendsContract extends ContractBase {
    private KeyHandle<Numbers> key(String key) {
        return Numbers.define(mobula(), "numbers").of(key);
    }

    private List<FailedWork> failedSends(String name, KeyHandle<?> sender) {
        return KeyAdmin.of(mobula())
                .activity(new KeyAdmin.Name(KeyAdmin.Name.DEFAULT_NAMESPACE, name), Optional.of(sender.key()))
                .failed();
    }

    private void awaitFailedSends(int count, KeyHandle<?> sender) {
        until(count + " failed sends", () -> failedSends("numbers", sender).size() == count);
    }

    @Test
    default void aFailedSendArrivesOnceAfterARollback() {
        ActorsByKey<Numbers> all = mobula().byKey(Numbers.class, "rolled back");
        all.define(key -> {
            if (key.equals("payee")) throw new IOException("a bad version");
            return new Numbers(all);
        });
        KeyHandle<Numbers> payer = all.of("payer");
        KeyHandle<Numbers> payee = all.of("payee");
        payer.run(_ -> payee.send(n -> n.add(40))).get();

        until("the send fails", () -> !failedSends("rolled back", payer).isEmpty());
        FailedWork failed = failedSends("rolled back", payer).getFirst();
        assertEquals("payee", failed.receiver().orElseThrow().key());
        assertTrue(failed.error().contains("a bad version"), failed.error());

        Numbers.define(mobula(), "rolled back");
        until("the send ends", () -> failedSends("rolled back", payer).isEmpty());
        assertEquals(List.of(40), read(payee));
        all.remove();
    }

    @Test
    default void aFailedSendIsUndoneAndHoldsUpNoLaterCall() {
        KeyHandle<Numbers> sender = key("sends to a thrower");
        KeyHandle<Numbers> receiver = key("thrower");
        KeyHandle<Numbers> third = key("behind the thrower");
        Gate gate = gate();
        sender.run(_ -> receiver.send(n -> {
                    n.add(1);
                    third.call(other -> other.add(10)).get();
                    third.send(other -> other.add(20));
                    gate.tell("attempt");
                    if (!gate.isMarked("fixed")) throw new IOException("a bug");
                }))
                .get();
        until("the send is repeated", () -> gate.told().size() >= 2);

        sender.run(_ -> receiver.send(n -> n.add(2))).get();
        assertEquals(List.of(2), sender.call(_ -> read(receiver)).get());
        assertEquals(List.of(10), read(third));

        gate.mark("fixed");
        awaitFailedSends(0, sender);
        assertEquals(List.of(2, 1), read(receiver));
        assertEquals(List.of(10, 20), receiver.call(_ -> read(third)).get());
    }

    @Test
    default void aFailedSendReadsAgainOnlyAfterItsLastChangeOfAnotherKey() {
        KeyHandle<Numbers> sender = key("sends too early");
        KeyHandle<Numbers> receiver = key("needs two numbers");
        KeyHandle<Numbers> source = key("gets a second number");
        assertEquals(List.of(), read(source));
        sender.run(_ -> receiver.send(n -> {
                    int size = read(source).size();
                    source.call(other -> other.add(size)).get();
                    n.add(read(source).get(1));
                }))
                .get();
        awaitFailedSends(1, sender);

        source.call(n -> n.add(7)).get();
        awaitFailedSends(0, sender);
        assertEquals(List.of(7), read(receiver));
        assertEquals(List.of(0, 7), read(source));
    }

    @Test
    default void aFailedSendIsKeptIfItFailsBeforeItsSenderIsSaved() {
        KeyHandle<Numbers> receiver = key("fails early");
        Gate gate = gate();
        key("sends, calls and exits")
                .run(_ -> {
                    receiver.send(n -> {
                        if (!gate.isMarked("fixed")) throw new IOException("a bug");
                        n.add(1);
                    });
                    read(receiver);
                    ActorContext.current().exit();
                })
                .get();

        gate.mark("fixed");
        until("the send arrives", () -> read(receiver).equals(List.of(1)));
    }

    @Test
    default void aFailedSendIsRepeatedAfterItsTimeout() {
        KeyHandle<Numbers> sender = key("impatient");
        KeyHandle<Numbers> receiver = key("too slow");
        Gate gate = gate();
        sender.run(_ -> receiver.withTimeout(Duration.ofSeconds(1)).send(n -> {
                    n.add(1);
                    gate.pass();
                }))
                .get();
        awaitFailedSends(1, sender);

        gate.open();
        awaitFailedSends(0, sender);
        assertEquals(List.of(1), read(receiver));
    }

    @Test
    default void aFailedSendWhoseOwnSendHasLeftKeepsItsChangesAndStaysListed() {
        ActorsByKey<Numbers> all = Numbers.define(mobula(), "half done");
        KeyHandle<Numbers> sender = all.of("sender");
        KeyHandle<Numbers> payer = all.of("payer");
        KeyHandle<Numbers> shop = all.of("shop");
        sender.run(_ -> payer.send(n -> {
                    n.add(-100);
                    shop.send(other -> other.add(100));
                    read(shop);
                    throw new IOException("no mail");
                }))
                .get();

        until(
                "its repeat is refused",
                () -> failedSends("half done", sender).stream()
                        .anyMatch(send -> send.error().matches("(?s).*does not run again.*no mail.*")));
        assertEquals(List.of(-100), read(payer));
        assertEquals(List.of(100), read(shop));
        all.remove();
    }

    /** Its timer pays an amount that differs in each attempt. The first attempt fails after its calls. */
    final class Payer implements Restorable<Integer>, TimerListener {
        private final KeyHandle<Numbers> payee;
        private int paid;

        Payer(KeyHandle<Numbers> payee) {
            this.payee = payee;
        }

        /** @param name the folder of a gate */
        @Override
        public void onTimer(String name) throws IOException {
            var gate = new Gate(name);
            gate.tell("attempt");
            int amount = gate.told().size();
            payee.send(n -> n.add(amount));
            ObjectRef<Void> refused = payee.run(n -> {
                n.add(0);
                throw new IOException("an expected refusal");
            });
            assertThrows(MobulaException.class, refused::get);
            read(payee);
            paid = amount;
            if (amount == 1) throw new IOException("a bug");
        }

        @Override
        public Integer snapshot() {
            return paid;
        }

        @Override
        public void restore(Integer saved) {
            paid = saved;
        }
    }

    @Test
    default void aRepeatedTimerDoesNotRepeatASendThatHasLeft() {
        KeyHandle<Numbers> payee = key("paid by a timer");
        ActorsByKey<Payer> payers = mobula().byKey(Payer.class, "payers").define(_ -> new Payer(payee));
        KeyHandle<Payer> payer = payers.of("ada");
        Gate gate = gate();

        payer.run(_ -> ActorContext.current().setTimer(gate.folder(), Duration.ZERO))
                .get();

        until("the timer succeeds", () -> payer.call(Payer::snapshot).get() == 2);
        assertEquals(List.of(1), read(payee));
        until(
                "the other amount is listed",
                () -> failedSends("payers", payer).stream()
                        .anyMatch(send -> send.error().contains("with other values or code")));
        payers.remove();
    }

    @Test
    default void aFailedSendStaysListedIfItHasAlreadyRunWithOtherValues() {
        ActorsByKey<Numbers> all = Numbers.define(mobula(), "other values");
        KeyHandle<Numbers> sender = all.of("sends other values");
        KeyHandle<Numbers> receiver = all.of("has the first values");
        Gate gate = gate();
        sender.run(_ -> {
                    int attempt = gate.isMarked("crash") ? 2 : 1;
                    receiver.send(n -> n.add(attempt));
                    read(receiver);
                    Crash.once(gate, "crash");
                    receiver.send(_ -> {
                        gate.tell("attempt");
                        if (gate.told().size() == 1) throw new IOException("a bug");
                    });
                })
                .get();

        until("the failed sends are repeated", () -> gate.told().size() >= 2);
        until("the second send ends", () -> failedSends("other values", sender).size() == 1);
        String error = failedSends("other values", sender).getFirst().error();
        assertTrue(error.contains("with other values or code"), error);
        assertEquals(List.of(1), read(receiver));
        all.remove();
    }
}
