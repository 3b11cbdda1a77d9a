package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Bytes;
import io.mobula.run.log.StoredFingerprint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FingerprintTest {
    private static Workflow<Void, Command.Result> job(String second, String script, int minutes) {
        return Workflow.define("job", Void.class, (w, _) -> {
            w.task(second, Command.of("true"));
            return w.task("load")
                    .timeout(Duration.ofMinutes(minutes))
                    .run(Command.of("sh", "load.sh").file("load.sh", script));
        });
    }

    @Test
    void theHashesAreThoseOfEarlierReleases() {
        var known = Fingerprint.of(new StoredFingerprint(List.of(
                new StoredFingerprint.Fact("a", "kind", false, "task"),
                new StoredFingerprint.Fact("", "file ä", true, "#1f"),
                new StoredFingerprint.Fact("a", "when", false, ""))));
        assertEquals(
                "41943d30847201972097af48c7580bb8",
                Fingerprint.of(known.stored()).hash());
        assertEquals("c572b2d1cda396f28c0e75f2e9e06c10", known.graphHash());
    }

    private static Fingerprint capturing(Object value) {
        return Workflow.define("job", Void.class, (w, _) -> w.task("a", () -> value != null))
                .fingerprint();
    }

    @Test
    void changesAreNamedByStep() {
        assertEquals(
                List.of(
                        "- a",
                        "+ b",
                        "~ load: its code, files, settings or variables have changed",
                        "~ load: file load.sh has changed",
                        "~ load: timeout 5m -> 10m"),
                job("b", "new", 10).fingerprint().changesFrom(job("a", "old", 5).fingerprint()));
    }

    private static Fingerprint withPolicies(UnaryOperator<GraphTask> policies) {
        return Workflow.define(
                        "job", Void.class, (w, _) -> policies.apply(w.task("a")).run(() -> 1))
                .fingerprint();
    }

    @Test
    void changedPoliciesHaveNoJavaNames() {
        Fingerprint before = withPolicies(
                task -> task.pool(Pool.slots("db", 4)).slotsPerKey(2).memory(Bytes.mebi(512)));
        Fingerprint after = withPolicies(task -> task.pool(Pool.rate("db", 4, Duration.ofSeconds(1)))
                .memory(Bytes.mebi(2048))
                .retry(Retry.times(2))
                .join(Join.ALL_DONE)
                .poolKey("Size(OF \"a\") 1.0")
                .atMostOnce());
        assertEquals("""
                ~ a: at-most-once is added: true
                ~ a: join all-succeeded -> all-done
                ~ a: pool {name: "db", slots: 4, slots-per-key: 2} -> {name: "db", starts: 1, per: 0.25s}
                ~ a: pool-key is added: "Size(OF \\"a\\") 1.0"
                ~ a: resources ["memory": 512 MiB] -> ["memory": 2 GiB]
                ~ a: retry is added: {times: 2, delay: 0.1s, factor: 2, jitter: 0.2}""", String.join("\n", after.changesFrom(Fingerprint.of(before.stored()))));
    }

    @Test
    void codeCountsForTheHashButNotForThatOfTheGraph() {
        Fingerprint old = job("a", "old", 5).fingerprint();
        assertEquals(old.hash(), job("a", "old", 5).fingerprint().hash());
        assertNotEquals(old.hash(), job("a", "new", 5).fingerprint().hash());
        assertEquals(old.graphHash(), job("a", "new", 5).fingerprint().graphHash());
        assertNotEquals(old.graphHash(), job("a", "old", 6).fingerprint().graphHash());
    }

    private static Fingerprint wiredInOrder(String... names) {
        return Workflow.define("job", String.class, (w, in) -> {
                    for (String name : names) {
                        Out<Boolean> part = in.map(text -> text.contains(name));
                        w.task(name, () -> part.get());
                    }
                    return in;
                })
                .fingerprint();
    }

    @Test
    void theOrderOfTheWiringDoesNotCount() {
        assertEquals(wiredInOrder("a", "b").hash(), wiredInOrder("b", "a").hash());
    }

    @Test
    void capturedValuesCountAndAreNotStored() {
        assertNotEquals(
                capturing(List.of("a", "b")).hash(),
                capturing(List.of("a\", \"b")).hash());
        assertNotEquals(
                capturing(new int[] {1}).hash(), capturing(new int[] {2}).hash());
        assertFalse(capturing("hunter2").stored().toString().contains("hunter2"));
        var cycle = new ArrayList<Object>();
        cycle.add(cycle);
        assertEquals(capturing(cycle).hash(), capturing(cycle).hash());
    }

    @Test
    void aRegistrationKeepsItsFingerprint(@TempDir Path folder) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Workflows workflows = Workflows.on(mobula);
            assertEquals(Optional.empty(), workflows.registered("job"));
            workflows.register(job("a", "old", 5));
            assertEquals(
                    job("a", "old", 5).fingerprint().hash(),
                    workflows.registered("job").orElseThrow().hash());
        }
    }
}
