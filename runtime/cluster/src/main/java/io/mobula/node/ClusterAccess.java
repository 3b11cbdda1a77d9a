package io.mobula.node;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.resource.Bytes;
import io.mobula.code.CodeStore;
import io.mobula.config.ClusterConfig;
import io.mobula.config.CodeConfig;
import io.mobula.config.MobulaConfig;
import io.mobula.launch.LaunchPath;
import io.mobula.launch.Overlap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Reads the cluster's id and token from the configuration, and opens the node's code store. */
final class ClusterAccess {
    static final int SHARDS = 8;

    private ClusterAccess() {}

    static String token(ClusterConfig config) {
        Path file = config.tokenFile().orElseThrow(() -> invalid("mobula.cluster.token-file is not set", null));
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw invalid("the token file " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    static UUID cluster(ClusterConfig config) {
        return config.id().orElseThrow(() -> invalid("mobula.cluster.id is not set", null));
    }

    private static StartException invalid(String what, @org.jspecify.annotations.Nullable Throwable cause) {
        return new StartException(
                ErrorCode.CONFIG_INVALID,
                "The node does not know its cluster: " + what + ". `mobula cluster init` makes both",
                cause);
    }

    static StartException unusableFolders(MobulaConfig config, IOException cause) {
        return new StartException(
                ErrorCode.CONFIG_INVALID,
                "The folders of shipped code (" + config.code().cacheDir() + "), durable values ("
                        + config.durable().folder() + ") and submitted jobs cannot be used: " + cause.getMessage()
                        + ". Choose others with mobula.code.cache-dir, mobula.durable.folder and"
                        + " mobula.node.data-dir",
                cause);
    }

    /** Opens the store of code that programs have shipped to this node. */
    static CodeStore openCode(CodeConfig config) throws IOException {
        return CodeStore.open(config.cacheDir(), Bytes.of(config.capacityBytes()), ownJars());
    }

    /** The jars of this JVM, and the originals of those that were rewritten for the AOT cache. Jobs need not upload these jars. */
    static List<Path> ownJars() {
        return Overlap.withOriginals(LaunchPath.split(System.getProperty("java.class.path")));
    }
}
