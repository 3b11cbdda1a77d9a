package io.mobula.workflow.cli;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.RunClient;
import io.mobula.run.cli.Console;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.RunProgress;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStatus;
import io.mobula.workflow.Run;
import io.mobula.workflow.artifact.ArtifactLineage;
import io.mobula.workflow.artifact.KeptArtifacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The output of {@code mobula runs artifacts} and {@code mobula runs lineage}. */
record ArtifactReports(Console console, boolean json) {
    private static final int HASH_DIGITS = 12;
    private static final int MOST_INDENTS = 30;

    private record Line(ArtifactStatus artifact, int depth) {}

    void list(Run<?> run) {
        List<ArtifactStatus> artifacts = run.artifacts();
        if (json) console.printJson(artifacts);
        else if (artifacts.isEmpty()) console.print("Run " + run.id() + " has no artifacts.");
        else
            console.table(
                    List.of("ARTIFACT", "STEP", "SIZE", "LOCATION"),
                    artifacts.stream()
                            .map(artifact ->
                                    List.of(artifact.name(), step(artifact), size(artifact), artifact.location()))
                            .toList());
    }

    /** Copies the artifacts that the run itself keeps, each into a folder for its step, and the files of its trials. */
    void save(RunClient client, Run<?> run, Path folder) {
        var files = new ArrayList<String>();
        for (ArtifactStatus artifact : run.artifacts()) {
            if (!KeptArtifacts.isKept(artifact.location())) continue;
            Path file = folder;
            for (String name : (artifact.step() + "/" + artifact.name()).split("/", -1))
                file = file.resolve(name.matches("\\.*") ? "_" + name : name);
            try {
                Files.createDirectories(file.resolveSibling(""));
                AtomicFile.shared(file).write(out -> KeptArtifacts.write(client, artifact, out));
            } catch (IOException failure) {
                throw new UncheckedIOException("Could not write " + file + ": " + failure, failure);
            }
            files.add(file.toString());
        }
        try {
            new RunProgress(client.store().journal(), run.id())
                    .copyFiles(client.storage(), folder)
                    .forEach(file -> files.add(file.toString()));
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not write into " + folder + ": " + failure, failure);
        }
        if (files.isEmpty())
            throw new IllegalArgumentException(
                    "Run " + run.id()
                            + " keeps no notebook and no files of trials. Without --save, this command lists where its artifacts are");
        if (json) console.printJson(files);
        else files.forEach(console::print);
    }

    /** @param name selects artifacts; without it, all that no other artifact of the run was made from */
    void lineage(ArtifactLineage records, RunHints run, Optional<String> name) {
        List<ArtifactStatus> all = records.artifacts(run.id());
        Set<Artifact.Input> inputs =
                all.stream().flatMap(artifact -> artifact.inputs().stream()).collect(Collectors.toSet());
        List<ArtifactStatus> roots = all.stream()
                .filter(artifact -> name.map(artifact.name()::equals)
                        .orElseGet(() -> !inputs.contains(ArtifactLineage.asInput(artifact))))
                .toList();
        if (name.isPresent() && roots.isEmpty())
            throw new IllegalArgumentException("Run %s has no artifact '%s'. %s lists them"
                    .formatted(run.id(), PrintableText.of(name.get()), run.runs("artifacts")));
        if (json) {
            var found = new LinkedHashSet<ArtifactStatus>();
            roots.forEach(root -> found.addAll(records.lineage(root)));
            console.printJson(found);
        } else if (roots.isEmpty()) console.print("Run " + run.id() + " has no artifacts.");
        else printTrees(records, roots);
    }

    private void printTrees(ArtifactLineage records, List<ArtifactStatus> roots) {
        var shown = new HashSet<Artifact.Input>();
        var open = new ArrayDeque<Line>();
        roots.forEach(root -> open.add(new Line(root, 0)));
        while (!open.isEmpty()) {
            Line line = open.pop();
            ArtifactStatus artifact = line.artifact();
            boolean isNew = shown.add(ArtifactLineage.asInput(artifact));
            console.print("%s%s  %s  %s  %s%s"
                    .formatted(
                            "  ".repeat(Math.min(line.depth(), MOST_INDENTS)),
                            artifact.name(),
                            artifact.sha256().substring(0, HASH_DIGITS),
                            size(artifact),
                            artifact.run().isEmpty() ? "from no known step" : artifact.run() + " " + step(artifact),
                            isNew || artifact.inputs().isEmpty() ? "" : "  (inputs above)"));
            if (isNew)
                for (Artifact.Input input : artifact.inputs().reversed())
                    open.push(new Line(records.resolve(input), line.depth() + 1));
        }
    }

    private static String step(ArtifactStatus artifact) {
        return artifact.step() + (artifact.cached() ? " (cached)" : "");
    }

    private static String size(ArtifactStatus artifact) {
        return size(artifact.sizeBytes());
    }

    static String size(long bytes) {
        if (bytes < 1024) return bytes + " B";
        int unit = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.1f %siB", bytes / Math.pow(1024, unit), "KMGTPE".charAt(unit - 1));
    }
}
