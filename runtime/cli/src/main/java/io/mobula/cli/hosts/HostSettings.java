package io.mobula.cli.hosts;

import io.mobula.cli.certificate.CertificateFolder;
import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.HostSupervisor;
import io.mobula.cli.cluster.LastOptions;
import io.mobula.config.ConfigSources;
import io.mobula.config.ControlPeer;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.Inventory;
import io.mobula.ssh.Tunnel;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Checks the user's settings for a cluster on hosts, and makes the files with which each node starts. */
final class HostSettings {
    private static final String PROFILE = "profile=lan";

    /** Settings that the command chooses itself. */
    private static final Pattern RESERVED =
            Pattern.compile("profile|node\\.(name|host)|control\\.nodes|(cluster|tls)\\..*");

    private final ClusterFolder folder;
    private final List<String> overrides;

    /** The user's settings alone, in which a port is 0 unless it is set. */
    private final MobulaConfig given;

    /** The settings as a host has them. */
    private final MobulaConfig onHost;

    /** @param overrides each as {@code KEY=VALUE} */
    HostSettings(ClusterFolder folder, List<String> overrides) {
        this.folder = folder;
        this.overrides = overrides;
        for (String override : overrides)
            refuseIf(RESERVED.matcher(LastOptions.key(override)).matches(), LastOptions.key(override));
        given = load();
        MobulaConfig usual = MobulaConfig.load(ConfigSources.none());
        refuseIf(!given.node().name().equals(usual.node().name()), "node.name");
        refuseIf(!given.node().host().equals(usual.node().host()), "node.host or profile");
        refuseIf(!given.control().nodes().isEmpty(), "control.nodes");
        refuseIf(!given.executor().accounts().isEmpty(), "executor.accounts"); // they could not read the jars
        onHost = load(PROFILE, "node.host=any-host");
        refuseIf(!onHost.tls().on(), "tls.mode");
    }

    MobulaConfig onHost() {
        return onHost;
    }

    /** Whether the settings move a node's data out of the folder {@code data} in its host's folder. */
    boolean movesData() {
        MobulaConfig usual = MobulaConfig.load(ConfigSources.none());
        return !given.node().dataDir().equals(usual.node().dataDir())
                || !given.durable().folder().equals(usual.durable().folder());
    }

    /** The ports for a new cluster. */
    Inventory.Ports ports() {
        var ports = new Inventory.Ports(
                onHost.node().port(),
                onHost.control().pekkoPort(),
                onHost.control().raftPort());
        refuseIf(ports.node() == 0 || ports.pekko() == 0 || ports.raft() == 0, "the port 0");
        return ports;
    }

    void requireNoOtherPorts(Inventory.Ports kept) {
        requirePort("node.port", given.node().port(), kept.node());
        requirePort("control.pekko-port", given.control().pekkoPort(), kept.pekko());
        requirePort("control.raft-port", given.control().raftPort(), kept.raft());
    }

    /** Makes the authority and the certificates that are missing. They also cover this machine's end of a tunnel. */
    void certify(Inventory inventory) {
        var certificates = new Certificates(folder.certificates());
        for (Inventory.Host host : inventory.hosts()) {
            var subject = new NodeSubject(host.name(), List.of(host.address(), Tunnel.LOOPBACK));
            if (!certificates.covers(subject)) folder.certify(subject);
        }
    }

    /** The text of each file, by its path in the node's folder. The key of the authority is not among them. */
    Map<String, String> files(Inventory inventory, Inventory.Host host) throws IOException {
        CertificateFolder tls = folder.certificates();
        var files = new LinkedHashMap<String, String>();
        for (Path file : List.of(
                folder.conf(), folder.token(), tls.caCertificate(), tls.certificate(host.name()), tls.key(host.name())))
            files.put(folder.dir().relativize(file).toString(), Files.readString(file));
        files.put(HostSupervisor.SETTINGS, nodeConf(inventory, host));
        return files;
    }

    private String nodeConf(Inventory inventory, Inventory.Host host) {
        List<String> peers =
                inventory.controlPeers().stream().map(ControlPeer::toString).toList();
        Stream<String> chosen = Stream.of(
                PROFILE,
                "node.name=" + host.name(),
                "node.host=" + host.address(),
                "node.port=" + inventory.ports().node(),
                "control.pekko-port=" + inventory.ports().pekko(),
                "control.raft-port=" + inventory.ports().raft(),
                "control.nodes=" + JsonMapper.shared().writeValueAsString(peers));
        var values = new TreeMap<String, String>(); // sorted, so that equal settings give an equal file
        Stream.concat(overrides.stream(), chosen)
                .forEach(setting -> values.put(LastOptions.key(setting), setting.substring(setting.indexOf('=') + 1)));
        var text = new StringBuilder("""
                # Each `mobula cluster up` replaces this file and cluster.conf.
                mobula.node.data-dir = data
                # Programs run on a laptop, which may lose its network.
                mobula.driver.grace = 5 minutes
                include "cluster.conf"
                """);
        values.forEach((key, value) -> text.append("mobula." + key + " = " + hocon(value) + "\n"));
        return text.toString();
    }

    /** As with {@code --set}, a value is a list or a plain text. */
    private static String hocon(String value) {
        return value.startsWith("[") ? value : JsonMapper.shared().writeValueAsString(value);
    }

    private MobulaConfig load(String... more) {
        List<String> all = Stream.concat(overrides.stream(), Stream.of(more)).toList();
        return MobulaConfig.load(ConfigSources.none().withFile(folder.conf()).withOverrides(all));
    }

    private static void refuseIf(boolean isSet, String setting) {
        if (isSet)
            throw new CommandFailed(
                    "A cluster of --hosts cannot apply %s. Remove it from --set and cluster.conf, or set the hosts up by hand (docs/several-machines.md)."
                            .formatted(setting));
    }

    private static void requirePort(String key, int wanted, int kept) {
        if (wanted != 0 && wanted != kept)
            throw new CommandFailed(
                    "Cannot apply %s. A cluster keeps the ports of its first start, here %d. Leave the setting out, or start a new cluster with --dir."
                            .formatted(key, kept));
    }
}
