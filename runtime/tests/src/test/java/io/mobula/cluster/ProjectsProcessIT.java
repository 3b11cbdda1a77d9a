package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.cli.job.Target;
import io.mobula.report.Job;
import io.mobula.services.ActorsService;
import io.mobula.services.JobsService;
import io.mobula.services.StatusService;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Projects on two nodes with two CPUs each, whose jobs have their own executors. */
class ProjectsProcessIT {
    private static LocalCluster cluster;
    private static Mobula admin;

    static final class Named {
        String project() {
            return RunStorage.of(Mobula.current()).project().text();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = LocalCluster.start(2, List.of("mobula.executor.spares=0", "mobula.node.resources.gpu=1"));
        admin = cluster.connect();
    }

    @AfterAll
    static void stop() throws IOException {
        admin.close();
        cluster.close();
    }

    private static Mobula connect(String project) {
        return Mobula.connect(cluster.options().withProject(project));
    }

    private static void setQuota(String name, int cpus, long bytes) {
        var project = new Project(
                new ProjectName(name),
                "",
                1,
                new Project.Quota(
                        Optional.of(BigDecimal.valueOf(cpus)), Optional.of(BigDecimal.ZERO), Optional.of(bytes)));
        Projects projects = RunStorage.of(admin).projects();
        if (!projects.create(project)) projects.update(project.name(), _ -> project);
    }

    private static Target target(String project) throws IOException {
        return new Target(
                        cluster.address(),
                        Files.readString(cluster.dir().resolve("token")).strip(),
                        Optional.empty())
                .withProject(new ProjectName(project));
    }

    private static void assertFails(String text, Callable<?> action) {
        String message = String.valueOf(
                assertThrows(RuntimeException.class, action::call).getMessage());
        assertTrue(message.contains(text), message);
    }

    @Test
    void anUnknownProjectIsRefusedWithTheKnownOnes() {
        assertFails("There is no project slaes. The projects are: default", () -> connect("slaes"));
        assertFails("PROJECT_UNKNOWN", () -> new ActorsService().actors(target("slaes")));
    }

    @Test
    void actorsKeepTheirProjectAndCountForItsQuota() throws Exception {
        setQuota("sales", 1, 0);
        try (Mobula sales = connect("sales")) {
            ActorHandle<Named> first = sales.actor().name("a").cpus(1).start(Named::new);
            assertEquals("sales", first.call(Named::project).get());
            assertTrue(admin.find(Named.class, "a").isEmpty());
            assertEquals(List.of(), new ActorsService().actors(target("default")));
            assertEquals(
                    List.of("sales"),
                    new JobsService()
                            .jobs(target("sales")).jobs().stream()
                                    .map(Job::project)
                                    .toList());
            Mobula view = RunStorage.of(admin).viewOf(new ProjectName("sales"));
            assertEquals(
                    "sales",
                    view.find(Named.class, "a")
                            .orElseThrow()
                            .call(Named::project)
                            .get());
            assertFails("cannot start work in project sales", () -> view.submit(() -> 1));

            assertFails(
                    "is only 1 cpu and 0 gpu",
                    () -> sales.task().gpus(1).submit(() -> 1).get());
            assertFails(
                    "is only 1 cpu and 0 gpu",
                    () -> sales.actor()
                            .cpus(2)
                            .start(Named::new)
                            .call(Named::project)
                            .get());
            ObjectRef<String> second =
                    sales.actor().name("b").cpus(1).start(Named::new).call(Named::project);
            ObjectRef<Integer> task = sales.submit(() -> 7);
            Until.holds(
                    "the actor and the task wait for the quota",
                    LocalCluster.LIMIT,
                    () -> new StatusService()
                                    .status(target("sales")).waits().stream()
                                            .filter(wait -> wait.text().contains("the quota of project sales"))
                                            .count()
                            == 2);
            setQuota("sales", 3, 0);
            assertEquals("sales", second.get());
            assertEquals(7, task.get());
            first.kill();
        }
    }

    @Test
    void jobsOnSeveralNodesShareOneCpu(@TempDir Path folder) {
        setQuota("small", 1, 0);
        String lock = folder.resolve("lock").toString();
        try (Mobula one = connect("small");
                Mobula two = connect("small")) {
            var results = new ArrayList<ObjectRef<Integer>>();
            for (int i = 0; i < 8; i++) {
                results.add(one.task().onNode("node-" + (1 + i % 2)).submit(() -> runAlone(lock)));
                results.add(two.task().onNode("node-1").submit(() -> runAlone(lock)));
            }
            for (ObjectRef<Integer> result : results) assertEquals(1, result.get());
            assertEquals(
                    1,
                    one.task()
                            .onNode("node-1")
                            .submit(() -> Mobula.current()
                                    .task()
                                    .onNode("node-2")
                                    .submit(() -> runAlone(lock))
                                    .get())
                            .get());
        }
    }

    /** Fails if another task runs at the same time. */
    private static int runAlone(String lock) throws Exception {
        Files.createFile(Path.of(lock));
        Thread.sleep(100);
        Files.delete(Path.of(lock));
        return 1;
    }

    @Test
    void aFullProjectCanEndAndDeleteRunsButNotStartThem() {
        setQuota("full", 1, 10_000);
        Journal journal = RunStorage.of(RunStorage.of(admin).viewOf(new ProjectName("full")))
                .journal();
        journal.write(newRun("run/a")).join();
        assertFails(
                "mobula project set full --storage",
                () -> journal.write(newRun("run/b")).join());
        journal.write(new Transaction().append("run/a", new byte[9_000])).join();
        assertFails(
                "Project full cannot store",
                () -> journal.write(new Transaction().append("run/a", new byte[2 << 20]))
                        .join());
        journal.write(new Transaction().delete("run/a")).join();
        assertEquals(0, RunStorage.of(admin).storedBytes(new ProjectName("full")));
        assertTrue(journal.write(newRun("run/b")).join().isPresent());
    }

    private static Transaction newRun(String name) {
        return new Transaction().expect(name, Journal.ABSENT).append(name, new byte[6_000]);
    }
}
