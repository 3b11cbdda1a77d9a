package io.mobula.project;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Keeps a node's copy of the registry of projects current, and renews its leases. It reads instead of watching, because a
 * watch would create a journal in a cluster that needs none.
 *
 * <p>Thread safety: any thread.
 */
public final class ProjectWatch implements AutoCloseable {
    private static final Duration READ_EVERY = Duration.ofSeconds(1);
    private static final Duration READ_WITHOUT_PROJECTS_EVERY = Duration.ofSeconds(10);
    private static final Map<ProjectName, Project> ONLY_DEFAULT =
            Map.of(ProjectName.DEFAULT, Project.named(ProjectName.DEFAULT));
    private static final Logger LOG = LazyLogger.of(ProjectWatch.class);

    private final Journal journal;
    private final ControlClient control;
    private final ShareKeeper keeper;
    private final JobProjects jobs;
    private final QuotaLeases leases;

    /** Keeps reads of the registry in order. */
    private final Object reading = new Object();

    private volatile Map<ProjectName, Project> projects = ONLY_DEFAULT;
    private volatile boolean hasProjects;

    /** A job has ended since the last read. It may have been a command that created the first project. */
    private volatile boolean mayHaveChanged;

    private volatile boolean closed;

    public ProjectWatch(Journal journal, UUID cluster, ControlClient control, ShareKeeper keeper, JobProjects jobs) {
        this.journal = journal;
        this.control = control;
        this.keeper = keeper;
        this.jobs = jobs;
        this.leases = new QuotaLeases(journal.monotonic(), cluster, control, keeper);
    }

    public void start() {
        jobs.onFirstOtherProject(this::enforce);
        control.subscribe(event -> {
            if (event instanceof ControlEvent.Died && control.journal().isPresent()) mayHaveChanged = true;
        });
        Threads.virtual("mobula-project-watch").start(this::run);
    }

    public boolean isKnown(ProjectName project) {
        return projects.containsKey(project);
    }

    /** The settings at the last read, or the usual ones for a project that is not known. */
    public Project settings(ProjectName project) {
        return projects.getOrDefault(project, Project.named(project));
    }

    /** @param driver the id of a job's driver */
    public Project settingsOfJob(String driver) {
        return settings(ProcessId.parseDriver(driver).flatMap(jobs::of).orElse(ProjectName.DEFAULT));
    }

    /** Reads the project's latest settings. Failure: {@code PROJECT_UNKNOWN}. */
    public void check(ProjectName project) {
        if (!new Projects(journal).get(project).equals(projects.get(project))) read();
    }

    private synchronized void enforce() {
        hasProjects = true;
        control.setProjects(projects);
        keeper.setProjects(projects);
    }

    private void read() {
        synchronized (reading) {
            mayHaveChanged = false;
            Map<ProjectName, Project> latest = new Projects(journal.monotonic())
                    .list().stream().collect(Collectors.toUnmodifiableMap(Project::name, project -> project));
            if (latest.equals(projects)) return;
            projects = latest;
            enforce();
        }
    }

    private boolean isReadDue(long sinceNanos) {
        return (hasProjects || mayHaveChanged)
                ? sinceNanos >= READ_EVERY.toNanos()
                : jobs.hasLiving() && sinceNanos >= READ_WITHOUT_PROJECTS_EVERY.toNanos();
    }

    private void run() {
        String warned = "";
        for (long readNanos = System.nanoTime() - READ_WITHOUT_PROJECTS_EVERY.toNanos();
                !closed;
                LockSupport.parkNanos((hasProjects ? ShareKeeper.ROUND : READ_EVERY).toNanos())) {
            try {
                if (isReadDue(System.nanoTime() - readNanos)) {
                    readNanos = System.nanoTime();
                    read();
                }
                for (ProjectName project : keeper.leasingProjects()) leases.renew(project);
            } catch (IOException | RuntimeException e) {
                if (!closed && !e.toString().equals(warned))
                    LOG.warn("Could not update the quotas of projects: {}", e.toString());
                warned = e.toString();
                LockSupport.parkNanos(READ_EVERY.toNanos());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
