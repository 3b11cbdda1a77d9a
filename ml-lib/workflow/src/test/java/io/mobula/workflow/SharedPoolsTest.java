package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Priority;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.PoolShares;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.StepStatus.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pools that several programs use at once. */
class SharedPoolsTest {
    private static final Signal<String> ANSWER = Signal.of("answer", String.class);

    private final List<Mobula> programs = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        programs.forEach(Mobula::close);
    }

    private Workflows newProgram() {
        programs.add(Mobula.connect(ConnectOptions.embedded().withDirectory(folder)));
        return Workflows.on(programs.getLast());
    }

    /** Holds a mutex until it gets a signal. */
    private Workflow<Void, String> locked() {
        Trace trace = Trace.in(folder);
        return Workflow.durable(
                "locked",
                (w, _) -> w.block("b").pool(Pool.mutex("db")).run(() -> {
                    w.task("book").run(() -> 1, _ -> trace.note("undo"));
                    return w.signal(ANSWER);
                }));
    }

    private Run<String> holding(Workflows program, String key) throws InterruptedException {
        Run<String> run = program.startOnce(key, locked(), null);
        Trace.awaitStep(run, "b/answer", State.WAITING);
        return run;
    }

    private Run<String> waiting(Workflows program, String key) throws InterruptedException {
        Run<String> run = program.startOnce(key, locked(), null);
        Trace.awaitStep(run, "b", State.WAITING);
        return run;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theStepsOfAllProgramsShareTheSlots(int slots) {
        Trace trace = Trace.in(folder);
        Workflow<Void, List<Long>> workflow = Workflow.durable(
                "busy",
                (w, _) -> w.map("each", Collections.nCopies(15, 0))
                        .each(_ -> w.block("b").pool(Pool.slots("db", slots)).run(() -> {
                            w.task("enter", () -> trace.note("enter"));
                            return w.task("leave", () -> trace.note("leave"));
                        })));
        Stream.of(newProgram(), newProgram(), newProgram())
                .map(program -> program.start(workflow, null))
                .toList()
                .forEach(Run::result);
        int inside = 0;
        for (String word : trace.words()) {
            inside += word.equals("enter") ? 1 : -1;
            assertTrue(inside <= slots, trace.words().toString());
        }
        assertEquals(45, trace.count("leave"));
    }

    @Test
    void aRunThatIsCancelledInTheQueueRunsNoCleanupOfItsBody() throws Exception {
        Trace trace = Trace.in(folder);
        Workflows program = newProgram();
        holding(program, "first");
        Workflow<Void, Integer> cleaning = Workflow.durable(
                "cleaning",
                (w, _) -> w.block("b")
                        .pool(Pool.mutex("db"))
                        .run(() -> w.block("table")
                                .andFinally(() -> w.task("drop", () -> trace.note("drop")))
                                .run(() -> w.task("fill", () -> 1))));
        Run<Integer> run = program.start(cleaning, null);
        Trace.awaitStep(run, "b", State.WAITING);

        run.cancel();

        Trace.until(() -> run.status().state() == RunStatus.State.CANCELLED);
        assertEquals(List.of(), trace.words());
    }

    /** Each item of the input waits for the mutex with the item's first letter as its key. */
    private Workflow<List<String>, List<Long>> queued(Priority priority) {
        Trace trace = Trace.in(folder);
        return Workflow.define(
                "queued",
                (w, names) -> w.map(
                        "each",
                        names,
                        name -> w.task("use")
                                .pool(Pool.mutex("db"))
                                .priority(priority)
                                .poolKey(name.map(text -> text.charAt(0)))
                                .run(() -> trace.note(name.get()))));
    }

    private Run<?> enqueue(Workflows program, Priority priority, String... names) throws InterruptedException {
        Run<?> run = program.start(queued(priority), List.of(names));
        Trace.until(() -> run.steps().size() == names.length);
        return run;
    }

    private PoolShares shares() {
        return PoolShares.of(RecordJournal.of(RunStorage.of(programs.getFirst())), "db")
                .value()
                .orElse(PoolShares.UNUSED);
    }

    @Test
    void keysTakeTurnsWithinAPriority() throws Exception {
        Workflows program = newProgram();
        Run<String> first = holding(program, "first");
        List<Run<?>> runs = List.of(
                enqueue(program, Priority.LOW, "low"),
                enqueue(program, Priority.NORMAL, "a", "a", "a", "a"),
                enqueue(program, Priority.NORMAL, "b", "b"),
                enqueue(program, Priority.HIGH, "high", "high"));
        first.send(ANSWER, "");
        runs.forEach(Run::result);
        assertEquals(
                "high high a b a b a a low", String.join(" ", Trace.in(folder).words()));
    }

    @Test
    void priorityHoldsAmongProgramsAndEqualOnesTakeTurns() throws Exception {
        Run<String> first = holding(newProgram(), "first");
        var runs = new ArrayList<Run<?>>();
        for (String name : List.of("low", "a", "b", "high")) {
            Priority priority =
                    Map.of("low", Priority.LOW, "high", Priority.HIGH).getOrDefault(name, Priority.NORMAL);
            runs.add(enqueue(newProgram(), priority, name, name, name));
            String program = RunStorage.of(programs.getLast()).program();
            Trace.until(() -> shares().queue().contains(program));
        }
        Trace.until(() -> shares().hasTurn(RunStorage.of(programs.getLast()).program()));
        first.send(ANSWER, "");
        runs.forEach(Run::result);
        String order = String.join(" ", Trace.in(folder).words());
        assertTrue(order.matches("(high ){3}((a b ){3}|(b a ){3})low low low"), order);
    }

    @Test
    void wholeRunsShareAPoolWithALimitForEachKey() throws Exception {
        Workflow<String, String> workflow = Workflow.durable("tenant", String.class, (w, _) -> w.signal(ANSWER))
                .pool(Pool.slots("runs", 2))
                .poolKey(tenant -> tenant)
                .slotsPerKey(1);
        Workflows one = newProgram();
        Workflows other = newProgram();
        Run<String> first = one.start(workflow, "a/1");
        Trace.awaitStep(first, "answer", State.WAITING);
        Run<String> sameKey = other.start(workflow, "a/1");
        Trace.awaitStep(sameKey, "!run", State.WAITING);
        Trace.awaitStep(other.start(workflow, "b"), "answer", State.WAITING);
        Run<String> third = one.start(workflow, "c");
        Trace.until(() -> uses(one)
                .equals("tenant-1 a/1 HOLDING, tenant-3 b HOLDING, tenant-4 c WAITING, tenant-2 a/1 WAITING_FOR_KEY"));
        assertEquals(OptionalInt.of(2), one.pools().getFirst().slots());

        third.cancel();
        assertThrows(WorkflowException.class, third::result);
        first.send(ANSWER, "done");
        assertEquals("done", first.result());
        Trace.awaitStep(sameKey, "answer", State.WAITING);
    }

    private static String uses(Workflows program) {
        return program.pools().stream()
                .flatMap(pool -> Stream.concat(pool.holding().stream(), pool.waiting().stream()))
                .map(use -> use.run() + use.step() + " " + use.key() + " " + use.state())
                .collect(Collectors.joining(", "));
    }

    @Test
    void wrongKeysAreRefused() {
        Workflow<String, Integer> keyed = Workflow.define(
                "keyed",
                String.class,
                (w, key) -> w.task("use").pool(Pool.mutex("db")).poolKey(key).run(() -> 1));
        Workflows program = newProgram();
        Run<Integer> tooLong = program.start(keyed, "k".repeat(201));
        assertTrue(assertThrows(WorkflowException.class, tooLong::result)
                .getMessage()
                .contains("at most 200"));
        Run<Integer> missing = program.start(keyed, null);
        assertTrue(assertThrows(WorkflowException.class, missing::result)
                .getMessage()
                .contains("pool key is null"));
        assertEquals(1, program.start(keyed, "line\n\ud800").result());
        assertThrows(IllegalArgumentException.class, () -> keyed.slotsPerKey(1));
    }

    @Test
    void aRateHoldsForAllProgramsTogether() {
        Workflow<Void, List<Long>> workflow = Workflow.durable(
                "paced",
                (w, _) -> w.map("each", Collections.nCopies(5, 0))
                        .each(_ -> w.task("call")
                                .pool(Pool.rate("service", 1, Duration.ofMillis(50)))
                                .run(System::currentTimeMillis)));
        List<Workflows> both = List.of(newProgram(), newProgram());
        long startMillis = System.currentTimeMillis();
        List<Run<List<Long>>> runs =
                both.stream().map(program -> program.start(workflow, null)).toList();
        long lastMillis = Collections.max(
                runs.stream().flatMap(run -> run.result().stream()).toList());
        assertTrue(lastMillis - startMillis >= 9 * 50, "ten starts in " + (lastMillis - startMillis) + " ms");
    }

    @Test
    void theSlotOfAnEndedProgramIsFreeAndItsRunWaitsAgain() throws Exception {
        holding(newProgram(), "first");
        Workflows other = newProgram();
        Run<String> second = waiting(other, "second");
        programs.getFirst().close();
        Trace.awaitStep(second, "b/answer", State.WAITING);
        Run<String> first = waiting(other, "first");
        first.send(ANSWER, "first");
        second.send(ANSWER, "second");
        assertEquals("first second", first.result() + " " + second.result());
    }

    @Test
    void aRunThatIsCancelledWhileItWaitsAgainIsUndone() throws Exception {
        holding(newProgram(), "first");
        programs.getFirst().close();
        Workflows other = newProgram();
        holding(other, "second");
        Run<String> first = waiting(other, "first");
        first.cancel();
        assertThrows(WorkflowException.class, first::result);
        assertEquals(List.of("undo"), Trace.in(folder).words());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepWithALargerSizeWaitsForTheHolderOfAMutex(boolean inOtherProgram) throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> alone = Workflow.durable(
                "alone",
                (w, _) -> w.block("b").pool(Pool.mutex("db")).run(() -> {
                    w.signal(ANSWER);
                    return w.task("leave", () -> trace.note("leave"));
                }));
        Workflow<Void, List<String>> wide = Workflow.durable(
                "wide",
                (w, _) -> w.map("each", List.of(1, 2))
                        .each(_ -> w.block("b").pool(Pool.slots("db", 8)).run(() -> {
                            w.task("enter", () -> trace.note("enter"));
                            return w.signal(ANSWER);
                        })));
        Workflows program = newProgram();
        Run<Long> holder = program.start(alone, null);
        Trace.awaitStep(holder, "b/answer", State.WAITING);
        (inOtherProgram ? newProgram() : program).start(wide, null);
        Trace.until(() -> program.pools().getFirst().waiting().size() == 2);
        Trace.until(() -> !inOtherProgram || shares().limits().containsValue(1));

        holder.send(ANSWER, "done");

        Trace.until(() -> trace.words().size() == 3);
        assertEquals(List.of("leave", "enter", "enter"), trace.words());
    }
}
