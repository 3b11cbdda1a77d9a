package io.mobula.workflow.cli;

import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.run.view.Words;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Assets;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Prune;
import io.mobula.workflow.VersionedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula assets} for versioned folders. */
public interface FolderActions {
    String FOLDER = "The name of the versioned folder.";
    String AT = "A branch, or the first digits of a version. Default: main.";
    String BRANCH = "Default: main.";

    Console console();

    @Command(name = "commit", description = "Put files into a versioned folder, or remove some.")
    default void commit(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(paramLabel = "SOURCE", index = "1..*", description = "A file, or a folder with files.")
                    @Nullable
                    List<String> sources,
            @Option(names = "--into", paramLabel = "PATH", description = "The folder within it that takes them.")
                    Optional<String> into,
            @Option(names = "--replace", description = "Remove the other files of that folder.") boolean replaces,
            @Option(names = "--remove", paramLabel = "PATH", description = "Remove this file or folder.") @Nullable
                    List<String> removed,
            @Option(names = "--message", paramLabel = "TEXT", description = "A text for the history.")
                    Optional<String> message,
            @Option(names = "--branch", paramLabel = "BRANCH", description = BRANCH) Optional<String> branch,
            @Option(
                            names = "--store",
                            paramLabel = "PLACE",
                            description =
                                    "The folder or s3:// URL that keeps the files. Only the first commit needs it.")
                    Optional<String> store)
            throws IOException {
        var change = new FolderCommit(orNone(sources), into.orElse(""), replaces, orNone(removed));
        VersionedFolder folder = NamedFolder.toWrite(console(), name, store).branch(branch);
        FolderSnapshot before = folder.snapshot();
        FolderSnapshot after = folder.commit(message.orElse(""), change.editor(before));
        console().terminal().recordChange("commitFolder", name);
        new FolderReports(console()).committed(before, after);
    }

    @Command(name = "files", description = "List the files of a versioned folder.")
    default void files(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "The beginning of their paths.")
                    Optional<String> prefix,
            @Option(names = "--at", paramLabel = "VERSION", description = AT) Optional<String> at,
            @Option(names = "--json", description = Actions.JSON) boolean json)
            throws IOException {
        var files = NamedFolder.of(console(), name).snapshot(at).files(prefix.orElse(""), Integer.MAX_VALUE);
        if (json) console().printJson(files);
        else new FolderReports(console()).files(files);
    }

    @Command(name = "read", description = "Print a text file of a versioned folder.")
    default void read(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(paramLabel = "PATH", description = "The path of the file.") String path,
            @Option(names = "--at", paramLabel = "VERSION", description = AT) Optional<String> at)
            throws IOException {
        new FolderReports(console()).text(NamedFolder.of(console(), name).snapshot(at), path);
    }

    @Command(name = "export", description = "Copy a version of a folder, or one file, to this machine.")
    default void export(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(paramLabel = "TARGET", description = "A new or empty folder; with --file, a new file.")
                    String target,
            @Option(names = "--file", paramLabel = "PATH", description = "Only this file.") Optional<String> file,
            @Option(names = "--at", paramLabel = "VERSION", description = AT) Optional<String> at)
            throws IOException {
        FolderSnapshot files = NamedFolder.of(console(), name).snapshot(at);
        if (file.isEmpty()) files.copyTo(Path.of(target));
        else if (Files.notExists(Path.of(target))) files.copyFile(file.get(), Path.of(target));
        else throw new IllegalArgumentException(target + " exists already. Give the name of a new file");
        console().print("Copied " + file.orElse(Words.count(files.fileCount(), "file")) + " to " + target + ".");
    }

    @Command(name = "history", description = "List the commits of a versioned folder.")
    default void history(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Option(names = "--branch", paramLabel = "BRANCH", description = BRANCH) Optional<String> branch,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        var commits = NamedFolder.of(console(), name).branch(branch).history();
        if (json) console().printJson(commits);
        else new FolderReports(console()).history(commits);
    }

    @Command(name = "diff", description = "List the files in which two versions of a folder differ.")
    default void diff(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(
                            paramLabel = "OLD",
                            arity = "0..1",
                            description = "A branch or a version. Default: the version before that of main.")
                    Optional<String> older,
            @Parameters(paramLabel = "NEW", arity = "0..1", description = AT) Optional<String> newer,
            @Option(names = "--json", description = Actions.JSON) boolean json)
            throws IOException {
        NamedFolder folder = NamedFolder.of(console(), name);
        var files = (older.isPresent() ? folder.snapshot(older) : folder.previous()).diff(folder.snapshot(newer));
        if (json) console().printJson(files);
        else new FolderReports(console()).diff(files);
    }

    @Command(name = "branches", description = "List the branches of a versioned folder.")
    default void branches(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        var heads = NamedFolder.of(console(), name).heads();
        if (json) console().printJson(heads);
        else new FolderReports(console()).branches(heads);
    }

    @Command(name = "branch", description = "Start or delete a branch of a versioned folder.")
    default void branch(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(paramLabel = "BRANCH", description = "The name of the branch.") String branch,
            @Option(names = "--from", paramLabel = "BRANCH", description = "Where it starts. Default: main.")
                    Optional<String> from,
            @Option(names = "--delete", description = "Delete it with its history.") boolean deletes)
            throws IOException {
        if (deletes && from.isPresent()) throw new IllegalArgumentException("--delete and --from exclude each other");
        VersionedFolder folder = NamedFolder.of(console(), name).branch(from);
        if (!deletes) folder.createBranch(branch);
        else if (!folder.deleteBranch(branch))
            throw new IllegalArgumentException(folder.branch(branch) + " does not exist");
        console().terminal().recordChange(deletes ? "deleteBranch" : "createBranch", name);
        console().print(folder.branch(branch) + (deletes ? " is deleted." : " is started."));
    }

    @Command(name = "lineage", description = "Show from which files a file of a versioned folder was made.")
    default void lineage(
            @Parameters(paramLabel = "NAME", description = FOLDER) String name,
            @Parameters(paramLabel = "PATH", description = "The path of the file.") String path,
            @Option(names = "--json", description = Actions.JSON) boolean json)
            throws IOException {
        var lineage = NamedFolder.of(console(), name).main().lineage(path);
        if (json) console().printJson(lineage);
        else new FolderReports(console()).lineage(lineage, "");
    }

    @Command(name = "prune", description = "Delete the files of a store that no version of a folder needs.")
    default void prune(
            @Parameters(paramLabel = "STORE", description = "The folder or s3:// URL of the store.") String store,
            @Option(names = "--dry-run", description = "Only count them.") boolean isDryRun,
            @Option(
                            names = "--grace",
                            paramLabel = "TIME",
                            description = "Keep all that is younger, such as 12h. Default: 1d.")
                    Optional<String> grace,
            @Option(
                            names = "--retire",
                            paramLabel = "JOURNAL",
                            description =
                                    "Give up the folders of this other journal, or with `backups` those of the backups.")
                    @Nullable
                    List<String> retired,
            @Option(names = "--json", description = Actions.JSON) boolean json)
            throws IOException {
        Prune request = Prune.of(ArtifactStore.at(store));
        if (isDryRun) request = request.dryRun();
        if (grace.isPresent()) request = request.grace(AssetsActions.time("--grace", grace.get()));
        for (String journal : orNone(retired)) request = request.retire(journal);
        Prune.Result result = Assets.on(console().connect("assets")).prune(request);
        if (!isDryRun) console().terminal().recordChange("pruneStore", store);
        if (json) console().printJson(result);
        else new FolderReports(console()).pruned(isDryRun ? "Would delete" : "Deleted", result);
    }

    private static List<String> orNone(@Nullable List<String> words) {
        return Objects.requireNonNullElse(words, List.of());
    }
}
