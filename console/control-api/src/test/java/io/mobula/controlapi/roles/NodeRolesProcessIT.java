package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.attach.client.Attachment;
import io.mobula.attach.client.ListingClient;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.attach.message.JobRequest;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Dialer;
import io.mobula.call.Identity;
import io.mobula.call.Purpose;
import io.mobula.call.Token;
import io.mobula.cli.Services;
import io.mobula.cli.job.ShellRequest;
import io.mobula.cli.job.Target;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.credential.JobToken;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Workflows;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Programs with named tokens, on a node that runs each job in an executor. */
class NodeRolesProcessIT {

    @TempDir
    private static Path folder;

    private static TwoTeams teams;
    private static String runner;
    private static Mobula sales;

    @BeforeAll
    static void start() throws Exception {
        teams = new TwoTeams(folder);
        for (String project : List.of("default", "sales", "ads"))
            teams.view(project).secrets().set("password", "password of " + project);
        runner = teams.token("ci", "sales=runner");
        sales = Mobula.connect(teams.as(runner));
    }

    @AfterAll
    static void stop() {
        sales.close();
        teams.close();
    }

    private static void assertDenied(Executable call) {
        assertFails("ACCESS_DENIED", call);
    }

    private static void assertFails(String expected, Executable call) {
        var trace = new StringWriter();
        assertThrows(RuntimeException.class, call).printStackTrace(new PrintWriter(trace));
        assertTrue(trace.toString().contains(expected), trace::toString);
    }

    @Test
    void aTaskReadsOnlyTheSecretsAndStreamsOfItsProject() {
        assertEquals("password of sales", TeamWork.password(sales, "sales"));
        assertFails("SECRET_UNKNOWN", () -> sales.secrets().read("none"));
        assertThrows(IllegalArgumentException.class, () -> sales.secrets().read("no name"));
        assertDenied(() -> sales.secrets().set("password", "changed"));
        assertDenied(() -> TeamWork.password(sales, "ads"));
        assertDenied(() -> TeamWork.runs(sales, "default"));
        assertFails("login ***", () -> TeamWork.failWithPassword(sales));
    }

    @Test
    void aTaskOfTheDefaultProjectReachesNoOtherProject() throws Exception {
        for (String token : List.of(teams.token("plain", "default=runner"), TwoTeams.TOKEN))
            try (Mobula session = Mobula.connect(teams.as(token))) {
                assertEquals("password of default", TeamWork.password(session, "default"));
                assertDenied(() -> TeamWork.password(session, "sales"));
                assertDenied(() -> TeamWork.runs(session, "ads"));
            }
    }

    @Test
    void aCommandThatCallsMobulaIsARunnerOfItsProject() throws Exception {
        String key = JobToken.redeem(TeamWork.variable(sales, JobToken.VARIABLE));
        teams.run(key, "runs list").ok();
        assertTrue(teams.run(key, "runs list --project ads").isDenied());
    }

    @Test
    void largeValuesReachExecutorsAndNodes() {
        ObjectRef<byte[]> large = sales.put(new byte[1 << 20]);
        ObjectRef<byte[]> copy = TeamWork.copy(sales, large);
        assertFails("1 took it, of 1", () -> sales.persist(copy).join());
        assertEquals(1 << 20, copy.get().length);
    }

    @Test
    void aViewerReadsRunsButNoSecretInThemAndChangesNothing() throws Exception {
        assertEquals(
                "ada:password of sales",
                Workflows.on(sales).start(TeamWork.LOGIN, "ada").result());
        String viewer = teams.token("guest", "sales=viewer");
        String shown = teams.run(viewer, "runs show login-1").ok();
        assertTrue(shown.contains("url") && !shown.contains("password of"), shown);
        assertTrue(teams.run(viewer, "list tasks").ok().contains("url"));
        assertTrue(teams.run(viewer, "runs delete login-1").isDenied());
        try (Mobula guest = Mobula.connect(teams.as(viewer))) {
            assertDenied(() -> guest.submit(() -> 1).get());
            assertDenied(() -> guest.secrets().read("password"));
        }
        teams.run(runner, "runs delete login-1").ok();
        assertTrue(teams.run(TwoTeams.TOKEN, "audit --user ci").ok().contains("deleteRun"));
    }

    @Test
    void aViewerPlansTriggersAndNotificationsWithSecrets(@TempDir Path files) throws Exception {
        Files.writeString(files.resolve("load.yaml"), """
                name: load
                triggers: {hook: {webhook: key}}
                notify: {team: {slack: chat, on: failed}}
                steps: {a: {value: 1}}
                """);
        String plan = teams.run(teams.token("planner", "sales=viewer"), "plan " + files)
                .ok();
        assertTrue(plan.contains("1 to add") && plan.contains("were not checked"), plan);
    }

    @Test
    void anActorIsOutOfReachOfOtherProjectsEvenByItsId() throws Exception {
        ActorHandle<AtomicInteger> counter = sales.actor().name("counter").start(AtomicInteger::new);
        assertEquals(1, counter.call(AtomicInteger::incrementAndGet).get());
        Address node = Address.parse(teams.node.address());
        Duration limit = Duration.ofMinutes(1);
        DirectoryListing all = ListingClient.list(node, Access.of(Token.of(runner)), limit);
        ActorId id = all.actors().stream()
                .filter(actor -> actor.spec().name().equals("counter"))
                .findFirst()
                .orElseThrow()
                .id();
        Access rival = Access.of(Token.of(teams.token("rival", "ads=admin")));
        var job = new JobRequest("rival", new Manifest(List.of()), ClassVersion.NONE, Identity.Host.here("test"));
        try (var other = Attachment.open(List.of(node), rival, job, limit)) {
            for (DirectoryRequest request : List.of(
                    new DirectoryRequest.LookUpActor(id),
                    new DirectoryRequest.FetchCreation(id, 1),
                    new DirectoryRequest.EndActor(id, ActorEnd.KILLED, "")))
                assertDenied(() -> other.ask(request).toCompletableFuture().join());
            ClusterView.Executor executor = all.view().executors().getFirst();
            Function<ProcessId, Dialer> as = sender -> rival.dialer(
                    new Identity(other.cluster(), rival.token(), Optional.of(sender), other.capability(), job.host()));
            Dialer own = as.apply(other.driver());
            for (Purpose purpose : List.of(
                    new Purpose.Attach(),
                    new Purpose.Open(executor.process(), 1),
                    new Purpose.Bulk(executor.process())))
                assertDenied(() -> own.dial(Address.parse(executor.host().address()), purpose, limit));
            assertDenied(() -> own.dial(node, new Purpose.Bulk(executor.job()), limit));
            for (ProcessId sender : List.of(executor.job(), executor.process(), teams.node.process()))
                assertDenied(() -> as.apply(sender).dial(node, new Purpose.Attach(), limit));
        }
        assertEquals(2, counter.call(AtomicInteger::incrementAndGet).get());
    }

    @Test
    void aSubmittedJobGetsOnlyTheKeyOfItsProject() throws Exception {
        Path file = folder.resolve("job-token");
        var jobs = Services.installed().jobs().get();
        var target = new Target(teams.node.address(), runner, Optional.empty());
        String command =
                "printf %%s \"$MOBULA_JOB_TOKEN\" > %1$s.new; mv %1$s.new %1$s; exec sleep 600".formatted(file);
        var request = new ShellRequest("report", command, Optional.empty(), Map.of(), Optional.empty(), Map.of());
        String onlooker = teams.token("onlooker", "viewer,ads=admin");
        assertDenied(() -> jobs.submit(
                new Target(target.address(), onlooker, Optional.empty()).withProject(new ProjectName("sales")),
                request));
        String id = jobs.submit(target, request).id();
        while (!Files.exists(file)) {
            assertFalse(jobs.job(target, id).hasEnded());
            Thread.sleep(20);
        }
        assertDenied(() -> Mobula.connect(teams.as(Files.readString(file)).withProject("default"))
                .close());
        assertTrue(
                teams.run(JobToken.redeem(Files.readString(file)), "jobs").ok().contains("report"));
        assertTrue(teams.run(onlooker, "stop " + id).isDenied());
        teams.run(runner, "stop " + id).ok();
    }

    @Test
    void aListOfAllStreamsSkipsWholePagesOfHiddenOnes() throws Exception {
        var many = new Transaction().setHeader("b/shown", new byte[0]);
        for (int i = 0; i < Journal.PAGE_ITEMS; i++) many.setHeader("access/hidden/" + i, new byte[0]);
        RunStorage.of(teams.admin).wholeJournal().write(many).join();
        try (Mobula session = Mobula.connect(teams.as(teams.token("of-default", "default=viewer")))) {
            assertEquals(
                    List.of("b/shown", "secret/password"),
                    RunStorage.of(session).wholeJournal().listAll("").stream()
                            .map(Journal.Stream::name)
                            .toList());
        }
    }

    @Test
    void aRevokedTokenLosesItsOpenSession() throws Exception {
        String token = teams.token("leaver", "ads=viewer");
        try (Mobula session = Mobula.connect(teams.as(token))) {
            RecordJournal journal = RecordJournal.of(RunStorage.of(session));
            assertEquals(List.of(), journal.listAll("run/"));
            teams.tokens().revoke("leaver");
            assertThrows(MobulaException.class, () -> {
                for (int i = 0; i < 1_200 && journal.listAll("run/").isEmpty(); i++) Thread.sleep(50);
            });
        }
        assertFails(
                "was revoked, or is of another cluster",
                () -> Mobula.connect(teams.as(token)).close());
    }
}
