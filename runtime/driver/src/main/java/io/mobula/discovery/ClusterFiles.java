package io.mobula.discovery;

import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The files in a cluster's folder that say whether the cluster runs, and where. */
public interface ClusterFiles {
    /** The folder, as an absolute path. */
    Path dir();

    static ClusterFiles in(Path folder) {
        record InFolder(Path dir) implements ClusterFiles {}
        return new InFolder(folder.toAbsolutePath().normalize());
    }

    /** The folder that says which job of Slurm may use this cluster. It exists once a job has done so. */
    default Path slurmClaims() {
        return dir().resolve("slurm");
    }

    /** The address of the cluster that runs from this folder. Looks for the file first, because JSON is slow to load. */
    default Optional<String> runningAddress() {
        return Files.exists(state())
                ? SupervisorState.ofRunning(this).map(SupervisorState::livingAddress)
                : hostsAddress();
    }

    /** The file that lists the hosts of {@code cluster up --hosts}. */
    default Path hosts() {
        return dir().resolve("hosts.json");
    }

    default Path hostsAddressFile() {
        return dir().resolve("hosts.address");
    }

    /** The address of a cluster on hosts, from its {@code cluster up} until its {@code cluster down}. */
    default Optional<String> hostsAddress() {
        if (!Files.exists(hostsAddressFile())) return Optional.empty();
        try {
            return Optional.of(Files.readString(hostsAddressFile()).strip());
        } catch (IOException unreadable) {
            throw CommandFailed.of("Cannot read " + hostsAddressFile(), unreadable);
        }
    }

    default Path state() {
        return dir().resolve("supervisor.json");
    }

    default Path lock() {
        return dir().resolve("supervisor.lock");
    }

    /** Creates a folder, with its missing parents, that only this user can open. */
    static void createPrivateFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) return;
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(folder);
        }
    }
}
