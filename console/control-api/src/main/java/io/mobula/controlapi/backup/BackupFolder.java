package io.mobula.controlapi.backup;

import io.mobula.files.Disk;
import io.mobula.files.Location;
import io.mobula.files.s3.S3FileSystem;
import io.mobula.files.s3.S3Server;
import io.mobula.trigger.files.S3Access;
import io.mobula.trigger.files.S3Listing;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Where backups go. The schedule stores it as JSON.
 *
 * @param folder an absolute path, or an {@code s3://} URL
 */
record BackupFolder(String folder, Optional<S3Access> s3) {
    /** @param keys returns the value of one of the two keys that {@link #s3} names */
    Backups open(UnaryOperator<String> keys) {
        if (s3.isEmpty()) return new Backups(Disk.PRIVATE, Location.of(folder).asFolder());
        var _ = new S3Listing(folder, s3.get()); // checks the name of the bucket
        return new Backups(
                new S3FileSystem(s3.get().server(keys, S3Server.USUAL_ATTEMPTS)),
                Location.of(folder).asFolder());
    }
}
