package io.mobula.notification.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.notification.Delivery;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.Receiver;
import io.mobula.notification.core.Outbox;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.notification.log.RuleState;
import io.mobula.notification.log.StoredRule;
import io.mobula.notification.log.Target;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.FaultyStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Drives workers by hand, with a clock of its own and with runs that it writes to the journal itself. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NotificationWorkerTest {
    private static final long MINUTE = 60_000;

    private volatile long now = 1_700_000_000_000L;
    private Mobula mobula;
    private RunClient client;
    private RecordJournal journal;
    private NotificationStore store;
    private Receiver receiver;
    private NotificationWorker worker;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        receiver = new Receiver();
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        client = client(RunStorage.of(mobula));
        journal = client.journal();
        store = new NotificationStore(journal);
        replaceWorker();
    }

    @AfterEach
    void close() {
        receiver.close();
        mobula.close();
    }

    private RunClient client(RunStorage storage) {
        return new RunClient(mobula, storage, () -> Instant.ofEpochMilli(now), (_, _) -> {
            throw new AssertionError("No run is executed");
        });
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the test's thread writes
    private void pass(long millis) {
        now += millis;
    }

    private void replaceWorker() {
        worker = new NotificationWorker(client, "team");
    }

    private void setRule(Optional<String> workflow, Optional<Duration> slowAfter, Event... events) {
        var hook = new Target.Webhook(new Target.Url(receiver.url("/").toString()), Optional.empty());
        var target = new Target(hook, Duration.ofSeconds(30), Optional.empty());
        store.set(new Rule("team", workflow, List.of(events), slowAfter, target), now);
    }

    private void setRule(Event... events) {
        setRule(Optional.empty(), Optional.empty(), events);
    }

    private RunSummary run(String workflow, int number, State state, long agoMillis) {
        var identity = new RunSummary.Identity(workflow, number, "", now - agoMillis);
        long changed = state == State.RUNNING ? identity.startedMillis() : now;
        return new RunSummary(identity, client.storage().program(), state, changed, "");
    }

    private void write(RunSummary... runs) {
        var change = new Transaction();
        for (RunSummary run : runs) {
            RunStore.setSummary(change, run);
            change.append(Streams.COMMANDS.of(run.id()), RecordCodec.bytes(RunCommand.Control.RESUME));
        }
        client.journal().commit(change);
    }

    private void fail(int from, int to) {
        var writes = new ArrayList<CompletableFuture<?>>();
        for (int number = from; number <= to; number++) {
            var change = new Transaction();
            RunStore.setSummary(change, run("job", number, State.FAILED, 0));
            writes.add(journal.write(change));
        }
        writes.forEach(CompletableFuture::join);
    }

    private void log(Transaction change, String run, RunEvent... events) {
        byte[] record = RecordCodec.bytes(EventBatch.of(events));
        client.journal().commit(change.append(Streams.EVENTS.of(run), record));
    }

    private RunEvent.Began waits(String path, int generation) {
        return new RunEvent.Began(path, RunEvent.Step.local(StepKind.SIGNAL, "approve"), generation, 1, now);
    }

    private RuleState state() {
        return store.require("team").state();
    }

    /** Works until nothing is due, and no attempt is under way. */
    private void settle() {
        while (true) {
            long version = store.require("team").version();
            if (worker.work().atMillis() <= now) continue;
            StoredRule stored = store.require("team");
            if (stored.state().outbox().isUnderWay())
                journal.changed(NotificationStore.stream("team"), stored.version())
                        .join();
            else if (stored.version() == version) return;
        }
    }

    /** The events that arrive until this time has passed, each as its type, run and step. */
    private List<String> sentWithin(long millis) {
        settle();
        pass(millis);
        settle();
        var events = new ArrayList<String>();
        for (var request = receiver.requests.poll(); request != null; request = receiver.requests.poll())
            for (JsonNode event : request.json().at("/data/events"))
                events.add(
                        (event.get("type").asString() + " " + event.get("run").asString() + " "
                                        + event.get("step").asString())
                                .strip());
        return events;
    }

    @Test
    void aRuleForOneWorkflowReportsItsEndsInOrderAndEachFailureOfARun() {
        setRule(Optional.of("job"), Optional.empty(), Event.FAILED, Event.SUCCEEDED);
        write(run("job", 2, State.SUCCEEDED, 0));
        write(run("job", 1, State.FAILED, 0));
        write(run("job", 3, State.CANCELLED, 0), run("job-b", 1, State.FAILED, 0), run("other", 1, State.FAILED, 0));
        assertEquals(List.of("run.succeeded job-2", "run.failed job-1"), sentWithin(0));
        replaceWorker();
        assertEquals(List.of(), sentWithin(MINUTE));
        write(run("job", 1, State.FAILED, 0));
        assertEquals(List.of("run.failed job-1"), sentWithin(0));
        assertEquals(Wake.NEVER.orOnRunsOf("job"), worker.work());
    }

    @Test
    void endsAreReportedThoughTheirRunsWereRetriedOrDeletedWhileNoWorkerRan() {
        setRule(Event.FAILED);
        fail(1, 2);
        write(run("job", 1, State.RUNNING, 0));
        fail(1, 1);
        write(run("job", 1, State.SUCCEEDED, 0));
        client.store().delete(client.store().find("job-2").orElseThrow());
        assertEquals(List.of("run.failed job-1", "run.failed job-2", "run.failed job-1"), sentWithin(0));
    }

    @Test
    void endsThatAnEarlierReleaseHasWrittenCountFromTheRuleOn() {
        IntConsumer failWithoutEntry = number -> client.journal()
                .commit(new Transaction()
                        .setHeader(
                                Streams.RUN.of("job-" + number),
                                RecordCodec.bytes(run("job", number, State.FAILED, 0))));
        failWithoutEntry.accept(1);
        setRule(Event.FAILED, Event.SLOW);
        failWithoutEntry.accept(2);
        assertEquals(List.of("run.failed job-2"), sentWithin(0));
        fail(3, 3);
        failWithoutEntry.accept(4);
        assertEquals(List.of("run.failed job-3", "run.failed job-4"), sentWithin(0));
    }

    @Test
    void aRuleForWaitsSleepsUntilALogChanges() throws Exception {
        setRule(Event.WAITING);
        write(run("job", 1, State.RUNNING, 0));
        Wake idle = worker.work();
        assertEquals(Long.MAX_VALUE, idle.atMillis());
        log(new Transaction(), "job-1", waits("a", 0));
        idle.signal().orElseThrow().get(5, TimeUnit.SECONDS);
        assertEquals(now + 1_000, worker.work().atMillis());
    }

    @Test
    void aThousandFailuresGiveAFewMessagesThatHaveThemAll() {
        setRule(Event.FAILED);
        for (int second = 0; second < 50; second++, pass(1_000)) {
            fail(20 * second + 1, 20 * second + 20);
            settle();
        }
        pass(MINUTE);
        settle();
        assertEquals(6, receiver.requests.size());
        assertEquals("Runs of job: 900 failed", state().deliveries().getFirst().subject());
        List<String> events = sentWithin(0);
        assertEquals(1_000, events.size());
        assertEquals(1_000, new HashSet<>(events).size());
        assertEquals(List.of(), journal.listAll(Streams.UNSENT.of()));
    }

    @Test
    void ofTwoWorkersOnlyOneRecordsAndOneSends() {
        setRule(Event.FAILED);
        fail(1, 1);
        StoredRule read = store.require("team");
        for (int process = 0; process < 2; process++) assertTrue(new RunWatch(client, read.rule()).recordNext(read));
        read = store.require("team");
        assertEquals(1, read.state().outbox().unsent());
        for (int process = 0; process < 2; process++) new Attempts(client).begin(read);
        assertEquals(List.of("run.failed job-1"), sentWithin(MINUTE));
    }

    /** The writes are those of the record, of the attempt's beginning, and of its outcome. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anEventSurvivesADeathBeforeEachWrite(int writes) throws Exception {
        setRule(Event.FAILED);
        fail(1, 1);
        var left = new AtomicInteger(writes);
        var died = new CompletableFuture<Boolean>();
        RunStorage dying = FaultyStorage.of(client.storage(), change -> {
            if (left.getAndDecrement() > 0) return journal.write(change);
            died.complete(true);
            return CompletableFuture.failedFuture(new IllegalStateException("The process is dead"));
        });
        var first = new NotificationWorker(client(dying), "team");
        try {
            while (first.work().atMillis() <= now) {}
        } catch (IllegalStateException dead) {
            assertTrue(died.isDone());
        }
        died.join();
        pass(MINUTE);
        settle();
        assertEquals(writes == 2 ? 2 : 1, receiver.requests.size());
        assertEquals(
                1,
                receiver.requests.stream()
                        .map(Receiver.Request::body)
                        .distinct()
                        .count());
        assertEquals(0, state().outbox().unsent());
    }

    @ParameterizedTest
    @ValueSource(ints = {503, 400})
    void aMessageIsGivenUpAfterItsAttemptsAndTheNextOneFollows(int status) {
        setRule(Event.FAILED);
        fail(1, 2);
        receiver.status = status;
        int attempts = status == 400 ? Outbox.MOST_REFUSED_ATTEMPTS : Outbox.MOST_ATTEMPTS;
        for (settle(); state().outbox().unsent() == 2; settle()) pass(10 * MINUTE);
        Delivery first = state().deliveries().getLast();
        assertEquals(Delivery.Outcome.FAILED, first.outcome());
        assertEquals(attempts, first.attempts());
        assertEquals(attempts + 1, sentWithin(4_999).size());
        receiver.status = 200;
        assertEquals(List.of("run.failed job-2"), sentWithin(1));
    }

    @Test
    void aRequestedSampleComesFromTheWorkerAndEndsThePause() {
        setRule(Event.FAILED);
        fail(1, 1);
        receiver.status = 503;
        assertEquals(1, sentWithin(0).size());
        receiver.status = 200;
        var sample =
                CompletableFuture.supplyAsync(() -> new Samples(client).request("team"), Thread::startVirtualThread);
        while (state().samples().isEmpty()) Thread.onSpinWait();
        assertEquals(0, receiver.requests.size());
        settle();
        assertEquals(Delivery.Outcome.DELIVERED, sample.join().outcome());
        assertEquals(List.of("run.failed sample-0", "run.failed job-1"), sentWithin(0));
    }

    @Test
    void removingARuleLeavesNothingBehind() {
        setRule(Event.FAILED);
        receiver.status = 503;
        fail(1, Outbox.MOST_UNSENT + 500);
        settle();
        assertEquals(Outbox.MOST_UNSENT, state().outbox().unsent());
        assertEquals(500, state().outbox().dropped());
        assertTrue(store.remove("team"));
        assertEquals(List.of(), journal.listAll(Streams.UNSENT.of()));
        assertEquals(Wake.NEVER, worker.work());
        assertFalse(store.remove("team"));
    }

    @Test
    void aRunIsSlowOnceAndOnlyAgainstEnoughRunsOfItsOwnWorkflow() {
        for (int number = 1; number <= 5; number++) write(run("job", number, State.SUCCEEDED, 10 * MINUTE));
        for (int number = 1; number <= 4; number++) write(run("new", number, State.SUCCEEDED, MINUTE));
        setRule(Event.SLOW);
        RunSummary slow = run("job", 6, State.RUNNING, 0);
        write(slow, run("new", 5, State.RUNNING, 0), run("job", 7, State.PAUSED, 0));
        assertEquals(now + 20 * MINUTE, worker.work().atMillis());
        assertEquals(List.of(), sentWithin(20 * MINUTE - 1));
        pass(1);
        settle();
        assertEquals(
                "It has been running for 20 min, and runs usually take 10 min.",
                receiver.requests.element().text("/data/events/0/detail"));
        assertEquals(List.of("run.slow job-6"), sentWithin(0));
        write(slow.withNote("waits for a CPU"));
        replaceWorker();
        assertEquals(List.of(), sentWithin(600 * MINUTE));
        client.store().delete(client.store().find("job-6").orElseThrow());
        assertEquals(List.of(), journal.listAll(Streams.DATA.of()));
    }

    @Test
    void aGivenTimeCountsFromTheRetryAndOnlyForRunsThatAreExecuted() {
        setRule(Optional.empty(), Optional.of(Duration.ofMinutes(5)), Event.SLOW);
        write(run("job", 1, State.FAILED, 600 * MINUTE).in(State.RUNNING, now));
        write(run("job", 2, State.RUNNING, 0), run("job", 3, State.RUNNING, 0).ownedBy("ended"));
        assertEquals(List.of(), sentWithin(4 * MINUTE));
        client.store().delete(client.store().find("job-2").orElseThrow());
        assertEquals(List.of("run.slow job-1"), sentWithin(MINUTE));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void eachWaitIsReportedOnceUnlessItsSignalWasThere(int liveRuns) {
        for (int number = 1; number <= liveRuns; number++) write(run("job", number, State.RUNNING, 0));
        log(new Transaction(), "job-1", waits("a", 0));
        setRule(Event.WAITING);
        assertEquals(List.of("run.waiting job-1 a"), sentWithin(1_000));
        log(new Transaction(), "job-1", waits("early", 0), waits("b", 0));
        settle();
        log(new Transaction(), "job-1", new RunEvent.Succeeded("early", Value.NOTHING, false, now));
        assertEquals(List.of("run.waiting job-1 b"), sentWithin(1_000));
        replaceWorker();
        assertEquals(List.of(), sentWithin(10 * MINUTE));
        assertEquals(Long.MAX_VALUE, worker.work().atMillis());
        for (int number = 1; number <= liveRuns; number++) write(run("job", number, State.CANCELLED, 0));
        assertEquals(Wake.NEVER.orOnRunsOf(Wake.ANY_WORKFLOW), worker.work());
    }

    @Test
    void aWaitIsFoundAfterALoopHasReplacedTheLog() {
        setRule(Event.WAITING);
        write(run("job", 1, State.RUNNING, 0));
        RunEvent.Began kept = waits("kept", 0);
        log(new Transaction(), "job-1", kept);
        log(new Transaction(), "job-1", new RunEvent.Printed("round[0]", "text"));
        assertEquals(List.of("run.waiting job-1 kept"), sentWithin(1_000));
        log(new Transaction().delete(Streams.EVENTS.of("job-1")), "job-1", kept, waits("round[9]", 0));
        for (int record = 0; record < 3; record++) log(new Transaction(), "job-1", new RunEvent.Printed("x", "text"));
        assertEquals(List.of("run.waiting job-1 round[9]"), sentWithin(1_000));
    }

    @Test
    void aRetryDiscardsOldWaitsAndItsOwnAreReported() {
        setRule(Event.WAITING);
        write(run("job", 1, State.RUNNING, 0));
        log(new Transaction(), "job-1", waits("a", 0));
        assertEquals(List.of("run.waiting job-1 a"), sentWithin(1_000));
        String before = state().deliveries().getFirst().id();
        byte[] retry = RecordCodec.bytes(new RunCommand.Restart(List.of(), List.of()));
        log(new Transaction().append(Streams.COMMANDS.of("job-1"), retry), "job-1", waits("old", 0), waits("a", 1));
        assertEquals(List.of("run.waiting job-1 a"), sentWithin(1_000));
        assertNotEquals(before, state().deliveries().getFirst().id());
    }

    private void retry(String run, String path, int attempt) {
        log(
                new Transaction(),
                run,
                new RunEvent.Began(path, RunEvent.Step.local(StepKind.TASK, ""), 0, attempt, now),
                new RunEvent.Failed(path, new Failure(path, Failure.Reason.THREW, "no"), OptionalLong.of(now), now));
    }

    @Test
    void eachRetrySinceTheRuleCountsOnceThoughItsRunHasEndedWhileNoWorkerRan() {
        retry("job-1", "old", 1);
        write(run("job", 1, State.SUCCEEDED, 0));
        setRule(Optional.of("job"), Optional.empty(), Event.SUCCEEDED, Event.RETRYING);
        write(run("job", 2, State.RUNNING, 0), run("job-b", 1, State.RUNNING, 0));
        retry("job-b-1", "other", 1);
        retry("job-2", "a", 1);
        assertEquals(List.of("run.retrying job-2 a"), sentWithin(0));

        retry("job-2", "a", 2);
        write(run("job", 2, State.SUCCEEDED, 0));
        replaceWorker();
        assertEquals(List.of("run.retrying job-2 a", "run.succeeded job-2"), sentWithin(0));
        replaceWorker();
        assertEquals(List.of(), sentWithin(MINUTE));
    }
}
