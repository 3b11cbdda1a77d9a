package io.mobula.controlapi.backup;

import io.mobula.backup.BackupArchive;
import io.mobula.cli.cluster.ClusterArchive;
import io.mobula.files.Location;
import io.mobula.system.CommandFailed;
import io.mobula.trigger.files.S3Access;
import io.mobula.trigger.files.S3Listing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.zip.ZipException;

/** A location as the user has written it, with the options {@code --endpoint} and {@code --region}. */
record LocationArgument(String text, Optional<String> endpoint, Optional<String> region) {
    /** The names of the variables, and for a schedule of the secrets, with the keys for S3. */
    static final String KEY_ID = "AWS_ACCESS_KEY_ID";

    static final String KEY = "AWS_SECRET_ACCESS_KEY";

    boolean isS3() {
        return text.startsWith(S3Listing.SCHEME);
    }

    BackupFolder folder() {
        if (text.endsWith(".zip"))
            throw new IllegalArgumentException("Name a folder, not a file. Each backup gets a name with its time.");
        return at(text);
    }

    private BackupFolder at(String folder) {
        if (endpoint.isPresent() && !endpoint.get().matches("https?://[^/@\\s]+(/\\S*)?"))
            throw new IllegalArgumentException(
                    "--endpoint needs a URL without a password, such as https://s3.example.org.");
        if (region.isPresent() && !region.get().matches("[\\w-]+"))
            throw new IllegalArgumentException("--region needs a name such as eu-central-1.");
        if (isS3())
            return new BackupFolder(
                    folder,
                    Optional.of(
                            new S3Access(region.orElse(S3Access.DEFAULT.region()), endpoint.orElse(""), KEY_ID, KEY)));
        if (text.isBlank() || Location.of(text).isUrl())
            throw new IllegalArgumentException("The location must be a path or an s3:// URL.");
        if (endpoint.isPresent() || region.isPresent())
            throw new IllegalArgumentException("--endpoint and --region are only for an s3:// location.");
        return new BackupFolder(Path.of(folder).toAbsolutePath().normalize().toString(), Optional.empty());
    }

    Backups openFolder() {
        return folder().open(LocationArgument::variable);
    }

    /** Opens and checks the named file, or the newest backup of the named folder. */
    BackupArchive openArchive() throws IOException {
        boolean isFile = isFile();
        int nameStart = text.lastIndexOf('/') + 1;
        Backups store = at(isFile ? text.substring(0, nameStart) : text).open(LocationArgument::variable);
        String name = isFile ? text.substring(nameStart) : newest(store.sizes());
        try {
            return store.open(name);
        } catch (ZipException damaged) {
            throw new CommandFailed(
                    "%s is cut, damaged or not a backup: %s. Name another file of `mobula backup list`."
                            .formatted(store.location(name), damaged.getMessage()),
                    damaged);
        }
    }

    /** The named file, or the newest backup of the named folder, if it is on this machine and of a stopped cluster. */
    Optional<Path> stoppedArchive() throws IOException {
        if (isS3()) return Optional.empty();
        Backups store = at(text).open(LocationArgument::variable);
        Path file = isFile() ? Path.of(text) : Path.of(store.location(newest(store.sizes())));
        // The name also tells the kind of a damaged file.
        boolean isNamedSo = BackupName.parse(String.valueOf(file.getFileName()))
                .filter(name -> name.kind() == BackupName.Kind.STOPPED)
                .isPresent();
        return isNamedSo || ClusterArchive.isArchive(file) ? Optional.of(file) : Optional.empty();
    }

    private boolean isFile() {
        return text.endsWith(".zip") || (!isS3() && Files.isRegularFile(Path.of(text)));
    }

    private static String newest(SortedMap<String, Long> backups) throws IOException {
        if (backups.isEmpty()) throw new IOException("it has no backups");
        if (backups.keySet().stream()
                        .map(file -> BackupName.parse(file).orElseThrow().cluster())
                        .distinct()
                        .count()
                > 1) throw new IOException("it has backups of several clusters. Name one file of `mobula backup list`");
        return backups.lastKey();
    }

    private static String variable(String name) {
        String value = System.getenv(name);
        if (value == null || value.isBlank())
            throw new CommandFailed(
                    "S3 needs the variables %s and %s. Profiles and roles are not used.".formatted(KEY_ID, KEY));
        return value;
    }
}
