package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.notification.Notifications;
import io.mobula.output.Printed;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.cli.TextTerminal;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Command;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Signal;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FileRunsTest extends RunningFileTests {
    private static final String NASTY = "a b'\"; $(echo x) `echo y` ${{ run.id }} &=/?#\\ é";

    @Test
    void resultsFlowThroughMapsFilesAndInnerWorkflows() {
        write("twice.yaml", """
                name: twice
                inputs: {word: text, mark: {type: text, default: "!"}}
                steps:
                  say: {command: [echo, "${{ input.word }}${{ input.word }}${{ input.mark }}"]}
                """);
        assertEquals(
                "{\"all\":[[\"a1a1!\",\"a2a2!\"],[\"b1b1!\",\"b2b2!\"]],\"copy\":\"x\",\"rows\":7}",
                json("""
                name: job
                steps:
                  list:
                    shell: |
                      printf 'a\\nb\\n'
                      echo '{"rows": [7]}' > out.json; printf x > x.bin
                    outputs: [out.json, x.bin]
                  each:
                    for-each: ${{ steps.list.lines }}
                    as: letter
                    steps:
                      digits:
                        for-each: [1, 2]
                        steps:
                          one: {workflow: twice.yaml, input: {word: "${{ letter }}${{ item }}"}}
                  copy:
                    command: [cat, in.bin]
                    write: {in.bin: "${{ steps.list.files['x.bin'] }}"}
                result:
                  all: ${{ steps.each }}
                  rows: ${{ steps.list.files['out.json'].json.rows[-1] }}
                  copy: ${{ steps.copy }}
                """, Map.of()));
    }

    @Test
    void expressionsGiveTheirValues() {
        assertEquals(
                "[\"2026-03-30 00:30\",\"2026-03-29 00:30\",\"22:30\",\"job-1\",\"${{ x }}\",\"no\",true,true,5,\"n=0.001\"]",
                json("""
                name: job
                zone: Europe/Berlin
                inputs: {limit: {type: integer, default: null}, rate: {type: number, default: 1e-3}}
                vars: {before: "${{ shift(run.scheduled, '-1d') }}"}
                steps:
                  all:
                    value:
                      - ${{ date(run.scheduled, 'yyyy-MM-dd HH:mm') }}
                      - ${{ date(vars.before, 'yyyy-MM-dd HH:mm') }}
                      - ${{ date(run.scheduled, 'HH:mm', 'UTC') }}
                      - ${{ run.id }}
                      - $${{ x }}
                      - no
                      - ${{ number('2') == 2.0 and not contains('abc', 'x') }}
                      - ${{ vars.before < run.scheduled or false }}
                      - ${{ input.limit ?? 5 }}
                      - n=${{ input.rate }}
                """, Map.of()));
    }

    @Test
    void valuesStayTextInCommands() {
        assertEquals(Data.json(List.of(NASTY, NASTY)), json("""
                name: job
                inputs: {text: text}
                steps:
                  word: {command: [printf, "%s", "${{ input.text }}"]}
                  variable: {shell: 'printf %s "$TEXT"', env: {TEXT: "${{ steps.word }}"}}
                result: ["${{ steps.word }}", "${{ steps.variable }}"]
                """, Map.of("text", NASTY)));
    }

    @Test
    void withPipefailEachProgramOfAPipeCounts() {
        String file = "name: job\nsteps: {a: {shell: '%s | cat; echo \"$# after\"', pipefail: true, retry: 0}}";
        assertContains("exit code 3", failure(start(file.formatted("(exit 3)"), Map.of())));
        assertEquals("\"0 after\"", json(file.formatted("true"), Map.of()));
    }

    @Test
    void aFailureInAPipeFailsTheStepUnlessItOptsOut() {
        String file = "name: job\nsteps: {a: {shell: 'false | cat; echo after', retry: 0%s}}";
        assertContains("false ended with exit code 1 in a pipe", failure(start(file.formatted(""), Map.of())));
        assertContains("in a pipe", failure(start(file.formatted(", env: {A: '${{ run.id }}'}"), Map.of())));
        assertEquals("\"after\"", json(file.formatted(", pipefail: false"), Map.of()));
    }

    @Test
    void theCheckOfPipesCountsInNoHash() throws IOException {
        Path file = Files.writeString(folder.resolve("pipe.yaml"), "name: job\nsteps: {a: {shell: date | cat}}");
        Workflow<Object, Command.Result> plain =
                Workflow.define("job", (w, _) -> w.task("a", Command.of("sh", "-ec", "date | cat")));
        assertEquals(
                plain.fingerprint().hash(),
                WorkflowFile.load(file).fingerprint().hash());
    }

    @Test
    void valuesStayTextInRequests() throws IOException {
        var seen = new CopyOnWriteArrayList<String>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            seen.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("X-Name"));
            exchange.sendResponseHeaders(201, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            String file = """
                    name: job
                    inputs: {api: url, id: text, name: text, text: text}
                    steps:
                      post:
                        retry: 0
                        http:
                          url: ${{ input.api }}/items/${{ input.id }}?q=${{ input.id }}
                          headers: {X-Name: "${{ input.name }}"}
                          json: {said: "<${{ input.text }}>"}
                    result: ["${{ steps.post.status }}", "${{ steps.post.json.said }}"]
                    """;
            String api = "http://localhost:" + server.getAddress().getPort() + "/";
            assertEquals(
                    Data.json(List.of(201, "<" + NASTY + "\n>")),
                    json(file, Map.of("api", api, "id", "../a b&c=#", "name", "Al", "text", NASTY + "\n")));
            assertContains(
                    "must be one line of ASCII",
                    failure(start(file, Map.of("api", api, "id", "1", "name", "Al\r\nX-Admin: 1", "text", ""))));
            assertContains(
                    "would change the path",
                    failure(start(file, Map.of("api", api, "id", "..", "name", "Al", "text", ""))));
            assertEquals(List.of("/items/..%2Fa%20b%26c%3D%23?q=..%2Fa%20b%26c%3D%23 Al"), seen);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void conditionsJoinsAndSignalsChooseTheSteps() {
        Run<Object> run = start("""
                name: job
                steps:
                  approve: {signal: {type: boolean}}
                  late: {signal: {type: boolean, at-most: 1ms}}
                  yes: {when: "${{ steps.approve }}", value: approved}
                  no: {when: "${{ steps.late ?? false }}", value: late}
                  broken: {command: "false", retry: 0}
                  end:
                    join: all-done
                    value: ["${{ steps.no ?? steps.yes }}", "${{ skipped(steps.no) }}", "${{ failed(steps.broken) }}"]
                """, Map.of());
        run.send(Signal.of("approve", Boolean.class), true);
        assertEquals(List.of("approved", true, true), run.result(LIMIT));
    }

    @Test
    void handlersRunAndTheFailureStays() throws IOException {
        Path log = folder.resolve("log");
        assertContains("only 2 rows", failure(start("""
                name: job
                inputs: {log: text}
                steps:
                  count: {command: [echo, 2]}
                  check: {assert: "${{ number(steps.count) > 5 }}", message: "only ${{ steps.count }} rows"}
                on-failure:
                  alert: {shell: 'echo "$STEP" >> "$LOG"', env: {STEP: "${{ failure.path }}", LOG: &log "${{ input.log }}"}}
                finally:
                  clean: {shell: 'echo clean >> "$LOG"', env: {LOG: *log}}
                """, Map.of("log", log.toString()))));
        assertEquals("main/check\nclean\n", Files.readString(log, UTF_8));
    }

    @Test
    void aWrongInputIsRefusedWithAllItsMistakes() {
        String file = """
                name: job
                inputs: {day: date, size: {type: text, choices: [s, m], default: s}}
                steps: {a: {command: "true", join: always}}
                """;
        String message = assertThrows(
                        IllegalArgumentException.class, () -> start(file, Map.of("dai", "2026-01-01", "size", "xl")))
                .getMessage();
        assertContains("\"dai\" is unknown (Did you mean \"day\"?); the input \"day\" is missing;", message);
        assertContains("must be one of [\"s\",\"m\"]", message);
        assertEquals(List.of(), Workflows.on(mobula()).list());

        var inner = load(file);
        var outer = Workflow.durable(
                "outer", String.class, (w, day) -> w.task("inner").workflow(inner, Map.of("dai", day)));
        Run<?> run = Workflows.on(mobula()).start(outer, "2026-01-01");
        assertContains("the input \"day\" is missing", failure(run));
        assertEquals(
                List.of(),
                run.steps().stream().filter(step -> step.path().endsWith("/a")).toList());
    }

    private StepStatus.State stateOfStep(String file, Map<String, Object> input) {
        Run<Object> run = start(file, input);
        run.result(LIMIT);
        return run.steps().getFirst().state();
    }

    @Test
    void theCacheIgnoresLayoutAndUnreadInputsButNotScripts() {
        write("a.sh", "echo 1");
        String file = """
                name: job
                inputs: {a: text, b: text}
                steps:
                  s: {script: [a.sh, "${{ input.a }}"], env: {X: x, Y: x}, cache: 1d}
                """;
        String other = """
                steps: # a comment
                  s:
                    cache: 24h
                    env: {Y: &x x, X: *x}
                    script: ['a.sh', '${{input.a}}']
                inputs: {b: text, a: text}
                name: job
                """;
        assertEquals(StepStatus.State.SUCCEEDED, stateOfStep(file, Map.of("a", "1", "b", "1")));
        assertEquals(StepStatus.State.CACHED, stateOfStep(other, Map.of("a", "1", "b", "2")));
        assertEquals(StepStatus.State.SUCCEEDED, stateOfStep(file, Map.of("a", "2", "b", "1")));
        write("a.sh", "echo 2");
        assertEquals(StepStatus.State.SUCCEEDED, stateOfStep(file, Map.of("a", "1", "b", "1")));
    }

    @Test
    void handlersAndStepsWithFalseInheritNoCache() {
        String file = """
                name: job
                description:
                defaults: {cache: 1d}
                steps:
                  usual: {command: [echo, a]}
                  off: {command: [echo, b], cache: false}
                  outer:
                    cache: 1h
                    steps:
                      group:
                        cache: false
                        steps:
                          inner: {command: [echo, c]}
                          own: {command: [echo, d], cache: 1h}
                finally:
                  clean: {command: [echo, e]}
                """;
        start(file, Map.of()).result(LIMIT);
        Run<Object> again = start(file, Map.of());
        again.result(LIMIT);
        assertEquals(
                List.of("main/outer/group/own", "main/usual"),
                again.steps().stream()
                        .filter(step -> step.state() == StepStatus.State.CACHED)
                        .map(StepStatus::path)
                        .sorted()
                        .toList());
    }

    private Printed runWithRecords(int factor) {
        Path source = write("Shop.java", """
                package shop;
                import io.mobula.api.Task;
                public class Shop {
                    record Rows(int count) {}
                    record Load(int count) implements Task<Rows> { public Rows call() { return new Rows(count * %d); } }
                    record Tell(Rows rows, String unit) implements Task<String> { public String call() { return rows.count() + unit; } }
                }
                """.formatted(factor));
        String[] options = {
            "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", folder + "/classes", source.toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
        Path file = write("w.yaml", """
                name: job
                class-path: classes
                inputs: {n: integer}
                steps:
                  load: {java: shop.Shop.Load, with: {count: "${{ input.n }}"}, cache: 1d}
                  tell: {java: shop.Shop$Tell, with: {rows: "${{ steps.load }}", unit: " of ${{ steps.load.count }}"}}
                """);
        Printed printed = command(this::mobula, "run", file, "{\"n\": 3}");
        close();
        session = Optional.empty();
        return printed;
    }

    @Test
    void recordsOfAJarAreStepsAndTheirCodeIsInTheCacheKey() {
        Printed first = runWithRecords(2);
        assertEquals("6 of 6\n", first.out(), first.err());
        assertContains("load cached", runWithRecords(2).err());
        assertEquals("9 of 9\n", runWithRecords(3).out());
    }

    @Test
    void applyRegistersOnceAndPlanChangesNothing() {
        String text = """
                name: job
                inputs: {who: {type: text, default: world}}
                steps: {a: {value: "hello ${{ input.who }}"}}
                """;
        Path file = write("w.yaml", text);
        assertContains("+ workflow job", command(this::mobula, "plan", file).out());
        var registered = new RegisteredWorkflows(RunClient.of(mobula()));
        assertEquals(List.of(), registered.list());
        assertContains("1 added", command(this::mobula, "apply", file).out());
        var first = registered.find("job").orElseThrow();
        assertEquals("{\"who\":\"world\"}", first.exampleInput());
        assertContains("1 up to date", command(this::mobula, "apply", file).out());
        write("w.yaml", "# a comment\n" + text);
        assertContains(
                "~ the text of w.yaml", command(this::mobula, "plan", file).out());
        write("w.yaml", text.replace("{value: \"hello", "{timeout: 5m, value: \"bye"));
        assertContains(
                "~ a: its code, files, settings or variables have changed\n      ~ a: timeout is added: 5m\n",
                command(this::mobula, "plan", file).out());
        assertEquals(first, registered.find("job").orElseThrow());
        String id = registered.start("job", "null", Optional.empty()).id();
        assertEquals(
                "hello world", Workflows.on(mobula()).find(id).orElseThrow().result(LIMIT));
    }

    @Test
    void applySetsAndRemovesTheTriggersOfTheFile() {
        String text = """
                name: job
                inputs: {n: integer}
                triggers:
                  nightly: {cron: 30 2 1 1 *, zone: Europe/Berlin, missed: none, input: {n: 1}}
                  late: {every: 3000d, overlap: skip, unless: {fired: nightly, within: 5h}, input: {n: 2}}
                steps: {a: {value: "${{ cause.kind }} ${{ cause.source }} ${{ input.n }}"}}
                """;
        Path file = write("w.yaml", text);
        assertContains(
                "+ trigger job.nightly: cron 30 2 1 1 *",
                command(this::mobula, "apply", file).out());
        assertContains("No changes", command(this::mobula, "apply", file).out());
        Triggers triggers = Triggers.on(mobula());
        triggers.fire("job.nightly");
        assertEquals(
                "manual job.nightly 1",
                Workflows.on(mobula()).find("job-1").orElseThrow().result(LIMIT));

        triggers.setJson(Trigger.every("by-hand", Duration.ofDays(3_000)), "job", Optional.of("{\"n\": 5}"));
        write("w.yaml", text.replaceFirst("  late.*\n", "").replace("n: 1", "n: 3"));
        String changes = command(this::mobula, "apply", file).out();
        assertContains("- trigger job.late", changes);
        assertContains("~ trigger job.nightly", changes);
        assertEquals(
                List.of("by-hand", "job.nightly"),
                triggers.list().stream().map(TriggerStatus::name).toList());
        assertEquals(Optional.of("{\"n\":3}"), triggers.status("job.nightly").inputJson());
    }

    @Test
    void applyWarnsOfWatchedNamesThatDoNotExist() {
        Path load = write("load.yaml", "name: load\ntriggers: {drop: {every: 3000d}}\nsteps: {a: {sleep: 1s}}");
        Path alarm = write("alarm.yaml", """
                name: alarm
                triggers:
                  late: {every: 3000d, unless: {fired: drop, within: 1h}}
                  slip: {after: laod}
                  right: {after: load}
                steps: {a: {sleep: 1s}}
                """);
        List<String> warnings =
                command(this::mobula, "apply", alarm, load).err().lines().toList();
        assertEquals(2, warnings.size(), warnings::toString);
        assertContains("no trigger \"drop\". Did you mean \"load.drop\"?", warnings.getFirst());
        assertContains("no workflow \"laod\". Did you mean \"load\"?", warnings.getLast());
    }

    @Test
    void aFailedRunContinuesWithAnAppliedFix() {
        String text = "name: job\nsteps: {a: {command: [PROGRAM, hi], retry: 0}}";
        command(this::mobula, "apply", write("w.yaml", text.replace("PROGRAM", "false")));
        runs("start", "job");
        Run<?> run = Workflows.on(mobula()).find("job-1").orElseThrow();
        assertThrows(WorkflowException.class, run::result);
        assertContains("`mobula runs retry job-1 --local` continues", runs("show", "job-1"));
        assertContains("job-1", runs("list", "job", "--state", "failed"));
        command(this::mobula, "apply", write("w.yaml", text.replace("PROGRAM", "echo")));
        assertContains("--latest", runs("retry", "job-1"));
        assertThrows(WorkflowException.class, run::result);
        runs("retry", "job-1", "--latest");
        assertEquals("hi\n", ((Command.Result) run.result(LIMIT)).text());
        assertContains("no such runs", runs("list", "--state", "failed"));
        String log = runs("logs", "job-1");
        assertTrue(log.matches("(?s).*Version: 1.*Version: 1.*Version: 2.*hi\\s*"), log);
    }

    @Test
    @Timeout(120)
    void aStepWaitsForANodeWithItsLabels() throws InterruptedException {
        command(this::mobula, "apply", write("w.yaml", """
                name: job
                steps:
                  any: {command: [echo], resources: {where: "zone!=a"}}
                  labelled: {command: [echo], resources: {where: zone=a}, after: any}
                """));
        runs("start", "job");
        while (!runs("show", "job-1").contains("the labels zone=a, which no node has")) Thread.sleep(50);
    }

    private String runs(String... arguments) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(0, new RunsCommand().run(List.of(arguments), new TextTerminal(out, out, mobula())));
        return text.toString();
    }

    @Test
    void runNamesTheNotificationsThatWereNotApplied() {
        Path file = write("w.yaml", "{name: quiet, steps: {a: {value: 1}}, notify: {team: {command: [echo]}}}");
        assertContains(
                "will not be sent: quiet.team",
                command(this::mobula, "run", file).err());
        var _ = command(this::mobula, "apply", file);
        assertFalse(command(this::mobula, "run", file).err().contains("will not be sent"));
    }

    @Test
    void applySetsAndRemovesTheNotificationsOfTheFile() {
        String steps = "name: job\nsteps: {a: {sleep: 1s}}\n";
        Path file = write(
                "w.yaml", steps + "notify: {team: {command: [echo, a], on: failed, slow-after: 1h, timeout: 5s}}");
        assertContains(
                "+ notification job.team", command(this::mobula, "apply", file).out());
        assertEquals(
                Notification.of("job.team", Channel.command("echo", "a").timeout(Duration.ofSeconds(5)))
                        .forWorkflow("job")
                        .on(Notification.Event.FAILED)
                        .slowAfter(Duration.ofHours(1)),
                Notifications.on(mobula()).status("job.team").notification());
        assertContains("No changes", command(this::mobula, "apply", file).out());
        assertContains(
                "- notification job.team",
                command(this::mobula, "apply", write("w.yaml", steps)).out());
        assertEquals(List.of(), Notifications.on(mobula()).list());
    }

    @Test
    void aMissingSecretOfATriggerStopsApplyBeforeAnyChange() {
        Path file = write("w.yaml", "name: job\ntriggers: {hook: {webhook: absent}}\nsteps: {a: {sleep: 1s}}");
        Printed refused = command(this::mobula, "apply", file);
        assertEquals(1, refused.exitCode());
        assertContains("absent", refused.err());
        assertEquals(Optional.empty(), Workflows.on(mobula()).registered("job"));
    }

    @Test
    void aFailedCheckBlocksItsAsset() {
        assertContains("ASSET_CHECK_FAILED", failure(start("""
                name: job
                inputs: {tenant: text}
                steps:
                  load:
                    command: [echo, 0]
                    produces: orders
                    pool: {name: db, slots: 2, slots-per-key: 1}
                    pool-key: ${{ input.tenant }}
                  rows: {assert: "${{ number(steps.load) > 0 }}", checks: orders}
                """, Map.of("tenant", "a"))));
        assertContains(
                "ASSET_CHECK_FAILED",
                failure(start("name: other\nsteps: {use: {command: date, reads: orders}}", Map.of())));
    }

    @Test
    void anAssetThatIsNewEachTimeMakesItsReadersStale() {
        String load = """
                name: load
                steps:
                  same: {command: [seq, 100], produces: regions}
                  other: {command: [seq, 100], produces: {asset: orders, new-each-time: true, max-age: 1d}}
                  both: {command: [echo, "${{ steps.same }}", "${{ steps.other }}"], produces: both}
                """;
        start(load, Map.of()).result();
        start("""
                name: use
                steps:
                  a: {command: date, reads: regions, produces: [map]}
                  b: {command: date, reads: orders, produces: [{asset: report}]}
                """, Map.of()).result();
        start(load, Map.of()).result();
        Assets assets = Assets.on(mobula());
        assertEquals(AssetStatus.State.FRESH, assets.find("map").orElseThrow().state());
        assertEquals(
                AssetStatus.State.STALE, assets.find("report").orElseThrow().state());
    }

    @Test
    void runShowsProgressAndFailures() {
        Path file = write("w.yaml", "name: job\nsteps: {a: {shell: 'echo out; exit 3', retry: 1}}");
        Printed printed = command(this::mobula, "run", file);
        assertEquals(1, printed.exitCode());
        for (String line : List.of("a started", "a | out", "a attempt 2", "Run job-1 has failed", "exit code 3"))
            assertContains(line, printed.err());
    }

    @Test
    void aFileWithMistakesOpensNoSession() {
        Path good = write("good.yaml", "name: job\nsteps: {a: {sleep: 1s}}");
        Path bad = write("bad.yaml", "name: other");
        assertEquals(2, command(this::mobula, "apply", good, bad).exitCode());
        Printed lint = command(this::mobula, "lint", bad, good);
        assertEquals(2, lint.exitCode());
        assertContains("good.yaml is valid", lint.out());
        assertContains("bad.yaml:1:1: \"steps\" is missing", lint.err());
        assertEquals(Optional.empty(), session);
    }
}
