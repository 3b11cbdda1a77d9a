package io.mobula.access;

import io.mobula.api.spi.Account;
import io.mobula.api.spi.ProjectName;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The credential and the account with which a node runs the executors and submitted jobs of each project.
 *
 * @param accounts empty, or with an entry for the default project, which also counts for the projects without one
 * @param confinesDefault whether the default project must do without the cluster's token even without accounts. May block
 */
public record Confinement(String clusterToken, Map<ProjectName, Account> accounts, BooleanSupplier confinesDefault) {
    /** @param key the project's key; empty if the process gets the cluster's token */
    public record Rights(ProjectName project, Optional<Account> account, Optional<String> key) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return "the rights of " + project;
        }
    }

    /** The rights of a process that starts now. May wait for the journal. */
    public Rights of(ProjectName project) {
        return rights(project, confinesDefault);
    }

    /** The rights of an executor whose driver is of an earlier release, and shows it the cluster's token. */
    public Rights ofEarlierRelease(ProjectName project) {
        return rights(project, () -> false);
    }

    private Rights rights(ProjectName project, BooleanSupplier evenDefault) {
        boolean confined = !project.isDefault() || !accounts.isEmpty() || evenDefault.getAsBoolean();
        return new Rights(
                project,
                Optional.ofNullable(accounts.getOrDefault(project, accounts.get(ProjectName.DEFAULT))),
                confined ? Optional.of(ProjectTokens.key(Token.of(clusterToken), project)) : Optional.empty());
    }

    @Override
    public String toString() {
        return "Confinement" + accounts;
    }
}
