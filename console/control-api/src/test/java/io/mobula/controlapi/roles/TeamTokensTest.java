package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.node.NodeDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers that a team gets in its daily work, without the cluster's token. */
class TeamTokensTest {
    @TempDir
    private static Path folder;

    private static TwoTeams teams;
    private static String ofAds;
    private static String ofBoth;

    @BeforeAll
    static void start() throws Exception {
        teams = new TwoTeams(folder, NodeDaemon::startWithoutExecutors);
        ofAds = teams.token("of-ads", "ads=admin");
        ofBoth = teams.token("of-both", "ads=runner,sales=runner");
    }

    @AfterAll
    static void stop() {
        teams.close();
    }

    @Test
    void theListHasTheProjectsOfTheToken() throws IOException {
        assertEquals(List.of("ads"), projects(ofAds, ""));
        assertEquals(List.of("ads", "sales"), projects(ofBoth, " --project ads"));
        assertEquals(List.of("ads", "default", "sales"), projects(TwoTeams.TOKEN, ""));
    }

    private static List<String> projects(String token, String options) throws IOException {
        return teams.run(token, "project list" + options)
                .ok()
                .lines()
                .skip(1)
                .map(line -> line.strip().replaceFirst(" .*", ""))
                .toList();
    }

    @Test
    void aRefusalNamesTheRemedyThatWorks() throws Exception {
        assertDenied("Choose one of its projects with --project", ofBoth, "runs list");
        for (String action : List.of("create more", "set ads --cpus 9", "remove ads"))
            assertDenied("admin in the whole cluster", ofAds, "project " + action);
        assertDenied(
                "mobula backup schedule", teams.token("operator", "admin"), "backup create " + folder.resolve("saved"));
    }

    private static void assertDenied(String message, String token, String command) throws IOException {
        TwoTeams.Result result = teams.run(token, command);
        assertTrue(result.isDenied() && result.output().contains(message), result.output());
    }

    @Test
    void aSecretIsReportedWithTheProjectThatTheTokenHasChosen() throws IOException {
        Path value = Files.writeString(folder.resolve("value"), "a value");
        String output = teams.run(ofAds, "secret set db --file " + value).ok();
        assertTrue(output.startsWith("Stored db for project ads of the cluster"), output);
    }

    @Test
    void aTeamPlansAsViewerAndAppliesAsRunner(@TempDir Path source) throws Exception {
        Files.writeString(
                source.resolve("load.yaml"), "name: load\nsteps:\n  a: {command: [env], secrets: {KEY: key}}\n");
        String output =
                teams.run(teams.token("reader", "ads=viewer"), "plan " + source).output();
        assertTrue(output.contains("workflow load") && output.contains("were not checked"), output);

        String runner = teams.token("deployer", "ads=runner");
        assertTrue(teams.run(runner, "apply --prune " + source).ok().contains("1 added"));
        teams.run(runner, "plan --check " + source).ok();
    }
}
