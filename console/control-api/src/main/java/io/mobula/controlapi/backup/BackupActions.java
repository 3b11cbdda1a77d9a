package io.mobula.controlapi.backup;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.backup.BackupArchive;
import io.mobula.backup.BackupManifest;
import io.mobula.backup.LiveBackup;
import io.mobula.cli.ClusterTerminal;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.Tokens;
import io.mobula.cli.text.Figures;
import io.mobula.report.Counts;
import io.mobula.run.cli.Console;
import io.mobula.trigger.core.Cron;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula backup}. */
@Command(
        footer = {
            "",
            "A backup has all projects, but the cluster's token only with --stopped. Keep a copy of the file `token`: secrets need it.",
            "Only schedule takes --project. The actions list, verify and restore take no --address.",
            "The keys for S3 are in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: variables, or secrets for a schedule."
        })
record BackupActions(Console console) {
    private static final String FOLDER = "A folder, or s3://BUCKET/FOLDER.";
    private static final String BACKUP = "A backup's file, or a folder for its newest backup. Either may be in S3.";
    private static final String ENDPOINT = "The address of an S3 server other than Amazon's.";
    private static final String REGION = "The bucket's region. Default: us-east-1.";

    @Command(name = "create", description = "Back up the cluster now, and print the name of the file.")
    void create(
            @Parameters(paramLabel = "FOLDER", description = FOLDER) String location,
            @Option(names = "--endpoint", paramLabel = "URL", description = ENDPOINT) Optional<String> endpoint,
            @Option(names = "--region", paramLabel = "NAME", description = REGION) Optional<String> region,
            @Option(
                            names = "--without-lost-values",
                            description = "Leave out values that no node has any more, instead of failing.")
                    boolean withoutLost,
            @Option(
                            names = "--stopped",
                            description = "Save the stopped cluster of this machine, with its token and settings.")
                    boolean isStopped) {
        refuseProject();
        var place = new LocationArgument(location, endpoint, region);
        if (isStopped && withoutLost)
            throw new IllegalArgumentException("create takes either --stopped or --without-lost-values.");
        try {
            if (isStopped) {
                refuseProjectAndAddress();
                stopped().create(place);
                return;
            }
            if (!terminal().hasCluster())
                console.warn("No cluster runs from this Mobula folder. To save a stopped cluster, add --stopped.");
            Backups store = place.openFolder();
            var written = new BackupWriter(terminal().mobula(), store)
                    .write(BackupName.Kind.MANUAL, withoutLost ? LiveBackup.IfLost.LEAVE_OUT : LiveBackup.IfLost.FAIL);
            terminal().recordChange("createBackup", written.name().file());
            console.print(store.location(written.name().file()));
            console.warn("Saved %s. Keep a copy of the cluster's token elsewhere: it is not in the backup."
                    .formatted(Figures.bytes(written.sizeBytes())));
            warnOfLosses(written.lostValues());
        } catch (IOException failure) {
            throw BackupFailures.of("Cannot back up to " + location, failure);
        }
    }

    @Command(name = "list", description = "List the backups in a folder, the oldest first.")
    void list(
            @Parameters(paramLabel = "FOLDER", description = FOLDER) String location,
            @Option(names = "--endpoint", paramLabel = "URL", description = ENDPOINT) Optional<String> endpoint,
            @Option(names = "--region", paramLabel = "NAME", description = REGION) Optional<String> region) {
        refuseProjectAndAddress();
        try {
            Backups store = new LocationArgument(location, endpoint, region).openFolder();
            List<List<String>> rows = store.sizes().entrySet().stream()
                    .map(file -> List.of(file.getKey(), Figures.bytes(file.getValue())))
                    .toList();
            if (rows.isEmpty()) console.warn(location + " has no backups.");
            else console.table(List.of("BACKUP", "SIZE"), rows);
        } catch (IOException failure) {
            throw BackupFailures.of("Cannot list " + location, failure);
        }
    }

    @Command(name = "verify", description = "Read a whole backup, and check it for damage.")
    void verify(
            @Parameters(paramLabel = "BACKUP", description = BACKUP) String location,
            @Option(names = "--endpoint", paramLabel = "URL", description = ENDPOINT) Optional<String> endpoint,
            @Option(names = "--region", paramLabel = "NAME", description = REGION) Optional<String> region) {
        refuseProjectAndAddress();
        var place = new LocationArgument(location, endpoint, region);
        Optional<Path> ofStopped = stoppedArchive(place, "verify");
        if (ofStopped.isPresent()) {
            stopped().verify(ofStopped.get());
            return;
        }
        try (BackupArchive archive = place.openArchive()) {
            BackupManifest backup = archive.manifest();
            console.print("The backup of cluster %s from %s is undamaged. It has %s."
                    .formatted(backup.cluster(), time(backup.time()), Counts.of(backup.values(), "value")));
            warnOfLosses(backup.lostValues());
        } catch (IOException failure) {
            throw BackupFailures.of("Cannot verify " + location, failure);
        }
    }

    @Command(
            name = "restore",
            description = "Make a new cluster from a backup: in the folder of --dir, or on the node of --config.")
    void restore(
            @Parameters(paramLabel = "BACKUP", description = BACKUP) String location,
            @Option(names = "--endpoint", paramLabel = "URL", description = ENDPOINT) Optional<String> endpoint,
            @Option(names = "--region", paramLabel = "NAME", description = REGION) Optional<String> region,
            @Option(
                            names = "--token-file",
                            paramLabel = "FILE",
                            description = "The token of the saved cluster, which the new one gets.")
                    Optional<Path> tokenFile,
            @Option(
                            names = "--config",
                            paramLabel = "FILE",
                            description = "The settings of one control node of several machines. They name the token.")
                    Optional<Path> config,
            @Option(
                            names = "--lost-token",
                            description =
                                    "Restore with another token. Secrets, and values that contain one, cannot be read then.")
                    boolean lostToken,
            @Option(
                            names = "--resume-triggers",
                            description = "Let the triggers continue at once. Default: they are paused.")
                    boolean resumesTriggers) {
        refuseProjectAndAddress();
        var place = new LocationArgument(location, endpoint, region);
        Optional<Path> ofStopped = stoppedArchive(place, "restore");
        if (ofStopped.isPresent()) {
            if (config.isPresent() || tokenFile.isPresent() || lostToken)
                throw new IllegalArgumentException(
                        ofStopped.get()
                                + " is the backup of a stopped cluster, with its token and settings. Leave out --token-file, --config and --lost-token.");
            try {
                stopped().restore(ofStopped.get(), resumesTriggers);
            } catch (IOException failure) {
                throw BackupFailures.of("Cannot restore " + location, failure);
            }
            return;
        }
        if (config.isPresent() && tokenFile.isPresent())
            throw new IllegalArgumentException("With --config, the settings name the token. Leave out --token-file.");
        if (config.isEmpty() && tokenFile.isEmpty() && !lostToken)
            throw new IllegalArgumentException("Name the file `token` of the saved cluster with --token-file.");
        RestoreTarget target = config.map(RestoreTarget::ofNode)
                .orElseGet(() -> RestoreTarget.ofFolder(
                        new ClusterFolder(terminal().folder()),
                        tokenFile.map(Tokens::read).orElseGet(ClusterFolder::newToken)));
        try (BackupArchive archive = place.openArchive()) {
            if (!lostToken && !archive.manifest().isOfToken(target.token()))
                throw new IOException(
                        "the saved cluster had another token, which its secrets need. Use that token, or give them up with --lost-token");
            var records = new RestoredRecords(!resumesTriggers);
            target.restore(archive, records);
            console.print("Restored the backup from %s. %s"
                    .formatted(time(archive.manifest().time()), target.nextStep()));
            console.warn(
                    "Its runs and backfills continue at once. It has no schedule of backups: set one with `mobula backup schedule`.");
            if (records.pausedTriggers() > 0)
                console.warn(
                        "Triggers that are now paused, because they would repeat the work that was done after the backup: %d. Use `mobula triggers resume NAME`, or restore with --resume-triggers."
                                .formatted(records.pausedTriggers()));
            if (!records.validTokens().isEmpty())
                console.warn(
                        "These tokens are valid, as they were at the backup: %s. If you have revoked one since, use `mobula token revoke NAME` again."
                                .formatted(String.join(", ", records.validTokens())));
            warnOfLosses(archive.manifest().lostValues());
        } catch (IOException failure) {
            throw BackupFailures.of("Cannot restore " + location, failure);
        }
    }

    @Command(
            name = "schedule",
            description = "Let the control nodes make backups: one now, and then at the times of --cron.")
    void schedule(
            @Parameters(paramLabel = "FOLDER", description = FOLDER) String location,
            @Option(names = "--endpoint", paramLabel = "URL", description = ENDPOINT) Optional<String> endpoint,
            @Option(names = "--region", paramLabel = "NAME", description = REGION) Optional<String> region,
            @Option(
                            names = "--cron",
                            paramLabel = "EXPRESSION",
                            defaultValue = "@daily",
                            description = "The times. Default: @daily.")
                    String cron,
            @Option(
                            names = "--zone",
                            paramLabel = "ZONE",
                            defaultValue = "UTC",
                            description = "The zone of the times. Default: UTC.")
                    ZoneId zone,
            @Option(
                            names = "--keep",
                            paramLabel = "N",
                            defaultValue = "7",
                            description = "The number of scheduled backups that stay. Default: 7.")
                    int keep) {
        var place = new LocationArgument(location, endpoint, region);
        BackupFolder folder = place.folder();
        if (keep < 1) throw new IllegalArgumentException("--keep must be at least 1.");
        if (!place.isS3() && !Path.of(location).isAbsolute())
            throw new IllegalArgumentException(
                    "The control nodes write the backups, so name the folder by its absolute path there.");
        String times = Cron.parse(cron, zone).expression();
        Mobula session = terminal().mobula();
        RunStorage storage = RunStorage.of(session);
        var _ = folder.open(name -> session.secrets().read(name).reveal()); // fails without the secrets
        var plan = new BackupRecords.Plan(folder, storage.project().text(), times, zone, keep);
        BackupRecords.of(session).set(new BackupRecords.Schedule(plan, Instant.now(), Optional.empty()));
        terminal().recordChange("scheduleBackups", folder.folder());
        console.print("The first backup begins now. `mobula backup status` shows whether it has succeeded.");
    }

    @Command(name = "unschedule", description = "Make no more backups. Existing ones stay.")
    void unschedule() {
        refuseProject();
        BackupRecords.of(terminal().mobula()).removeSchedule();
        terminal().recordChange("unscheduleBackups", "cluster");
        console.print("The cluster has no schedule of backups now.");
    }

    @Command(
            name = "status",
            description =
                    "Show the last backup and the schedule. Exits with 1 if the last scheduled attempt has failed.")
    int status() {
        refuseProject();
        BackupRecords records = BackupRecords.of(terminal().mobula());
        console.print("Last backup:  "
                + records.last()
                        .map(last ->
                                "%s, %s, %s".formatted(time(last.time()), Figures.bytes(last.sizeBytes()), last.file()))
                        .orElse("none"));
        Optional<BackupRecords.Schedule> schedule = records.schedule().map(BackupRecords.Stored::schedule);
        console.print("Schedule:     "
                + schedule.map(BackupRecords.Schedule::plan)
                        .map(plan -> "%s (%s) to %s, keeping %d"
                                .formatted(
                                        plan.cron(),
                                        plan.zone(),
                                        plan.location().folder(),
                                        plan.keep()))
                        .orElse("none"));
        schedule.ifPresent(set -> console.print("Next attempt: " + time(set.due())));
        Optional<String> failure = schedule.flatMap(BackupRecords.Schedule::failure);
        failure.ifPresent(reason -> console.print("Failed:       " + reason));
        return failure.isPresent() ? 1 : 0;
    }

    private StoppedBackups stopped() {
        return new StoppedBackups(console, new ClusterFolder(terminal().folder()));
    }

    private static Optional<Path> stoppedArchive(LocationArgument place, String action) {
        try {
            return place.stoppedArchive();
        } catch (IOException failure) {
            throw BackupFailures.of("Cannot " + action + " " + place.text(), failure);
        }
    }

    private void refuseProject() {
        terminal().refuseOption("--project", "A backup has all projects.");
    }

    private void refuseProjectAndAddress() {
        refuseProject();
        terminal().refuseOption("--address", "This action works on files, without a running cluster.");
    }

    private void warnOfLosses(int values) {
        if (values > 0)
            console.warn(
                    "Warning: the backup lacks %s that no node had any more.".formatted(Counts.of(values, "value")));
    }

    private static Instant time(Instant exact) {
        return exact.truncatedTo(ChronoUnit.SECONDS);
    }

    private ClusterTerminal terminal() {
        return (ClusterTerminal) console.terminal();
    }
}
