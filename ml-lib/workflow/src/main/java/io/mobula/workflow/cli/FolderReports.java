package io.mobula.workflow.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.cli.Console;
import io.mobula.run.view.Words;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.FileLineage;
import io.mobula.workflow.FolderDifference;
import io.mobula.workflow.FolderFile;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Prune;
import io.mobula.workflow.VersionedFolder;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of the commands for versioned folders. */
record FolderReports(Console console) {
    private static final int SHOWN_DIGITS = 12;
    private static final List<String> COMMIT = List.of("VERSION", "MADE", "BY", "FILES", "SIZE", "MESSAGE");

    void committed(FolderSnapshot before, FolderSnapshot after) throws IOException {
        String changes = before.diff(after).stream()
                .collect(Collectors.groupingBy(FolderDifference::kind, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(kind -> kind.getValue() + " " + Words.of(kind.getKey()))
                .collect(Collectors.joining(", "));
        console.print("Version %s has %s: %s."
                .formatted(
                        digits(after.id()),
                        Words.count(after.fileCount(), "file"),
                        changes.isEmpty() ? "none has changed" : changes));
    }

    void files(List<FolderFile> files) {
        if (files.isEmpty()) console.print("There are no such files.");
        else
            console.table(
                    List.of("PATH", "SIZE", "HASH"),
                    files.stream()
                            .map(file -> List.of(file.path(), size(file), digits(file.sha256())))
                            .toList());
    }

    /** Reads the file twice, so that nothing is printed of one that is damaged or is not text. */
    void text(FolderSnapshot files, String path) throws IOException {
        try {
            for (Writer out : List.of(Writer.nullWriter(), console.terminal().out()))
                files.read(path, in -> new InputStreamReader(in, UTF_8.newDecoder()).transferTo(out));
        } catch (CharacterCodingException binary) {
            throw new IllegalArgumentException(
                    PrintableText.of(path) + " is not text in UTF-8. Copy it with `mobula assets export --file`",
                    binary);
        }
    }

    void history(List<AssetVersion> commits) {
        console.table(
                COMMIT, commits.stream().map(commit -> row(commit).toList()).toList());
    }

    void branches(Map<String, AssetVersion> heads) {
        console.table(
                Stream.concat(Stream.of("BRANCH"), COMMIT.stream()).toList(),
                heads.entrySet().stream()
                        .map(head -> Stream.concat(Stream.of(head.getKey()), row(head.getValue()))
                                .toList())
                        .toList());
    }

    void diff(List<FolderDifference> files) {
        if (files.isEmpty()) console.print("No file differs.");
        else
            console.table(
                    List.of("CHANGE", "PATH", "BEFORE", "AFTER"),
                    files.stream()
                            .map(file -> List.of(
                                    Words.of(file.kind()),
                                    file.path(),
                                    file.before().map(FolderReports::size).orElse(""),
                                    file.after().map(FolderReports::size).orElse("")))
                            .toList());
    }

    void lineage(FileLineage made, String indent) {
        console.print(indent
                + String.join("  ", made.file().path(), size(made.file()), made.asset(), digits(made.version())));
        made.inputs().forEach(input -> lineage(input, indent + "  "));
    }

    void pruned(String verb, Prune.Result result) {
        console.print("%s %s and %s, with %s. Versions, runs, caches and the grace period keep %s."
                .formatted(
                        verb,
                        Words.count(result.snapshots(), "snapshot"),
                        Words.count(result.files(), "file"),
                        ArtifactReports.size(result.sizeBytes()),
                        Words.count(result.keptSnapshots(), "snapshot")));
    }

    private Stream<String> row(AssetVersion commit) {
        Map<String, String> facts = commit.metadata();
        String bytes = facts.getOrDefault("folder.bytes", "");
        return Stream.of(
                digits(commit.version()),
                new AssetTables(console, Instant.now()).age(commit),
                commit.producer().map(step -> step.run() + " " + step.path()).orElse("outside"),
                facts.getOrDefault("folder.files", ""),
                bytes.matches("\\d{1,18}") ? ArtifactReports.size(Long.parseLong(bytes)) : bytes,
                facts.getOrDefault(VersionedFolder.MESSAGE, ""));
    }

    private static String size(FolderFile file) {
        return ArtifactReports.size(file.sizeBytes());
    }

    /** The first digits of a hash, which the commands accept in its place. */
    static String digits(String hash) {
        return hash.substring(0, Math.min(hash.length(), SHOWN_DIGITS));
    }
}
