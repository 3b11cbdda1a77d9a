package io.mobula.serve.server;

import io.mobula.serve.Server;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.function.BiFunction;

/** Reads the {@link Server} of an entry with the key {@code command} in a file of deployments. */
public final class ServerEntries {
    public static final List<String> KEYS =
            List.of("command", "image", "health", "prefix", "gauges", "openai", "model-names", "shared-memory");

    private ServerEntries() {}

    public static boolean claims(YamlNode entry) {
        return entry.has("command") || entry.has("image");
    }

    /** Throws {@link io.mobula.yaml.Mistake} if the entry is wrong. */
    public static Server read(YamlNode entry) {
        YamlNode command = entry.get("command");
        String[] words = texts(command);
        Server server = command.checked(() -> Server.command(words));
        server = with(server, entry, "image", (s, value) -> s.image(value.text()));
        server = with(server, entry, "health", (s, value) -> s.health(value.text()));
        server = with(server, entry, "prefix", (s, value) -> s.prefix(value.text()));
        server = with(server, entry, "gauges", (s, value) -> s.gauges(texts(value)));
        server = with(server, entry, "model-names", (s, value) -> s.modelNames(texts(value)));
        server = with(server, entry, "shared-memory", (s, value) -> s.sharedMemory(value.size()));
        return entry.find("openai").filter(YamlNode::flag).isPresent() ? server.openAi() : server;
    }

    private static String[] texts(YamlNode list) {
        return list.items().stream().map(YamlNode::text).toArray(String[]::new);
    }

    private static Server with(Server server, YamlNode entry, String key, BiFunction<Server, YamlNode, Server> option) {
        return entry.find(key)
                .map(value -> value.checked(() -> option.apply(server, value)))
                .orElse(server);
    }
}
