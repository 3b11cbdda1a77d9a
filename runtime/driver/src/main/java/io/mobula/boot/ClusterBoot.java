package io.mobula.boot;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.attach.message.Listening;
import io.mobula.core.message.JobShare;
import io.mobula.driver.ClusterDriver;
import io.mobula.driver.ConnectTarget;
import io.mobula.folders.FileServer;
import io.mobula.machine.HostIdentity;
import io.mobula.session.setup.NodeSessions;
import io.mobula.store.ObjectStore;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens a session with a cluster. */
final class ClusterBoot {
    private ClusterBoot() {}

    static Mobula connect(
            ConnectTarget target,
            JobShare jobShare,
            Optional<ProjectName> project,
            Listening.Mode output,
            Supplier<ObjectStore> store,
            Optional<FileServer.Settings> files) {
        return ClusterDriver.connect(
                target,
                new ClusterDriver.Settings(
                        Defaults.CONNECT_TIMEOUT,
                        jobShare,
                        project,
                        Defaults.SHARDS,
                        Defaults.LINEAGE_BYTES,
                        store,
                        new NodeSessions.Limits(Defaults.BACKLOG_BYTES, Defaults.INLINE_LIMIT_BYTES),
                        HostIdentity.here(),
                        output,
                        files));
    }
}
