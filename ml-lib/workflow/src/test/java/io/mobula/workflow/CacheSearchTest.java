package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.CacheCorpus.Case;
import io.mobula.workflow.CacheCorpus.Version;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each program of {@link CacheCorpus}, then with code that its step does not use, then with an edit that changes
 * its result. Each run has new classes. The seed chooses the numbers, the route to the code, and a jar or a folder.
 */
@Tag("pipeline")
class CacheSearchTest {
    private static final long SEED = Long.getLong("tests.seed", 1);

    private record Outcome(Object result, boolean isCached, String note) {}

    @TempDir
    private Path folder;

    @Test
    void aHitEqualsTheComputedResultAndUnrelatedCodeKeepsIt() throws Exception {
        search(SEED);
    }

    @Test
    @Tag("drill")
    @Tag("slow")
    @Timeout(600)
    void theSameHoldsForMoreSeeds() throws Exception {
        for (long seed = SEED + 1; seed <= SEED + 4; seed++) search(seed);
    }

    private void search(long seed) throws Exception {
        var random = new Random(seed);
        List<Case> cases = CacheCorpus.cases();
        assertTrue(cases.size() > 60);
        var originals = new ArrayList<Version>();
        var unrelated = new ArrayList<Version>();
        var edited = new ArrayList<Version>();
        for (Case each : cases) {
            int value = random.nextInt(2, 40);
            boolean readsResults = each.parts().get("body").contains(".get()");
            int route = random.nextInt(CacheCorpus.ROUTES.size() - (readsResults ? 1 : 0));
            boolean isJar = random.nextBoolean();
            originals.add(new Version(each, value, route, isJar, false));
            unrelated.add(new Version(each, value, route, isJar, true));
            edited.add(new Version(each, value + random.nextInt(1, 40), route, isJar, false));
        }
        Path home = folder.resolve("seed" + seed);
        var faults = new ArrayList<String>();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home.resolve("mobula")))) {
            List<Outcome> first = run(originals, home.resolve("original"), mobula);
            List<Outcome> second = run(unrelated, home.resolve("unrelated"), mobula);
            List<Outcome> third = run(edited, home.resolve("edited"), mobula);
            for (int i = 0; i < cases.size(); i++) {
                String name =
                        cases.get(i).title() + " (route " + originals.get(i).route() + ")";
                boolean mayMiss = cases.get(i).title().matches(".*: (wide|local)");
                if (!second.get(i).result.equals(first.get(i).result)) faults.add(name + " gives " + second.get(i));
                if (!mayMiss && !second.get(i).isCached)
                    faults.add(name + " misses after an unrelated edit: " + second.get(i).note);
                if (third.get(i).isCached) faults.add(name + " is STALE");
                else if (third.get(i).result.equals(first.get(i).result)) faults.add(name + " has no real edit");
                String why = third.get(i).note;
                if (!why.contains("changed") || why.contains("its key")) faults.add(name + " has no reason: " + why);
            }
        }
        assertEquals("", String.join("\n", faults), "-Dtests.seed=" + seed);
    }

    private List<Outcome> run(List<Version> versions, Path build, Mobula mobula) throws Exception {
        Path data = folder.resolve("data.txt");
        List<URL[]> classPaths = CacheCorpus.build(versions, CacheCorpus.CACHED, build, data);
        var outcomes = new ArrayList<Outcome>();
        for (int i = 0; i < versions.size(); i++) {
            Case of = versions.get(i).of();
            Files.writeString(
                    data,
                    of.fill(
                            of.parts().getOrDefault("data", of.parts().getOrDefault("undeclared", "")),
                            versions.get(i).value()));
            try (var loader = new URLClassLoader(classPaths.get(i), getClass().getClassLoader())) {
                Run<?> run = CacheCorpus.call(of, loader, mobula, _ -> true);
                Object result = run.result(Duration.ofSeconds(60));
                outcomes.add(new Outcome(
                        result,
                        run.steps().getLast().state() == StepStatus.State.CACHED,
                        run.steps().getLast().note()));
            }
        }
        return outcomes;
    }
}
