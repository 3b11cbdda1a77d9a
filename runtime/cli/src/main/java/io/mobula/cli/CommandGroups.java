package io.mobula.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands in {@code mobula --help} by their purpose, with the everyday ones first. */
final class CommandGroups {
    private record Group(String heading, List<String> commands) {
        Group(String heading, String... commands) {
            this(heading, List.of(commands));
        }
    }

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Every day",
                    "run",
                    "submit",
                    "plan",
                    "apply",
                    "runs",
                    "preview",
                    "cluster",
                    "status",
                    "logs",
                    "ui"),
            new Group(
                    "Workflows", "workflow", "triggers", "backfill", "assets", "pools", "notifications", "openlineage"),
            new Group("Models", "models", "serve"),
            new Group(
                    "Programs on a cluster",
                    "jobs",
                    "stop",
                    "fetch",
                    "actors",
                    "keys",
                    "list",
                    "explain",
                    "events",
                    "timeline",
                    "memory",
                    "stack"),
            new Group("Running a cluster", "node", "slurm", "drain", "autoscale", "backup"),
            new Group("Teams and access", "project", "secret", "token", "audit"));

    /** Also has the commands of other people's libraries. */
    private static final String REST = "Other commands";

    private CommandGroups() {}

    static void useIn(CommandLine tool) {
        tool.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        tool.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static String render(Help help) {
        var left = new LinkedHashMap<>(help.subcommands());
        var text = new StringBuilder();
        for (Group group : GROUPS) {
            var commands = new LinkedHashMap<String, Help>();
            for (String name : group.commands) if (left.containsKey(name)) commands.put(name, left.remove(name));
            text.append(section(help, group.heading, commands));
        }
        return text.append(section(help, REST, left)).toString();
    }

    private static String section(Help help, String heading, Map<String, Help> commands) {
        return commands.isEmpty() ? "" : help.createHeading("%n" + heading + ":%n") + help.commandList(commands);
    }
}
