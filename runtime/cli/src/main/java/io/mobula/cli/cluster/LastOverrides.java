package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The keys that the last start of a cluster has got with {@code --set}. A start that forgets one may drop a protection,
 * such as {@code api.require-token}. The values are not saved, because they can be credentials.
 */
record LastOverrides(ClusterFolder folder) {
    /** Names the keys that these overrides lack. */
    Optional<String> warning(List<String> overrides) {
        List<String> now = keys(overrides);
        List<String> missing = read().stream().filter(key -> !now.contains(key)).toList();
        if (missing.isEmpty()) return Optional.empty();
        return Optional.of(ClusterRun.WARNING
                + "this start lacks the last one's --set for %s. An option counts for one start: put lasting settings into %s."
                        .formatted(String.join(", ", missing), folder.conf()));
    }

    void save(List<String> overrides) {
        try {
            AtomicFile.at(file()).write(String.join("\n", keys(overrides)));
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot write " + file(), failed);
        }
    }

    private List<String> read() {
        try {
            return Files.readAllLines(file());
        } catch (IOException firstStart) {
            return List.of();
        }
    }

    /** Leaves out the ports of nodes, which a cluster keeps by itself. */
    private static List<String> keys(List<String> overrides) {
        return overrides.stream()
                .map(override -> override.split("=", 2)[0].strip().replaceFirst("^mobula\\.", ""))
                .filter(key -> !PerNodeSettings.isPort(key))
                .distinct()
                .toList();
    }

    private Path file() {
        return folder.dir().resolve("last-overrides");
    }
}
