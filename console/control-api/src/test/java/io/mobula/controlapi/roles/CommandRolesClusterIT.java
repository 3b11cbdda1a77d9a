package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.RunStorage;
import io.mobula.credential.Role;
import io.mobula.node.NodeDaemon;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Calls every command that talks to a cluster as each role of the project ads, and aims it at the project sales. The
 * commands and their arguments come from picocli's help, and the hidden ones from the manual's table of earlier
 * spellings. So a new command is included by itself.
 */
class CommandRolesClusterIT {
    /** Is part of each name in the project sales, and of no argument. */
    private static final String HIDDEN = "payroll";

    private static final Pattern ONE_LIST = Pattern.compile("(?s)\n(?:Commands|Actions):\n(.*?)(\n\n|$)");
    private static final Pattern ALL_GROUPS = Pattern.compile("(?s)\nEvery day:\n(.*?)\nStart a first cluster");
    private static final Pattern SUBCOMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*)\\b");
    private static final Pattern OPTIONAL = Pattern.compile("\\[[^\\[\\]]*]");
    private static final Pattern VALUE = Pattern.compile("[A-Z<][^ ]*");

    /** These work on files, or show only nodes. The node must refuse all others. */
    private static final Set<String> OF_NO_PROJECT = Set.of(
            "assets scan",
            "backup list",
            "backup restore",
            "backup verify",
            "cluster control status",
            "cluster restart", // refuses a cluster of one node before it asks for a drain
            "serve check",
            "workflow lint",
            "workflow schema");

    private static final String OF_WHOLE_CLUSTER = "(audit|backup|cluster|drain|memory|project|stack|token)( .*)?";

    /** Once they are allowed, these open a port, wait for another server, or write into the working folder. */
    private static final Set<String> REACH_OUTSIDE =
            Set.of("models publish", "serve deploy", "serve run", "timeline", "ui");

    /** @param arguments the required ones, with capitals in place of their values */
    private record Command(String words, String arguments, String help) {
        boolean has(String option) {
            return Pattern.compile("(?m)^ {2,6}" + option + "\\b").matcher(help).find();
        }
    }

    @TempDir
    private static Path folder;

    private static TwoTeams teams;
    private static Mobula sales;
    private static List<Command> commands;
    private static Path workflow;

    /** Each is tried for all values of a command, until the command accepts one and asks the node. */
    private static List<String> values;

    /** The arguments of the commands whose help does not show all that they need before they ask the node. */
    private static Map<String, String> ownArguments;

    private static ServerSocket mlflow;

    @BeforeAll
    static void start() throws IOException {
        teams = new TwoTeams(folder, NodeDaemon::startWithoutExecutors);
        sales = Mobula.connect(teams.as(TwoTeams.TOKEN).withProject("sales"));
        sales.secrets().set(HIDDEN, "a value");
        assertEquals("x", Workflows.on(sales).start(TeamWork.PAYROLL, "x").result());
        ActorHandle<AtomicInteger> actor = sales.actor().name(HIDDEN).detached().start(AtomicInteger::new);
        assertEquals(0, actor.call(AtomicInteger::get).get());
        Path files = Files.createDirectories(folder.resolve("files"));
        workflow = Files.writeString(files.resolve("one.yaml"), "name: one\nsteps:\n  a: {command: [echo]}\n");
        values = List.of(
                files.resolve("new").toString(),
                "sales",
                "one",
                "done",
                "passed",
                "tasks",
                "1",
                "2026-01-01",
                "1d",
                workflow.toString(),
                files.toString());
        Path models = Files.writeString(
                folder.resolve("serve.yaml"),
                "deployments:\n  one: {class: %s, get: {/one: answer}}\n".formatted(Model.class.getName()));
        mlflow = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        ownArguments = Map.of(
                "assets commit",
                "one " + workflow + " --store " + folder.resolve("store"),
                "backfill start",
                "one --from 2026-01-01 --to 2026-01-02",
                "keys discard",
                "one --all",
                "keys repeat",
                "one --all",
                "models publish",
                "one --mlflow http://127.0.0.1:" + mlflow.getLocalPort(),
                "preview",
                "one",
                "serve deploy",
                models.toString(),
                "serve run",
                models.toString(),
                "submit",
                "--main Main " + jarWithMain());
        // The autoscaler would start nodes, and never ends.
        commands = below("")
                .filter(command -> command.has("--address") && !command.words.equals("autoscale"))
                .toList();
    }

    private static Path jarWithMain() throws IOException {
        Path jar = folder.resolve("one.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("Main.class"));
        }
        return jar;
    }

    public static final class Model {
        public String answer() {
            return "one";
        }
    }

    @AfterAll
    static void stop() throws IOException {
        mlflow.close();
        sales.close();
        teams.close();
    }

    private static Stream<Command> below(String words) {
        String help = TwoTeams.run(words + " --help").ok();
        Matcher list = (words.isEmpty() ? ALL_GROUPS : ONE_LIST).matcher(help);
        if (list.find())
            return SUBCOMMAND
                    .matcher(list.group(1))
                    .results()
                    .flatMap(name -> below((words + " " + name.group(1)).strip()));
        String usage = help.split("\n(?! )", 2)[0]
                .replaceFirst("(?s).*?mobula " + words, "")
                .replaceAll("\\s+", " ");
        while (OPTIONAL.matcher(usage).find()) usage = OPTIONAL.matcher(usage).replaceAll("");
        return Stream.of(new Command(
                words, usage.replaceAll("\\|[^)]*|[()]|\\.\\.\\.", "").strip(), help));
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void noCommandReadsOrChangesAnotherProject(Role role) throws Exception {
        String token = teams.token(role.label(), "ads=" + role);
        Map<String, Long> before = storedOutsideAds();
        var notDenied = new TreeMap<String, String>();
        for (Command command : commands) {
            TwoTeams.Result result = aimAt("sales", command, token);
            if (!result.isDenied())
                notDenied.put(command.words, result.output().lines().findFirst().orElse(""));
        }
        assertEquals(before, storedOutsideAds());
        assertTrue(teams.run(TwoTeams.TOKEN, "actors").ok().contains(HIDDEN));
        assertEquals(OF_NO_PROJECT, notDenied.keySet(), notDenied::toString);
        assertTrue(commands.size() >= 120);
        assertTrue(commands.stream().map(Command::words).toList().containsAll(List.of("apply", "plan")));
    }

    @Test
    @Timeout(600)
    @Tag("slow")
    void anAdminOfOneProjectIsRefusedOnlyTheCommandsForTheWholeCluster() throws Exception {
        teams.run(TwoTeams.TOKEN, "project create one").ok();
        String token = teams.token("of-one", "one=admin");
        var denied = new TreeMap<String, String>();
        for (Command command : commands) {
            if (command.words.matches(OF_WHOLE_CLUSTER) || REACH_OUTSIDE.contains(command.words)) continue;
            TwoTeams.Result result = aimAt("one", command, token);
            if (result.isDenied()) denied.put(command.words, result.output());
        }
        assertEquals(Map.of(), denied);
    }

    private static TwoTeams.Result aimAt(String project, Command command, String token) throws IOException {
        boolean refusesProject = command.words.matches("backup (?!schedule).*");
        String options = (command.has("--project") && !refusesProject ? " --project " + project : "")
                + (command.has("--file") ? " --file " + workflow : "")
                + (command.has("--no-open") ? " --no-open" : "");
        for (int i = 0; ; i++) {
            String generated = VALUE.matcher(command.arguments).replaceAll(values.get(i));
            String line = command.words + " " + ownArguments.getOrDefault(command.words, generated) + options;
            TwoTeams.Result result = teams.run(token, line);
            assertFalse(result.output().contains(HIDDEN), () -> line + "\n" + result.output());
            if (result.isDenied() || result.exitCode() == 0 || command.arguments.isEmpty() || i == values.size() - 1)
                return result;
        }
    }

    @Test
    void listsWithoutAChosenProjectLeaveTheOthersOut() throws Exception {
        String token = teams.token("reader", "ads=admin");
        for (String list : List.of("actors", "list tasks", "events")) {
            assertTrue(teams.run(TwoTeams.TOKEN, list).ok().contains(HIDDEN), list);
            assertFalse(teams.run(token, list).ok().contains(HIDDEN), list);
        }
        for (String list : List.of("runs list", "secret list", "status", "jobs")) {
            String output = teams.run(token, list).ok();
            assertFalse(output.contains(HIDDEN) || output.contains("sales"), output);
        }
    }

    @Test
    void aViewerIsRefusedActorsByKeyAtOnce() throws Exception {
        String token = teams.token("looks", "ads=viewer");
        for (String command : List.of("keys list", "keys delete carts ada", "keys remove carts --force"))
            assertTrue(teams.run(token, command).isDenied(), command);
        try (Mobula viewer = Mobula.connect(teams.as(token))) {
            var key = viewer.byKey(Object.class, "carts").of("ada");
            assertEquals(
                    ErrorCode.ACCESS_DENIED,
                    assertThrows(MobulaException.class, key::delete).code());
        }
    }

    @Test
    void onlyAnAdminOfTheClusterManagesIt() throws Exception {
        String ofDefault = teams.token("of-default", "runner,default=admin");
        for (String command : List.of("token list", "token create more --role admin", "audit", "drain one"))
            assertTrue(teams.run(ofDefault, command).isDenied(), command);
        String admin = teams.token("operator", "admin");
        teams.run(admin, "token create nightly --project ads --role runner --expires 2999-01-01T00:00:00Z")
                .ok();
        assertTrue(teams.run(admin, "token list").ok().matches("(?s).*nightly +ads=runner +\\S+ +operator +2999.*"));
        for (String wrong : List.of(
                "--role none=runner",
                "--role ads=boss",
                "--role a.b=admin",
                "--expires soon",
                "--expires 2001-01-01T00:00:00Z"))
            assertNotEquals(0, teams.run(admin, "token create wrong " + wrong).exitCode(), wrong);
    }

    @Test
    void theAuditLogIsFilteredByTheChosenProject() throws Exception {
        teams.run(TwoTeams.TOKEN, "token create of-cluster --role viewer").ok();
        teams.view("ads").secrets().set("of-ads", "a value");
        teams.run(TwoTeams.TOKEN, "secret remove of-ads --project ads").ok();
        for (String option : List.of("", "--project default", "--project ads", "--project sales")) {
            String log = teams.run(TwoTeams.TOKEN, "audit " + option).ok();
            assertEquals(option.isEmpty() || option.endsWith("default"), log.contains("of-cluster"), option + log);
            assertEquals(option.isEmpty() || option.endsWith("ads"), log.contains("of-ads"), option + log);
        }
    }

    @Test
    void backupsRefuseOptionsWithoutAnEffect() throws Exception {
        for (String action : List.of("create " + folder, "list " + folder, "status", "unschedule"))
            assertRefused("Leave out --project", "backup " + action + " --project ads");
        for (String action : List.of("list ", "verify ", "restore "))
            assertRefused("Leave out --address", "backup " + action + folder);
        TwoTeams.run("backup list " + folder).ok();
    }

    @Test
    void aProjectIsRemovedOnlyAfterItsTokens() throws Exception {
        teams.run(TwoTeams.TOKEN, "project create old").ok();
        var _ = teams.token("of-old", "old=runner");
        var _ = teams.token("of-all", "viewer");
        assertRefused("name: of-old. Revoke", "project remove old --force");
        teams.run(TwoTeams.TOKEN, "token revoke of-old").ok();
        teams.run(TwoTeams.TOKEN, "project remove old --force").ok();
    }

    private static void assertRefused(String message, String command) throws IOException {
        TwoTeams.Result result = teams.run(TwoTeams.TOKEN, command);
        assertTrue(result.exitCode() != 0 && result.output().contains(message), result.output());
    }

    /** The versions of runs, secrets, tokens and projects. Other streams change while a decider goes idle. */
    private static Map<String, Long> storedOutsideAds() {
        Journal journal = RunStorage.of(teams.admin).wholeJournal();
        return Stream.of("~sales:run/", "~sales:secret/", "~sales:duty/", "access/", Projects.PREFIX)
                .flatMap(prefix -> journal.listAll(prefix).stream())
                .collect(Collectors.toMap(Journal.Stream::name, Journal.Stream::version));
    }
}
