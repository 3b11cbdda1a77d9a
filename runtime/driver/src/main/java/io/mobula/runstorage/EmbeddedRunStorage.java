package io.mobula.runstorage;

import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.SessionException;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.system.PrivateFolder;
import io.mobula.durable.SharedFolderValues;
import io.mobula.journal.FolderJournal;
import io.mobula.secret.JournalSecrets;
import io.mobula.secret.KeyFile;
import io.mobula.session.JobRuntime;
import io.mobula.session.value.SavedValueCodec;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The {@link RunStorage} of an embedded session, in a folder that several programs share. Its subfolders
 * {@code journal}, {@code values} and {@code programs} are each created at their first use.
 */
public final class EmbeddedRunStorage extends JobRunStorage {
    private static final Logger LOG = LazyLogger.of(EmbeddedRunStorage.class);
    private static final Duration UNCLAIMED = Duration.ofHours(1);
    private static final Duration CLEAN_EVERY = Duration.ofMinutes(10);
    private static final Duration TEST_LOCK_EVERY = Duration.ofMillis(500);

    private final Path folder;
    private final boolean isOwnProject;
    private final SharedFolderValues files;
    private final OpenPrograms programs;
    private final ScheduledExecutorService cleaner = Threads.scheduler("mobula-run-cleaner");
    private final Map<String, CompletableFuture<Void>> awaitedEnds = new ConcurrentHashMap<>();

    // Guarded by this.
    private @Nullable FolderJournal journal;
    private @Nullable String program;
    private boolean closed;

    private EmbeddedRunStorage(JobRuntime runtime, ProjectName project, Path folder, SharedFolderValues files) {
        super(runtime, project, SavedValueCodec.embedded(runtime, files));
        this.folder = folder;
        this.files = files;
        this.isOwnProject = project.equals(runtime.project());
        this.programs = new OpenPrograms(folder.resolve("programs"));
    }

    /** Opens the storage, which is closed with the session. */
    public static RunStorage open(JobRuntime runtime, ProjectName project, Path folder) {
        var storage =
                new EmbeddedRunStorage(runtime, project, folder, new SharedFolderValues(folder.resolve("values")));
        storage.cleaner.execute(storage::clean); // unlike a periodic task, this one also runs in a very short session
        var _ = storage.cleaner.scheduleWithFixedDelay(
                storage::clean, CLEAN_EVERY.toSeconds(), CLEAN_EVERY.toSeconds(), TimeUnit.SECONDS);
        runtime.afterEnd().add(storage::close);
        return storage;
    }

    @Override
    public synchronized FolderJournal wholeJournal() {
        if (journal != null) return journal;
        checkOpen();
        journal = FolderJournal.open(PrivateFolder.ensure(folder).resolve("journal"));
        // A folder has no administrator, so the first program of a project creates it.
        if (isOwnProject && !project().isDefault()) new Projects(journal).create(Project.named(project()));
        return journal;
    }

    @Override
    public long storedBytes(ProjectName project) {
        return wholeJournal().storedBytes(project);
    }

    /** The key is beside this folder, so that a copy of the runs does not include it. */
    @Override
    public JournalSecrets secrets() {
        return new JournalSecrets(journal(), new KeyFile(folder.resolveSibling("secrets.key")));
    }

    @Override
    public synchronized String program() {
        if (program != null) return program;
        checkOpen();
        try {
            var _ = PrivateFolder.ensure(folder);
            String name = OpenPrograms.newName();
            programs.open(name);
            program = name;
            return name;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    @Override
    public boolean isOpen(String name) {
        try {
            return programs.isOpen(name);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Also completes when this session closes. */
    @Override
    public CompletableFuture<Void> whenEnded(String name) {
        var end = new CompletableFuture<Void>();
        CompletableFuture<Void> known = awaitedEnds.putIfAbsent(name, end);
        if (known != null) return known;
        Threads.virtual("mobula-program-watch").start(() -> {
            try {
                awaitEnd(name);
            } finally {
                awaitedEnds.remove(name);
                end.complete(null);
            }
        });
        return end;
    }

    /**
     * Tests the program's lock, as the journal tests its head for the commits of other processes. A thread must not
     * wait for that lock: the system would report a deadlock to the program when it waits for the journal's lock here.
     */
    private void awaitEnd(String name) {
        try {
            while (!isClosed() && programs.isOpen(name)) LockSupport.parkNanos(TEST_LOCK_EVERY.toNanos());
        } catch (IOException e) {
            LOG.debug("Could not test the lock of program {}", name, e); // hasEnded reports it to the caller
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public SavedValue saveCode() {
        throw new IllegalStateException("Only a cluster can save the code of a program, and this session is embedded");
    }

    @Override
    public Mobula connectWithCode(SavedValue code) {
        throw new IllegalStateException("Only a cluster can run saved code, and this session is embedded");
    }

    private void checkOpen() {
        if (closed)
            throw new SessionException(ErrorCode.SESSION_CLOSED, "This session was closed. Connect again", null);
    }

    private StartException unusable(IOException cause) {
        return new StartException(
                ErrorCode.CONFIG_INVALID,
                "Runs cannot be kept in %s: %s. Fix the cause, or set MOBULA_DIR to another folder"
                        .formatted(folder, cause),
                cause);
    }

    private void clean() {
        Instant before = Instant.now().minus(UNCLAIMED);
        try {
            programs.deleteDead(before);
            files.deleteUnclaimed(
                    before,
                    () -> wholeJournal().keptFiles().stream()
                            .map(SavedValue.File::sha256)
                            .collect(Collectors.toSet()));
        } catch (IOException | RuntimeException e) {
            LOG.warn("Could not delete unused files in {}: {}", folder, e.toString());
        }
    }

    /** Closes the journal first: other programs may take over the runs as soon as this one no longer counts as open. */
    private void close() {
        cleaner.close();
        synchronized (this) {
            closed = true;
            try {
                try {
                    if (journal != null) journal.close();
                } finally {
                    if (program != null) programs.close(program);
                }
            } catch (IOException e) {
                throw unusable(e);
            }
        }
    }
}
