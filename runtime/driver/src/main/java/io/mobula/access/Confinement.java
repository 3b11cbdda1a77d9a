package io.mobula.access;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.system.Account;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import java.util.Map;
import java.util.Optional;

/**
 * The credential and the account with which a node runs the executors and submitted jobs of each project.
 *
 * @param accounts empty, or with an entry for the default project, which also counts for the projects without one
 */
public record Confinement(String clusterToken, Map<ProjectName, Account> accounts) {
    /** @param key the project's key; empty if the process gets the cluster's token */
    public record Rights(ProjectName project, Optional<Account> account, Optional<String> key) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return "the rights of " + project;
        }
    }

    public Rights of(ProjectName project) {
        return new Rights(
                project,
                Optional.ofNullable(accounts.getOrDefault(project, accounts.get(ProjectName.DEFAULT))),
                Optional.of(ProjectTokens.key(Token.of(clusterToken), project)));
    }

    @Override
    public String toString() {
        return "Confinement" + accounts;
    }
}
