package io.mobula.controlapi;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.cluster.ClusterReads;
import io.mobula.controlapi.cluster.EventOperations;
import io.mobula.controlapi.cluster.NodeOperations;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.PerProject;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Makes the handlers of a project at their first use, and passes each request to those of its project. Thread safety: any thread. */
final class ProjectApis implements PerProject<ProjectApi>, Operations {
    /**
     * @param version of the project's settings. A change drops the caches, because it may be a new project of the same name
     * @param api the caches of each project are bounded, but those of all together may not fit into the heap
     */
    private record Entry(long version, Backend backend, SoftReference<ProjectApi> api) {}

    private final ClusterReads whole;
    private final Backend server;
    private final long startedMillis = System.currentTimeMillis();
    /** Needs no look at the journal, so it also shows the nodes while the journal has no leader. */
    private final ProjectApi ofDefault;

    private final Map<ProjectName, Entry> others = new ConcurrentHashMap<>();

    ProjectApis(ClusterReads whole) {
        this.whole = whole;
        this.server = whole.backend();
        this.ofDefault = ProjectApi.of(whole.of(new ProjectBackend(server, ProjectName.DEFAULT)), startedMillis);
    }

    @Override
    public List<ProjectName> names() {
        return RunStorage.of(server.session()).projects().list().stream()
                .map(Project::name)
                .toList();
    }

    @Override
    public ProjectApi of(ProjectName project) {
        if (project.isDefault()) return ofDefault;
        long version = RunStorage.of(server.session())
                .wholeJournal()
                .find(Projects.PREFIX + project)
                .orElseThrow(() -> unknown(project))
                .version();
        if (!others.containsKey(project)) others.keySet().retainAll(names()); // forgets removed projects
        return current(project, version);
    }

    private synchronized ProjectApi current(ProjectName project, long version) {
        Entry known = others.get(project);
        ProjectApi kept = known == null || known.version < version ? null : known.api.get();
        if (kept != null) return kept;
        // Counters that were dropped begin at 0, because Prometheus takes any lower value for an increase from 0.
        ProjectApi api = known == null
                ? ProjectApi.of(whole.of(new ProjectBackend(server, project)), startedMillis)
                : ProjectApi.of(whole.of(known.backend), System.currentTimeMillis());
        others.put(project, new Entry(version, api.backend(), new SoftReference<>(api)));
        return api;
    }

    /** Does not name the other projects, because the caller may have no role in them. */
    private static ApiException unknown(ProjectName project) {
        return new ApiException(
                404,
                ErrorCode.PROJECT_UNKNOWN.name(),
                "There is no project %s. /api/v1/projects lists your projects.".formatted(project));
    }

    @Override
    public Map<String, Handler> handlers() {
        var all = new HashMap<>(ofDefault.handlers());
        all.replaceAll(
                (id, _) -> request -> of(request.project()).handlers().get(id).handle(request));
        Operations.handlersOf(List.of(new NodeOperations(whole), new EventOperations(whole)))
                .forEach((id, ofCluster) -> all.merge(id, ofCluster, ProjectApis::widest));
        return all;
    }

    /** Callers who have their role in the whole cluster see the nodes and events with the work of all projects. */
    private static Handler widest(Handler ofProject, Handler ofCluster) {
        return request -> (request.grants().allowsEverywhere(request.role()) ? ofCluster : ofProject).handle(request);
    }
}
