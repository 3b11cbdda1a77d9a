package io.mobula.cli.slurm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.cli.cluster.ClusterArchive;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.config.ControlPeer;
import io.mobula.discovery.Contact;
import io.mobula.discovery.FolderClaim;
import io.mobula.discovery.Slurm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class SlurmTest {
    private static final Contact CONTACT =
            new Contact(new ControlPeer("node-1", "m1", 2, 3), 1, List.of("node.labels.zone=a"));

    private FakeSlurm slurm;
    private ClusterFolder folder;

    @BeforeEach
    void create(@TempDir Path temp) throws IOException {
        slurm = new FakeSlurm(temp);
        folder = new ClusterFolder(temp.resolve("it's $(odd) %j"));
        var _ = folder.initialise();
    }

    private FolderClaim take(int job) throws InterruptedException {
        return FolderClaim.take(slurm.inJob(job), folder);
    }

    private static void assertRefused(String reason, Executable action) {
        String message =
                String.valueOf(assertThrows(RuntimeException.class, action).getMessage());
        assertTrue(message.contains(reason), message);
    }

    @Test
    void eachMachineHasItsOwnShareAndOtherTasksOfAnArrayDoNotCount() throws IOException {
        slurm.answer("scontrol", """
                JobId=7 ArrayJobId=7
                     Nodes=a,b CPU_IDs=0-1,4,6-7 Mem=1 GRES=gpu:1080:2(IDX:0,3),nic:4(IDX:0-3),gpu:t4:1(IDX:1)
                     Nodes=c CPU_IDs=3 Mem=0 GRES=
                     Nodes=d CPU_IDs=3 Mem=0 GRES=gpu:1080(CNT:2)
                JobId=71 ArrayJobId=7
                     Nodes=e CPU_IDs=3 Mem=0 GRES=
                """);
        assertEquals(
                List.of(
                        new Share("a", 5, OptionalLong.of(1 << 20), 3),
                        new Share("b", 5, OptionalLong.of(1 << 20), 3),
                        new Share("c", 1, OptionalLong.empty(), 0),
                        new Share("d", 1, OptionalLong.empty(), 2)),
                Share.ofOwnJob(slurm.inJob(7)));
        assertRefused("needs an allocation", () -> Share.ofOwnJob(new Slurm(Map.of())));
    }

    @Test
    void threadsThatTheJobMayNotUseAreNoCpus() throws IOException {
        slurm.answer("scontrol", """
                JobId=7 JobName=fit
                     Nodes=a,b CPU_IDs=0-7 Mem=0 GRES=
                     Nodes=c CPU_IDs=0-3 Mem=0 GRES=
                """);
        var variables = new HashMap<>(slurm.inJob(7).environment());
        variables.put("SLURM_JOB_CPUS_PER_NODE", "4(x2),2");
        assertEquals(
                List.of(4, 4, 2),
                Share.ofOwnJob(new Slurm(variables)).stream().map(Share::cpus).toList());
    }

    @Test
    void onlyOneOfManyJobsTakesOverAFolder() throws Exception {
        var _ = take(9);
        slurm.answer("squeue", "1 RUNNING a\n2 RUNNING b\n3 RUNNING c\n4 RUNNING d\n9 TIMEOUT e");
        try (var threads = Executors.newCachedThreadPool()) {
            List<Callable<FolderClaim>> jobs = List.of(() -> take(1), () -> take(2), () -> take(3), () -> take(4));
            assertEquals(
                    1,
                    threads.invokeAll(jobs).stream()
                            .filter(job -> job.state() == Future.State.SUCCESS)
                            .count());
        }
    }

    @Test
    void aClaimLastsUntilItsReleaseOrTheRestartOfItsJob() throws Exception {
        FolderClaim first = take(1);
        slurm.answer("squeue", "1 SUSPENDED a");
        assertRefused("scancel 1", () -> take(2));
        assertRefused("scancel 1", () -> take(1));
        first.release();
        FolderClaim second = take(1);
        assertEquals(3, FolderClaim.take(slurm.inJob(1, 1), folder).number());
        assertTrue(second.isReplaced());
    }

    @Test
    void aClaimStaysIfSlurmCannotSayThatItsJobHasEnded() throws Exception {
        var _ = take(1);
        slurm.breakDown("squeue");
        assertRefused("squeue has failed", () -> take(2));
        slurm.answer("scontrol", "ClusterName = south");
        assertRefused("Slurm cluster north", () -> take(2));
    }

    @Test
    void theValuesOfAbsentNodesMoveToThoseThatStart() throws IOException {
        for (String node : List.of("node-2", "auto-1")) {
            Path values = Files.createDirectories(folder.nodeData(node).resolve("durable"));
            Files.writeString(values.resolve("a".repeat(64)), "whole");
            Files.writeString(values.resolve("b".repeat(64) + ".tmp"), "ha");
        }
        new SlurmFolder(folder).keepOnly(List.of("node-1"));
        try (Stream<Path> files = Files.walk(folder.nodes())) {
            assertEquals(
                    List.of(folder.nodeData("node-1").resolve("durable", "a".repeat(64))),
                    files.filter(Files::isRegularFile).toList());
        }
    }

    @Test
    void settingsAndControlNodesThatCannotMoveAreRefused() throws IOException {
        assertRefused(
                "chooses durable.folder itself", new NodeSettings(folder, List.of("durable.folder=/local"))::check);
        Files.createDirectories(folder.nodeData("node-2").resolve("control"));
        assertRefused("node-2 is a control node", new SlurmFolder(folder)::requireMovable);
    }

    @Test
    void theProviderContinuesWithEarlierJobsAndPassesTextsAsArguments() throws Exception {
        FolderClaim claim = take(1);
        claim.publish(CONTACT);
        slurm.answer(
                "squeue",
                "1 RUNNING a\n2 PENDING %1$sauto-1\n3 COMPLETING %1$sauto-2\n4 RUNNING %1$sbig-1"
                        .formatted(claim.jobPrefix()));
        var request = JobRequest.of(Map.of("cpus-per-task", "4", "mem", "8GB", "gpus", "t4:1", "qos", "a; $(b)"));
        try (var pool = new JobPool(slurm.inJob(1), folder, request)) {
            assertEquals(
                    Resources.cpus(4).gpus(1).memory(Bytes.of(4L << 30)),
                    pool.types().getFirst().resources());
            assertEquals("a", pool.types().getFirst().labels().get("zone"));
            assertEquals(Map.of("auto-1", "auto"), pool.nodes());
            assertEquals("auto-3", pool.start("auto"));
            assertTrue(slurm.arguments("sbatch")
                    .containsAll(List.of("--qos=a; $(b)", folder.dir().toString())));
        }
        claim.release();
        assertEquals(
                List.of(
                        "--me",
                        "--name=" + claim.jobPrefix() + "auto-1",
                        "--me",
                        "--name=" + claim.jobPrefix() + "big-1"),
                slurm.arguments("scancel"));
        assertRefused("No allocation runs", () -> new JobPool(slurm.inJob(1), folder, request).close());
    }

    @Test
    void anArchiveThatWouldLackTheNodesIsRefused() throws Exception {
        var _ = take(1);
        Files.createDirectories(folder.nodes());
        assertRefused(
                "while it runs",
                () -> ClusterArchive.backup(folder, folder.dir().resolve("backup.zip")));
    }

    @Test
    void theProviderRefusesWrongSettings() {
        assertRefused("no setting wrap", () -> JobRequest.of(Map.of("wrap", "true")));
        assertRefused("mem=SIZE", () -> JobRequest.of(Map.of("cpus-per-task", "1", "mem", "0")));
        for (String name : List.of("node", "-x", "../a"))
            assertRefused("name=NAME", () -> JobRequest.of(Map.of("name", name)));
    }
}
