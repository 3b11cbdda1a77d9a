package io.mobula.api.spi;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The registry of projects. The settings of each are the header of one stream. The default project exists without one.
 *
 * <p>Thread safety: any thread; methods block.
 *
 * @param whole the journal of all projects
 */
public record Projects(Journal whole) {
    public static final String PREFIX = ProjectJournal.CLUSTER_FOLDER + "project/";
    public static final int MAX_PROJECTS = 1_000;

    /** Begins the reason in each message about work that waits or fails for a quota of CPUs or GPUs. */
    public static final String QUOTA_REASON = "the quota of project ";

    private static final int MAX_NAMES_IN_MESSAGE = 50;

    /** The project that a stream of the registry describes. */
    public static ProjectName nameOf(Journal.Stream stream) {
        return new ProjectName(stream.name().substring(PREFIX.length()));
    }

    /** All projects, with the default one, in the order of their names. */
    public List<Project> list() {
        var all = new TreeMap<ProjectName, Project>();
        all.put(ProjectName.DEFAULT, Project.named(ProjectName.DEFAULT));
        whole.listAll(PREFIX).stream().map(Project::decode).forEach(project -> all.put(project.name(), project));
        return List.copyOf(all.values());
    }

    /** The projects that this process may read. A node hides the others, but {@link #list} always adds the default one. */
    public List<Project> listReadable() {
        try {
            get(ProjectName.DEFAULT);
            return list();
        } catch (ConnectionException refused) {
            if (refused.code() != ErrorCode.ACCESS_DENIED) throw refused;
            return list().stream()
                    .filter(project -> !project.name().isDefault())
                    .toList();
        }
    }

    public Optional<Project> find(ProjectName name) {
        return whole.find(PREFIX + name)
                .map(Project::decode)
                .or(() -> name.isDefault() ? Optional.of(Project.named(name)) : Optional.empty());
    }

    /** Failure: {@code PROJECT_UNKNOWN}, with the names of the known projects. */
    @CanIgnoreReturnValue
    public Project get(ProjectName name) {
        return find(name).orElseThrow(() -> unknown(name));
    }

    private ConnectionException unknown(ProjectName name) {
        List<Project> known = list();
        String names = known.stream()
                .limit(MAX_NAMES_IN_MESSAGE)
                .map(project -> project.name().text())
                .collect(Collectors.joining(", ", "", known.size() > MAX_NAMES_IN_MESSAGE ? " and more" : ""));
        return new ConnectionException(
                ErrorCode.PROJECT_UNKNOWN,
                "There is no project %s. The projects are: %s. Choose one of them, or run `mobula project create %s`"
                        .formatted(name, names, name),
                null);
    }

    /** Returns false, and changes nothing, if a project with this name exists. */
    @CanIgnoreReturnValue
    public boolean create(Project project) {
        if (find(project.name()).isPresent()) return false;
        if (list().size() >= MAX_PROJECTS)
            throw new IllegalArgumentException(
                    "There are already %,d projects, which is the limit. Remove one first".formatted(MAX_PROJECTS));
        String stream = PREFIX + project.name();
        return commit(new Transaction().expect(stream, Journal.ABSENT).setHeader(stream, project.encode()));
    }

    /** Changes the settings atomically, and returns the new ones. The function may be called several times. */
    @CanIgnoreReturnValue
    public Project update(ProjectName name, UnaryOperator<Project> change) {
        String stream = PREFIX + name;
        while (true) {
            long version = whole.find(stream).map(Journal.Stream::version).orElse(Journal.ABSENT);
            Project changed = change.apply(get(name));
            if (commit(new Transaction().expect(stream, version).setHeader(stream, changed.encode()))) return changed;
        }
    }

    /**
     * Deletes all streams of a project, and then the project, so that an interrupted call can be repeated. The caller
     * makes sure that the project has no jobs.
     */
    public void remove(ProjectName name) {
        clear(name);
        commit(new Transaction().delete(PREFIX + name));
    }

    /** Deletes all streams of a project other than the default one. */
    public void clear(ProjectName name) {
        if (name.isDefault()) throw new IllegalArgumentException("The project default cannot be removed");
        get(name);
        String prefix = ProjectJournal.prefix(name);
        for (var page = whole.list(prefix, ""); !page.isEmpty(); page = whole.list(prefix, "")) {
            var deletion = new Transaction();
            page.forEach(stream -> deletion.delete(stream.name()));
            commit(deletion);
        }
    }

    @CanIgnoreReturnValue
    private boolean commit(Transaction transaction) {
        try {
            return whole.write(transaction).join().isPresent();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
