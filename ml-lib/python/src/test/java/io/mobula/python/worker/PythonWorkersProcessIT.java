package io.mobula.python.worker;

import static io.mobula.python.worker.WorkerProject.CODE;
import static io.mobula.python.worker.WorkerProject.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.TaskLostException;
import io.mobula.cluster.TestCluster;
import io.mobula.python.Python;
import io.mobula.python.PythonActor;
import io.mobula.python.PythonFunction;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonValue;
import io.mobula.python.values.Writable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PythonWorkersProcessIT {
    private static TestCluster cluster;
    private static Mobula mobula;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1, "mobula.store.memory=48 MiB", "node.resources.gpu=1");
        mobula = cluster.connect();
    }

    @AfterAll
    static void stop() throws Exception {
        mobula.close();
        cluster.close();
    }

    private static ObjectRef<PythonValue> filled(int value) {
        return mobula.submit(task(PythonValue.class, "fill", 8, value));
    }

    @Test
    void arraysAndTablesAreReadInTheStore() {
        assertEquals(
                List.of(7.0, true, true),
                mobula.submit(task(List.class, "look", filled(7))).get());
        var table = mobula.submit(task(PythonValue.class, "table", 500_000));
        assertEquals(
                List.of(500_000L, true),
                mobula.submit(task(List.class, "look_at_table", table)).get());
    }

    @Test
    void aLargeResultIsWrittenIntoTheStoreAndACheckpointIsACopy() {
        PythonFunction fill = CODE.function("work:fill");
        PythonFunction look = CODE.function("work:look");
        var seen = mobula.submit(() -> {
            PythonValue array = fill.call(PythonValue.class, 8, 3);
            return List.of(look.call(List.class, array), look.call(List.class, new Writable(array)));
        });
        assertEquals(List.of(List.of(3.0, true, true), List.of(3.0, true, false)), seen.get());
    }

    @Test
    void aTasksOwnResultIsWrittenIntoItsObject() {
        var array = mobula.submit(task(Object.class, "fill", 26, 5));
        assertEquals(
                List.of(5.0, true, true),
                mobula.submit(task(List.class, "look", array)).get());
        assertEquals("numpy.ndarray", ((PythonValue) array.get()).type());
        array.release();
    }

    @Test
    void aKeptViewPinsItsPlaceUntilItIsDropped() {
        ActorHandle<PythonActor> keeper = mobula.actor().cpus(0).start(CODE.actor("work:Counter", 0));
        // Each round fills the store again, and seven pins that never end would leave no room.
        for (int round = 0; round < 7; round++) {
            ObjectRef<PythonValue> array = filled(round);
            keeper.call(actor -> actor.call(Void.class, "keep", array)).get();
            array.release();
            for (int other = 0; other < (round == 0 ? 12 : 1); other++) {
                ObjectRef<PythonValue> noise = filled(-1);
                mobula.submit(task(List.class, "look", noise)).get();
                noise.release();
            }
            assertEquals(
                    List.of(1.0 * round, 1.0 * round),
                    keeper.call(actor -> actor.call(List.class, "kept")).get());
        }
        keeper.kill();
    }

    @Test
    void aWorkerWithAGpuEndsBeforeItsTask() {
        Task<String> devices = task(String.class, "variable", "CUDA_VISIBLE_DEVICES");
        assertEquals("", mobula.submit(devices).get());
        assertNotEquals("", mobula.task().gpus(1).submit(devices).get());
        long pid = mobula.task().gpus(1).submit(task(Long.class, "pid")).get();
        assertTrue(ProcessHandle.of(pid).isEmpty());
    }

    @Test
    void theCallerOfACrashedActorHearsWhyItDied(@TempDir Path folder) {
        ActorHandle<PythonActor> counter =
                mobula.actor().cpus(0).maxRestarts(1).maxRetries(1).start(CODE.actor("work:Counter", 0));
        String first = folder.resolve("first").toString();
        assertEquals(
                "survived",
                counter.call(actor -> actor.call(String.class, "crash_once", first))
                        .get());

        ActorHandle<PythonActor> mortal = mobula.actor().cpus(0).start(CODE.actor("work:Counter", 0));
        String second = folder.resolve("second").toString();
        var died = assertThrows(
                ActorDiedException.class, mortal.call(actor -> actor.call(String.class, "crash_once", second))::get);
        assertTrue(died.getMessage().contains("in crash"), died::getMessage);
        counter.kill();
    }

    @Test
    void theWorkersEndWithTheirExecutor(@TempDir Path folder) throws Exception {
        Path note = folder.resolve("spin");
        try (Mobula own = cluster.connect()) {
            var spin = own.task().maxRetries(0).submit(task(Void.class, "spin", note.toString()));
            List<ProcessHandle> processes = WorkerProject.spinning(note);
            processes.get(1).parent().orElseThrow().destroyForcibly();
            for (ProcessHandle process : processes) WorkerProject.awaitEnd(process);
            assertThrows(TaskLostException.class, spin::get);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void tensorsAreMappedAndAChangeStaysPrivate() {
        PythonProject code = Python.project(WorkerProject.FOLDER, System.getProperty("tests.python.models"))
                .preload("torch");
        var tensors = mobula.submit(code.function("work:tensors").task(PythonValue.class));
        var expected = List.of(2.0, List.of(List.of(0.0, 3.0), List.of(1.0, 4.0), List.of(2.0, 5.0)), true);
        for (int time = 0; time < 2; time++)
            assertEquals(
                    expected,
                    mobula.submit(code.function("work:change_tensors").task(List.class, tensors))
                            .get());

        PythonFunction draw = code.function("work:evaluate");
        Task<Double> inNewFork = () -> {
            try (var fork = PythonWorker.start(draw.source(), Map.of())) {
                return fork.call(Double.class, draw.target(), "sys.modules['torch'].rand(3).double().sum()");
            }
        };
        assertNotEquals(mobula.submit(inNewFork).get(), mobula.submit(inNewFork).get());
    }
}
