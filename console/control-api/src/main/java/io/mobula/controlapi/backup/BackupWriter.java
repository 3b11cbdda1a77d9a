package io.mobula.controlapi.backup;

import io.mobula.api.Mobula;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.backup.LiveBackup;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves a cluster in a folder of backups. */
record BackupWriter(Mobula session, Backups store) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);

    record Written(BackupName name, long sizeBytes, int lostValues) {}

    /** Only a whole backup is recorded as the last one. */
    Written write(BackupName.Kind kind, LiveBackup.IfLost ifLost) throws IOException {
        try (var backup = new LiveBackup(session)) {
            BackupName name = BackupName.of(backup.time(), backup.cluster(), kind);
            store.write(name.file(), out -> backup.writeTo(out, ifLost));
            Long size = store.sizes().get(name.file());
            if (size == null) throw new IOException(name.file() + " was written, but is not listed there");
            try {
                if (backup.lostValues() == 0)
                    BackupRecords.of(session)
                            .set(new BackupRecords.Last(store.location(name.file()), backup.time(), size));
            } catch (ObjectStoreFullException full) {
                LOG.warn("The backup is whole, but the status and the metrics will not show it: {}", full.detail());
            }
            return new Written(name, size, backup.lostValues());
        }
    }
}
