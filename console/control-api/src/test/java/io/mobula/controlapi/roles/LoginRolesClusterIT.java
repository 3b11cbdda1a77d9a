package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.access.LoginProjects;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LoginRolesClusterIT {
    @Test
    @Timeout(180)
    void aProjectIsRemovedOnlyAfterTheRolesOfGroupsInIt(@TempDir Path folder) throws Exception {
        try (var teams = new TwoTeams(
                folder,
                "api.public-url=\"http://127.0.0.1:1\"",
                "login.issuer=\"http://127.0.0.1:1\"",
                "login.client-id=mobula",
                "login.roles=[\"cn=ads:team=sales:runner\", \"platform=admin\"]")) {
            var recorded = new LoginProjects(RunStorage.of(teams.admin).wholeJournal());
            Until.holds(
                    "the node has recorded the project of the role",
                    Duration.ofSeconds(60),
                    () -> recorded.contains(new ProjectName("sales")));

            TwoTeams.Result refusal = teams.run(TwoTeams.TOKEN, "project remove sales --force");

            assertEquals(1, refusal.exitCode());
            assertTrue(refusal.output().contains("login.roles gives groups a role in project sales"), refusal.output());
            teams.run(TwoTeams.TOKEN, "project remove ads --force").ok();

            recorded.record(Set.of()); // as a node does that starts without the role
            teams.run(TwoTeams.TOKEN, "project remove sales --force").ok();
        }
    }
}
