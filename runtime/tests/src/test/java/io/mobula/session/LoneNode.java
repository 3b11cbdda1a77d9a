package io.mobula.session;

import io.mobula.api.ConnectOptions;
import io.mobula.cli.job.Target;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.node.NodeDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A cluster of one node in this JVM, which its drivers reach by a socket. */
final class LoneNode implements AutoCloseable {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    private final NodeDaemon node;

    private LoneNode(NodeDaemon node) {
        this.node = node;
    }

    /** @param more settings, such as {@code store.memory=64 MiB} */
    static LoneNode start(Path place, String... more) throws IOException {
        return start(place, false, more);
    }

    static LoneNode start(Path place, boolean hasExecutors, String... more) throws IOException {
        var settings = new ArrayList<>(List.of(
                "cluster.id=" + UUID.randomUUID(),
                "cluster.token-file=" + Files.writeString(place.resolve("token"), TOKEN),
                "node.name=one",
                "node.host=127.0.0.1",
                "node.port=0",
                "node.unix-socket=off",
                "node.cpus=2",
                "node.data-dir=" + place.resolve("one"),
                "store.memory=256 MiB",
                "placement.infeasible-grace=200 ms"));
        settings.addAll(List.of(more));
        MobulaConfig config = MobulaConfig.load(ConfigSources.none().withOverrides(settings));
        return new LoneNode(hasExecutors ? NodeDaemon.start(config) : NodeDaemon.startWithoutExecutors(config));
    }

    ConnectOptions options() {
        return ConnectOptions.to(node.address()).withToken(TOKEN);
    }

    Target target() {
        return new Target(node.address(), TOKEN, Optional.empty());
    }

    int port() {
        return Integer.parseInt(node.address().substring(node.address().lastIndexOf(':') + 1));
    }

    @Override
    public void close() {
        node.close();
    }
}
