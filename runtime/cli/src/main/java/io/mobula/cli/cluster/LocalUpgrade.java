package io.mobula.cli.cluster;

import io.mobula.api.spi.ShellWords;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Figures;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorLock;
import io.mobula.discovery.SupervisorState;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The steps of {@code mobula cluster upgrade} that come before the start, for a cluster on this machine.
 *
 * <p>It keeps no record of its progress. Each start names its installation in the nodes' settings before a node runs. So
 * while they name another installation, this one has not changed the data, and a backup of it is fit for going back.
 */
public record LocalUpgrade(UpgradeRequest request, Console console) {
    private static final String FIRST_NODE = "node-1";
    private static final long POLL_EVERY_MILLIS = 100;

    /** Stops and saves the cluster, unless this installation has started it last. Checks first that it can start. */
    public void stopAndBackUp() throws InterruptedException {
        requireUpgradable();
        if (!wasStartedByThisInstallation()) {
            stop();
            if (request.backup() == UpgradeRequest.Backup.SAVE && !wasStartedByThisInstallation()) backUp();
        }
        if (request.backup() == UpgradeRequest.Backup.SAVE) printWayBack();
    }

    /** Waits for a supervisor that outlives a killed upgrade. Returns whether the cluster runs. */
    public boolean awaitStartUnderWay() throws InterruptedException {
        while (SupervisorLock.isHeld(folder())) {
            if (SupervisorState.read(folder())
                    .filter(state -> state.phase() == SupervisorState.Phase.READY)
                    .isPresent()) return true;
            Thread.sleep(POLL_EVERY_MILLIS);
        }
        return false;
    }

    private void requireUpgradable() {
        if (Files.exists(folder().slurmClaims()))
            throw new CommandFailed(
                    "%s has a cluster of `mobula slurm`. End its job, copy the folder, and start the next job with this release."
                            .formatted(folder().dir()));
        if (!Files.exists(folder().nodeConf(FIRST_NODE)))
            throw new CommandFailed(
                    "%s has no cluster that was started with `mobula cluster up`. Name the cluster's folder with --dir. For hosts by hand and Kubernetes, see docs/compatibility.md."
                            .formatted(folder().dir()));
        MobulaConfig node = MobulaConfig.load(ConfigSources.ofProcess()
                .withFile(folder().nodeConf(FIRST_NODE))
                .withOverrides(request.settings()));
        if (request.backup() == UpgradeRequest.Backup.SAVE
                && !node.durable().folder().normalize().startsWith(folder().nodes()))
            throw UpgradeRequest.cannotBackUp("durable.folder");
    }

    private boolean wasStartedByThisInstallation() {
        Path settings = folder().nodeConf(FIRST_NODE);
        try {
            return Files.readAllLines(settings).contains(NodePlan.installationLine());
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot read " + settings, failed);
        }
    }

    /** A supervisor has its lock before it writes its state, so one that has just begun cannot be stopped yet. */
    private void stop() throws InterruptedException {
        while (SupervisorLock.isHeld(folder()) && !wasStartedByThisInstallation()) {
            if (SupervisorState.read(folder()).isPresent()) ClusterDown.stop(folder(), console);
            else Thread.sleep(POLL_EVERY_MILLIS);
        }
    }

    private void backUp() {
        Path file = backupFolder().resolve(UpgradeRequest.newBackupName() + ".zip");
        try {
            ClusterFiles.createPrivateFolder(backupFolder());
            for (Path draft : backups("*" + ClusterArchive.DRAFT_ENDING)) Files.delete(draft);
            long bytes = ClusterArchive.backup(folder(), file);
            console.line("Saved a backup (%s). Keep it secret: it contains the cluster's token and keys."
                    .formatted(Figures.bytes(bytes)));
        } catch (IOException failed) {
            throw unchanged(CommandFailed.of("Cannot write " + file, failed));
        } catch (CommandFailed failed) {
            throw unchanged(failed);
        }
    }

    private static CommandFailed unchanged(CommandFailed cause) {
        return new CommandFailed(
                "%s%nThe cluster is stopped, and its data is unchanged. Fix the cause and run the command again, or run `mobula cluster up` with the old installation."
                        .formatted(cause.getMessage()),
                cause);
    }

    private void printWayBack() {
        backups(UpgradeRequest.BACKUP_PREFIX + "*.zip").stream()
                .max(Comparator.naturalOrder())
                .ifPresent(newest -> {
                    console.line("To go back, run these commands with the old installation:");
                    console.line("  mobula cluster down --dir " + quoted(folder().dir()));
                    console.line("  mobula backup restore " + quoted(newest) + " --dir NEW_FOLDER");
                    console.line("  mobula cluster up --dir NEW_FOLDER");
                });
    }

    private List<Path> backups(String glob) {
        var found = new ArrayList<Path>();
        if (!Files.isDirectory(backupFolder())) return found;
        try (var files = Files.newDirectoryStream(backupFolder(), glob)) {
            files.forEach(found::add);
            return found;
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot read " + backupFolder(), failed);
        }
    }

    private static String quoted(Path path) {
        return ShellWords.quote(path.toString());
    }

    private Path backupFolder() {
        return folder().dir().resolve("backups");
    }

    private ClusterFolder folder() {
        return request.folder();
    }
}
