package io.mobula.serve;

import io.mobula.serve.http.HttpLimits;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Optional;

/** The key {@code listen} of a file of deployments. */
record ListenKey(
        String host,
        int port,
        List<String> origins,
        Optional<YamlNode> tlsSecret,
        boolean withoutTokens,
        HttpLimits limits) {
    private static final int MAX_PORT = 65_535;

    static ListenKey read(YamlNode node) {
        node.allow(List.of(
                "host",
                "port",
                "cors",
                "tls-secret",
                "without-tokens",
                "max-body",
                "body-memory",
                "max-pipelined",
                "max-in-flight",
                "max-connections",
                "read-timeout",
                "idle-timeout",
                "write-timeout"));
        int port = node.get("port").whole();
        if (port < 0 || port > MAX_PORT) throw node.get("port").mistake("a port must be from 0 to " + MAX_PORT);
        List<YamlNode> origins = node.find("cors").map(YamlNode::items).orElse(List.of());
        for (YamlNode origin : origins) {
            var _ = origin.checked(() -> ListenerSecurity.NONE.withOrigins(List.of(origin.text())));
        }
        Optional<YamlNode> secret = node.find("tls-secret");
        var _ = secret.map(YamlNode::text);
        return new ListenKey(
                node.find("host").map(YamlNode::text).orElse("127.0.0.1"),
                port,
                origins.stream().map(YamlNode::text).toList(),
                secret,
                node.find("without-tokens").map(YamlNode::flag).orElse(false),
                limits(node));
    }

    private static HttpLimits limits(YamlNode node) {
        HttpLimits limits = HttpLimits.defaults();
        for (YamlNode.Field field : node.fields()) {
            HttpLimits before = limits;
            YamlNode value = field.value();
            limits = value.checked(() -> switch (field.key().text()) {
                case "max-body" -> before.maxBodyBytes(value.size().count());
                case "body-memory" -> before.bodyMemoryBytes(value.size().count());
                case "max-pipelined" -> before.maxPipelined(value.whole());
                case "max-in-flight" -> before.maxInFlight(value.whole());
                case "max-connections" -> before.maxConnections(value.whole());
                case "read-timeout" -> before.readTimeout(value.duration());
                case "idle-timeout" -> before.idleTimeout(value.duration());
                case "write-timeout" -> before.writeTimeout(value.duration());
                default -> before;
            });
        }
        return limits;
    }

    void open(Serve serve) {
        tlsSecret.ifPresent(secret -> secret.checked(() -> serve.tls(secret.text())));
        if (withoutTokens) serve.withoutTokens();
        serve.limits(limits).cors(origins.toArray(String[]::new)).http(host, port);
    }
}
