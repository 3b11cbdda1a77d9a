package io.mobula.controlapi.cluster;

import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.credential.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists, creates and changes projects. */
public record ProjectOperations(ClusterReads reads) implements Operations {
    private record Settings(String description, int weight, Optional<Project.Quota> quota) {
        Project named(String name) {
            return new Project(new ProjectName(name), description, weight, quota.orElse(Project.Quota.NONE));
        }
    }

    private record Use(double cpus, double gpus, long storageBytes) {}

    private record NewProject(String name, Optional<Settings> settings) {}

    private record ProjectView(
            String name, String description, int weight, Project.Quota quota, Role role, Optional<Use> use) {
        static ProjectView of(Project project, ApiRequest request, Optional<Use> use) {
            return new ProjectView(
                    project.name().text(),
                    project.description(),
                    project.weight(),
                    project.quota(),
                    request.grants().roleIn(project.name()).orElseThrow(),
                    use);
        }
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of("listProjects", this::list, "createProject", this::create, "changeProject", this::change);
    }

    private RunStorage storage() {
        return RunStorage.of(reads.backend().session());
    }

    private Reply list(ApiRequest request) {
        List<Project> own = storage().projects().list().stream()
                .filter(project -> request.mayRead(project.name()))
                .toList();
        boolean withUse = Boolean.parseBoolean(request.query("withUse").orElseThrow())
                && reads.backend().cluster().isPresent();
        return Reply.json(Page.of(own, request.paging())
                .map(project -> ProjectView.of(
                        project, request, withUse ? Optional.of(use(project.name())) : Optional.empty())));
    }

    private Use use(ProjectName project) {
        Map<String, Double> held = reads.usage().byProject().getOrDefault(project.text(), Map.of());
        return new Use(
                held.getOrDefault("cpu", 0.0),
                held.getOrDefault("gpu", 0.0),
                storage().storedBytes(project));
    }

    private Reply create(ApiRequest request) {
        NewProject wanted = request.body(NewProject.class);
        request.setAuditSubject(wanted.name);
        Project project = wanted.settings
                .map(settings -> settings.named(wanted.name))
                .orElseGet(() -> Project.named(new ProjectName(wanted.name)));
        if (!storage().projects().create(project))
            throw ApiException.conflict("The project " + wanted.name + " exists. Change it, or choose another name.");
        return Reply.created(ProjectView.of(project, request, Optional.empty()));
    }

    private Reply change(ApiRequest request) {
        Project wanted = request.body(Settings.class).named(request.path("name"));
        return Reply.json(
                ProjectView.of(storage().projects().update(wanted.name(), _ -> wanted), request, Optional.empty()));
    }
}
