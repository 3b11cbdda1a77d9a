package io.mobula.workflow;

import io.mobula.workflow.folder.FilePlan;
import io.mobula.workflow.folder.FolderPaths;
import io.mobula.workflow.folder.LocalFiles;
import io.mobula.workflow.folder.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The input and the output of a {@linkplain Partitions#files step for each file}, for use inside its body.
 *
 * {@snippet :
 * StepFiles files = StepFiles.current();
 * String text = Files.readString(files.in().resolve(files.key()));
 * Files.writeString(files.out().resolve(files.key()), text.strip());
 * }
 *
 * <p>Thread safety: any thread, until the body returns.
 */
public final class StepFiles {
    private static final ScopedValue<StepFiles> CURRENT = ScopedValue.newInstance();

    private final ArtifactStore store;
    private final FilePlan.Part part;
    private final Map<String, FolderSnapshot> others;
    private final Map<String, FolderFile> outputs = new ConcurrentSkipListMap<>();
    /** Null until the body asks for a folder. */
    private @Nullable Path scratch;

    private boolean hasInput;

    StepFiles(ArtifactStore store, FilePlan.Part part, Map<String, FolderSnapshot> others) {
        this.store = store;
        this.part = part;
        this.others = others;
    }

    /** Throws {@link IllegalStateException} unless a step for each file runs on this thread. */
    public static StepFiles current() {
        return find().orElseThrow(() -> new IllegalStateException(
                "No step for each file runs on this thread. Let the step produce an asset with Partitions.files"));
    }

    /** Empty unless a step for each file runs on this thread. */
    public static Optional<StepFiles> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** The path of the file or folder that the glob has matched, such as {@code a.png}; a slash for the glob {@code /}. */
    public String key() {
        return part.key();
    }

    /** A local folder with copies of the input files, at the paths that they have in their asset. */
    public synchronized Path in() throws IOException {
        Path in = scratch().resolve("in");
        if (!hasInput) LocalFiles.copy(store.keys(), part.files(), in);
        hasInput = true;
        return in;
    }

    /** An empty local folder. The files that the body leaves in it become files of the step's asset. */
    public synchronized Path out() throws IOException {
        return Files.createDirectories(scratch().resolve("out"));
    }

    /** Another versioned folder that the step names with {@code reads}, in the version that it reads. */
    public FolderSnapshot folder(String asset) {
        FolderSnapshot files = others.get(asset);
        if (files != null) return files;
        throw new IllegalArgumentException("The step reads no other versioned folder '" + asset + "', only "
                + others.keySet() + ". Name it with reads(…), and commit files to it");
    }

    /** Gives the working folder of a process the {@code in}, {@code out} and {@code reads} that a command has. */
    public void prepare(Path folder) throws IOException {
        LocalFiles.copy(store.keys(), part.files(), folder.resolve("in"));
        Files.createDirectories(folder.resolve("out"));
        for (var other : others.entrySet())
            other.getValue().copyTo(folder.resolve("reads").resolve(FolderPaths.check(other.getKey())));
    }

    /** Stores the files in the {@code out} of a {@linkplain #prepare prepared} folder. */
    public void collect(Path folder) throws IOException {
        Parallel.forEach(
                List.copyOf(LocalFiles.list(folder.resolve("out")).entrySet()),
                "Stored",
                file -> outputs.put(file.getKey(), FolderFile.save(store, file.getKey(), file.getValue())));
    }

    /** Runs the body, and returns the files that it has written. */
    List<FolderFile> call(ScopedValue.CallableOp<@Nullable Object, Throwable> body) throws Throwable {
        try {
            var _ = ScopedValue.where(CURRENT, this).call(body);
            synchronized (this) {
                if (scratch != null && Files.exists(scratch.resolve("out"))) collect(scratch);
            }
            return List.copyOf(outputs.values());
        } finally {
            synchronized (this) {
                if (scratch != null) LocalFiles.delete(scratch);
            }
        }
    }

    private Path scratch() throws IOException {
        if (scratch == null) scratch = Files.createTempDirectory("mobula-files-");
        return scratch;
    }
}
