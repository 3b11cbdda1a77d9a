package io.mobula.examples.digits;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Kills a node of a cluster on this machine with {@code kill -9}. */
public final class NodeKiller {
    private NodeKiller() {}

    /**
     * Kills a node that does not keep the control log, so that only its own work is lost: one of these, or another one
     * if none of them can be killed. Kills nothing if no node is given.
     */
    public static Optional<KilledNode> killOneOf(Path cluster, Collection<String> nodes) {
        if (nodes.isEmpty()) return Optional.empty();
        return killFirst(cluster, nodes::contains).or(() -> killFirst(cluster, _ -> true));
    }

    private static Optional<KilledNode> killFirst(Path cluster, Predicate<String> wanted) {
        for (JsonNode node : supervised(cluster).get("nodes")) {
            KilledNode kill =
                    new KilledNode(node.get("name").asString(), node.get("pid").asLong());
            if (node.get("control").asBoolean() || !wanted.test(kill.node())) continue;
            boolean sent = ProcessHandle.of(kill.pid())
                    .map(ProcessHandle::destroyForcibly)
                    .orElse(false);
            if (sent) return Optional.of(kill);
        }
        return Optional.empty();
    }

    /** The file in which a cluster's supervisor lists the process ids of its nodes. */
    public static Path supervisor(Path folder) {
        return folder.resolve("supervisor.json");
    }

    private static JsonNode supervised(Path folder) {
        try {
            return JsonMapper.shared().readTree(Files.readString(supervisor(folder)));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Could not find out from the supervisor which nodes run: " + e.getMessage(), e);
        }
    }
}
