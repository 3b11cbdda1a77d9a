package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.cli.hosts.SshLab;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the README's programs on two hosts that have only sshd and a Python without packages. */
@Timeout(300)
class ReadmeOnHostsProcessIT {
    /** Each program makes four tasks and four calls of its actor. */
    private static final int CALLS = 8;

    private static final Set<String> earlierTasks = new HashSet<>();

    @AutoClose
    private static SshLab lab;

    @BeforeAll
    @Timeout(600)
    static void startCluster() throws IOException {
        lab = SshLab.start("a", "b");
        lab.installPython("a", "b");
        lab.succeeds("mkdir clone; ln -s $PRODUCT/mobula clone");
        // The settings only make the cluster patient with a busy machine.
        lab.succeeds(
                "cd clone; ./mobula cluster up --hosts a,b --wait 5m --set control.node-timeout=20s",
                "Mobula is up: 2 nodes",
                "10.78.0.1:7400",
                "10.78.0.2:7400");
    }

    @ParameterizedTest
    @CsvSource({"java, First.java", "python, first/first.py"})
    void theHostsComputeTheOutputThatTheReadmeShows(String language, String file) throws IOException {
        Page readme = Page.read("README.md").from("A first program").firstSection();
        Command command = readme.commands().stream()
                .filter(shown -> shown.line().endsWith(" " + file))
                .findFirst()
                .orElseThrow();
        lab.save("clone/" + file, readme.blocks(language).getFirst());

        String printed = lab.succeeds("cd clone; " + command.line() + " >~/output; cat ~/output");

        assertEquals(command.output(), printed.lines().toList());
        assertEquals(
                CALLS,
                newTasks().stream()
                        .filter(ReadmeOnHostsProcessIT::hasFinishedOnAHost)
                        .count());
    }

    /** Returns the tasks and actor calls that the nodes have recorded since the last call of this method. */
    private static List<JsonNode> newTasks() throws IOException {
        lab.await("mobula list tasks --json >tasks.json && grep -qF '\"silent\" : [ ]' tasks.json");
        var tasks = new ArrayList<JsonNode>();
        for (JsonNode task :
                JsonMapper.shared().readTree(lab.succeeds("cat tasks.json")).path("rows"))
            if (earlierTasks.add(task.path("id").asString())) tasks.add(task);
        return tasks;
    }

    private static boolean hasFinishedOnAHost(JsonNode task) {
        return task.path("state").asString().equals("FINISHED")
                && List.of("a", "b").contains(task.path("node").asString());
    }
}
