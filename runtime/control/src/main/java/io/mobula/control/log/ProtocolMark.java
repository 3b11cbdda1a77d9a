package io.mobula.control.log;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.AtomicFile;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Release;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;

/**
 * Copies the cluster's protocol version to a file beside the log, so that a release that is too old refuses the folder before it votes or writes there.
 *
 * <p>Thread safety: the log calls its listener from one thread at a time.
 */
public final class ProtocolMark implements ControlLog.Listener {
    private static final Logger LOG = LazyLogger.of(ProtocolMark.class);
    private static final String FILE = "protocol";

    private final Path folder;
    private final ControlLog.Listener next;
    private int marked;

    /** @param next gets all notifications of the log */
    public ProtocolMark(Path folder, ControlLog.Listener next) {
        this.folder = folder;
        this.next = next;
        this.marked = read(folder);
    }

    /** Throws {@code VERSION_MISMATCH} if the log in the folder may have entries that the release cannot read. */
    public static void requireReadable(Path folder, Release release) {
        int needed = read(folder);
        if (needed <= release.newestProtocol()) return;
        throw new ConnectionException(
                ErrorCode.VERSION_MISMATCH,
                "The control log in %s cannot be opened: it has protocol version %d, and this node runs %s, which is too old. Upgrade this node, or restore a backup of all control nodes from before the upgrade."
                        .formatted(folder, needed, release.describe()),
                null);
    }

    private static int read(Path folder) {
        try {
            return Integer.parseInt(Files.readString(folder.resolve(FILE)).strip());
        } catch (IOException | NumberFormatException unmarked) {
            return ControlState.EMPTY.protocol(); // the log knows its version, and the file is written again
        }
    }

    @Override
    public void applied(ControlState state) {
        if (state.protocol() > marked) write(state.protocol());
        next.applied(state);
    }

    private void write(int version) {
        marked = version;
        LOG.info("The cluster speaks protocol version {}.", version);
        try {
            AtomicFile.at(folder.resolve(FILE)).durable().write(version + "\n");
        } catch (IOException e) {
            LOG.warn(
                    "Could not save the protocol version in {}: {}. The next start tries again.", folder, e.toString());
        }
    }

    @Override
    public void leading(ControlState state, long term) {
        next.leading(state, term);
    }

    @Override
    public void following() {
        next.following();
    }
}
