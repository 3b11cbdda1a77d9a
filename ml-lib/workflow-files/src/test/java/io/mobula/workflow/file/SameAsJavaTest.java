package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.api.Priority;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Command;
import io.mobula.workflow.Fingerprint;
import io.mobula.workflow.HttpCall;
import io.mobula.workflow.Join;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Pairs of a file and its Java form. */
class SameAsJavaTest extends FileTests {
    record Train(double rate, List<String> columns) implements Task<String> {
        @Override
        public String call() {
            return "model";
        }
    }

    private record Params(List<String> regions) {}

    private void assertSameHash(Workflow<?, ?> java, String file) {
        Workflow<?, ?> loaded = load(file);
        assertEquals(List.of(), loaded.fingerprint().changesFrom(java.fingerprint()));
        assertEquals(java.fingerprint().hash(), loaded.fingerprint().hash());
        assertEquals(Set.copyOf(java.graph().nodes()), Set.copyOf(loaded.graph().nodes()));
    }

    @Test
    void allPolicies() {
        write("load.py", "print(1)\n");
        assertSameHash(
                Workflow.define(
                        "job",
                        Void.class,
                        (w, _) -> w.task("load")
                                .retry(Retry.times(5)
                                        .on(IOException.class)
                                        .backoff(Duration.ofSeconds(2), 3)
                                        .jitter(0.5)
                                        .atMost(Duration.ofHours(1)))
                                .timeout(Duration.ofMinutes(90))
                                .deadline(Duration.ofDays(1))
                                .pool(Pool.slots("db", 4))
                                .cpus(0.5)
                                .gpus(1)
                                .memory(Bytes.gibi(2))
                                .resources(Resources.none().and("licence", 1))
                                .priority(Priority.HIGH)
                                .cache(Cache.forTime(Duration.ofDays(7)).key("v2"))
                                .atMostOnce()
                                .run(Command.of("python3", "load.py", "--all")
                                        .file("load.py", "print(1)\n")
                                        .environment("LEVEL", "1.10")
                                        .output("rows.csv")
                                        .withSecrets(Map.of("PASSWORD", "db")))),
                """
                name: job
                steps:
                  load:
                    script: [load.py, --all]
                    env: {LEVEL: 1.10}
                    secrets: {PASSWORD: db}
                    outputs: rows.csv
                    retry: {times: 5, on: java.io.IOException, delay: 2s, factor: 3, jitter: 0.5, at-most: 1h}
                    timeout: 1h30m
                    deadline: 1d
                    pool: {name: db, slots: 4}
                    cpus: 0.5
                    gpus: 1
                    memory: 2GiB
                    resources: {licence: 1}
                    priority: high
                    cache: {for: 7d, keys: [v2]}
                    at-most-once: true
                """);
    }

    @Test
    void allKindsOfSteps() {
        write("inner.yaml", "name: inner\nsteps: {a: {shell: date}}");
        var inner = Workflow.define("inner", Void.class, (w, _) -> w.task("a", Command.of("sh", "-ec", "date")));
        assertSameHash(
                Workflow.define(
                        "job",
                        Void.class,
                        (w, _) -> w.block("main")
                                .pool(Pool.mutex("job"))
                                .onFailure(
                                        _ -> w.task("alert", HttpCall.postJson("https://example.com/a", "{\"n\":1}")))
                                .andFinally(() -> w.task("clean").workflow(inner, w.value(null)))
                                .run(() -> {
                                    var approve = w.task("approve")
                                            .signal(Signal.of("ok", Boolean.class), Duration.ofDays(1));
                                    var pause = w.task("pause").sleep(Duration.ofSeconds(5));
                                    return w.map("each", w.value(List.of("a", "b")))
                                            .after(approve, pause)
                                            .join(Join.ONE_SUCCEEDED)
                                            .concurrency(2)
                                            .minSuccess(0.5)
                                            .each(_ -> w.task("train", new Train(0.1, List.of("x"))));
                                })),
                """
                name: job
                pool: job
                steps:
                  each:
                    for-each: [a, b]
                    after: [pause, approve]
                    join: one-succeeded
                    concurrency: 2
                    min-success: 0.5
                    steps:
                      train:
                        java: io.mobula.workflow.file.SameAsJavaTest.Train
                        with: {rate: 0.1, columns: [x]}
                  approve: {signal: {name: ok, type: boolean, at-most: 1d}}
                  pause: {sleep: 5s}
                on-failure:
                  alert: {http: {url: "https://example.com/a", json: {n: 1}}}
                finally:
                  clean: {workflow: inner.yaml}
                """);
    }

    @Test
    void withExpressionsTheGraphIsTheSameAndOnlyTheCodeDiffers() {
        Workflow<Params, ?> java = Workflow.define("job", Params.class, (w, in) -> {
            var counts = w.map(
                    "count",
                    in.map(Params::regions),
                    region -> w.task("one")
                            .retry(Retry.times(1))
                            .run(() -> Command.of("echo", region.get()).call()));
            return w.task("report")
                    .when(() -> !counts.get().isEmpty())
                    .retry(Retry.times(1))
                    .run(() -> Command.of("echo", counts.get().toString()).call());
        });
        Workflow<?, ?> file = load("""
                name: job
                inputs: {regions: list}
                defaults: {retry: 1}
                steps:
                  count:
                    for-each: ${{ input.regions }}
                    steps:
                      one: {command: [echo, "${{ item }}"]}
                  report:
                    when: ${{ length(steps.count) > 0 }}
                    command: [echo, "${{ steps.count }}"]
                """);
        assertEquals(java.graph(), file.graph());
        assertEquals(java.fingerprint().graphHash(), file.fingerprint().graphHash());
        assertNotEquals(java.fingerprint().hash(), file.fingerprint().hash());
    }

    @Test
    void layoutDoesNotCountButScriptsAndDefaultsDo() {
        write("a.sh", "echo 1\n");
        String file = """
                name: job
                inputs: {day: date, n: {type: object, default: {a: 1, b: 2}}}
                steps:
                  a: {script: [a.sh, "${{ input.day }}"], env: {X: "1", Y: "${{ input.n }}"}, timeout: 60s}
                  b: {http: {url: "https://example.com/${{ steps.a }}", json: {p: 1, q: 2}}}
                """;
        Fingerprint first = load(file).fingerprint();
        write("a.sh", "echo 1\r\n");
        assertEquals(List.of(), load("""
                # Another order, and other quotation marks.
                steps:
                  b:
                    http:
                      json: {q: 2, p: 1}
                      url: https://example.com/${{steps.a}}
                  a:
                    timeout: 1m
                    env:
                      Y: ${{ input.n }}
                      X: 1
                    script:
                      - 'a.sh'
                      - ${{   input.day }}
                inputs:
                  n: {default: {b: 2, a: 1}, type: object}
                  day: {type: date}
                name: job
                """).fingerprint().changesFrom(first));
        assertEquals(
                List.of("~ check of the input has changed", "~ a: its code, files, settings or variables have changed"),
                load(file.replace("a: 1", "a: 3")).fingerprint().changesFrom(first));
        write("a.sh", "echo 2\n");
        assertNotEquals(first.hash(), load(file).fingerprint().hash());
        assertEquals(first.graphHash(), load(file).fingerprint().graphHash());
    }
}
