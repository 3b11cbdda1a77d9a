package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorLock;
import io.mobula.system.CommandFailed;
import io.mobula.system.FileTrees;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * A backup of a stopped cluster's folder, as a ZIP file: identity and settings, and each node's control log, journal and
 * durable values.
 */
public final class ClusterArchive {
    private static final String FORMAT = "Mobula cluster backup, format 1";

    /** The ending of the file that a killed backup leaves. */
    static final String DRAFT_ENDING = ".unfinished";

    /**
     * The files and subfolders of a cluster's folder that belong in an archive. The settings come last, because their
     * presence marks a complete cluster.
     */
    private static final List<String> PARTS =
            List.of("nodes", "tls", "size", LastOptions.CPUS, LastOptions.SETTINGS, "token", "cluster.conf");

    /** Lock files, and the journal's working folder, which every start builds again. */
    private static final Pattern LEFT_OUT = Pattern.compile(".*\\.lock|.*/raft/[^/]+/segments/.*");

    private ClusterArchive() {}

    /** The id of the cluster that a backup of this folder would save. */
    public static UUID clusterId(ClusterFolder folder) {
        checkHasCluster(folder);
        return folder.clusterId();
    }

    private static void checkHasCluster(ClusterFolder folder) {
        if (!folder.isInitialised() || !Files.isDirectory(folder.nodes()))
            throw new CommandFailed(
                    "%s has no cluster that was started with `mobula cluster up`. Name the cluster's folder with --dir."
                            .formatted(folder.dir()));
    }

    /** Writes a new file that only this user can read, and returns its size. */
    public static long backup(ClusterFolder folder, Path target) {
        checkHasCluster(folder);
        if (Files.exists(folder.slurmClaims())) // its nodes have no files with settings
        throw new CommandFailed(
                    "%s has a cluster of `mobula slurm`. Back it up with `mobula backup create FOLDER` while it runs, or copy the folder while it does not."
                            .formatted(folder.dir()));
        if (Files.exists(target))
            throw new CommandFailed("%s already exists. Choose another name for the backup.".formatted(target));
        try (var _ = SupervisorLock.tryTake(folder).orElseThrow(() -> running(folder))) {
            Map<String, Path> files = contents(folder);
            Path draft = Files.createTempFile(target.toAbsolutePath().getParent(), "backup", DRAFT_ENDING);
            try {
                write(files, draft);
                return Files.size(Files.move(draft, target));
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot write a backup of %s to %s".formatted(folder.dir(), target), failed);
        }
    }

    private static CommandFailed running(ClusterFolder folder) {
        return new CommandFailed(
                "The cluster in %s is running. Back it up with a plain `mobula backup create FOLDER`, or stop it with `mobula cluster down`."
                        .formatted(folder.dir()));
    }

    /** The files and folders by their names in the archive. Ratis needs its folders even when they are empty. */
    private static Map<String, Path> contents(ClusterFolder folder) throws IOException {
        var roots = new ArrayList<>(PARTS.stream().map(folder.dir()::resolve).toList());
        roots.remove(folder.nodes());
        try (var settings = Files.newDirectoryStream(folder.nodes(), "*.conf")) {
            for (Path conf : settings) {
                MobulaConfig node = MobulaConfig.load(ConfigSources.none().withFile(conf));
                Path control = node.node().dataDir().resolve("control").normalize();
                Path durable = node.durable().folder().normalize();
                for (Path data : List.of(control, durable))
                    if (!data.startsWith(folder.nodes()))
                        throw new CommandFailed(
                                "The backup would be incomplete: %s is outside of %s. Copy both folders yourself while the cluster is stopped."
                                        .formatted(data, folder.nodes()));
                if (isLocked(control.resolve("in-use.lock"))) throw running(folder);
                roots.addAll(List.of(conf, control, durable));
            }
        }
        var files = new TreeMap<String, Path>();
        for (Path root : roots) {
            if (!Files.exists(root)) continue;
            try (var tree = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                tree.forEach(file -> {
                    String name = folder.dir().relativize(file).toString();
                    if (Files.isDirectory(file)) files.put(name + "/", file);
                    else if (Files.isRegularFile(file)) files.put(name, file);
                });
            } catch (UncheckedIOException unreadable) {
                throw unreadable.getCause();
            }
        }
        files.keySet().removeIf(LEFT_OUT.asMatchPredicate());
        return files;
    }

    /** A node may run without its supervisor. */
    private static boolean isLocked(Path file) throws IOException {
        if (!Files.exists(file)) return false;
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return channel.tryLock() == null;
        }
    }

    private static void write(Map<String, Path> files, Path archive) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.setComment(FORMAT);
            for (Map.Entry<String, Path> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                if (!Files.isDirectory(file.getValue())) Files.copy(file.getValue(), zip);
            }
        }
        AtomicFile.force(archive);
    }

    /** Whether the file is a ZIP file with the mark of this format. */
    public static boolean isArchive(Path file) {
        try (var zip = new ZipFile(file.toFile())) {
            return FORMAT.equals(zip.getComment());
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Reads all files of a backup, and throws {@link CommandFailed} if {@link #restore} would find damage. */
    public static void verify(Path archive) {
        try (var zip = new ZipFile(archive.toFile())) {
            checkMark(zip);
            for (ZipEntry entry : Collections.list(zip.entries())) {
                var _ = place(entry, Path.of("cluster"));
                copy(zip, entry, OutputStream.nullOutputStream());
            }
        } catch (ZipException | EOFException damage) {
            throw damaged(archive, damage);
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot verify " + archive, failed);
        }
    }

    /** Unpacks a backup into a folder that has no cluster. Its triggers are paused at its first start. A damaged
     * backup leaves no files there. */
    public static void restore(Path archive, ClusterFolder folder) {
        for (String part : PARTS)
            if (Files.exists(folder.dir().resolve(part)))
                throw new CommandFailed(
                        "%s already contains a cluster, or a part of one (%s). Choose another folder with --dir, or move this one away."
                                .formatted(folder.dir(), part));
        try (var zip = new ZipFile(archive.toFile())) {
            if (zip.getEntry("manifest.json") != null)
                throw new CommandFailed(
                        "%s is the backup of a running cluster. Restore it with `mobula backup restore`."
                                .formatted(archive));
            checkMark(zip);
            ClusterFiles.createPrivateFolder(folder.dir());
            Path draft = Files.createTempDirectory(folder.dir(), "restoring");
            try {
                for (ZipEntry entry : Collections.list(zip.entries())) unpack(zip, entry, draft);
                Path pauseFile = new ClusterFolder(draft).pauseFile();
                ClusterFiles.createPrivateFolder(pauseFile.getParent());
                AtomicFile.force(Files.writeString(pauseFile, ""));
                for (String part : PARTS)
                    if (Files.exists(draft.resolve(part)))
                        Files.move(draft.resolve(part), folder.dir().resolve(part));
            } finally {
                FileTrees.delete(draft);
            }
        } catch (ZipException | EOFException damage) {
            throw damaged(archive, damage);
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot restore %s to %s".formatted(archive, folder.dir()), failed);
        }
    }

    private static void checkMark(ZipFile zip) throws ZipException {
        if (!FORMAT.equals(zip.getComment())) throw new ZipException("it lacks the mark \"" + FORMAT + "\"");
    }

    private static CommandFailed damaged(Path archive, IOException damage) {
        return new CommandFailed(
                "%s is damaged, or is not a backup of a cluster: %s. Use another backup."
                        .formatted(archive, damage.getMessage()),
                damage);
    }

    private static Path place(ZipEntry entry, Path into) throws ZipException {
        Path file = into.resolve(entry.getName()).normalize();
        if (PARTS.stream().map(into::resolve).noneMatch(file::startsWith))
            throw new ZipException(entry.getName() + " is not a file of a cluster");
        return file;
    }

    private static void copy(ZipFile zip, ZipEntry entry, OutputStream out) throws IOException {
        try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            in.transferTo(out);
            if (in.getChecksum().getValue() != entry.getCrc())
                throw new ZipException(entry.getName() + " does not match its checksum");
        }
    }

    private static void unpack(ZipFile zip, ZipEntry entry, Path into) throws IOException {
        Path file = place(entry, into);
        ClusterFiles.createPrivateFolder(entry.isDirectory() ? file : file.getParent());
        if (entry.isDirectory()) return;
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            copy(zip, entry, out);
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        AtomicFile.force(file);
    }
}
