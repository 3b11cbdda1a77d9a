package io.mobula.node;

import io.mobula.call.Token;
import io.mobula.config.ControlConfig;
import io.mobula.config.MobulaConfig;
import io.mobula.control.ControlSettings;
import io.mobula.control.MessageLoss;
import io.mobula.control.log.LogSettings;
import io.mobula.control.log.StorageFolder;
import io.mobula.core.control.SilenceLimits;
import io.mobula.tls.Credentials;
import io.mobula.tls.TokenCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Builds the settings of the control plane from a node's configuration. */
final class NodeControlSettings {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(60);

    private NodeControlSettings() {}

    static ControlSettings settings(
            MobulaConfig config, UUID cluster, String token, Optional<Credentials> certificates) {
        ControlConfig control = config.control();
        // Pekko and Ratis check no token, and every account of a machine can connect to its loopback address.
        Optional<Credentials> tls = certificates.isEmpty() && config.tls().forControl()
                ? Optional.of(TokenCertificate.credentials(
                        Token.of(token)::authenticate, config.node().host()))
                : certificates;
        LogSettings log = log(config, tls);
        boolean keeper = control.nodes().isEmpty() || control.controlNode();
        if (keeper && !StorageFolder.exists(log.folder()))
            StorageFolder.create(log.folder(), cluster, config.node().name());
        List<String> addresses = control.nodes().stream()
                .map(peer -> peer.host() + ":" + peer.pekkoPort())
                .toList();
        return new ControlSettings(
                Optional.of(log),
                config.node().host(),
                control.pekkoPort(),
                addresses,
                Optional.of(cluster),
                token,
                timing(config),
                tls,
                MessageLoss.of(System.getenv()));
    }

    private static LogSettings log(MobulaConfig config, Optional<Credentials> tls) {
        ControlConfig control = config.control();
        String host = config.node().host();
        return new LogSettings(
                config.node().name(),
                config.node().dataDir().resolve("control"),
                host,
                control.raftPort(),
                host + ":" + control.pekkoPort(),
                tls);
    }

    private static ControlSettings.Timing timing(MobulaConfig config) {
        Duration timeout = config.control().nodeTimeout();
        var limits = new SilenceLimits(
                timeout.toNanos(),
                config.driver().grace().toNanos(),
                config.control().heartbeatInterval().toNanos());
        return new ControlSettings.Timing(
                timeout,
                config.driver().grace(),
                Duration.ofNanos(limits.heartbeatNanos()),
                REQUEST_LIMIT,
                config.placement().infeasibleGrace(),
                config.control().gossipInterval());
    }
}
