package io.mobula.workflow.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.Catalog;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The catalog of a scan is loaded again, and the JDK's globs say which files each entry has. */
class FolderScanPropertyTest {
    private static final List<String> FOLDERS =
            List.of("", "raw/", "raw/day=2026-03-0#/", "images/#/", "~tmp/", "Raw/old/");
    private static final List<String> STEMS = List.of(
            "sales",
            "sales#",
            "sales-#",
            "sales-##",
            "sales-all",
            "sales-2026-03-0#",
            "part-0000#-c#",
            "a b",
            "_SUCCESS",
            ".hidden",
            "#");
    private static final List<String> ENDINGS = List.of(".csv", ".csv.gz", ".snappy.parquet", ".json", ".png", "");

    @TempDir
    private Path folder;

    private static String pick(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private Catalog scan(Path root, Iterable<String> files) throws IOException {
        for (String file : files) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), "");
        }
        Path target = folder.resolve("catalog.yaml");
        return Catalog.load(Files.writeString(
                target, new FolderScan(root.toString(), Optional.empty(), _ -> {}).write(Optional.of(target))));
    }

    @Test
    void eachVisibleFileBelongsToExactlyOneAsset() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            var random = new Random(seed);
            var files = new TreeSet<>(Set.of("readme.txt"));
            for (int kind = 0; kind < 6; kind++) {
                String parent = pick(FOLDERS, random);
                String ending = pick(ENDINGS, random);
                for (int i = 0; i < 5; i++)
                    files.add(Pattern.compile("#")
                            .matcher(parent + pick(STEMS, random) + ending)
                            .replaceAll(_ -> "" + (1 + random.nextInt(3))));
            }
            files.removeIf(file -> files.stream().anyMatch(other -> other.startsWith(file + "/")));
            Path root = folder.resolve("data" + seed);
            Catalog catalog = scan(root, files);
            for (String file : files) {
                if (file.matches("(.*/)?[._].*")) continue;
                List<String> owners = catalog.entries().keySet().stream()
                        .filter(asset -> has(catalog.find(asset).orElseThrow().path(), root, file))
                        .toList();
                assertEquals(1, owners.size(), "seed " + seed + ": " + file + " is in " + owners);
            }
        }
    }

    private static boolean has(String path, Path root, String file) {
        String pattern = root.relativize(Path.of(path)).toString();
        return file.startsWith(pattern + "/")
                || FileSystems.getDefault().getPathMatcher("glob:" + pattern).matches(Path.of(file));
    }

    @Test
    void filesThatDifferInNumbersShareAnAssetWithAPlainName() throws IOException {
        Catalog catalog = scan(
                folder.resolve("data"),
                List.of(
                        "raw/sales-2026-03-01.csv",
                        "raw/sales-2026-03-02.csv",
                        "events/part-0-a.parquet",
                        "events/part-1-b.parquet",
                        "events/_SUCCESS",
                        "images/a/1.png",
                        "images/b.png",
                        "t1.csv",
                        "t2.csv",
                        "total.csv",
                        "${x}.csv",
                        "{y}.csv"));
        var paths = new HashMap<String, String>();
        catalog.entries().forEach((name, entry) -> paths.put(name, entry.path()));
        assertEquals(
                Map.of(
                        "raw.sales",
                        "raw/sales-????-??-??.csv",
                        "events",
                        "events/part-*.parquet",
                        "images",
                        "images",
                        "t",
                        "t?.csv",
                        "total",
                        "total.csv",
                        "y",
                        "{{y}}.csv"),
                paths);
    }
}
