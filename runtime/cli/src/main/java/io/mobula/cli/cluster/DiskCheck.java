package io.mobula.cli.cluster;

import io.mobula.cli.text.Figures;
import io.mobula.system.CommandFailed;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** Refuses to start on a full disk, where a node would fail in whichever library writes first. */
public final class DiskCheck {
    /** Low, because a user must be able to start a cluster in order to delete its runs. */
    private static final long MIN_FREE_BYTES = 4L << 20;

    private DiskCheck() {}

    /** @param folder need not exist yet */
    public static void requireRoom(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) existing = existing.getParent();
        File disk = existing.toFile();
        if (disk.getTotalSpace() > 0) requireRoom(folder, disk.getUsableSpace());
    }

    static void requireRoom(Path folder, long freeBytes) {
        if (freeBytes < MIN_FREE_BYTES)
            throw new CommandFailed(
                    "The disk of %s is full (%s free), so Mobula cannot start. Free space on it, or move the folder to a larger disk."
                            .formatted(folder, Figures.bytes(freeBytes)));
    }
}
