package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.CacheCorpus.Case;
import io.mobula.workflow.CacheCorpus.Version;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets each program of {@link CacheCorpus} make an asset, and registers it after an edit that changes its result. */
class StaleCodeTest {
    /** These cases change an input of the run, which no registration knows. */
    private static final Set<String> OF_THE_RUN = Set.of("input", "data", "undeclared");

    @TempDir
    private Path folder;

    @Test
    void eachEditOfCodeStaticFieldsCapturedObjectsOrLibrariesMakesTheAssetStale() throws Exception {
        List<Case> cases = CacheCorpus.cases().stream()
                .filter(each -> Collections.disjoint(each.parts().keySet(), OF_THE_RUN))
                .filter(each -> !each.parts().getOrDefault("before", "").contains("System.setProperty"))
                .toList();
        assertTrue(cases.size() > 50);
        List<URL[]> originals = build(cases, 3);
        List<URL[]> edited = build(cases, 8);
        var faults = new ArrayList<String>();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")))) {
            for (int i = 0; i < cases.size(); i++) {
                Case each = cases.get(i);
                List<?> afterRun = reasons(mobula, each, originals.get(i), true);
                if (!afterRun.isEmpty()) faults.add(each.title() + " is stale after its run: " + afterRun);
                List<?> afterRestart = reasons(mobula, each, originals.get(i), false);
                if (!afterRestart.isEmpty() && !each.title().endsWith(": local"))
                    faults.add(each.title() + " is stale without an edit: " + afterRestart);
                if (reasons(mobula, each, edited.get(i), false).isEmpty()) faults.add(each.title() + " stays fresh");
            }
        }
        assertEquals("", String.join("\n", faults));
    }

    private List<URL[]> build(List<Case> cases, int value) throws Exception {
        List<Version> versions = cases.stream()
                .map(each -> new Version(each, value, 0, true, false))
                .toList();
        return CacheCorpus.build(versions, CacheCorpus.PRODUCING, folder.resolve("build" + value), folder);
    }

    /** Registers the program with new classes, and returns why its asset is stale then. */
    private List<AssetStatus.Reason> reasons(Mobula mobula, Case of, URL[] classPath, boolean runs) throws Exception {
        Predicate<Workflow<?, ?>> registers = workflow -> {
            Workflows.on(mobula).register(workflow);
            return runs;
        };
        try (var loader = new URLClassLoader(classPath, getClass().getClassLoader())) {
            Run<?> run = CacheCorpus.call(of, loader, mobula, registers);
            if (runs) assertTrue(run.result(Duration.ofMinutes(1)) instanceof String);
            return Assets.on(mobula).find(of.packageName()).orElseThrow().reasons();
        }
    }
}
