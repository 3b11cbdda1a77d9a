package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.serve.core.Dispatcher.Limits;
import io.mobula.serve.core.Dispatcher.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests how a dispatcher treats replicas whose node has died before the cluster has noticed. */
class SilentReplicasTest implements DispatchEffects<String> {
    private static final long MILLI = 1_000_000;
    private static final BatchGroup LANE = BatchGroup.single("group");

    private final Dispatcher<String> dispatcher = new Dispatcher<>(new Limits(16, 16, 3), new Random(1), this);
    private final List<ReplicaCall<String>> sent = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final List<String> silent = new ArrayList<>();
    private long now = 5_000 * MILLI;

    @Override
    public void send(ReplicaCall<String> call) {
        sent.add(call);
    }

    @Override
    public void refuse(Ticket<String> ticket, Refusal reason) {
        throw new AssertionError(ticket.request() + " was refused: " + reason);
    }

    @Override
    public void abandon(ReplicaCall<String> call) {}

    @Override
    public void claim(String replica) {}

    @Override
    public void ask(String replica) {
        asked.add(replica);
    }

    @Override
    public void silent(String replica) {
        silent.add(replica);
    }

    @Override
    public void wakeAt(long nanos) {}

    private void pass(long millis) {
        for (long end = now + millis * MILLI; now < end; ) {
            now += 250 * MILLI;
            dispatcher.checkForSilence(now);
        }
    }

    private ReplicaCall<String> request(String name) {
        dispatcher.arrived(new Ticket<>(name, LANE), now);
        return sent.getLast();
    }

    @Test
    void aReplicaThatAnswersNothingWhileAnotherDoesIsLeftWithinASecond() {
        dispatcher.replicas(List.of("a", "b"), Dispatcher.Canary.NONE, new Limits(16, 16, 3), now);
        ReplicaCall<String> lost = request("1");
        ReplicaCall<String> other = request("2");
        pass(250);
        assertEquals(2, asked.size(), "both owe an answer");
        dispatcher.answered(other, now + MILLI);
        pass(500);
        assertEquals(List.of(lost.replica()), silent);
        dispatcher.lost(lost, Loss.MAY_HAVE_RUN, now);
        assertEquals(other.replica(), sent.getLast().replica());
        for (int i = 0; i < 10; i++)
            assertEquals(other.replica(), request("next " + i).replica());
    }

    @Test
    void anIdleReplicaIsAskedToTellSilenceFromSlowness() {
        dispatcher.replicas(List.of("a", "b"), Dispatcher.Canary.NONE, new Limits(16, 16, 3), now);
        String busy = request("1").replica();
        String idle = busy.equals("a") ? "b" : "a";
        pass(750);
        assertEquals(List.of(busy, idle), asked);
        assertEquals(List.of(), silent);
        dispatcher.heard(idle, now + MILLI);
        pass(250);
        assertEquals(List.of(busy), silent);
    }

    @Test
    void aSlowReplicaThatShowsSignsOfLifeKeepsItsRequests() {
        dispatcher.replicas(List.of("a", "b"), Dispatcher.Canary.NONE, new Limits(16, 16, 3), now);
        request("1");
        request("2");
        for (int i = 0; i < 20; i++) {
            pass(250);
            dispatcher.heard("a", now);
            dispatcher.heard("b", now);
        }
        assertEquals(List.of(), silent);
    }

    @Test
    void aPauseOfTheDispatchersProcessIsNotBlamedOnAReplica() {
        dispatcher.replicas(List.of("a", "b"), Dispatcher.Canary.NONE, new Limits(16, 16, 3), now);
        request("1");
        request("2");
        pass(250);
        now += 2_000 * MILLI;
        dispatcher.heard("a", now);
        pass(500);
        assertEquals(List.of(), silent);
        dispatcher.heard("a", now);
        pass(250);
        assertEquals(List.of("b"), silent, "it has had its time after the pause");
    }

    @Test
    void whenAllAreSlowNobodyIsGivenUp() {
        dispatcher.replicas(List.of("a", "b"), Dispatcher.Canary.NONE, new Limits(16, 16, 3), now);
        request("1");
        request("2");
        pass(10_000);
        assertEquals(List.of(), silent);
    }
}
