package io.mobula.controlapi.backup;

import io.mobula.cli.cluster.ClusterArchive;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Figures;
import io.mobula.run.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** The actions of {@code mobula backup} for a stopped cluster, whose backup is a {@link ClusterArchive}. */
record StoppedBackups(Console console, ClusterFolder cluster) {
    void create(LocationArgument place) throws IOException {
        if (place.isS3())
            throw new IllegalArgumentException(
                    "The backup of a stopped cluster contains its token. Name a folder of this machine.");
        Path folder = Path.of(place.folder().folder());
        BackupName name = BackupName.of(Instant.now(), ClusterArchive.clusterId(cluster), BackupName.Kind.STOPPED);
        Path file = Files.createDirectories(folder).resolve(name.file());
        long sizeBytes = ClusterArchive.backup(cluster, file);
        console.print(file.toString());
        console.warn("Saved %s. Keep the file secret: it contains the cluster's token and keys."
                .formatted(Figures.bytes(sizeBytes)));
    }

    void verify(Path file) {
        ClusterArchive.verify(file);
        console.print("The backup of a stopped cluster in " + file + " is undamaged.");
    }

    void restore(Path file, boolean resumesTriggers) throws IOException {
        ClusterArchive.restore(file, cluster);
        if (resumesTriggers) Files.delete(cluster.pauseFile());
        console.print(
                "Restored %s. Start the cluster with `mobula cluster up --dir %s`.".formatted(file, cluster.dir()));
        if (!resumesTriggers)
            console.warn(
                    "Its triggers start paused, because they would repeat the work that was done after the backup. Use `mobula triggers resume NAME`, or restore with --resume-triggers.");
    }
}
