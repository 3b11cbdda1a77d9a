package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.cli.Console;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Graph;
import io.mobula.workflow.WorkflowVersions;
import io.mobula.workflow.Workflows;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The actions of {@code mobula workflow} for the versions of one workflow. */
record VersionReports(Console console, Mobula mobula, String name, WorkflowVersions versions) {
    static VersionReports of(Console console, String name) {
        Mobula mobula = console.connect("workflows");
        return new VersionReports(console, mobula, name, Workflows.on(mobula).versions(name));
    }

    /** Throws if there are none. */
    List<WorkflowVersions.Version> all() {
        List<WorkflowVersions.Version> all = versions.list();
        if (all.isEmpty()) throw noVersion();
        return all;
    }

    void list() {
        console.table(
                List.of("VERSION", "CREATED", "SOURCE", "NOTE"),
                all().stream()
                        .map(one -> List.of(
                                Integer.toString(one.number()),
                                created(one),
                                PrintableText.of(one.source().orElse("-")),
                                one.current() ? "current" : ""))
                        .toList());
    }

    void show(Optional<Integer> chosen) {
        int number = chosen.orElseGet(this::current);
        WorkflowVersions.Version version = versions.get(number);
        console.print("Workflow " + name + ", version " + number + (version.current() ? " (current)" : "")
                + ", created " + created(version));
        version.description().ifPresent(text -> text.lines().forEach(line -> printText("  " + line)));
        printList("Source", version.source().stream());
        printList("Owners", version.owners().stream());
        printList("Labels", version.labels().entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()));
        printList("Steps", versions.graph(number).nodes().stream().map(Graph.Node::path));
        for (WorkflowVersions.SourceFile file : versions.files(number)) {
            console.print("");
            console.print("--- " + file.path());
            file.text().orElse("(" + file.sizeBytes() + " bytes)").lines().forEach(this::printText);
        }
    }

    void compare(Optional<Integer> from, Optional<Integer> to) {
        int later = to.orElseGet(this::current);
        if (from.isEmpty() && later == 1)
            throw new IllegalArgumentException(
                    "Workflow " + name + " has no version before the current one. Give the numbers of two versions");
        WorkflowVersions.Difference difference = versions.compare(from.orElse(later - 1), later);
        console.print("Workflow " + name + ", from version " + difference.from() + " to " + later
                + (difference.changes().isEmpty() ? ": no changes." : ":"));
        difference.changes().forEach(change -> console.print("  " + change));
        for (WorkflowVersions.FileChange file : difference.files()) {
            console.print("");
            console.print("--- " + file.path() + " (version " + difference.from() + ")");
            console.print("+++ " + file.path() + " (version " + later + ")");
            if (file.lines().isEmpty()) console.print("(binary, or only the ends of lines differ)");
            file.lines().forEach(this::printText);
        }
    }

    void rollBack(int number) {
        versions.rollBack(number);
        console.terminal().recordChange("rollBackWorkflow", name + "@" + number);
        console.print("New runs of " + name + " get version " + number
                + ", until the next apply. Its triggers and notifications are unchanged.");
        for (TriggerStatus trigger : Triggers.on(mobula).list()) {
            if (!trigger.workflow().equals(name) || trigger.inputJson().isEmpty()) continue;
            try {
                registered().checkInput(name, trigger.inputJson().get());
            } catch (IllegalArgumentException misfit) {
                console.warn("Warning: the runs of trigger " + trigger.name() + " will fail. " + misfit.getMessage());
            }
        }
    }

    private int current() {
        return versions.current().orElseThrow(this::noVersion);
    }

    private IllegalArgumentException noVersion() {
        var _ = registered().require(name);
        return new IllegalArgumentException("Workflow " + name + " has no version. Register it again");
    }

    private RegisteredWorkflows registered() {
        return new RegisteredWorkflows(RunClient.of(mobula));
    }

    private void printList(String title, Stream<String> items) {
        String text = items.collect(Collectors.joining(", "));
        if (!text.isEmpty()) console.print("  " + title + ": " + text);
    }

    private void printText(String line) {
        console.print(line.replace("\t", "    "));
    }

    private static String created(WorkflowVersions.Version version) {
        return version.createdAt().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
