package io.mobula.run.record;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.RunStorage;
import java.lang.ref.WeakReference;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells whether all nodes of a cluster read records with a schema. Thread safety: any thread. */
final class ClusterProtocol {
    /** The storage remembers a yes, but asks the cluster's leader again after each no. That would slow every write of an upgrade. */
    private static final long KEEP_NO_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record No(WeakReference<RunStorage> storage, long atNanos) {}

    private static volatile @Nullable No lastNo;

    private ClusterProtocol() {}

    /** False also while the leader cannot be asked: every release reads the earlier format, and the write must not fail. */
    static boolean allReadSchemas(RunStorage storage) {
        No recent = lastNo;
        if (recent != null && recent.storage.refersTo(storage) && System.nanoTime() - recent.atNanos < KEEP_NO_NANOS)
            return false;
        try {
            if (storage.hasProtocol(EarlierRecords.SCHEMAS_SINCE_PROTOCOL)) return true;
        } catch (CompletionException | MobulaException noLeader) {
            // The journal waits for its own leader, and says so.
        }
        lastNo = new No(new WeakReference<>(storage), System.nanoTime());
        return false;
    }
}
