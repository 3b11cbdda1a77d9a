package io.mobula.controlapi.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.Services;
import io.mobula.cli.job.Target;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.controlapi.ApiFixture;
import io.mobula.node.NodeDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** A cluster of the node {@code one} with two CPUs, and a server for it, both in this JVM. */
public final class OneNode implements AutoCloseable {
    private static final String TOKEN = "0123456789abcdef".repeat(4);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final NodeDaemon node;
    private final ApiFixture api;

    public OneNode(Path folder) throws IOException {
        List<String> settings = List.of(
                "cluster.id=" + UUID.randomUUID(),
                "cluster.token-file=" + Files.writeString(folder.resolve("token"), TOKEN),
                "node.name=one",
                "node.host=127.0.0.1",
                "node.port=0",
                "node.unix-socket=off",
                "node.cpus=2",
                "node.data-dir=" + folder.resolve("one"),
                "store.memory=64 MiB");
        node = NodeDaemon.startWithoutExecutors(
                MobulaConfig.load(ConfigSources.none().withOverrides(settings)));
        api = ApiFixture.on(new Target(node.address(), TOKEN, Optional.empty()), Services.installed());
    }

    public String address() {
        return node.address();
    }

    public ApiFixture api() {
        return api;
    }

    public Mobula connect() {
        return connect("default");
    }

    public Mobula connect(String project) {
        return Mobula.connect(ConnectOptions.to(node.address()).withToken(TOKEN).withProject(project));
    }

    /** Asks until the answer is the wanted one, and returns it. */
    public JsonNode await(String path, Predicate<JsonNode> wanted) {
        long began = System.nanoTime();
        while (true) {
            JsonNode answer = api.get(path).ok();
            if (wanted.test(answer)) return answer;
            assertTrue(System.nanoTime() - began < LIMIT.toNanos(), () -> path + " still answers " + answer);
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    @Override
    public void close() {
        api.close();
        node.close();
    }
}
