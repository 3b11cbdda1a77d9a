package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.TextSearch;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.VersionStore;
import io.mobula.run.log.Claim;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.Registration;
import io.mobula.run.log.StoredFileSteps;
import io.mobula.workflow.Graph;
import io.mobula.workflow.WorkflowVersions;
import io.mobula.workflow.Workflows;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Answers the requests for registered workflows and their versions. */
record WorkflowRequests(RunClient client, Workflows workflows) {
    record Registered(
            String name,
            String inputType,
            String exampleInput,
            Instant registeredAt,
            boolean startable,
            Optional<Integer> version,
            Optional<String> description,
            Map<String, String> labels,
            List<String> owners,
            Optional<String> source) {}

    record VersionDetails(WorkflowVersions.Version version, List<WorkflowVersions.SourceFile> files) {}

    private record Rollback(int version) {}

    Page<Registered> list(ApiRequest request) {
        return list(request, registered().list());
    }

    /** Those of the candidates that pass the request's filters. */
    Page<Registered> list(ApiRequest request, List<Registration> candidates) {
        Predicate<Metadata> labels = Metadata.selector(request.queries("label"));
        Optional<String> owner = request.query("owner");
        var text = new TextSearch(request.query("text").orElse("").toLowerCase(Locale.ROOT));
        List<Registration> found = candidates.stream()
                .filter(one -> labels.test(one.metadata()))
                .filter(one -> owner.map(one.metadata().owners()::contains).orElse(true))
                .filter(one -> text.test(one.workflow())
                        || one.metadata().description().filter(text).isPresent())
                .toList();
        Map<String, Claim> claims = Claim.all(client.journal(), Claim.Kind.WORKFLOW);
        return Page.of(found, request.paging()).map(one -> json(one, Optional.ofNullable(claims.get(one.workflow()))));
    }

    Registered get(ApiRequest request) {
        String name = request.path("name");
        return json(
                registered().require(name),
                Claim.find(client.journal(), Claim.Kind.WORKFLOW, name).value());
    }

    Page<WorkflowVersions.Version> listVersions(ApiRequest request) {
        List<WorkflowVersions.Version> all = versions(request).list();
        if (all.isEmpty()) {
            var _ = registered().require(request.path("name"));
        }
        return Page.of(all, request.paging());
    }

    VersionDetails version(ApiRequest request) {
        return new VersionDetails(
                versions(request).get(number(request)), versions(request).files(number(request)));
    }

    GraphJson graph(ApiRequest request) {
        Graph graph = versions(request).graph(number(request));
        var version = new VersionStore(client).read(request.path("name"), number(request));
        return GraphJson.of(graph, StoredFileSteps.of(version.code(), client.storage()), Map.of(), request);
    }

    WorkflowVersions.Difference compare(ApiRequest request) {
        return versions(request).compare(request.integer("from"), request.integer("to"));
    }

    WorkflowVersions.Version rollBack(ApiRequest request) {
        int number = request.body(Rollback.class).version();
        request.setAuditSubject(request.path("name") + "@" + number);
        versions(request).rollBack(number);
        return versions(request).get(number);
    }

    private Registered json(Registration one, Optional<Claim> claim) {
        Metadata metadata = one.metadata();
        return new Registered(
                one.workflow(),
                one.inputType(),
                one.exampleInput(),
                Instant.ofEpochMilli(one.registeredMillis()),
                registered().isStartable(one),
                one.number(),
                metadata.description(),
                metadata.labels(),
                metadata.owners(),
                claim.map(Claim::source));
    }

    private static int number(ApiRequest request) {
        return Integer.parseInt(request.path("number"));
    }

    private WorkflowVersions versions(ApiRequest request) {
        return workflows.versions(request.path("name"));
    }

    private RegisteredWorkflows registered() {
        return new RegisteredWorkflows(client);
    }
}
