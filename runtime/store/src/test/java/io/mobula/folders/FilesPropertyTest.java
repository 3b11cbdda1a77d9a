package io.mobula.folders;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generates programs that use files across calls. The reference is the same program in one plain folder. */
class FilesPropertyTest {
    private static final List<String> NAMES = List.of("a", "b", "a b", "a.txt");

    @TempDir
    private Path base;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("tests.seeds", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachCallSeesTheFolderOfAPlainRun(int seed) throws IOException {
        var random = new Random(seed);
        Path plain = Files.createDirectory(base.resolve("plain"));
        Path project = base.resolve("project");
        for (int start = 0; start < 2; start++)
            try (var cluster = new SmallCluster(base)) {
                var nodes = new ArrayList<>(List.of(cluster.node(1), cluster.node(2)));
                if (seed % 5 == 0) nodes.add(cluster.nodeWithSharedDisk(3));
                for (int call = 0; call < 15; call++) {
                    change(random, plain, project);
                    long version = cluster.server.publish();
                    do {
                        FileClient node = nodes.get(random.nextInt(nodes.size()));
                        node.await(version);
                        assertEquals(SmallCluster.contents(plain), SmallCluster.contents(node.workingFolder()));
                        change(random, plain, node.workingFolder());
                        node.publishResult();
                        version = Math.max(version, node.publish());
                    } while (random.nextBoolean()); // a call from that task
                    assertEquals(SmallCluster.contents(plain), SmallCluster.contents(project));
                }
            }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void filesStillFollowCallsAfterTheProgramsEndAndARestart(int seed) throws IOException {
        var random = new Random(seed);
        Path plain = Files.createDirectory(base.resolve("plain"));
        try (var cluster = new SmallCluster(base)) {
            long version = 0;
            cluster.startLastingWork();
            for (int start = 0; start < 2; start++) {
                List<FileClient> nodes = List.of(cluster.node(1), cluster.node(2), cluster.node(3));
                for (FileClient node : nodes) node.keep();
                for (int call = 0; call < 12; call++) {
                    if (call == 4) cluster.hasEnded = true;
                    FileClient node = nodes.get(random.nextInt(nodes.size()));
                    node.await(Math.max(version, node.publish()));
                    assertEquals(SmallCluster.contents(plain), SmallCluster.contents(node.workingFolder()));
                    change(random, plain, node.workingFolder());
                    node.publishResult();
                    version = Math.max(version, node.publish());
                }
                cluster.endExecutors();
                try (var later = new SmallCluster(base)) {
                    var _ = later.server.collect();
                    assertEquals(SmallCluster.contents(plain), SmallCluster.contents(base.resolve("project")));
                }
            }
        }
    }

    private static void change(Random random, Path plain, Path real) {
        for (int left = random.nextInt(6); left > 0; left--) {
            long seed = random.nextLong();
            assertEquals(tryOne(new Random(seed), plain), tryOne(new Random(seed), real));
        }
    }

    private static boolean tryOne(Random random, Path root) {
        Path path = pathIn(root, random);
        String line = random.nextInt(3) + "\n";
        try {
            switch (random.nextInt(9)) {
                case 0, 1 -> Files.writeString(path, line);
                case 2 -> Files.writeString(path, line, CREATE, APPEND);
                case 3, 4 -> Files.createDirectories(path);
                case 5 -> Files.move(path, pathIn(root, random), ATOMIC_MOVE);
                case 6 -> FileTrees.delete(path);
                case 7 -> Files.setAttribute(path, "unix:mode", 0755);
                default -> Files.createSymbolicLink(path, Path.of(NAMES.get(random.nextInt(NAMES.size()))));
            }
            return true;
        } catch (IOException | UncheckedIOException impossibleHere) {
            return false;
        }
    }

    private static Path pathIn(Path folder, Random random) {
        Path path = folder.resolve(NAMES.get(random.nextInt(NAMES.size())));
        return random.nextInt(5) < 2 ? pathIn(path, random) : path;
    }
}
