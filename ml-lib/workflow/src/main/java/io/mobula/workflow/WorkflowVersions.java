package io.mobula.workflow;

import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.VersionStore;
import io.mobula.run.asset.NewlyStale;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Values;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The numbered versions of one registered workflow. A version never changes, and the newest 50 are kept.
 *
 * {@snippet :
 * WorkflowVersions versions = Workflows.on(mobula).versions("nightly");
 * versions.compare(1, 2).changes().forEach(System.out::println);
 * versions.rollBack(1);
 * }
 *
 * <p>Failure: {@code IllegalArgumentException} for a number that no kept version has. Thread safety: any thread.
 */
public final class WorkflowVersions {
    /**
     * One version.
     *
     * @param hash identifies its code, files, description, labels and owners
     * @param current whether new runs get it
     * @param source the source that has made it
     */
    public record Version(
            int number,
            Instant createdAt,
            String hash,
            boolean current,
            Optional<String> source,
            Optional<String> description,
            Map<String, String> labels,
            List<String> owners) {}

    /**
     * A workflow file, an inner workflow or a script.
     *
     * @param text empty if the file is not in UTF-8
     */
    public record SourceFile(String path, Optional<String> text, int sizeBytes) {}

    /**
     * A file that differs between two versions.
     *
     * @param lines in the format of {@code diff -u}; empty for a binary file, and if only the ends of lines differ
     */
    public record FileChange(String path, List<String> lines) {}

    /**
     * The differences between two versions.
     *
     * @param changes one line for each, as in {@link Fingerprint#changesFrom}
     */
    public record Difference(int from, int to, List<String> changes, List<FileChange> files) {}

    private final RunClient client;
    private final VersionStore store;
    private final Values values;
    private final String name;

    WorkflowVersions(RunClient client, String name) {
        this.client = client;
        this.store = new VersionStore(client);
        this.values = new Values(client.storage(), ClassLoader.getPlatformClassLoader());
        this.name = name;
    }

    /** The kept versions, the newest first.  */
    public List<Version> list() {
        Optional<Integer> current = current();
        return store.list(name).reversed().stream()
                .map(one -> describe(one.version().orElseThrow(), current))
                .toList();
    }

    /** The number of the version that new runs get. */
    public Optional<Integer> current() {
        return new RegisteredWorkflows(client).find(name).flatMap(Registration::number);
    }

    public Version get(int number) {
        return describe(store.read(name, number).version(), current());
    }

    /** The steps of a version; empty for plain code. */
    public Graph graph(int number) {
        return Graph.load(store.read(name, number).code().outline(), values);
    }

    /** The files of a version, its main file first. Empty for workflows in Java or Python. */
    public List<SourceFile> files(int number) {
        VersionContents contents = contents(number);
        return contents.files().entrySet().stream()
                .map(file -> new SourceFile(file.getKey(), contents.text(file.getKey()), file.getValue().length))
                .toList();
    }

    public Difference compare(int from, int to) {
        VersionContents before = contents(from);
        VersionContents after = contents(to);
        return new Difference(
                from, to, from == to ? List.of() : after.changesFrom(before), after.fileChangesFrom(before));
    }

    /** One line for each change that registering this workflow would make. Empty if it is the current version. */
    public List<String> plan(Workflow<?, ?> workflow) {
        var registered = new RegisteredWorkflows(client);
        Optional<Registration> known = registered.find(name);
        if (known.isEmpty()) {
            List<String> steps = workflow.graph().nodes().stream()
                    .map(node -> "+ " + node.path())
                    .sorted()
                    .toList();
            return steps.isEmpty() ? List.of("+ the code") : steps;
        }
        var wanted = VersionContents.of(workflow, client.storage());
        Optional<Registration.Version> version = known.get().version();
        if (version.isEmpty()) {
            var changes = new ArrayList<>(List.of("~ the program: its registration has no version"));
            registered
                    .fingerprint(name)
                    .ifPresent(stored -> changes.addAll(wanted.fingerprint().changesFrom(Fingerprint.of(stored))));
            return changes;
        }
        if (!version.get()
                .hash()
                .equals(wanted.hash(
                        workflow, new Values(client.storage(), workflow.owner().getClassLoader()))))
            return wanted.changesFrom(contents(version.get().number()));
        return registered.isStartable(known.get()) ? List.of() : List.of("~ the program: the earlier one has ended");
    }

    /**
     * One line for each of the workflow's assets that registering it would make stale, with the reasons. A further
     * line says if its catalog would look for their data elsewhere.
     *
     * @param scheduledInputs the inputs of all its schedules as JSON text, if they change at the same time
     */
    public List<String> staleAfter(Workflow<?, ?> workflow, Optional<List<String>> scheduledInputs) {
        WorkflowProgram program = workflow.program();
        var stale = new NewlyStale(
                name,
                program.recipesWithFacts(
                        new Values(client.storage(), workflow.owner().getClassLoader())),
                program.assetCode(),
                scheduledInputs);
        var lines = new ArrayList<>(stale.lines(client.journal(), client.now()));
        if (program instanceof RunOptions.Program options)
            options.places()
                    .flatMap(places -> stale.move(client.journal(), client.now(), places))
                    .ifPresent(lines::add);
        return lines;
    }

    /**
     * Makes this version the current one, with its code and the recipes of its assets. Runs, triggers and notifications stay
     * as they are. Embedded, the program that has registered the version must still run.
     */
    public void rollBack(int number) {
        store.rollBack(name, number);
    }

    private VersionContents contents(int number) {
        return VersionContents.load(store.read(name, number), values);
    }

    private static Version describe(Registration.Version stored, Optional<Integer> current) {
        Metadata metadata = stored.metadata();
        return new Version(
                stored.number(),
                Instant.ofEpochMilli(stored.createdMillis()),
                stored.hash(),
                current.equals(Optional.of(stored.number())),
                stored.source(),
                metadata.description(),
                metadata.labels(),
                metadata.owners());
    }
}
