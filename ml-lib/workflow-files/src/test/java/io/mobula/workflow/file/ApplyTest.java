package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.output.Printed;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplyTest extends FolderTests {
    private static final String YEARLY = "triggers: {yearly: {cron: '0 3 1 1 *', start-paused: true}}\n";

    private static String flow(String name) {
        return "name: " + name + "\nsteps: {a: {value: 1}}\n";
    }

    private Printed applyFile(Path file) {
        return command(() -> mobula, "apply", file);
    }

    private static List<String> registered(Mobula session) {
        var _ = Workflows.on(session);
        return new RegisteredWorkflows(RunClient.of(session))
                .list().stream().map(Registration::workflow).toList();
    }

    private List<String> triggers() {
        return Triggers.on(mobula).list().stream().map(TriggerStatus::name).toList();
    }

    @Test
    void appliesEachKindOnceAndLeavesOtherFilesAlone() throws IOException {
        put("a/load.yaml", YEARLY + """
                name: load
                notify: {team: {command: [echo]}}
                steps:
                  orders: {command: [echo], produces: orders, pool: {name: db, slots: 2}}
                  inner: {workflow: parts/inner.yaml}
                """);
        put("a/parts/inner.yaml", flow("inner"));
        put("a/flow.yml", "{name: größe.v2, steps: {a: {value: 1}}}");
        put("a/chart.yaml", "name: chart\n---\nkind: {{ .Values.kind }}\n");
        put("a/catalog.yaml", "assets: {}");
        put("a/.github/ci.yaml", "name: ci\nsteps: []");
        String plan = run(3, "plan a --check");
        for (String line : List.of(
                "+ asset orders",
                "+ pool db: 2 slots",
                "; paused",
                "+ notification load.team",
                "Skipped a/chart.yaml",
                "inner.yaml: it is a part of a/load.yaml")) assertContains(line, plan);
        assertEquals(List.of(), registered(mobula));
        assertContains("2 added", run(0, "apply a --prune"));
        assertEquals(List.of("größe.v2", "load"), registered(mobula));
        assertTrue(audit.contains("setTrigger load.yearly"), audit::toString);
        assertTrue(Triggers.on(mobula).status("load.yearly").paused());
        Triggers.on(mobula).resume("load.yearly");
        assertContains("No changes: 2 up to date.", run(0, "plan a --prune --check"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | z.yaml      | name: z;step: {a: {value: 1}}                                | Did you mean
            2 | mobula.yaml | sorce: x                                                     | Did you mean
            2 | mobula.yaml | project: Zwei Wörter                                         | cannot be the name of a project
            2 | mobula.yml  | project: sales                                               | Name it mobula.yaml
            2 | z.yaml      | deployments: {m: {class: no.Such}}                           | need the library for serving
            1 | z.yaml      | name: good;steps: {a: {value: 1}}                            | both define the workflow good
            1 | z.yaml      | name: z;triggers: {t: {webhook: absent}};steps: {a: {value: 1}} | absent
            1 | z.yaml      | name: z;triggers: {t: {stale: other}};steps: {a: {value: 1}} | cannot refresh
            1 | z.yaml      | name: z;steps: {a: {value: 1, pool: {name: db, slots: 3}}}   | Give both the same size
            """)
    void oneWrongFileStopsAllChanges(int exitCode, String file, String text, String message) throws IOException {
        put("a/good.yaml", flow("good") + "pool: db");
        put("a/" + file, text.replace(';', '\n'));
        assertContains(message, run(exitCode, "apply a"));
        assertEquals(List.of(), registered(mobula));
    }

    @Test
    void eachManifestChoosesItsProjectAndSource() throws IOException {
        var sales = new ProjectName("sales");
        put("a/mobula.yaml", "source: all");
        put("a/daily.yaml", flow("daily"));
        put("a/sales/mobula.yaml", "project: sales");
        put("a/sales/daily.yaml", flow("daily") + YEARLY);
        assertThrows(ConnectionException.class, () -> run(1, "apply a"));
        assertEquals(List.of(), registered(mobula));
        RunStorage.of(mobula).projects().create(Project.named(sales));
        String plan = run(0, "plan a");
        assertContains("Project default, source all:\n  + workflow daily", plan);
        assertContains("Project sales, source all:\n  + workflow daily", plan);
        assertContains("Project sales, source all:", run(0, "plan a/sales/daily.yaml"));
    }

    private Mobula createProject(String name) {
        RunStorage.of(mobula).projects().create(Project.named(new ProjectName(name)));
        return RunStorage.of(mobula).viewOf(new ProjectName(name));
    }

    @Test
    void eachProjectGetsTheWorkflowsOfALinkedFolder() throws IOException {
        put("common/shared.yaml", "name: shared\nsteps: {a: {workflow: inner.yaml}}");
        put("common/inner.yaml", flow("inner"));
        put("a/mobula.yaml", "source: all");
        put("a/daily.yaml", flow("daily"));
        var projects = new ArrayList<Mobula>();
        for (String name : List.of("hr", "sales")) {
            projects.add(createProject(name));
            Path manifest = put("a/" + name + "/mobula.yaml", "project: " + name);
            for (String link : List.of("common", "same"))
                Files.createSymbolicLink(manifest.resolveSibling(link), folder.resolve("common"));
            Files.createSymbolicLink(manifest.resolveSibling("up"), folder.resolve("a"));
        }
        run(0, "apply a --prune");
        for (Mobula project : projects) assertEquals(List.of("shared"), registered(project));
        run(0, "plan a --prune --check");
    }

    @Test
    void namesWhatNoPruneReachesAnyMore() throws IOException {
        Mobula sales = createProject("sales");
        var _ = createProject("shop");
        put("a/mobula.yaml", "source: all");
        put("a/keep.yaml", flow("keep"));
        put("a/sales/mobula.yaml", "project: sales");
        put("a/sales/daily.yaml", flow("daily"));
        put("a/team/mobula.yaml", "source: team");
        put("a/team/weekly.yaml", flow("weekly"));
        Path foreign = put("ab/other.yaml", flow("other"));
        run(0, "apply ab");
        Files.delete(foreign);
        run(0, "apply a");
        assertEquals("No changes: 3 up to date.", run(0, "plan a --prune").strip());

        put("a/sales/mobula.yaml", "project: shop");
        Files.move(folder.resolve("a/team"), folder.resolve("gone"));
        String output = run(0, "apply a --prune");
        assertContains("workflow daily. Use `mobula triggers remove`", output);
        assertContains("with --project sales.", output);
        assertContains("even with --prune: workflow weekly. Use", output);
        assertEquals(List.of("daily"), registered(sales));
        assertEquals(List.of("keep", "other", "weekly"), registered(mobula));
    }

    @Test
    void anotherSourceMustTakeOver() throws IOException {
        put("a/daily.yaml", flow("daily") + YEARLY);
        Path other = put("b/daily.yaml", flow("daily"));
        run(0, "apply a --source billing");
        assertContains("belongs to the source 'billing'", run(1, "apply b"));
        assertEquals(1, applyFile(other).exitCode());
        assertThrows(IllegalArgumentException.class, () -> Workflows.on(mobula).register(WorkflowFile.load(other)));
        assertEquals(List.of("daily.yearly"), triggers());
        assertContains("~ the source: billing -> mail", run(0, "apply b --source mail --take-over"));
        assertTrue(audit.contains("takeOverWorkflow daily"));
        run(1, "apply a --source billing");
    }

    @Test
    void assetsTriggersAndProgramsOfOthersAreProtected() throws IOException {
        put("a/w.yaml", "name: one\nsteps: {a: {command: [echo], produces: orders}}");
        put("b/w.yaml", "name: two\nsteps: {a: {command: [echo], produces: orders}}\n" + YEARLY);
        Workflows.on(mobula).register(WorkflowFile.load(put("b/x.yaml", flow("three"))));
        run(0, "apply a");
        Triggers.on(mobula).setJson(Trigger.every("two.yearly", Duration.ofDays(3_000)), "one", Optional.empty());
        String refusals = run(1, "apply b --source mail");
        assertContains("give it to the source 'mail'", refusals);
        for (String part : List.of("produces the asset orders", "trigger two.yearly", "workflow three exists"))
            assertContains(part, refusals);
    }

    @Test
    void aSingleFileNeverReplacesTheWorkflowOfAnotherFolder() throws IOException {
        String text = flow("daily") + YEARLY;
        assertEquals(0, applyFile(put("a/daily.yaml", text)).exitCode());
        assertContains("--take-over", applyFile(put("b/daily.yaml", text)).err());
        assertContains(
                "--take-over",
                applyFile(put("b/daily.yaml", text.replace("yearly", "mail"))).err());
        assertEquals(
                1, applyFile(put("b/daily.yaml", text.replace("{a:", "{b:"))).exitCode());
        assertEquals(List.of("daily.yearly"), triggers());
        Printed similar = applyFile(put("b/daily.yaml", text.replace("value: 1", "value: 2")));
        assertEquals(1, similar.exitCode());
        assertContains("--take-over", similar.err());
        assertContains("No changes", applyFile(put("a/daily.yaml", text)).out());
    }

    @Test
    void allCheckoutsOfARepositoryAreOneSource() throws IOException {
        List<String> remotes = List.of(
                "https://ci:password@example.org:8443/Data/flows.git",
                "git@example.org:data/flows",
                "ssh://git@example.org/data/flows/",
                "../0");
        for (int i = 0; i < remotes.size(); i++) {
            put(i + "/.git/config", "[core]\n\tbare = false\n[remote \"origin\"]\n\turl = " + remotes.get(i) + "\n");
            put(i + "/etl/sub/w.yaml", flow("daily") + "# " + i);
            assertContains("source git:example.org/data/flows/etl:", run(0, "apply " + i + "/etl --prune"));
        }
        put("0/.git/worktrees/tree/commondir", "../..\n");
        put("tree/.git", "gitdir: ../0/.git/worktrees/tree\n");
        assertEquals(0, applyFile(put("tree/etl/sub/w.yaml", flow("daily"))).exitCode());
        run(0, "plan tree/etl --check");
        assertEquals(
                1,
                applyFile(put("tree/other/w.yaml", flow("daily") + "# another team"))
                        .exitCode());
    }

    @Test
    void pruneKeepsRunsDataVersionsAndOtherSources() throws IOException {
        put("a/keep.yaml", flow("keep"));
        Path old = put("a/old.yaml", "name: old\nsteps: {a: {command: [echo], produces: orders}}\n" + YEARLY);
        put("b/other.yaml", flow("other"));
        run(0, "apply a");
        run(0, "apply b");
        assertEquals(0, command(() -> mobula, "run", old).exitCode());
        Files.delete(old);
        assertContains("--prune removes them: workflow old", run(0, "apply a"));
        assertContains("- workflow old", run(0, "apply a --prune"));
        assertEquals(List.of("keep", "other"), registered(mobula));
        assertEquals(List.of(), triggers());
        assertEquals(
                Optional.of(1), Workflows.on(mobula).find("old-1").orElseThrow().version());
        assertTrue(RecordJournal.of(RunStorage.of(mobula))
                .find(Streams.ASSET.of("orders"))
                .isPresent());
        run(0, "plan a --prune --check");
        Workflows.on(mobula).versions("old").rollBack(1);
        assertTrue(registered(mobula).contains("old"));
        assertContains("- workflow old", run(0, "plan a --prune"));
        put("a/old.yaml", flow("old"));
        assertContains("1 changed", run(0, "apply a"));
    }

    @Test
    void aRegisteredWorkflowIsStillUpdatedWhenAnotherIncludesIt() throws IOException {
        put("a/lib.yaml", flow("lib"));
        run(0, "apply a");
        put("a/outer.yaml", "name: outer\nsteps: {a: {workflow: lib.yaml}, b: {workflow: same.yaml}}");
        put("a/same.yaml", flow("outer"));
        put("a/lib.yaml", flow("lib").replace("1", "2"));
        assertContains("1 added, 1 changed, 0 removed", run(0, "apply a --prune"));
        assertEquals(Optional.of(2), Workflows.on(mobula).versions("lib").current());
        assertEquals(
                "Skipped a/same.yaml: it is a part of a/outer.yaml.\nNo changes: 2 up to date.",
                run(0, "plan a").strip());
        new RegisteredWorkflows(RunClient.of(mobula)).unregister("lib");
        assertContains("Skipped a/lib.yaml", run(0, "plan a --prune --check"));
    }

    @Test
    void pruneRemovesTheTriggersOfAnUnregisteredWorkflowOfItsSource() throws IOException {
        put("a/keep.yaml", flow("keep"));
        Path old = put("a/old.yaml", flow("old") + YEARLY);
        put("b/other.yaml", flow("other") + YEARLY);
        run(0, "apply a");
        run(0, "apply b");
        for (String name : List.of("old", "other")) new RegisteredWorkflows(RunClient.of(mobula)).unregister(name);
        Files.delete(old);
        assertContains("- trigger old.yearly", run(0, "apply a --prune"));
        assertEquals(List.of("other.yearly"), triggers());
        run(0, "plan a --prune --check");
    }

    @Test
    void warnsOfTriggersThatWatchWhatThePruneRemoves() throws IOException {
        Path nightly = put("a/nightly.yaml", flow("nightly") + YEARLY);
        put("a/late.yaml", flow("late") + """
                triggers:
                  late: {deadline: nightly.yearly, within: 2h}
                  next: {after: nightly, start-paused: true}
                  own: {after: program}
                """);
        assertEquals(
                0,
                command(() -> mobula, "run", put("program.yaml", flow("program")))
                        .exitCode());
        assertFalse(run(0, "apply a").contains("warning"));
        assertEquals(0, command(() -> mobula, "run", nightly).exitCode());
        put("a/nightly.yaml", flow("delays") + YEARLY);
        assertFalse(run(0, "plan a").contains("warning"));
        for (String line : List.of("plan a --prune", "apply a --prune", "plan a"))
            assertEquals(
                    List.of(
                            "a/late.yaml:4:20: warning: after this apply, the project has no trigger \"nightly.yearly\"",
                            "a/late.yaml:5:17: warning: after this apply, the project has no workflow \"nightly\""),
                    run(0, line)
                            .lines()
                            .filter(text -> text.contains("arning"))
                            .map(text -> text.split("\\. ", -1)[0])
                            .toList());
    }

    @ParameterizedTest
    @CsvSource({"wait-for", "start"})
    void warnsOfAStepThatNamesAMissingWorkflow(String kind) throws IOException {
        put("a/nightly.yaml", flow("nightly"));
        put("a/w.yaml", "name: w\nsteps: {a: {%1$s: nightly}, b: {%1$s: nigthly}}".formatted(kind));
        String plan = run(0, "plan a");
        assertContains("the project has no workflow \"nigthly\". Did you mean \"nightly\"?", plan);
        assertFalse(plan.contains("no workflow \"nightly"), plan);
    }

    @Test
    void aRenameDoesNotRepeatTheRunOfAPastTime() throws IOException {
        String once = "triggers: {t: {once: 2020-01-04T06:00%s}}";
        put("a/keep.yaml", flow("keep") + "triggers: {t: {once: 2999-01-04}}");
        assertFalse(run(0, "plan a").contains("at once"));
        put("a/w.yaml", flow("old") + once.formatted(", start-paused: true"));
        run(0, "apply a");
        put("a/w.yaml", flow("new") + once.formatted(""));
        assertContains("its time has passed, so it fires at once", run(0, "plan a --prune"));
        Triggers.on(mobula).fire("old.t");
        assertContains("would repeat the run", run(1, "apply a --prune"));
        assertContains("would repeat the run", run(1, "apply a/w.yaml"));
        Triggers.on(mobula).remove("old.t");
        run(0, "plan a --prune");
    }

    @Test
    void doubtfulPrunesAreRefused() throws IOException {
        put("a/mobula.yaml", "source: team");
        put("a/sub/keep.yaml", flow("keep"));
        Path daily = put("a/daily.yaml", flow("daily"));
        run(0, "apply a");
        put("empty/mobula.yaml", "source: team");
        for (String wrong : List.of("empty", "missing", "a/sub"))
            assertThrows(IllegalArgumentException.class, () -> run(2, "apply " + wrong + " --prune"));
        put("wrong/w.yaml", flow("unrelated"));
        assertContains("may be the wrong folder", run(1, "apply wrong --source team --prune"));
        put("a/daily.yaml", "");
        assertContains("the workflow daily is not updated, because a/daily.yaml looks like", run(0, "plan a"));
        assertContains("a/daily.yaml looks like its file", run(1, "apply a --prune"));
        Files.delete(daily);
        put("a/daily.ymal", flow("daily"));
        assertContains("a/daily.ymal looks like its file", run(1, "apply a --prune"));
        assertEquals(List.of("daily", "keep"), registered(mobula));
        put("a/mobula.yaml", "source: team\nexclude: ['*.ymal']");
        assertContains("1 removed", run(0, "apply a --prune"));
    }

    @Test
    void finishesTheWorkOfACommandThatStoppedAfterAnyChange() throws IOException {
        for (String last : List.of("registerWorkflow", "setTrigger", "setNotification")) {
            Path file = put(last + "/w.yaml", flow(last) + YEARLY + "notify: {team: {command: [echo]}}");
            var out = new PrintWriter(new StringWriter());
            var dying = new Terminal(out, out, mobula, change -> {
                if (change.startsWith(last)) throw new IllegalStateException("killed");
            });
            assertEquals(1, new FolderCommand.Apply().run(List.of(file.toString()), dying));
            run(0, "apply " + last);
            run(0, "plan " + last + " --check");
            assertTrue(triggers().contains(last + ".yearly"));
            assertEquals(1, Workflows.on(mobula).versions(last).list().size());
        }
    }

    @Test
    void versionsAreShownComparedAndRolledBack() throws IOException {
        String text = "name: job\ndescription: Adds.\nowners: data-team\nlabels: {tier: 1}\nsteps:\n  a: {value: 1}\n";
        applyFile(put("w.yaml", text));
        assertContains(
                "1 changed",
                applyFile(put("w.yaml", text.replace("value: 1", "value: 2"))).out());
        assertContains(
                "@@ -3,4 +3,4 @@\n owners: data-team\n labels: {tier: 1}\n steps:\n-  a: {value: 1}\n+  a: {value: 2}\n",
                command(() -> mobula, "diff", "job").out());
        command(() -> mobula, "rollback", "job", 1);
        assertContains(
                "Owners: data-team\n  Labels: tier=1\n  Steps: a\n\n--- w.yaml\n" + text,
                command(() -> mobula, "show", "job").out());
        assertContains("1 changed", applyFile(folder.resolve("w.yaml")).out());
        assertEquals(Optional.of(2), Workflows.on(mobula).versions("job").current());
    }
}
