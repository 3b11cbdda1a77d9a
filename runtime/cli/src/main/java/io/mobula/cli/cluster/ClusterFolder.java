package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import io.mobula.cli.certificate.CertificateFolder;
import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.cli.job.Target;
import io.mobula.config.ApiConfig;
import io.mobula.config.ConfigSources;
import io.mobula.config.ControlPeer;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.ssh.Tunnels;
import io.mobula.system.CommandFailed;
import io.mobula.system.FileErrors;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The folder of one cluster: its settings with the cluster id, its token, its certificates, and the files of the supervisor and the nodes.
 *
 * <p>Anyone who can read the token can use the cluster. The file is therefore created with mode 0600, so that others cannot read it at any moment.
 */
public record ClusterFolder(Path dir) implements ClusterFiles {
    private static final int TOKEN_BYTES = 32;

    public ClusterFolder {
        dir = dir.toAbsolutePath().normalize();
    }

    public Path conf() {
        return dir.resolve("cluster.conf");
    }

    public Path token() {
        return dir.resolve("token");
    }

    /** The CA certificate with which programs and commands verify nodes; empty if the cluster has none. */
    public Optional<Path> ca() {
        return Optional.of(certificates().caCertificate()).filter(Files::exists);
    }

    public CertificateFolder certificates() {
        return new CertificateFolder(dir.resolve("tls"));
    }

    /** Gives the node a new certificate. Creates the authority if it is missing. */
    public void certify(NodeSubject node) {
        var issuer = new Certificates(certificates());
        if (ca().isEmpty()) issuer.createAuthority(clusterId().toString());
        issuer.issue(node, Certificates.NODE_LIFE, Certificates.IfExists.REPLACE);
    }

    public Path logs() {
        return dir.resolve("logs");
    }

    public Path nodes() {
        return dir.resolve("nodes");
    }

    /** See {@link ApiConfig#PAUSE_FILE}. */
    public Path pauseFile() {
        return nodes().resolve(ApiConfig.PAUSE_FILE);
    }

    Path nodeConf(String node) {
        return nodes().resolve(node + ".conf");
    }

    /** The data folder of a node. */
    public Path nodeData(String node) {
        return nodes().resolve(node);
    }

    Path nodeLog(String node) {
        return logs().resolve(node + ".log");
    }

    public Path supervisorLog() {
        return logs().resolve("supervisor.log");
    }

    /** A node of this folder's cluster, with the cluster's own token. */
    public Target target(String address) {
        return new Target(address, Tokens.read(token()), ca(), Optional.empty(), Tunnels.of(dir));
    }

    public UUID clusterId() {
        return MobulaConfig.load(ConfigSources.none().withFile(conf()))
                .cluster()
                .id()
                .orElseThrow(() -> new CommandFailed(conf() + " has no cluster.id. Add the id of the cluster."));
    }

    /** The number of nodes in the last start from this folder; empty before the first start. */
    public OptionalInt size() {
        try {
            return OptionalInt.of(Integer.parseInt(Files.readString(sizeFile()).strip()));
        } catch (IOException | NumberFormatException unknown) {
            return countNodes();
        }
    }

    /** Counts the nodes' settings files, for clusters whose last start did not save the number of nodes. */
    private OptionalInt countNodes() {
        if (!Files.isDirectory(nodes())) return OptionalInt.empty();
        try (Stream<Path> files = Files.list(nodes())) {
            int count = (int)
                    files.filter(file -> file.toString().endsWith(".conf")).count();
            return count == 0 ? OptionalInt.empty() : OptionalInt.of(count);
        } catch (IOException unreadable) {
            return OptionalInt.empty();
        }
    }

    void rememberSize(int nodes) {
        try {
            AtomicFile.at(sizeFile()).write(nodes + "\n");
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot save the number of nodes in " + dir, failed);
        }
    }

    private Path sizeFile() {
        return dir.resolve("size");
    }

    public boolean isInitialised() {
        return Files.exists(conf());
    }

    /**
     * Writes into the nodes' settings which nodes keep the control log. The nodes read it at their next start.
     *
     * @return false if this folder does not have the settings of these nodes
     */
    public boolean rewriteKeepers(List<String> keepers) {
        try {
            var peers = new ArrayList<String>();
            for (String keeper : keepers) {
                if (!Files.exists(nodeConf(keeper))) return false;
                MobulaConfig config = MobulaConfig.load(ConfigSources.none().withFile(nodeConf(keeper)));
                peers.add("      \""
                        + new ControlPeer(
                                keeper,
                                config.node().host(),
                                config.control().pekkoPort(),
                                config.control().raftPort())
                        + "\"\n");
            }
            try (Stream<Path> confs = Files.list(nodes())) {
                for (Path conf :
                        confs.filter(file -> file.toString().endsWith(".conf")).toList()) {
                    String named = "nodes = [\n" + String.join("", peers) + "    ]";
                    String text = Files.readString(conf);
                    AtomicFile.at(conf).write(text.replaceFirst("nodes = \\[[^]]*]", Matcher.quoteReplacement(named)));
                }
            }
            return true;
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot update the nodes' settings in " + nodes(), failed);
        }
    }

    /** Creates the cluster's id, token and settings. Refuses if they exist, because a new token would lock out the present nodes. */
    public UUID initialise() {
        return initialise(UUID.randomUUID(), newToken());
    }

    /** Moves a stopped cluster of this machine into a new inner folder. The runs and secrets of embedded programs stay. */
    public ClusterFolder moveAside() {
        // The size goes last, so a move that was cut short continues in the same folder.
        ClusterFolder aside = Stream.iterate(1, number -> number + 1)
                .map(number -> new ClusterFolder(dir.resolve("local-" + number)))
                .filter(other -> Files.notExists(other.sizeFile()))
                .findFirst()
                .orElseThrow();
        rememberSize(size().orElseThrow());
        try {
            ClusterFiles.createPrivateFolder(aside.dir);
            for (Path part : List.of(
                    conf(),
                    token(),
                    dir.resolve("tls"),
                    logs(),
                    nodes(),
                    state(),
                    dir.resolve("autoscale"),
                    dir.resolve(LastOptions.CPUS),
                    dir.resolve(LastOptions.SETTINGS),
                    sizeFile())) if (Files.exists(part)) Files.move(part, aside.dir.resolve(dir.relativize(part)));
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot move the cluster of " + dir + " to " + aside.dir, failed);
        }
        return aside;
    }

    /** Creates a cluster unless the folder has one. */
    public void initialiseIfNew() {
        if (!isInitialised()) initialise();
        else if (Files.notExists(token()) && Files.notExists(nodes()))
            throw new CommandFailed(
                    "%s exists, but its folder has no cluster yet. Move the file away, run `mobula cluster init`, and add your settings to the new cluster.conf."
                            .formatted(conf()));
    }

    /** Like {@link #initialise()}, for a cluster that is restored from a backup. */
    public UUID initialise(UUID id, String token) {
        if (isInitialised() || Files.exists(token())) {
            throw new CommandFailed(
                    "%s already contains a cluster. Choose another folder with --dir, or delete this one first."
                            .formatted(dir));
        }
        try {
            ClusterFiles.createPrivateFolder(dir);
            writeNew(token(), token + "\n", "rw-------");
            writeNew(conf(), confText(id), "rw-r--r--");
        } catch (FileAlreadyExistsException raced) {
            throw new CommandFailed(
                    "Another process has just created %s. Choose another folder with --dir.".formatted(raced.getFile()),
                    raced);
        } catch (IOException failed) {
            throw new CommandFailed(
                    "Cannot write the cluster's folder %s: %s. Choose another folder with --dir."
                            .formatted(dir, FileErrors.reason(failed)),
                    failed);
        }
        return id;
    }

    private static void writeNew(Path file, String text, String mode) throws IOException {
        if (isPosix(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
        } else {
            Files.createFile(file);
        }
        Files.writeString(file, text, StandardOpenOption.WRITE);
    }

    private static boolean isPosix(Path path) {
        Set<String> views = path.getFileSystem().supportedFileAttributeViews();
        return views.contains("posix");
    }

    public static String newToken() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    private static String confText(UUID id) {
        return """
            # Written by `mobula cluster init`. Settings that you add here apply to every node of the cluster;
            # docs/configuration.md lists them.
            mobula {
              cluster {
                id = %s
                token-file = token
              }
              tls.ca = "tls/ca.crt"
            }
            """.formatted(id);
    }
}
