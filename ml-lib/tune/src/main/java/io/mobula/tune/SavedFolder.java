package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.tune.state.FolderParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A copy of a folder, as the checkpoint of a trial in a {@linkplain Tuner#resume saved} sweep. The files lie with the
 * other saved values of runs, so the nodes need no shared folder. They are never held in memory as a whole.
 *
 * {@snippet :
 * Optional<SavedFolder> saved = trial.checkpoint(SavedFolder.class);
 * if (saved.isPresent()) saved.get().copyTo(Mobula.current(), folder);
 * trial.report(metrics, SavedFolder.of(Mobula.current(), folder));
 * }
 *
 * <p>The copy stays for as long as a sweep keeps it as a checkpoint. It must be the checkpoint itself, and not a part of
 * one. Any other copy is deleted after {@code durable.unclaimed}, by default an hour.
 *
 * @param sizeBytes the size of all files
 * @param parts for Mobula's own modules
 */
public record SavedFolder(long sizeBytes, List<SavedValue> parts) {

    public SavedFolder {
        parts = List.copyOf(parts);
    }

    /** Saves all files below a folder, up to 150 GiB. Links and special files are refused; empty folders and permissions are not kept. */
    public static SavedFolder of(Mobula mobula, Path folder) throws IOException {
        return FolderParts.save(RunStorage.of(mobula), folder);
    }

    /** Writes the files into a folder that is empty or does not exist. */
    public void copyTo(Mobula mobula, Path folder) throws IOException {
        FolderParts.copy(RunStorage.of(mobula), this, folder);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "a folder (%,d bytes)", sizeBytes);
    }
}
