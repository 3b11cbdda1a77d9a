package io.mobula.mixed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorsByKey;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.cluster.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;

/**
 * Actors by key. At each kill, every held key has changed its state, has called a second key, and has sent to a third.
 * The repeat of its call must change none of them twice. Other keys get calls all the time, also while shards move.
 */
final class KeyWorkload implements Workload {
    private static final int KEYS = 8;
    private static final long PAUSE_MILLIS = 250;

    private final Gate gate;
    private final ActorsByKey<Ledger> ledgers;
    private final List<ObjectRef<List<Integer>>> answers = new ArrayList<>();
    private final FutureTask<Integer> steadyCalls = new FutureTask<>(this::callSteadily);
    private volatile boolean isOver;

    KeyWorkload(Mobula mobula, Path folder) throws IOException {
        gate = Gate.in(folder.resolve("keys"), KEYS);
        ledgers = mobula.byKey(Ledger.class, "ledgers").define(_ -> new Ledger());
        Thread.startVirtualThread(steadyCalls);
    }

    /** Returns the number of calls of each key. */
    private int callSteadily() throws InterruptedException {
        int calls = 0;
        while (!isOver) {
            int entry = calls++;
            for (int key = 0; key < KEYS; key++) {
                assertEquals(
                        entry,
                        ledgers.of("steady-" + key)
                                .call(ledger -> ledger.append(entry))
                                .get(LIMIT));
                Thread.sleep(PAUSE_MILLIS);
            }
        }
        return calls;
    }

    @Override
    public List<Gate> gates() {
        return List.of(gate);
    }

    @Override
    public void begin(Round round) {
        answers.clear();
        for (int key = 0; key < KEYS; key++) answers.add(call(ledgers, gate, round, key));
    }

    private static ObjectRef<List<Integer>> call(ActorsByKey<Ledger> ledgers, Gate gate, Round round, int key) {
        int entry = round.number();
        return ledgers.of("held-" + key).call(ledger -> {
            int own = ledger.append(entry);
            int called = ledgers.of("called-" + key)
                    .call(other -> other.append(entry))
                    .get();
            ledgers.of("sent-" + key).send(other -> other.append(entry));
            gate.pass(round, key);
            return List.of(own, called);
        });
    }

    @Override
    public void finish(Round round, Set<Long> killed) {
        for (var answer : answers) assertEquals(List.of(round.number(), round.number()), answer.get(LIMIT));
    }

    @Override
    public void check() throws Exception {
        isOver = true;
        int calls = steadyCalls.get();
        List<Integer> expected = Ledger.after(Round.ALL.size());
        for (int key = 0; key < KEYS; key++) {
            assertEquals(Ledger.after(calls), entries("steady-" + key));
            assertEquals(expected, entries("held-" + key));
            assertEquals(expected, entries("called-" + key));
            String receiver = "sent-" + key;
            Until.value(receiver + " has each send once", LIMIT, () -> entries(receiver), expected::equals);
        }
        gate.assertNoFinishedRoundWasRepeated();
    }

    private List<Integer> entries(String key) {
        return ledgers.of(key).call(Ledger::snapshot).get(LIMIT);
    }

    @Override
    public void throwIfFailed() throws Exception {
        if (steadyCalls.isDone()) steadyCalls.get();
    }
}
