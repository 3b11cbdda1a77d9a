package io.mobula.workflow.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.cli.Console;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.Assets;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.VersionedFolder;
import io.mobula.workflow.folder.Blobs;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the branches and versions of a folder that the arguments of a command name. */
record NamedFolder(VersionedFolder main) {
    private static final int MIN_DIGITS = 4;

    static NamedFolder of(Console console, String name) {
        return toWrite(console, name, Optional.empty());
    }

    /** @param store needed if the folder has no commit yet */
    static NamedFolder toWrite(Console console, String name, Optional<String> store) {
        Assets assets = Assets.on(console.connect("assets"));
        return new NamedFolder(store.map(address -> assets.folder(Asset.named(name), ArtifactStore.at(address)))
                .or(() -> assets.folder(name))
                .orElseThrow(() -> new IllegalArgumentException(
                        "Asset '%s' is not a versioned folder. Start one with `mobula assets commit NAME SOURCE --store PLACE`"
                                .formatted(PrintableText.of(name)))));
    }

    VersionedFolder branch(Optional<String> name) {
        return name.map(main::branch).orElse(main);
    }

    /** The newest commit of each branch. */
    Map<String, AssetVersion> heads() {
        var heads = new LinkedHashMap<String, AssetVersion>();
        main.branches()
                .forEach(name -> heads.put(name, main.branch(name).history().getFirst()));
        return heads;
    }

    /** @param at a branch, or the beginning of a version */
    FolderSnapshot snapshot(Optional<String> at) throws IOException {
        if (at.isEmpty() || main.branches().contains(at.get()))
            return branch(at).snapshot();
        String digits = at.get();
        Map<String, AssetVersion> found = main.branches().stream()
                .flatMap(name -> main.branch(name).history().stream())
                .filter(commit ->
                        digits.length() >= MIN_DIGITS && commit.version().startsWith(digits))
                .collect(Collectors.toMap(AssetVersion::version, commit -> commit, (first, _) -> first));
        if (found.size() == 1) return files(found.values().iterator().next());
        if (Blobs.isHash(digits)) return FolderSnapshot.open(main.snapshot().store(), digits);
        throw new IllegalArgumentException(
                found.isEmpty()
                        ? "'%s' is neither a branch nor at least %d digits of a version. `mobula assets history` lists the versions"
                                .formatted(PrintableText.of(digits), MIN_DIGITS)
                        : "Several versions begin with " + digits + ". Give more digits");
    }

    /** The files before the latest change of {@code main}. */
    FolderSnapshot previous() throws IOException {
        List<AssetVersion> commits = main.history();
        for (AssetVersion commit : commits)
            if (!commit.version().equals(commits.getFirst().version())) return files(commit);
        return FolderSnapshot.empty(main.snapshot().store());
    }

    private static FolderSnapshot files(AssetVersion commit) throws IOException {
        return FolderSnapshot.of(commit)
                .orElseThrow(() -> new IllegalArgumentException("Version " + commit.version() + " is not a folder"));
    }
}
