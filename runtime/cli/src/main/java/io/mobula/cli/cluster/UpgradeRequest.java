package io.mobula.cli.cluster;

import io.mobula.system.CommandFailed;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * The options of {@code mobula cluster upgrade}.
 *
 * @param settings those that the nodes will get, each as {@code KEY=VALUE}
 */
public record UpgradeRequest(ClusterFolder folder, List<String> settings, Backup backup) {
    public enum Backup {
        SAVE,
        SKIP
    }

    /** The names of the backups begin with this, and sort by their time. */
    static final String BACKUP_PREFIX = "before-upgrade-";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    public UpgradeRequest {
        settings = List.copyOf(settings);
    }

    /** A name for a new backup, without its ending. */
    public static String newBackupName() {
        return BACKUP_PREFIX + TIME.format(Instant.now());
    }

    /** The refusal for a cluster whose data lies where the backup does not look. */
    public static CommandFailed cannotBackUp(String setting) {
        return new CommandFailed(
                "The backup would be incomplete, because %s names another folder. No node was stopped. Run `mobula backup create FOLDER` with the cluster's release, then upgrade with --no-backup."
                        .formatted(setting));
    }
}
