package io.mobula.session;

import static io.mobula.session.ContractBase.failure;
import static io.mobula.session.TestActors.uniqueName;
import static io.mobula.session.TestActors.untilGone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.TaskContext;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.GetTimeoutException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.session.TestActors.Account;
import io.mobula.session.TestActors.CallLog;
import io.mobula.session.TestActors.Closeable;
import io.mobula.session.TestActors.Counter;
import io.mobula.session.TestActors.Growing;
import io.mobula.session.TestActors.Relay;
import io.mobula.session.TestActors.Saved;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The start, the snapshots and the end of actors. */
interface ActorLivesContract extends ContractBase {
    Duration LIMIT = Duration.ofSeconds(20);

    @Test
    default void aFactoryThatThrowsEndsTheActorWithItsExceptionAsTheCause() {
        ActorHandle<Counter> counter = mobula().start(() -> {
            throw new IOException("no such model");
        });
        ObjectRef<Long> call = counter.call(Counter::value);
        var failure = failure(ActorDiedException.class, ErrorCode.ACTOR_CREATION_FAILED, call);
        assertInstanceOf(IOException.class, failure.getCause());
        assertEquals("no such model", failure.getCause().getMessage());
        failure(ActorDiedException.class, ErrorCode.ACTOR_CREATION_FAILED, counter.call(Counter::value));
    }

    @Test
    default void aFactoryThatRunsOutOfMemoryNamesTheLimit() {
        ActorHandle<Counter> counter = mobula().start(() -> {
            throw new OutOfMemoryError("Java heap space");
        });
        var failure = failure(ActorDiedException.class, ErrorCode.ACTOR_CREATION_FAILED, counter.call(Counter::value));
        assertTrue(failure.getMessage().contains("the heap's limit is"), failure.getMessage());
        assertTrue(failure.getCause().getMessage().contains("raises it"), failure.getMessage());
    }

    @Test
    default void aTaskThatIsTriedAgainStartsOtherActors() {
        var once = mobula().task()
                .retry(Retry.times(2).backoff(Duration.ofMillis(1), 1).jitter(0));
        String outcome = once.submit(() -> {
                    ActorHandle<Counter> counter = Mobula.current().start(Counter::new);
                    counter.call(Counter::value).get();
                    counter.stop().get();
                    if (TaskContext.current().attempt() < 3) throw new IOException("not yet");
                    return "attempt " + TaskContext.current().attempt();
                })
                .get();
        assertEquals("attempt 3", outcome);
    }

    @Test
    default void aFactoryThatMakesNullFailsToo() {
        ActorHandle<Counter> counter = mobula().start(() -> (Counter) null);
        failure(ActorDiedException.class, ErrorCode.ACTOR_CREATION_FAILED, counter.call(Counter::value));
    }

    @Test
    default void aFactoryMayUseRefsAndItsSession() {
        ObjectRef<Long> start = mobula().submit(() -> 11L);
        ActorHandle<Counter> counter = mobula().start(() ->
                new Counter(start.get() + Mobula.current().submit(() -> 1L).get()));
        assertEquals(12L, counter.call(Counter::value).get());
    }

    @Test
    default void stopEndsItAfterTheCallsMadeSoFar() {
        ActorHandle<Counter> counter = mobula().start(Counter::new);
        var calls = new ArrayList<ObjectRef<Long>>();
        for (int i = 0; i < 20; i++) calls.add(counter.call(c -> c.increment(1)));
        ObjectRef<Void> stopped = counter.stop();
        ObjectRef<Long> after = counter.call(Counter::value);
        assertNull(stopped.get());
        assertEquals(20L, mobula().getAll(calls).getLast());
        failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, after);
        failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, counter.call(Counter::value));
        assertTrue(
                counter.explain().summary().contains("is gone"),
                counter.explain().summary());
    }

    @Test
    default void stopWaitsForCallsInOtherGroups() throws Exception {
        Gate gate = gate();
        ActorHandle<CallLog> diary =
                mobula().actor().concurrencyGroup("slow", 1).start(CallLog::new);
        ObjectRef<String> running = diary.withGroup("slow").call(d -> d.hold(gate, "running"));
        ObjectRef<String> waiting = diary.withGroup("slow").call(d -> d.note("waiting"));
        ObjectRef<Void> stopped = diary.stop();
        gate.until("running");
        gate.open();
        assertEquals("running", running.get());
        assertEquals("waiting", waiting.get());
        assertNull(stopped.get());
    }

    @Test
    default void stoppingADeadActorSucceeds() {
        ActorHandle<Counter> counter = mobula().start(Counter::new);
        counter.stop().get();
        assertNull(counter.stop().get());
    }

    @Test
    default void killInterruptsWhatRunsAndFailsWhatWaits() throws Exception {
        Gate gate = gate();
        ActorHandle<CallLog> diary = mobula().start(CallLog::new);
        ObjectRef<Void> running = diary.run(d -> {
            gate.mark("begun");
            try {
                Thread.sleep(60_000);
            } catch (InterruptedException interrupted) {
                gate.mark("interrupted");
                throw interrupted;
            }
        });
        ObjectRef<String> waiting = diary.call(d -> d.note("never"));
        gate.until("begun");
        diary.kill();
        failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, waiting);
        assertTrue(failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, running)
                .getMessage()
                .contains("killed"));
        gate.until("interrupted");
    }

    @Test
    default void killInterruptsAFactory() throws Exception {
        Gate gate = gate();
        ActorHandle<Counter> counter = mobula().start(() -> {
            gate.mark("begun");
            try {
                Thread.sleep(60_000);
            } finally {
                gate.mark("over");
            }
            return new Counter();
        });
        gate.until("begun");
        counter.kill();
        gate.until("over");
        failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, counter.call(Counter::value));
    }

    @Test
    default void anActorMayExitByItself() {
        ActorHandle<Counter> counter = mobula().start(Counter::new);
        ObjectRef<Long> last = counter.call(c -> {
            ActorContext.current().exit();
            return c.increment(9);
        });
        assertEquals(9L, last.get(), "the call that exits is answered");
        untilGone(counter);
        failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, counter.call(Counter::value));
    }

    @Test
    default void anEndedActorIsClosedIfItCanBe() throws Exception {
        Gate gate = gate();
        ActorHandle<Closeable> closeable = mobula().start(() -> new Closeable(gate));
        closeable.run(_ -> {}).get();
        closeable.stop().get();
        gate.until("closed");
    }

    @Test
    default void theContextKnowsItsActorAndGivesItsHandle() {
        ActorHandle<Counter> counter = mobula().start(Counter::new);
        assertEquals(
                counter.id() + " 0",
                counter.call(_ -> ActorContext.current().id() + " "
                                + ActorContext.current().restarts())
                        .get());
        ActorHandle<Counter> self =
                counter.call(_ -> ActorContext.current().self(Counter.class)).get();
        assertEquals(counter, self);
        assertEquals(1L, self.call(c -> c.increment(1)).get());
        failure(
                TaskFailedException.class,
                ErrorCode.TASK_FAILED,
                counter.call(_ -> ActorContext.current().self(CallLog.class)));
    }

    @Test
    default void outsideAnActorThereIsNoContext() {
        assertThrows(IllegalStateException.class, ActorContext::current);
        ObjectRef<String> task = mobula().submit(() -> ActorContext.current().id());
        assertInstanceOf(
                IllegalStateException.class,
                failure(TaskFailedException.class, ErrorCode.TASK_FAILED, task).getCause());
    }

    @Test
    default void aRestorableActorIsSavedAfterEachCall() {
        ActorHandle<Saved> saved = mobula().start(Saved::new);
        for (long i = 1; i <= 5; i++)
            assertEquals(i, saved.call(Saved::increment).get());
        assertEquals(5, saved.call(Saved::snapshots).get());
        ActorHandle<Saved> seldom =
                mobula().actor().snapshotEvery(Duration.ofHours(1)).start(Saved::new);
        seldom.call(Saved::increment).get();
        assertEquals(0, seldom.call(Saved::snapshots).get());
    }

    @Test
    default void theStateOfARestorableActorMayOutgrowAMessage() {
        ActorHandle<Growing> growing = mobula().start(Growing::new);
        for (int mebibytes = 1; mebibytes <= 3; mebibytes++)
            assertEquals(mebibytes << 20, growing.call(Growing::addMebibyte).get());
    }

    @Test
    default void aCallOfARestorableActorMayWaitForAnotherOfItsOwn() {
        ActorHandle<Account> account = mobula().actor().maxConcurrency(2).start(Account::new);
        assertEquals(3L, account.call(a -> a.addToItself(3)).get(LIMIT));
        ActorHandle<Relay> relay = mobula().start(Relay::new);
        assertEquals(7L, account.call(a -> a.addBy(relay, 4)).get(LIMIT));
        List<ObjectRef<Long>> many = new ArrayList<>();
        for (int i = 0; i < 40; i++) many.add(account.call(a -> a.add(1)));
        for (ObjectRef<Long> each : many) each.get(LIMIT);
        assertEquals(48L, account.call(a -> a.addToItself(1)).get(LIMIT));
    }

    @Test
    default void aCallOfARestorableActorMayEndTheStageOfAnother() {
        ActorHandle<Account> account = mobula().start(Account::new);
        ObjectRef<Long> promised = account.callAsync(a -> a.promised("gift"));
        assertTrue(account.call(a -> a.keep("gift")).get(LIMIT));
        assertEquals(1L, promised.get(LIMIT));
    }

    @Test
    default void anActorTakesItsResourcesForAsLongAsItLives() throws Exception {
        ActorHandle<Counter> first = mobula().actor().cpus(cpusOfNode()).start(Counter::new);
        first.call(Counter::value).get();
        int nodes = mobula().cluster().nodes().size();
        var others = new ArrayList<ActorHandle<Counter>>();
        for (int i = 1; i < nodes; i++)
            others.add(mobula().actor().cpus(cpusOfNode()).start(Counter::new));
        for (ActorHandle<Counter> other : others) other.call(Counter::value).get();
        ObjectRef<Integer> task = mobula().submit(() -> 1);
        assertThrows(GetTimeoutException.class, () -> task.get(Duration.ofMillis(100)));
        first.stop().get();
        assertEquals(1, task.get());
        others.forEach(ActorHandle::kill);
    }

    @Test
    default void callsFailIfTheActorFitsNoNode() {
        ActorHandle<Counter> giant = mobula().actor().cpus(1_000_000).start(Counter::new);
        var failure = failure(ActorDiedException.class, ErrorCode.PLACEMENT_INFEASIBLE, giant.call(Counter::value));
        assertTrue(failure.getMessage().contains("cpu"), failure.getMessage());
        ActorHandle<Counter> labelled = mobula().actor().label("zone", "moon").start(Counter::new);
        failure(ActorDiedException.class, ErrorCode.PLACEMENT_INFEASIBLE, labelled.call(Counter::value));
    }

    @Test
    default void explainSaysWhereItIs() {
        ActorHandle<Counter> counter =
                mobula().actor().name(uniqueName("explained")).start(Counter::new);
        counter.call(Counter::value).get();
        ContractBase.until("it is alive", () -> counter.explain().summary().contains(" is on "));
        assertTrue(counter.toString().contains("explained"), counter.toString());
        counter.kill();
    }

    @Test
    default void theEndOfTheSessionEndsItsActors() throws Exception {
        Mobula session = another();
        ActorHandle<Counter> counter = session.start(Counter::new);
        counter.call(Counter::value).get();
        Gate gate = gate();
        ObjectRef<Void> running = counter.run(_ -> gate.pass("begun"));
        gate.until("begun");
        session.close();
        assertThrows(MobulaException.class, running::get);
        gate.open();
    }

    @Test
    default void aCallFailsAsSoonAsTheDeathOfItsActorIsVisible() throws Exception {
        ActorHandle<Counter> actor = mobula().start(Counter::new);
        assertEquals(0L, actor.call(Counter::value).get());
        var ref = (ActorRef<Counter>) actor;
        var late = new CompletableFuture<ObjectRef<Long>>();
        ref.runtime()
                .process()
                .actors()
                .callsTo(ref.spec().id())
                .whenDead(() -> late.complete(actor.call(Counter::value)));
        actor.kill();
        assertTrue(failure(ActorDiedException.class, ErrorCode.ACTOR_DIED, late.get())
                .getMessage()
                .contains("has not run"));
    }
}
