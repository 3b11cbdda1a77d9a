package io.mobula.python.worker;

import static io.mobula.python.worker.WorkerProject.CODE;
import static io.mobula.python.worker.WorkerProject.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.TaskLostException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.python.Python;
import io.mobula.python.PythonActor;
import io.mobula.python.PythonFunction;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonValue;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PythonTasksTest {
    private static final int CPUS = Runtime.getRuntime().availableProcessors();

    private static Mobula mobula;

    @TempDir
    static Path folder;

    @BeforeAll
    static void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    private static String note(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void refsAreDependenciesAndArriveAsTheirValues() {
        ObjectRef<PythonValue> array = mobula.submit(task(PythonValue.class, "evaluate", "np.arange(2)"));
        PythonFunction shown = CODE.function("work:shown").keyword("b", mobula.put(2));
        assertEquals(
                "(array([0, 1]), [1], None){'b': 2}",
                mobula.submit(shown.task(String.class, array, List.of(mobula.put(1)), null))
                        .get());

        ObjectRef<Void> failed = mobula.submit(task(Void.class, "fail"));
        var failure = assertThrows(TaskFailedException.class, mobula.submit(task(Void.class, "same", failed))::get);
        assertTrue(failure.getMessage().matches("(?s)[^\n]*work:fail[^\n]*KeyError: 'age'\n.*"), failure::getMessage);
        assertFalse(failure.getMessage().contains("work:same"), failure::getMessage);
    }

    @Test
    void aMatrixIsOneArgument() {
        Object[] matrix = new int[][] {{1}, {2}};
        assertArrayEquals(
                matrix, mobula.submit(task(int[][].class, "same", matrix)).get());
    }

    @Test
    void anActorWhoseIdleWorkerDiesRestartsByItself() throws InterruptedException {
        Path note = folder.resolve("lives");
        ActorHandle<PythonActor> counter =
                mobula.actor().maxRestarts(1).start(CODE.actor("work:Announced", note.toString()));
        long first = counter.call(actor -> actor.call(Long.class, "pid")).get();
        assertTrue(note.toFile().delete());
        ProcessHandle.of(first).orElseThrow().destroyForcibly();
        while (!Files.exists(note)) Thread.sleep(10);
        assertNotEquals(
                first, counter.call(actor -> actor.call(Long.class, "pid")).get());
        counter.kill();
    }

    @Test
    void threadsFollowTheReservedCpus() {
        Task<String> threads = task(String.class, "variable", "OMP_NUM_THREADS");
        String own = System.getenv("OMP_NUM_THREADS");
        assertEquals(
                own == null ? "1" : own, mobula.task().cpus(0.5).submit(threads).get());
        assertEquals(
                own == null ? String.valueOf(CPUS) : own,
                mobula.task().cpus(CPUS).submit(threads).get());
    }

    @Test
    void aDeadWorkerIsALostProcess() {
        assertEquals(
                "survived",
                mobula.submit(task(String.class, "crash_once", note("task"))).get());

        var once = assertThrows(
                TaskLostException.class, mobula.task().maxRetries(0).submit(task(Void.class, "crash"))::get);
        assertEquals(ErrorCode.TASK_MAY_HAVE_RUN, once.code());
        var twice = assertThrows(
                TaskLostException.class, mobula.task().maxRetries(1).submit(task(Void.class, "crash"))::get);
        assertTrue(
                twice.getMessage().matches("work:crash .*all 2 allowed.*signal 11.*work.py\", line \\d+ in crash.*"),
                twice::getMessage);
    }

    @Test
    void aCancelEndsTheWorkerAndItsChildren() throws Exception {
        ObjectRef<Void> spin = mobula.submit(task(Void.class, "spin", note("cancel")));
        List<ProcessHandle> processes = new ArrayList<>(WorkerProject.spinning(folder.resolve("cancel")));
        ProcessHandle parent = processes.remove(1);
        spin.cancel();
        for (ProcessHandle process : processes) WorkerProject.awaitEnd(process);
        assertTrue(parent.isAlive());
    }

    @Test
    void aTimeoutFreesTheCpus() {
        var slow =
                mobula.task().cpus(CPUS).timeout(Duration.ofMillis(200)).submit(task(Void.class, "spin", note("late")));
        assertThrows(TaskTimedOutException.class, slow::get);
        assertEquals(
                1,
                mobula.task().cpus(CPUS).submit(task(Integer.class, "same", 1)).get());
    }

    @Test
    void anActorKeepsItsObjectAndRestartsAfterACrash() {
        ActorHandle<PythonActor> counter =
                mobula.actor().maxRestarts(1).maxRetries(1).start(CODE.actor("work:Counter", mobula.put(10)));
        assertEquals(
                11, counter.call(actor -> actor.call(Integer.class, "add", 1)).get());
        assertThrows(TaskFailedException.class, counter.call(actor -> actor.call(Integer.class, "add", "x"))::get);
        assertEquals(
                12, counter.call(actor -> actor.call(Integer.class, "add", 1)).get());

        String first = note("actor-1");
        var crashed = counter.call(actor -> actor.call(String.class, "crash_once", first));
        var behind = counter.call(actor -> actor.call(Integer.class, "add", 5));
        assertEquals("survived", crashed.get());
        assertEquals(15, behind.get());

        String second = note("actor-2");
        var died = assertThrows(
                ActorDiedException.class, counter.call(actor -> actor.call(String.class, "crash_once", second))::get);
        assertTrue(died.getMessage().contains("in crash"), died::getMessage);
    }

    @Test
    void aCancelledCallCostsTheActorItsLife() throws Exception {
        ActorHandle<PythonActor> counter = mobula.actor().maxRestarts(1).start(CODE.actor("work:Counter", 0));
        assertEquals(
                1, counter.call(actor -> actor.call(Integer.class, "add", 1)).get());
        String note = note("call");
        var spin = counter.call(actor -> actor.call(Void.class, "spin", note));
        var _ = WorkerProject.spinning(Path.of(note));
        spin.cancel();
        assertEquals(
                2, counter.call(actor -> actor.call(Integer.class, "add", 2)).get());
        counter.kill();
    }

    @Test
    void aStepIsCachedUntilTheProjectChanges() throws IOException {
        Path project = Files.createDirectory(folder.resolve("project"));
        Files.copy(WorkerProject.FOLDER.resolve("work.py"), project.resolve("work.py"));
        assertEquals("(range(0, 3),){}", runCached(project));
        assertEquals("(range(0, 3),){}", runCached(project));
        assertEquals("x", Files.readString(folder.resolve("calls")));
        Files.writeString(project.resolve("helper.py"), "");
        assertEquals("(range(0, 3),){}", runCached(project));
        assertEquals("xx", Files.readString(folder.resolve("calls")));
    }

    private static String runCached(Path project) {
        PythonProject code = Python.project(project, "python3");
        String calls = note("calls");
        Workflow<String, String> workflow = Workflow.define("cached", String.class, (w, text) -> {
            var value = w.task("make", code.function("work:evaluate").task(PythonValue.class, text));
            var counted = w.task("count")
                    .cache(Cache.forTime(Duration.ofDays(1)))
                    .run(code.function("work:count_call").task(PythonValue.class, calls, value));
            return w.task("show", code.function("work:shown").task(String.class, counted));
        });
        return Workflows.on(mobula).start(workflow, "range(3)").result();
    }

    @Test
    void aStepWhoseWorkerDiesIsLostAndRunsAgain() {
        Task<String> once = task(String.class, "crash_once", note("step"));
        Workflow<String, String> survives = Workflow.define(
                "survives",
                String.class,
                (w, _) -> w.task("crash").retry(Retry.none()).run(once));
        assertEquals("survived", Workflows.on(mobula).start(survives, "").result());

        Task<String> always = task(String.class, "crash");
        Workflow<String, String> dies = Workflow.define("dies", String.class, (w, _) -> w.task("crash", always));
        var failure = assertThrows(
                WorkflowException.class,
                () -> Workflows.on(mobula).start(dies, "").result());
        assertTrue(failure.getMessage().matches("(?s).* 10 processes .* in crash.*"), failure::getMessage);
    }
}
