package io.mobula.control.log;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.AtomicFile;
import io.mobula.release.ThisRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The version of the data in a replica's folder. With it, a node refuses newer data before it votes or writes there (CTL-21). */
public final class ProtocolMark {
    private static final String FILE = "protocol";

    private ProtocolMark() {}

    /** The highest protocol version of the nodes that have opened this folder; 0 if the folder has no mark. */
    public static int read(Path folder) {
        try {
            return Integer.parseInt(Files.readString(folder.resolve(FILE)).strip());
        } catch (IOException | NumberFormatException unmarked) {
            return 0;
        }
    }

    /** Throws {@code VERSION_MISMATCH} if the folder may have data that this release cannot read. */
    public static void requireReadable(Path folder) {
        int marked = read(folder);
        if (marked <= ThisRelease.protocol()) return;
        throw new ConnectionException(
                ErrorCode.VERSION_MISMATCH,
                "The control log in %s cannot be opened: it has protocol version %d, and this node runs release %s (protocol version %d), which is too old. Upgrade this node, or restore a backup from before the upgrade."
                        .formatted(folder, marked, ThisRelease.name(), ThisRelease.protocol()),
                null);
    }

    /** Marks the folder with this release's version, after a copy of its older data. Call it before any other write there. */
    public static void write(Path folder) {
        if (read(folder) >= ThisRelease.protocol()) return;
        try {
            FolderCopy.keep(folder);
            AtomicFile.at(folder.resolve(FILE)).durable().write(ThisRelease.protocol() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Could not prepare the data in %s for this release: %s. Check that the disk has room for a copy of this folder, and that this user may write beside it."
                            .formatted(folder, e),
                    e);
        }
    }
}
