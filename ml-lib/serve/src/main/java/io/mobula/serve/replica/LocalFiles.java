package io.mobula.serve.replica;

import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.run.host.LastingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a version's files in a {@link LastingFolder}, which its replicas in this process share. The last one deletes it.
 *
 * <p>Thread safety: all methods from any thread.
 */
public final class LocalFiles {

    private static final Duration DELETE_LIMIT = Duration.ofSeconds(5);

    /** By the id of the files. The map's lock for the key guards {@link #users}. */
    private static final ConcurrentHashMap<String, LocalFiles> SHARED = new ConcurrentHashMap<>();

    /** The files of one version, before they are written. */
    public interface Source {
        /** Equal for the replicas of one version. */
        String id();

        boolean isEmpty();

        /** Writes the files, and returns them by their names. */
        Map<String, Path> writeTo(Path folder) throws IOException;
    }

    private record Copy(LastingFolder folder, ShutdownTask atExit, Map<String, Path> byName) {}

    private final String id;
    private int users;

    /** Null until the files are written. Guarded by this object. */
    private @Nullable Copy copy;

    private LocalFiles(String id) {
        this.id = id;
    }

    /** Counts one more user, who must call {@link #release} once. */
    public static LocalFiles use(Source files) {
        return SHARED.compute(files.id(), (id, known) -> {
            LocalFiles local = known == null ? new LocalFiles(id) : known;
            local.users++;
            return local;
        });
    }

    /** Returns the files by their names. The first caller writes them. */
    public synchronized Map<String, Path> paths(Source files) throws IOException {
        if (files.isEmpty()) return Map.of();
        if (copy == null) copy = write(files);
        return copy.byName;
    }

    private static Copy write(Source files) throws IOException {
        var folder = LastingFolder.create("deployment");
        try {
            Map<String, Path> byName =
                    files.writeTo(Files.createDirectory(folder.path().resolve("files")));
            return new Copy(folder, ShutdownTask.register("deployment-files", DELETE_LIMIT, folder::close), byName);
        } catch (IOException | RuntimeException | Error e) {
            folder.close();
            throw e;
        }
    }

    public void release() {
        if (SHARED.computeIfPresent(id, (_, local) -> --local.users == 0 ? null : local) != null) return;
        synchronized (this) {
            if (copy == null) return;
            copy.folder.close();
            copy.atExit.close();
        }
    }
}
