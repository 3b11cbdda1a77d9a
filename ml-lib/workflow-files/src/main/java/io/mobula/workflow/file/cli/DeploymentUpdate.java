package io.mobula.workflow.file.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Transaction;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.log.Claim;
import io.mobula.workflow.spi.DeploymentFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plans and makes the changes to the deployments of one project. A claim records the hash and the version that were applied. */
final class DeploymentUpdate {

    private record Change(SourceFolder.DeploymentEntry entry, Origin origin, String hash, boolean deploys) {}

    private final Plan plan;
    private final Sessions sessions;
    private final ProjectName project;
    private final DeploymentFiles serving;
    private final Claims claims;
    private final List<Change> changes = new ArrayList<>();
    private final List<String> removals = new ArrayList<>();

    /** Null until a deployment needs it, so that workflows do not wait for the controller of serving. */
    private @Nullable Map<String, Long> versions;

    DeploymentUpdate(Plan plan, Sessions sessions, ProjectName project, DeploymentFiles serving) {
        this.plan = plan;
        this.sessions = sessions;
        this.project = project;
        this.serving = serving;
        this.claims = new Claims(sessions.view(project), Claim.Kind.DEPLOYMENT);
    }

    Claims claims() {
        return claims;
    }

    void add(SourceFolder folder, SourceFolder.DeploymentEntry entry) {
        String title = "deployment " + entry.name();
        plan.define(title, entry.path());
        var origin = Origin.of(folder.source(), entry.path());
        Optional<Claim> owner = claims.find(entry.name());
        boolean isNew = version(entry.name()).isEmpty();
        if (!owner.map(origin::owns).orElse(isNew)) plan.refuseUnlessTakenOver(origin.refusal(title, owner));
        plan.attempt(entry.path(), () -> entry.file().hash(entry.name(), sessions.view(project)))
                .ifPresent(hash -> {
                    var lines = new ArrayList<String>();
                    if (!isNew
                            && !deployed(entry.name()).map(Claim.Deployed::hash).equals(Optional.of(hash)))
                        lines.add("~ its keys, code, files, model or secrets");
                    drift(entry.name()).ifPresent(text -> lines.add("~ " + text));
                    if (lines.isEmpty()) movedAlias(entry).ifPresent(text -> lines.add("~ " + text));
                    changes.add(new Change(entry, origin, hash, isNew || !lines.isEmpty()));
                    if (!isNew) origin.changeOfOwner(owner).ifPresent(lines::add);
                    plan.add(folder, new Plan.Item(Plan.Effect.of(isNew, lines), title, lines));
                });
    }

    private Optional<String> movedAlias(SourceFolder.DeploymentEntry entry) {
        return version(entry.name())
                .flatMap(now -> plan.attempt(
                        entry.path(), () -> entry.file().movedAlias(entry.name(), now, sessions.view(project))))
                .flatMap(moved -> moved);
    }

    /** Plans the removal, and returns its lines. */
    List<String> remove(String name) {
        drift(name)
                .ifPresent(text -> plan.refuseUnlessTakenOver("--prune would remove the deployment " + name + ", but "
                        + text + ". To remove it anyway, add --take-over"));
        removals.add(name);
        return List.of();
    }

    private Optional<String> drift(String name) {
        return appliedVersion(name)
                .flatMap(applied -> version(name)
                        .filter(now -> !now.equals(applied))
                        .map(now -> "version " + now + " has replaced the applied version " + applied));
    }

    /** The claim has no applied state during a deploy, so a killed or failed one is repeated. */
    void apply() {
        for (Change change : changes) {
            String name = change.entry.name();

            if (change.deploys) {
                claims.set(Map.of(name, change.origin.claim(claims.find(name))));
                change.entry.file().deploy(List.of(name), sessions.terminal(project, change.entry.file()));
                versions = null;
            }
            var state = new Claim.Deployed(change.hash, change.deploys ? version(name) : appliedVersion(name));
            claims.set(Map.of(name, change.origin.claim(claims.find(name)).withDeployed(state)));
        }
    }

    void prune() {
        CommandProvider.Terminal terminal = sessions.terminal(project);
        for (String name : removals) {
            claims.check(name);
            if (version(name).isPresent()) {
                serving.remove(name, terminal.mobula());
                terminal.recordChange("removeDeployment", name);
            }
            claims.release(name, new Transaction());
        }
    }

    private Optional<Claim.Deployed> deployed(String name) {
        return claims.find(name).flatMap(Claim::deployed);
    }

    private Optional<Long> appliedVersion(String name) {
        return deployed(name).flatMap(Claim.Deployed::version);
    }

    private Optional<Long> version(String name) {
        if (versions == null) versions = serving.versions(sessions.view(project));
        return Optional.ofNullable(versions.get(name));
    }
}
