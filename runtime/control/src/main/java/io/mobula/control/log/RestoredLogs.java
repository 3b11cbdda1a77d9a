package io.mobula.control.log;

import io.mobula.api.spi.AtomicFile;
import io.mobula.control.codec.SnapshotCodec;
import io.mobula.control.proto.ControlSnapshotProto;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlState;
import io.mobula.core.id.ProcessId;
import io.mobula.journal.JournalReplica;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.SizeInBytes;

/**
 * Writes the folder of a replica that founds a cluster from a backup. Each of its two logs is a snapshot without entries
 * and without members, so the cluster may have any machines. The other control nodes join as they join a new cluster.
 */
public final class RestoredLogs {
    /** The position of the snapshots. Above the first index, so that a new replica is sent the snapshot. */
    private static final TermIndex START = TermIndex.valueOf(1, 100);

    private static final String REASON = "the cluster was restored from a backup";

    private RestoredLogs() {}

    /** Decodes an exported state. All its processes are dead in the result, so nobody dials the machines of the saved cluster. */
    public static ControlState withoutProcesses(byte[] exported) throws IOException {
        ControlState saved = SnapshotCodec.decode(ControlSnapshotProto.parseFrom(exported));
        ControlState state = saved;
        for (ProcessId driver : saved.jobs().keySet())
            state = state.apply(new ControlEntry.DriverDown(driver, ControlEvent.Cause.SESSION_LOST, REASON))
                    .state();
        for (ProcessId node : saved.members().keySet())
            state = state.apply(new ControlEntry.NodeDown(node, ControlEvent.Cause.RESTARTED, REASON))
                    .state();
        return state;
    }

    /** @param folder of {@link StorageFolder#create} */
    public static void write(Path folder, ControlState state, JournalReplica journal) throws IOException {
        try (StorageFolder storage = StorageFolder.open(folder)) {
            ProtocolMark.write(folder);
            Path group =
                    folder.resolve("raft").resolve(storage.identity().cluster().toString());
            Path snapshot = format(group)
                    .resolve(SimpleStateMachineStorage.getSnapshotFileName(START.getTerm(), START.getIndex()));
            // A leader whose state has no cluster waits for all configured control nodes, and then logs the new id.
            ControlState unfounded = SnapshotCodec.decode(
                    SnapshotCodec.encode(state).toBuilder().clearCluster().build());
            var _ = ControlStateMachine.write(unfounded, snapshot.toFile());
            new JournalSnapshots(format(JournalGroup.folderIn(folder)), System::nanoTime).take(journal, START);
            AtomicFile.force(group);
            AtomicFile.force(folder.resolve("raft"));
            storage.found();
        }
    }

    /** Formats the folder of a group, which Ratis would otherwise empty at its start. Returns the folder for snapshots. */
    private static Path format(Path group) throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(group.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                .build()) {
            storage.initialize();
            AtomicFile.force(storage.getStorageDir().getCurrentDir().toPath());
            return storage.getStorageDir().getStateMachineDir().toPath();
        }
    }
}
