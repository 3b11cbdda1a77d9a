package io.mobula.boot;

import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.FolderClaim;
import io.mobula.system.CommandFailed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Commands and Python find a cluster on this machine by themselves. A Java program does not, so it is told. */
final class UnusedCluster {
    private UnusedCluster() {}

    /** The address of the cluster that runs from the folder. */
    static Optional<String> address(Path dir) {
        var folder = ClusterFiles.in(dir);
        return Files.exists(folder.slurmClaims())
                ? FolderClaim.runningAddress(folder).or(folder::runningAddress)
                : folder.runningAddress();
    }

    /** The line for a program that has found this cluster by itself. */
    static String found(Path dir) {
        var folder = ClusterFiles.in(dir);
        String place =
                folder.hostsAddress().map(address -> "the hosts at " + address).orElse("the cluster of " + dir);
        return "This program's work runs on " + place + ". MOBULA_ADDRESS=embedded keeps it in the program";
    }

    /** The warning for a program that is embedded only because nothing has named a cluster. */
    static Optional<String> warning(Path folder) {
        try {
            return address(folder)
                    .map(address -> "This program runs embedded, although a cluster runs from " + folder
                            + ". That cluster gets none of its tasks, runs, triggers and deployments. To use it, set"
                            + " MOBULA_ADDRESS=" + address + ". To stay embedded, set MOBULA_ADDRESS=embedded");
        } catch (CommandFailed unreadable) {
            return Optional.empty(); // the program does not need that cluster's files
        }
    }
}
