package io.mobula.access;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.credential.Role;
import io.mobula.journal.JournalGuard;
import io.mobula.secret.JournalSecrets;
import java.util.Optional;

/** The rights in the journal: viewers read their project's streams, and runners write them. All other streams are for admins of the cluster. */
public record JournalRules(Principal who) implements JournalGuard {
    /** Tokens, logins and the audit log. They lie among the streams of the default project, but do not belong to it. */
    private static final String ACCESS = "access/";

    @Override
    public void check(Use use, String name) {
        who.requireValid();
        // A backup records the token that makes it, so that a restore can check the key of the secrets.
        if (use == Use.MANAGE)
            throw who.denied(
                    "copy the whole journal for a backup",
                    "the cluster's token",
                    "Use the file `token` in the cluster's folder, or let the cluster make it with `mobula backup schedule`");
        if (who.grants().allowsEverywhere(Role.ADMIN)) return;
        if (use == Use.WATCH && name.equals(ProjectJournal.CLUSTER_FOLDER)) return;
        if (use == Use.LIST && name.equals(Projects.PREFIX)) return;
        if (use != Use.WRITE && name.startsWith(Projects.PREFIX)) {
            who.require(Role.VIEWER, describedBy(name), "read the settings of a project");
            return;
        }
        Optional<ProjectName> project = use != Use.LIST && ACCESS.startsWith(name) ? Optional.empty() : ownerOf(name);
        if (project.isEmpty())
            throw who.denied(
                    "manage tokens, projects, backups or the audit log",
                    "the role admin in the whole cluster",
                    "Ask such an admin. An admin of a project finds its tokens and its audit log in the control API");
        if (use != Use.WRITE) who.require(Role.VIEWER, project, "read stored data");
        else if (JournalSecrets.isSecret(
                name.substring(ProjectJournal.prefix(project.get()).length())))
            who.require(Role.ADMIN, project, "change secrets");
        else who.require(Role.RUNNER, project, "change stored data");
    }

    @Override
    public boolean shows(String stream) {
        return who.grants().allowsEverywhere(Role.ADMIN)
                || (stream.startsWith(Projects.PREFIX) ? describedBy(stream) : ownerOf(stream))
                        .filter(who::mayRead)
                        .isPresent();
    }

    private static Optional<ProjectName> ownerOf(String name) {
        return name.startsWith(ACCESS) ? Optional.empty() : ProjectJournal.ownerOf(name);
    }

    private static Optional<ProjectName> describedBy(String stream) {
        return Optional.of(stream.substring(Projects.PREFIX.length()))
                .filter(ProjectName::isValid)
                .map(ProjectName::new);
    }
}
