package io.mobula.submit;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.code.ClassVersion;
import io.mobula.code.CodeStore;
import io.mobula.code.Manifest;
import io.mobula.output.Chunk;
import io.mobula.output.JobOutputId;
import io.mobula.output.NodeLogs;
import io.mobula.output.OutputLog;
import io.mobula.submit.message.Submission;
import io.mobula.submit.message.SubmitAnswer;
import io.mobula.submit.message.SubmitAsk;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Accepts submitted jobs on one node, runs their drivers and keeps their output. Thread safety: any thread. */
public final class SubmittedJobs implements AutoCloseable {
    /**
     * The node's settings for submitted jobs.
     *
     * @param maxRunning the largest number of drivers at a time
     * @param heapBytes the heap of drivers whose submitter sets none
     * @param outputBytes the output kept for each job
     * @param keptJobs the number of finished jobs that are kept
     * @param keptBytes the total size of their folders
     */
    public record Settings(
            Path folder, int maxRunning, long heapBytes, long outputBytes, int keptJobs, long keptBytes) {}

    /** The largest answer to a read request and its longest wait. Both keep the connection free for other messages. */
    static final int MAX_READ_BYTES = 1 << 20;

    static final Duration MAX_PATIENCE = Duration.ofSeconds(1);

    /** The time after which the writer no longer waits for a reader that has stopped asking. */
    static final Duration HOLD = Duration.ofSeconds(10);

    /** The time after which drivers are killed when the node stops. */
    private static final Duration CLOSE_GRACE = Duration.ofSeconds(3);

    private static final Duration CLOSE_LOOK = Duration.ofMillis(20);

    private static final Logger LOG = LazyLogger.of(SubmittedJobs.class);

    private final Settings settings;
    private final CodeStore code;
    private final JobAccess access;
    private final NodeLogs logs;

    private final Map<String, JobEntry> entries = new HashMap<>();
    private volatile Function<ProjectName, Project> projects = Project::named;
    private volatile Consumer<SubmitAnswer.Listed> listener = _ -> {};
    private boolean closed;

    private SubmittedJobs(Settings settings, CodeStore code, JobAccess access, NodeLogs logs) {
        this.settings = settings;
        this.code = code;
        this.access = access;
        this.logs = logs;
    }

    /**
     * Loads the jobs of earlier processes of this node. Jobs that were running then have failed.
     *
     * @param logs other output on this node
     */
    public static SubmittedJobs open(Settings settings, CodeStore code, JobAccess access, NodeLogs logs)
            throws IOException {
        var jobs = new SubmittedJobs(settings, code, access, logs);
        Files.createDirectories(settings.folder());
        try (Stream<Path> folders = Files.list(settings.folder())) {
            for (Path folder : folders.sorted().toList()) jobs.find(new JobFolder(folder));
        }
        jobs.forgetOld();
        return jobs;
    }

    private synchronized void find(JobFolder folder) {
        try {
            JobEntry entry = JobEntry.found(folder, _ -> {});
            entries.put(entry.job().id(), entry);
        } catch (IOException unreadable) {
            LOG.warn("Ignoring folder {}, because its job cannot be read: {}", folder.path(), unreadable.toString());
        }
    }

    /** The id and the name of each running job. */
    public synchronized List<String> runningNames() {
        return entries.values().stream()
                .filter(JobEntry::isAlive)
                .map(JobEntry::job)
                .map(job -> job.id() + " " + job.name())
                .toList();
    }

    /** For the pid of each running driver, the action that kills its job. The action takes the reason. */
    public Map<Long, Consumer<String>> killActions() {
        var actions = new HashMap<Long, Consumer<String>>();
        for (JobEntry entry : snapshot())
            if (entry.job().state() instanceof JobState.Running(JobState.Driver driver))
                actions.put(driver.pid(), reason -> entry.on(new JobEvent.Killed(reason)));
        return actions;
    }

    /**
     * Answers a request. Takes at most {@link #MAX_PATIENCE} and the time for starting a process.
     *
     * @throws JobException or {@link CodeException} if the request is refused
     */
    public SubmitAnswer answer(SubmitAsk ask) {
        return switch (ask) {
            case SubmitAsk.Submit submit ->
                submit(submit.submission(), submit.id().orElseGet(JobIds::random));
            case SubmitAsk.List _ -> new SubmitAnswer.Jobs(list());
            case SubmitAsk.Stop(String id) -> {
                JobEntry entry = entry(id);
                entry.on(new JobEvent.StopAsked());
                yield answerWith(entry);
            }
            case SubmitAsk.Delete(String id) -> new SubmitAnswer.Jobs(List.of(delete(id)));
            case SubmitAsk.Read read -> new SubmitAnswer.Output(read(read));
        };
    }

    private SubmitAnswer.Listed delete(String id) {
        JobEntry entry = entry(id);
        if (entry.isAlive())
            throw new JobException(
                    ErrorCode.JOB_REFUSED,
                    "Job %s cannot be deleted, because it still runs. Stop it first".formatted(id),
                    null);
        forget(id);
        return entry.job().listed();
    }

    /** Records that a driver belongs to this job. Does nothing if the job is not one of this node. */
    public void connected(String id, String driver) {
        for (JobEntry entry : snapshot()) if (entry.job().id().equals(id)) entry.connected(driver);
    }

    private SubmitAnswer submit(Submission job, String id) {
        if (!JobIds.isValid(id)) throw refused(job, "its id has the wrong form", "Submit it with `mobula submit`");
        if (has(id)) return answerWith(entry(id));
        refuseNewerClasses(job);
        String project = job.project().text();
        if (!job.program()
                .environment()
                .getOrDefault(ProjectName.VARIABLE, project)
                .equals(project))
            throw refused(
                    job,
                    "it belongs to project " + project + ", but its MOBULA_PROJECT names another",
                    "Choose the project with --project");
        List<String> missing = job.code().entries().stream()
                .map(Manifest.Entry::sha256)
                .filter(hash -> !code.has(hash))
                .toList();
        if (!missing.isEmpty()) {
            refuseBeyondLimit(job); // check the limit before any code is sent
            return new SubmitAnswer.Missing(missing);
        }
        Optional<JobEntry> created = accept(job, id);
        created.ifPresent(entry -> launch(entry, job));
        return answerWith(created.orElseGet(() -> entry(id)));
    }

    private static SubmitAnswer answerWith(JobEntry entry) {
        return new SubmitAnswer.Jobs(List.of(entry.job().listed()));
    }

    private synchronized boolean has(String id) {
        return entries.containsKey(id);
    }

    private static void refuseNewerClasses(Submission job) {
        int highest = ClassVersion.highestOfThisJvm();
        if (job.newest().runsOn(highest)) return;
        throw new CodeException(
                ErrorCode.CLASS_TOO_NEW,
                "Job %s cannot run: %s was compiled for a later Java than the node's %s. Compile it with --release %s, or start the nodes with a newer Java"
                        .formatted(
                                job.name(),
                                job.newest(),
                                Runtime.version().feature(),
                                Runtime.version().feature()),
                null);
    }

    private synchronized void refuseBeyondLimit(Submission job) {
        if (closed) throw refused(job, "the node is stopping", "Submit it to another node");
        long running = entries.values().stream().filter(JobEntry::isAlive).count();
        if (running >= settings.maxRunning())
            throw refused(
                    job,
                    "this node runs %d submitted jobs, which is its limit".formatted(running),
                    "Wait for one to end, stop one (`mobula jobs`, `mobula stop`), submit it to another node with"
                            + " --node, or raise mobula.jobs.max-running");
    }

    private static JobException refused(Submission job, String cause, String remedy) {
        return new JobException(
                ErrorCode.JOB_REFUSED, "Job %s was not accepted: %s. %s".formatted(job.name(), cause, remedy), null);
    }

    /** Empty if a repeated request has created the job meanwhile. */
    private synchronized Optional<JobEntry> accept(Submission submission, String id) {
        if (has(id)) return Optional.empty();
        refuseBeyondLimit(submission);
        var job = StoredJob.of(id, submission, Instant.now());
        if (job.submissionId().isPresent()
                && entries.values().stream()
                        .anyMatch(entry -> entry.job().project().equals(job.project())
                                && entry.job().submissionId().equals(job.submissionId())))
            throw refused(
                    submission,
                    "another job has the submission id " + job.submissionId().get(),
                    "Choose another id, or delete that job");
        try {
            var folder = new JobFolder(settings.folder().resolve(id));
            JobEntry entry = JobEntry.create(folder, job, settings.outputBytes(), this::ended);
            entries.put(id, entry);
            return Optional.of(entry);
        } catch (IOException e) {
            throw new JobException(
                    ErrorCode.JOB_REFUSED,
                    "Job %s was not accepted: its folder in %s cannot be written: %s. Free the disk, or submit it to another node with --node"
                            .formatted(submission.name(), settings.folder(), e),
                    e);
        }
    }

    private void launch(JobEntry entry, Submission job) {
        JobFolder folder = entry.folder();
        String id = entry.job().id();
        try {
            List<Path> jars = folder.link(job.code(), code);
            JobAccess.Grant grant = access.grant(folder, job, jars);
            DriverCommand command = DriverCommand.of(
                    DriverCommand.Node.here(grant.variables()),
                    id,
                    job,
                    jars,
                    folder.temporary(),
                    job.heapBytes().orElse(settings.heapBytes()));
            JobState.Driver driver = DriverProcess.start(
                    command, folder.work(), entry.output(), grant, exit -> entry.on(new JobEvent.Exited(exit)));
            entry.on(new JobEvent.Launched(driver));
            if (entry.isAlive()) listener.accept(entry.job().listed());
            LOG.info("Submitted job {} ({}) runs as pid {}", id, job.name(), driver.pid());
        } catch (IOException | RuntimeException e) {
            LOG.warn("The driver of {} was not started", id, e);
            entry.on(new JobEvent.LaunchFailed("its driver was not started: " + e.getMessage()));
        }
    }

    private synchronized List<SubmitAnswer.Listed> list() {
        return entries.values().stream()
                .map(JobEntry::job)
                .sorted(Comparator.comparing(StoredJob::submitted).reversed())
                .map(StoredJob::listed)
                .toList();
    }

    private synchronized JobEntry entry(String id) {
        JobEntry entry = entries.get(id);
        if (entry == null)
            throw new JobException(
                    ErrorCode.JOB_UNKNOWN,
                    "This node has no job %s: it was never submitted here, or it was deleted, because only the last %d are kept. `mobula jobs --all` lists the existing jobs"
                            .formatted(id, settings.keptJobs()),
                    null);
        return entry;
    }

    private Chunk read(SubmitAsk.Read read) {
        try {
            try {
                return readOnce(read);
            } catch (NoSuchFileException dropped) { // another process that writes the log deleted the file meanwhile
                return readOnce(read);
            }
        } catch (IOException e) {
            throw new JobException(
                    ErrorCode.JOB_UNKNOWN, "The output cannot be read: %s. See the node's folder".formatted(e), e);
        }
    }

    private Chunk readOnce(SubmitAsk.Read read) throws IOException {
        OutputLog log = log(read.source());
        int most = Math.clamp(read.reading().maxBytes(), 1, MAX_READ_BYTES);
        Duration asked = read.reading().patience();
        Duration patience = asked.compareTo(MAX_PATIENCE) < 0 ? asked : MAX_PATIENCE;
        long from = switch (read.from()) {
            case SubmitAsk.From.Offset(long offset) -> offset;
            case SubmitAsk.From.Tail(int lines) -> log.startOfTail(lines);
        };
        if (read.reading().pace() == SubmitAsk.Pace.HELD) log.hold(from, HOLD);
        return access.filter().apply(log.read(from, most, patience), log);
    }

    private OutputLog log(SubmitAsk.Source source) throws IOException {
        return switch (source) {
            case SubmitAsk.Source.Job(String id) -> entry(id).output();
            case SubmitAsk.Source.Bodies(String job) -> bodies(job);
            case SubmitAsk.Source.Node _ ->
                logs.process()
                        .orElseThrow(() -> new JobException(
                                ErrorCode.JOB_UNKNOWN,
                                "This node does not save its own output, because it was not started by the `mobula`"
                                        + " command. Look where its standard output goes",
                                null));
        };
    }

    private OutputLog bodies(String part) throws IOException {
        return logs.bodies()
                .log(JobOutputId.parse(part))
                .orElseThrow(() -> new JobException(
                        ErrorCode.JOB_UNKNOWN,
                        "This node has no output of the tasks and actors of %s: they printed nothing here, or their output was deleted to make room (mobula.jobs.task-output-total). Ask the other nodes"
                                .formatted(part),
                        null));
    }

    /** Sets the listener that is called when a job runs and when it has ended. */
    public void setListener(Consumer<SubmitAnswer.Listed> newListener) {
        listener = newListener;
    }

    /** @param settings finds a project's weight, which decides whose finished jobs are deleted first */
    public void setProjects(Function<ProjectName, Project> settings) {
        projects = settings;
    }

    private void ended(JobEntry entry) {
        listener.accept(entry.job().listed());
        forgetSoon();
    }

    /** Deletes old jobs on another thread, because measuring their folders takes time. */
    private void forgetSoon() {
        Threads.virtual("job-retention").start(this::forgetOld);
    }

    private void forgetOld() {
        var finished = new ArrayList<Retention.Finished>();
        for (JobEntry entry : snapshot()) {
            if (!(entry.job().state() instanceof JobState.Ended ended)) continue;
            finished.add(new Retention.Finished(
                    entry.job().id(), projects.apply(entry.job().project()), ended.at(), bytes(entry.folder())));
        }
        var limit = new Retention.Limit(settings.keptJobs(), settings.keptBytes());
        for (String id : Retention.forgotten(finished, limit)) forget(id);
    }

    private synchronized List<JobEntry> snapshot() {
        return List.copyOf(entries.values());
    }

    private static long bytes(JobFolder folder) {
        try {
            return folder.bytes();
        } catch (IOException | RuntimeException beingChanged) {
            return 0; // the folder is being changed; it is counted next time
        }
    }

    private void forget(String id) {
        JobEntry entry;
        synchronized (this) {
            entry = entries.remove(id);
        }
        if (entry == null) return;
        try {
            entry.folder().delete();
        } catch (IOException | RuntimeException e) {
            LOG.warn("The folder of {} was not removed: {}", id, e.toString());
        }
    }

    /** Accepts no more jobs and ends the running drivers. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        var left = new ArrayList<JobState.Driver>();
        for (JobEntry entry : snapshot()) {
            switch (entry.job().state()) {
                case JobState.Running(JobState.Driver driver) -> left.add(driver);
                case JobState.Stopping(JobState.Driver driver) -> left.add(driver);
                case JobState.Starting _, JobState.Ended _ -> {}
            }
            entry.on(new JobEvent.NodeStops());
        }
        awaitEnds(left);
        left.forEach(DriverProcess::kill);
    }

    private static void awaitEnds(List<JobState.Driver> drivers) {
        long end = System.nanoTime() + CLOSE_GRACE.toNanos();
        try {
            while (System.nanoTime() < end && drivers.stream().anyMatch(DriverProcess::isAlive))
                Thread.sleep(CLOSE_LOOK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
