package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.message.DurableValue;
import io.mobula.node.NodeDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The files of runs on a cluster whose nodes join, die and leave (JRN-10). */
@Tag("slow")
class KeptFilesProcessIT {
    private static final List<String> SETTINGS =
            List.of(LocalCluster.WITHOUT_EXECUTORS, "control.node-timeout=30 s", "durable.unclaimed=1 minute");
    private static final List<String> CONTROL = List.of("node-1", "node-2", "node-3");
    private static final Duration UNCLAIMED_LIMIT = Duration.ofMinutes(2);

    private final List<String> nodes = new ArrayList<>(List.of("node-1", "node-2", "node-3", "node-4"));
    private final Random random = new Random(1);
    private LocalCluster cluster;

    private List<SavedValue.File> save(RunStorage storage, int count) {
        var files = new ArrayList<SavedValue.File>();
        for (int i = 0; i < count; i++) {
            var bytes = new byte[20_000];
            random.nextBytes(bytes);
            files.addAll(storage.save(bytes, "an input").files());
        }
        assertEquals(count, files.size());
        return files;
    }

    private Path copy(String node, SavedValue.File file) {
        return cluster.dir().resolve("nodes", node, "durable", file.sha256());
    }

    private Set<Path> copies(List<String> on, List<SavedValue.File> files) {
        var copies = new HashSet<Path>();
        for (String node : on) for (SavedValue.File file : files) copies.add(copy(node, file));
        copies.removeIf(copy -> !Files.exists(copy));
        return copies;
    }

    private boolean keepersHave(List<SavedValue.File> files) {
        return files.stream()
                .allMatch(file -> CopyRules.keepers(new DurableValue(file.sha256(), file.sizeBytes()), nodes).stream()
                        .allMatch(keeper -> Files.exists(copy(keeper, file))));
    }

    private NodeDaemon join(String name) {
        nodes.add(name);
        var settings = new ArrayList<>(SETTINGS);
        settings.addAll(List.of(
                "node.name=" + name,
                "node.port=0",
                "node.unix-socket=off",
                "control.pekko-port=0",
                "store.memory=64 MiB",
                "node.data-dir=" + cluster.dir().resolve("nodes", name)));
        return NodeDaemon.startWithoutExecutors(MobulaConfig.load(ConfigSources.none()
                .withFile(cluster.dir().resolve("nodes", "node-4.conf"))
                .withOverrides(settings)));
    }

    @Test
    @Timeout(600)
    void keptFilesReachTheirKeepersAndOnlyOthersAreDeleted() throws Exception {
        try (var started = LocalCluster.start(nodes.size(), CONTROL.size(), SETTINGS)) {
            cluster = started;
            List<SavedValue.File> kept;
            List<SavedValue.File> unkept;
            try (Mobula mobula = cluster.connect()) {
                RunStorage storage = RunStorage.of(mobula);
                kept = save(storage, 40);
                storage.journal().write(new Transaction().keep("run", kept)).get();
                unkept = save(storage, 10);
            }
            try (var _ = join("node-5")) {
                Until.holds("the new node has its share", LocalCluster.LIMIT, () -> keepersHave(kept));
                Set<Path> before = copies(nodes, kept);
                assertTrue(before.size() > CopyRules.COPIES * kept.size(), "former keepers have copies too");
                Until.value("only kept files are left", UNCLAIMED_LIMIT, () -> copies(nodes, unkept), Set::isEmpty);

                // One of them leads the journal.
                for (String node : CONTROL) cluster.replace(node);
                assertTrue(copies(nodes, kept).containsAll(before), "no copy of a kept file was deleted");

                CommandLine.run(cluster, 0, "drain", "node-4");
                nodes.remove("node-4");
                Until.holds("the others have the files of node-4", LocalCluster.LIMIT, () -> keepersHave(kept));
                assertTrue(before.stream().allMatch(Files::exists), "no copy of a kept file was deleted");

                try (Mobula mobula = cluster.connect()) {
                    RunStorage.of(mobula)
                            .journal()
                            .write(new Transaction().delete("run"))
                            .get();
                }
                Until.value("no file is left", UNCLAIMED_LIMIT, () -> copies(nodes, kept), Set::isEmpty);
            }
        }
    }
}
