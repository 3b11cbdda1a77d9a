package io.mobula.project;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;

/**
 * Remembers the projects of the jobs that this process has seen. The control log forgets a job at its end, but its
 * events and output stay on the node.
 *
 * <p>The file has a line for each job outside the default project. Thread safety: any thread.
 */
public final class JobProjects {
    private static final int MAX_JOBS = 50_000;

    /** Takes the place of a project in the line that records {@link #forgottenUpTo}. */
    private static final String FORGOTTEN = "?";

    private static final Logger LOG = LazyLogger.of(JobProjects.class);

    private final Path file;
    private final int maxJobs;
    private final CompletableFuture<Void> otherProject = new CompletableFuture<>();
    private final TreeMap<Integer, ProjectName> byDriver = new TreeMap<>();

    /** Jobs that have not ended. They are never forgotten. */
    private final Set<Integer> living = new HashSet<>();

    /** A driver up to this number may belong to any project if it has no entry. */
    private int forgottenUpTo;

    public JobProjects(Path file) throws IOException {
        this(file, MAX_JOBS);
    }

    JobProjects(Path file, int maxJobs) throws IOException {
        this.file = file;
        this.maxJobs = maxJobs;
        if (!Files.exists(file)) return;
        for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
            if (!line.matches("\\d{1,9} \\S+ ;")) continue; // cut by a crash
            String[] words = line.split(" ", -1);
            if (words[1].equals(FORGOTTEN)) forgottenUpTo = Integer.parseInt(words[0]);
            else if (ProjectName.isValid(words[1])) byDriver.put(Integer.valueOf(words[0]), new ProjectName(words[1]));
        }
        if (!byDriver.isEmpty()) otherProject.complete(null);
    }

    /** The default project for a job that was never added; empty if its entry may have been dropped. */
    public synchronized Optional<ProjectName> of(ProcessId job) {
        ProjectName known = byDriver.get(job.number());
        if (known != null) return Optional.of(known);
        return job.number() > forgottenUpTo || living.contains(job.number())
                ? Optional.of(ProjectName.DEFAULT)
                : Optional.empty();
    }

    /** Runs the action when the first job outside the default project is added, or now if there was one. */
    void onFirstOtherProject(Runnable action) {
        var _ = otherProject.thenRun(action);
    }

    synchronized boolean hasLiving() {
        return !living.isEmpty();
    }

    public void add(ProcessId job, ProjectName project) {
        record(job, project);
        if (!project.isDefault()) otherProject.complete(null);
    }

    private synchronized void record(ProcessId job, ProjectName project) {
        if (living.size() < maxJobs / 4) living.add(job.number());
        if (project.isDefault() || byDriver.put(job.number(), project) != null) return;
        try {
            if (byDriver.size() > maxJobs) forgetOlderHalf();
            else
                Files.writeString(
                        file, line(job.number(), project.text()), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.warn("Could not record the project of {} in {}: {}", job, file, e.toString());
        }
    }

    public synchronized void ended(ProcessId job) {
        living.remove(job.number());
    }

    private void forgetOlderHalf() throws IOException {
        for (var drivers = byDriver.keySet().iterator(); byDriver.size() > maxJobs / 2; ) {
            int driver = drivers.next();
            forgottenUpTo = Math.max(forgottenUpTo, driver);
            if (!living.contains(driver)) drivers.remove();
        }
        var text = new StringBuilder(line(forgottenUpTo, FORGOTTEN));
        byDriver.forEach((driver, project) -> text.append(line(driver, project.text())));
        AtomicFile.at(file).write(text.toString());
    }

    /** Begins with the line break, so that it does not continue a line that was cut. */
    private static String line(int driver, String project) {
        return "\n" + driver + " " + project + " ;";
    }
}
