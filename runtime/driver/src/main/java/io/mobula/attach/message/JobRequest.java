package io.mobula.attach.message;

import io.mobula.api.spi.ProjectName;
import io.mobula.call.Identity;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.core.message.JobShare;
import java.util.Optional;

/**
 * A driver's description of its job, sent when it attaches.
 *
 * @param name the job's name for messages and listings
 * @param code its class path, by content
 * @param newest the newest class file in it, which the nodes' Java must be able to read
 * @param host the driver's machine; a node on the same machine notices at once when the driver's process ends
 * @param project empty if the node chooses it
 * @param hasOwnToken whether the driver's token is that of the job's user. A node lends its own to the drivers that it
 *     starts, whoever has asked for them
 * @param offersFiles whether executors ask the driver for its files
 */
public record JobRequest(
        String name,
        Manifest code,
        ClassVersion newest,
        JobShare jobShare,
        Identity.Host host,
        Optional<ProjectName> project,
        boolean hasOwnToken,
        boolean offersFiles) {
    /** The name of the session of a control API's server. */
    public static final String CONTROL_API = "Mobula's control API";

    public JobRequest(String name, Manifest code, ClassVersion newest, Identity.Host host) {
        this(name, code, newest, JobShare.USUAL, host, Optional.empty(), true, false);
    }
}
