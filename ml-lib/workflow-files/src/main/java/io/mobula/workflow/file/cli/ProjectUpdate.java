package io.mobula.workflow.file.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.log.Claim;
import io.mobula.workflow.file.folder.Places;
import io.mobula.workflow.spi.DeploymentFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The planned changes of all sources of a folder in one project. */
record ProjectUpdate(
        ProjectName project,
        Plan plan,
        WorkflowUpdate workflows,
        DeploymentUpdate deployments,
        CommandProvider.Terminal terminal) {
    /** Changes nothing. */
    static ProjectUpdate of(
            ProjectName project,
            List<SourceFolder> folders,
            FolderRequest request,
            Sessions sessions,
            DeploymentFiles serving)
            throws IOException {
        var plan = new Plan(request);
        var update = new ProjectUpdate(
                project,
                plan,
                new WorkflowUpdate(plan, sessions.view(project)),
                new DeploymentUpdate(plan, sessions, project, serving),
                sessions.terminal(project));
        for (SourceFolder folder : folders) {
            if (request.isFolder())
                plan.define(
                        "source " + folder.source(),
                        Places.shown(folder.manifest().folder()));
            for (SourceFolder.WorkflowEntry entry : folder.workflows())
                update.workflows.add(
                        folder,
                        entry.file(),
                        sessions.view(project, entry.jars()),
                        () -> sessions.job(project, entry.jars()));
            folder.deployments().forEach(entry -> update.deployments.add(folder, entry));
        }
        for (SourceFolder folder : folders) if (request.covers(folder)) update.addLeftovers(folder, request);
        update.workflows.checkSharedNames();
        update.workflows.checkRenamedTriggers(folders.stream().allMatch(request::covers));
        // A refused file would count as missing.
        if (plan.refusals().isEmpty())
            update.workflows.brokenReferences().warnings().forEach(plan::warn);
        return update;
    }

    private void addLeftovers(SourceFolder folder, FolderRequest request) throws IOException {
        var leftovers = new Leftovers(
                plan,
                folder,
                Map.of(
                        Claim.Kind.WORKFLOW,
                        workflows.owners(),
                        Claim.Kind.DEPLOYMENT,
                        deployments.claims().all()));
        if (!request.prunes()) {
            leftovers.warn(project);
            return;
        }
        leftovers.checkPrune();
        for (Leftovers.Leftover one : leftovers.find()) {
            List<String> lines = switch (one.kind()) {
                case WORKFLOW -> workflows.remove(one.name());
                case DEPLOYMENT -> deployments.remove(one.name());
            };
            plan.add(folder, new Plan.Item(Plan.Effect.REMOVE, one.title(), lines));
        }
    }

    /** Deployments are pruned before others are deployed, because a renamed one needs its routes. */
    void apply() {
        // Comes first, because a killed command loses its batch.
        plan.changedSources().forEach(source -> terminal.recordChange("applySource", source));
        try (var audit = new AuditBatch(terminal)) {
            workflows.apply(audit);
            workflows.prune(audit);
        }
        deployments.prune();
        deployments.apply();
    }
}
