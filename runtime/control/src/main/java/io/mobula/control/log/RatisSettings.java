package io.mobula.control.log;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Configuration of Ratis: every value that differs from the default, with the reason. */
final class RatisSettings {
    /** Size at which a log file is closed. Only closed files can be purged, and the open one stays in the heap, even after a snapshot. A single longer entry makes its file longer. */
    private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("512KB");

    /** Closed log files that stay in the heap, where small entries take a multiple of their size. Only a late follower reads them, and it gets older ones from the disk. The default is 6. */
    private static final int SEGMENTS_CACHED = 1;

    private static final SizeInBytes PREALLOCATED = SizeInBytes.valueOf("64KB");

    /** The longest entry must fit: a job with a long class path, an actor's snapshot, or many directory requests. */
    private static final SizeInBytes APPENDER_BUFFER = SizeInBytes.valueOf("4MB");

    /** Must hold an appender buffer and its frame. */
    private static final SizeInBytes WRITE_BUFFER = SizeInBytes.valueOf("5MB");

    /** Entries to keep from before a snapshot, for followers that were away briefly. Sending these costs less than sending a snapshot. */
    private static final long KEPT_BEFORE_SNAPSHOT = 1_000;

    /** Fewest entries worth a purge. With 1, every snapshot purges; snapshots are rare. */
    private static final int PURGE_GAP = 1;

    /** Ratis' own limit for snapshots, in case {@link SnapshotRule} never asks for one. */
    private static final long ENTRIES_PER_SNAPSHOT = 100_000;

    private static final int SNAPSHOTS_KEPT = 2;

    /** Eight chunks of a snapshot are under way to each follower. With the default of 16 MB they can exhaust the heap. */
    private static final SizeInBytes SNAPSHOT_CHUNK = SizeInBytes.valueOf("1MB");

    /** First election timeout of a replica that begins a log. Short, because it needs nobody else's vote. */
    private static final TimeDuration FOUNDER_MIN = millis(50);

    private static final TimeDuration FOUNDER_MAX = millis(100);

    /** Election timeout. The defaults of 150 to 300 ms cause elections whenever a machine is busy. */
    private static final TimeDuration ELECTION_MIN = millis(1_000);

    private static final TimeDuration ELECTION_MAX = millis(2_000);

    /** Longest silence of a new replica while it receives the log. */
    private static final TimeDuration STAGING = millis(15_000);

    /** Pause of the process after which Ratis stops the replica for good. The default is a minute; effectively disabled, because the other replicas inform one that was paused. */
    private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);

    /** Retry intervals for a replica that does not answer: 10 times after 10 ms, then every 200 ms. With the defaults of 1 s and later 5 s, a replica that is back stays out of date for that long. */
    private static final String ASK_AGAIN = "10ms,10, 200ms,1000000";

    private RatisSettings() {}

    static RaftProperties of(Path folder, LogSettings settings, LogSettings.Start start) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(folder.resolve("raft").toFile()));
        RaftConfigKeys.Rpc.setType(properties, new PacedGrpc());
        GrpcConfigKeys.Server.setHost(properties, settings.host());
        GrpcConfigKeys.Server.setPort(properties, settings.port());
        GrpcConfigKeys.Server.setBossGroupSize(properties, 1);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, 1);
        GrpcConfigKeys.Client.setWorkerGroupSize(properties, 1);

        boolean founds = start == LogSettings.Start.FOUND;
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ELECTION_MIN);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ELECTION_MAX);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, founds ? FOUNDER_MIN : ELECTION_MIN);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, founds ? FOUNDER_MAX : ELECTION_MAX);
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(
                properties, true); // allows to grow from one to three replicas in one step
        RaftServerConfigKeys.setStagingTimeout(properties, STAGING);
        RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);

        // Ratis would follow each entry with one that records its commit: a second forced write on every replica.
        // Without it, followers hear of a commit with the next entry or heartbeat.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Keep appends chained. Otherwise a follower acknowledges a resent entry before its first copy is forced.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, true);
        // No pause between two messages to a follower. Entries that arrive during a forced write still share the next.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);

        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, SEGMENTS_CACHED);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, PREALLOCATED);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, APPENDER_BUFFER);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, ASK_AGAIN);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_CHUNK);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, WRITE_BUFFER);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, PURGE_GAP);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, KEPT_BEFORE_SNAPSHOT);
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, ENTRIES_PER_SNAPSHOT);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, SNAPSHOTS_KEPT);
        return properties;
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
