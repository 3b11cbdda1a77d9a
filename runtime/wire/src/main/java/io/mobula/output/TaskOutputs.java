package io.mobula.output;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.system.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Output of tasks and actors in this process, separate for each job. Each job has a log on disk and a queue of lines for its driver. The size of each log, of all logs together and of each queue is limited.
 *
 * <p>Thread safety: any thread. A task that prints waits only for the write to its log, and at the job's first line for the {@link Sender}.
 */
public final class TaskOutputs implements AutoCloseable {
    /** Smallest size of a job's log, even if the total size is used up. */
    static final long LEAST_BYTES = 64 << 10;

    /**
     * Limits of the output that is kept.
     *
     * @param jobBytes largest size of the log of one job
     * @param totalBytes largest total size of all logs; when it is reached, logs of ended jobs are deleted, see {@link FairRetention}
     * @param pending largest size of a job's queue of lines for its driver
     */
    public record Limits(long jobBytes, long totalBytes, PendingLines.Bound pending) {}

    /** Sends the lines of jobs to their drivers. */
    @FunctionalInterface
    public interface Sender {
        /** Called for the first line of a job, and must not block. Tasks that print wait for the future, which must complete soon and never fail. */
        CompletableFuture<Void> begin(String job, PendingLines lines);
    }

    private volatile Sender sender = (_, _) -> CompletableFuture.completedFuture(null);
    private volatile Function<String, Project> projects = _ -> Project.named(ProjectName.DEFAULT);

    private final Path folder;
    private final int number;
    private final Limits limits;
    private final AtomicLong lastStreamNumber = new AtomicLong();

    /** The output of each job that has not ended. Guarded by this. */
    private final Map<String, JobOutput> open = new HashMap<>();

    /** Guarded by this. */
    private final EndedJobs<String> ended = new EndedJobs<>();

    /** Log folders to which other processes of the node write. Guarded by this. */
    private final Set<Path> othersFolders = new HashSet<>();

    private boolean closed;

    private TaskOutputs(Path folder, int number, Limits limits) {
        this.folder = folder;
        this.number = number;
        this.limits = limits;
    }

    /**
     * Opens the outputs of one process.
     *
     * @param folder folder for the logs of all processes of the node
     * @param number number of this process, from {@link #reserveFolder}; 0 for the node's own process
     */
    public static TaskOutputs open(Path folder, int number, Limits limits) throws IOException {
        Files.createDirectories(folder);
        return new TaskOutputs(folder, number, limits);
    }

    /**
     * Opens the output stream of a task or actor call. Empty if the job has ended or the node stops; then the output goes to the process's own streams.
     *
     * @param job id of the job's driver
     * @param label description of the task or actor, which is printed before each line
     */
    public Optional<TaskOutputStream> openStream(String job, String label) {
        return openStream(job, label, UnaryOperator.identity());
    }

    /** @param shown makes the text of each line */
    public Optional<TaskOutputStream> openStream(String job, String label, UnaryOperator<String> shown) {
        return output(job)
                .map(output -> new TaskOutputStream(
                        lastStreamNumber.incrementAndGet(), PrintableText.of(label), shown, output::printed));
    }

    private synchronized Optional<JobOutput> output(String job) {
        if (closed || ended.contains(job)) return Optional.empty();
        return Optional.of(open.computeIfAbsent(
                job,
                name -> new JobOutput(
                        folderOf(name), this::room, limits.pending(), lines -> sender.begin(name, lines))));
    }

    private Path folderOf(String job) {
        return folder.resolve(new JobOutputId(job, number).toString());
    }

    /** Returns the largest size of the log of a new job. Deletes logs of ended jobs if they take too much space. */
    private synchronized long room() throws IOException {
        long left = limits.totalBytes() - bytesInUse();
        long own = Math.clamp(left, LEAST_BYTES, limits.jobBytes());
        deleteOldLogs(left - own);
        return own;
    }

    /** Bytes taken by the logs of running jobs. A log of this process counts with its largest size. A log of another process counts with its present size, because there can be many that stay small. */
    private long bytesInUse() {
        long bytes = 0;
        for (JobOutput each : open.values()) if (each.file().isPresent()) bytes += limits.jobBytes();
        for (Path each : othersFolders) bytes += bytes(each);
        return bytes;
    }

    private boolean isWritten(Path folder) {
        return othersFolders.contains(folder)
                || open.values().stream().anyMatch(each -> each.folder().equals(folder));
    }

    /** Deletes complete logs until the others take at most this many bytes. */
    private void deleteOldLogs(long bytes) throws IOException {
        List<Path> complete =
                newestFirst().stream().filter(log -> !isWritten(log)).toList();
        for (Path old : FairRetention.excess(complete, this::projectOf, TaskOutputs::bytes, bytes))
            FileTrees.delete(old);
    }

    private Project projectOf(Path log) {
        return projects.apply(JobOutputId.parse(log.getFileName().toString()).job());
    }

    private List<Path> newestFirst() throws IOException {
        try (Stream<Path> folders = Files.list(folder)) {
            return folders.sorted(Comparator.comparingLong(TaskOutputs::changed).reversed())
                    .toList();
        }
    }

    private static long changed(Path path) {
        try {
            return Files.getLastModifiedTime(path).toMillis();
        } catch (IOException gone) {
            return 0;
        }
    }

    /** Present size of a log folder, to which another process may be writing. */
    private static long bytes(Path folder) {
        File[] files = folder.toFile().listFiles();
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    /** Must be called before the first task prints. */
    public void setSender(Sender other) {
        sender = other;
    }

    /** @param ofDriver finds a job's project, whose share decides which logs are deleted first */
    public void setProjects(Function<String, Project> ofDriver) {
        projects = ofDriver;
    }

    /** Records the id of a submitted job, so that users can ask for its output by this id. */
    public void named(String job, String submittedAs) {
        Optional<JobOutput> output = output(job);
        try {
            if (output.isPresent()) output.get().named(submittedAs);
        } catch (IOException unwritable) {
            // Then the output can be found only by the id of the driver.
        }
    }

    /**
     * Opens the log of a job in one process of this node, whether the job still runs or not. If this process has no log but one with a higher number has, returns an empty log. If neither has, returns empty.
     *
     * @param wanted the process, and the job by the id of its driver or by the id of the submitted job
     */
    public Optional<OutputLog> log(JobOutputId wanted) throws IOException {
        boolean more = false;
        for (Path each : newestFirst()) {
            JobOutputId part = JobOutputId.parse(each.getFileName().toString());
            if (!part.job().equals(wanted.job()) && !isNamed(each, wanted.job())) continue;
            if (part.number() == wanted.number()) return Optional.of(log(each, part.job()));
            more |= part.number() > wanted.number();
        }
        return more
                ? Optional.of(OutputLog.ended(folder))
                : Optional.empty(); // this folder itself contains no segments, so the log is empty
    }

    /** The drivers whose logs {@link #log} may open for this id of a driver or of a submitted job. */
    public List<String> driversOf(String job) throws IOException {
        var drivers = new ArrayList<String>();
        for (Path each : newestFirst()) {
            String driver = JobOutputId.parse(each.getFileName().toString()).job();
            if (driver.equals(job) || isNamed(each, job)) drivers.add(driver);
        }
        return drivers;
    }

    private synchronized OutputLog log(Path each, String job) throws IOException {
        JobOutput living = open.get(job);
        if (living != null && living.folder().equals(each) && living.file().isPresent())
            return living.file().get();
        return living != null || othersFolders.contains(each) ? OutputLog.ofAnother(each) : OutputLog.ended(each);
    }

    private static boolean isNamed(Path folder, String word) {
        try {
            return Files.readString(folder.resolve(JobOutput.NAME_FILE)).equals(word);
        } catch (IOException unnamed) {
            return false;
        }
    }

    /** Reserves a log folder for another process of this node that will run tasks of the job. Returns the number of the process, which is unique until {@link #releaseFolder}. */
    public synchronized int reserveFolder(String job) {
        int free = 1;
        while (!othersFolders.add(folder.resolve(new JobOutputId(job, free).toString()))) free++;
        return free;
    }

    /** Releases the log folder of another process, which has ended. */
    public synchronized void releaseFolder(String job, int number) throws IOException {
        othersFolders.remove(folder.resolve(new JobOutputId(job, number).toString()));
        deleteOldLogs(limits.totalBytes() - bytesInUse());
    }

    /** Ends the output of a job that no longer runs here. */
    public void ended(String job) {
        JobOutput over;
        synchronized (this) {
            ended.add(job);
            over = open.remove(job);
        }
        if (over != null) end(over);
    }

    /** Accepts output of a job again that was reported as ended but is alive. */
    public synchronized void reopen(String job) {
        ended.remove(job);
    }

    private static void end(JobOutput output) {
        try {
            output.end();
        } catch (IOException unwritable) {
            // The log keeps what was written so far.
        }
    }

    @Override
    public void close() {
        List<JobOutput> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(open.values());
            open.clear();
        }
        all.forEach(TaskOutputs::end);
    }
}
