package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.RunStorage;
import io.mobula.serve.Serve;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Results, actors, deployments and objects that exceed the share or the quota of storage. */
@Tag("slow")
class FullProjectProcessIT {
    private static final int MIB = 1 << 20;
    private static final int CAPACITY_BYTES = 250 * MIB;

    private TwoTeams teams;
    private Mobula sales;
    private String viewer;
    private Path output;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        teams = new TwoTeams(
                folder,
                "durable.capacity=" + CAPACITY_BYTES,
                "durable.min-free=0",
                "store.wait=8 s",
                "jobs.task-output-total=1 MiB");
        output = folder.resolve("one/output");
        sales = Mobula.connect(teams.as(teams.token("ci", "sales=runner")));
        viewer = teams.token("guest", "sales=viewer");
        assertEquals(1, Workflows.on(sales).start(TeamWork.ZEROS, 1).result().length); // stores the code
    }

    @AfterEach
    void stop() {
        sales.close();
        teams.close();
    }

    private long storedBytes() {
        RunStorage storage = RunStorage.of(sales);
        return storage.storedBytes(storage.project());
    }

    private void awaitShown(String run, String text) throws IOException, InterruptedException {
        String shown = "";
        for (int i = 0; i < 120 && !shown.contains(text); i++) {
            Thread.sleep(500);
            shown = teams.run(viewer, "runs show " + run).ok();
        }
        assertTrue(shown.contains(text), shown);
    }

    @Test
    void aResultBeyondTheShareTakesNoSpaceFromOthersAndItsRunCanBeKilled() throws Exception {
        teams.run(TwoTeams.TOKEN, "project set ads --weight 100").ok();
        var greedy = Workflows.on(sales).start(TeamWork.ZEROS, (int) (CAPACITY_BYTES - storedBytes() - 5 * MIB));
        awaitShown(greedy.id(), "its fair share");

        try (Mobula ads = Mobula.connect(teams.as(TwoTeams.TOKEN).withProject("ads"))) {
            assertEquals(
                    10 * MIB, Workflows.on(ads).start(TeamWork.ZEROS, 10 * MIB).result().length);
        }
        awaitShown(greedy.id(), "its fair share");

        teams.run(TwoTeams.TOKEN, "project set sales --storage 0").ok();
        greedy.kill();
        awaitShown(greedy.id(), "cancelled");
    }

    private long allowMore(long bytes) throws IOException {
        long before = storedBytes();
        teams.run(TwoTeams.TOKEN, "project set sales --storage " + (before + bytes))
                .ok();
        return before;
    }

    private void awaitStoredBelow(long bytes) throws InterruptedException {
        for (int i = 0; i < 120 && storedBytes() >= bytes; i++) Thread.sleep(250);
        assertTrue(storedBytes() < bytes, storedBytes() + " bytes");
    }

    private static void assertRefused(String text, Executable action) {
        String message = assertThrows(MobulaException.class, action).getMessage();
        assertTrue(message.contains(text) && message.contains("mobula project set sales --storage"), message);
    }

    @Test
    void theValuesOfDetachedActorsCountOnceUntilTheyEnd() throws Exception {
        long before = allowMore(15 * MIB);
        ObjectRef<byte[]> weights = TeamWork.zerosOnNode(sales, 10 * MIB);
        var first = TeamWork.startModel(sales, "first", weights);
        var second = TeamWork.startModel(sales, "second", weights);
        assertEquals(10, (storedBytes() - before) / (double) MIB, 0.5); // the journal changes a little meanwhile

        ObjectRef<byte[]> others = TeamWork.zerosOnNode(sales, 11 * MIB);
        assertRefused("for deployments and detached actors", () -> TeamWork.startModel(sales, "third", others));

        long onDisk = durableBytes();
        var sameSize = new byte[10 * MIB];
        sameSize[0] = 1;
        assertRefused("kill detached actors", () -> TeamWork.startModel(sales, "third", sales.put(sameSize)));
        assertEquals(onDisk, durableBytes(), "a refused value was written");

        first.kill();
        second.kill();
        awaitStoredBelow(before + MIB);
        TeamWork.startModel(sales, "third", others).kill();
    }

    private long durableBytes() throws IOException {
        try (var files = Files.list(output.resolveSibling("durable"))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    @Test
    void refusedWorkLeavesNoActorThatKeepsItsCode() throws Exception {
        teams.run(TwoTeams.TOKEN, "project set ads --storage 5m").ok();
        try (Mobula ads = Mobula.connect(teams.as(TwoTeams.TOKEN).withProject("ads"))) {
            for (Executable work : List.<Executable>of(
                    () -> Serve.on(ads).close(),
                    () -> Workflows.on(ads).start(TeamWork.ZEROS, 1),
                    () -> TeamWork.startModel(ads, "tiny", ads.put(new byte[1])))) {
                String message = assertThrows(MobulaException.class, work).getMessage();
                assertTrue(message.contains("more than its whole quota"), message);
            }
            long stored = RunStorage.of(ads).storedBytes(RunStorage.of(ads).project());
            assertTrue(stored < 1_000, stored + " bytes");
        }
    }

    @Test
    void aDeploymentNeedsRoomButOneThatExistsGetsNewReplicas() throws Exception {
        allowMore(15 * MIB);
        try (Serve serve = Serve.on(sales)) {
            var model = TeamWork.deployModel(serve, "small", new byte[10 * MIB]);
            assertRefused("for deployments", () -> TeamWork.deployModel(serve, "large", new byte[11 * MIB]));

            teams.run(TwoTeams.TOKEN, "project set sales --storage 0").ok();
            String replica = serve.status()
                    .deployments()
                    .getFirst()
                    .replicas()
                    .getFirst()
                    .id();
            sales.withNamespace(Serve.NAMESPACE)
                    .find(Class.forName("io.mobula.serve.Replica"), "replica " + replica)
                    .orElseThrow()
                    .kill();
            assertEquals(10 * MIB, TeamWork.sizeOf(model));
        }
    }

    @Test
    void objectsMoveToDiskOnlyWithinTheQuota() throws Exception {
        long before = allowMore(50 * MIB);
        var objects = new ArrayList<ObjectRef<byte[]>>();
        assertRefused("for objects on disk", () -> {
            for (int i = 0; i < 40; i++) objects.add(TeamWork.zerosOnNode(sales, 8 * MIB));
        });
        long onDisk = storedBytes() - before;
        assertTrue(onDisk > 0 && onDisk <= 50 * MIB + (before + 50 * MIB) / 10, onDisk + " bytes");

        teams.run(TwoTeams.TOKEN, "project set sales --storage none").ok();
        for (int i = 0; i < 10; i++) objects.add(TeamWork.zerosOnNode(sales, 8 * MIB));
        assertTrue(storedBytes() - before > onDisk);

        objects.forEach(ObjectRef::release);
        awaitStoredBelow(before + MIB);
    }

    @Test
    void aProjectThatPrintsMuchLosesOnlyItsOwnOutput() throws Exception {
        String quiet = print("ads", "echo kept");
        String loud = print("sales", "seq -f %0999g 1500");

        for (int i = 0; i < 120 && hasOutput(loud); i++) Thread.sleep(250);
        assertFalse(hasOutput(loud));
        assertTrue(hasOutput(quiet));
    }

    /**
     * Returns the id of a job that has printed the command's output, once its executor has ended. The node deletes old
     * output at that end, and would count the output of a later job that still runs.
     */
    private String print(String project, String command) {
        String id;
        ProcessHandle executor;
        try (Mobula job = Mobula.connect(teams.as(TwoTeams.TOKEN)
                .withProject(project)
                .withTaskOutput(ConnectOptions.TaskOutput.LEFT_ON_NODES))) {
            executor = ProcessHandle.of(Long.parseLong(TeamWork.shell(job, "echo $PPID")))
                    .orElseThrow();
            TeamWork.shell(job, command);
            id = RunStorage.of(job).job().orElseThrow();
            assertTrue(hasOutput(id), id);
        }
        executor.onExit().join();
        return id;
    }

    private boolean hasOutput(String job) {
        return Files.exists(output.resolve(job + ".1"));
    }

    @Test
    void smallResultsWaitBeyondTheQuotaUntilItIsRaised() throws Exception {
        long before = allowMore(MIB);
        var run = Workflows.on(sales).start(TeamWork.MANY_ZEROS, List.copyOf(Collections.nCopies(2_000, 15_000)));
        awaitShown(run.id(), "mobula project set sales --storage");
        long limit = (before + MIB) * 11 / 10;
        long beyond = storedBytes() - limit;
        // A check passes if the journal does not answer in time, and the events of waiting steps need no room.
        assertTrue(beyond < 6 * MIB, beyond + " bytes beyond " + limit);

        teams.run(TwoTeams.TOKEN, "project set sales --storage none").ok();
        assertEquals(2_000, run.result().size());
    }
}
