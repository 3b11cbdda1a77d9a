package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.workflow.file.loaded.FileJars;
import io.mobula.workflow.spi.DeploymentFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The connections of one apply. All projects with the same class path share a job, because each job costs a start. */
final class Sessions {
    /** @param jars empty for the class path of the command */
    private record Job(ProjectName project, Optional<FileJars> jars) {}

    private final CommandProvider.Terminal terminal;
    private final Map<Job, Mobula> jobs = new HashMap<>();
    private final Map<DeploymentFiles.Opened, CommandProvider.Terminal> byFile = new HashMap<>();

    private final Optional<ProjectName> home;

    private final Mobula plain;

    /** @param home a project that the token may use; empty for that of the command */
    Sessions(CommandProvider.Terminal terminal, Optional<ProjectName> home) {
        this.terminal = terminal;
        this.home = home;
        this.plain = terminal.another(home).mobula();
        jobs.put(new Job(resolve(Optional.empty()), Optional.empty()), plain);
    }

    /** The projects that the token may see. */
    List<ProjectName> projects() {
        return RunStorage.of(plain).projects().listReadable().stream()
                .map(Project::name)
                .toList();
    }

    /** Throws if the project does not exist. */
    ProjectName resolve(Optional<ProjectName> project) {
        RunStorage storage = RunStorage.of(plain);
        project.ifPresent(storage.projects()::get);
        return project.orElseGet(storage::project);
    }

    /** A session that reads and writes the project's journal, but starts no work. */
    Mobula view(ProjectName project) {
        return view(plain, project);
    }

    /** Like {@link #view(ProjectName)}. Workflows that it registers get these jars. */
    Mobula view(ProjectName project, FileJars jars) {
        return view(job(resolve(Optional.empty()), jars), project);
    }

    /** A session of a job in the project, with these jars. Unlike a view, it can start work. Thread safety: any thread. */
    synchronized Mobula job(ProjectName project, FileJars jars) {
        if (jars.getURLs().length == 0)
            return jobs.computeIfAbsent(
                    new Job(project, Optional.empty()), _ -> terminal(project).mobula());
        return jobs.computeIfAbsent(new Job(project, Optional.of(jars)), _ -> connect(project, jars));
    }

    private static Mobula view(Mobula session, ProjectName project) {
        RunStorage storage = RunStorage.of(session);
        return storage.project().equals(project) ? session : storage.viewOf(project);
    }

    /** A new terminal, which starts a job of the project if it is asked for a session. */
    CommandProvider.Terminal terminal(ProjectName project) {
        return terminal.another(RunStorage.of(plain).project().equals(project) ? home : Optional.of(project));
    }

    /** The terminal for all deployments of one file. */
    CommandProvider.Terminal terminal(ProjectName project, DeploymentFiles.Opened file) {
        return byFile.computeIfAbsent(file, _ -> terminal(project));
    }

    private Mobula connect(ProjectName project, FileJars jars) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(jars);
        try {
            return terminal(project).mobula();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
