package io.mobula.ignore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings and the tracked files of one working tree of Git. A plain folder has only the user's settings. */
final class Repository {
    private static final String POINTER = "gitdir:";

    /**
     * The folders in which Git keeps its data.
     *
     * @param own has the index
     * @param common is another folder for a linked worktree
     */
    record DataFolders(Path own, Path common) {}

    private final Path top;
    private final String place;
    private final Optional<DataFolders> data;
    private final GitSettings settings;

    /** Read when a list first names a path. */
    private volatile @Nullable TrackedFiles tracked;

    private Repository(Path top, String place, Optional<DataFolders> data, GitSettings settings) {
        this.top = top;
        this.place = place;
        this.data = data;
        this.settings = settings;
    }

    static boolean isAt(Path folder) {
        return Files.exists(folder.resolve(".git"));
    }

    /** @param place the text with which the paths for {@link #tracks} begin */
    static Repository read(Path top, String place, Map<String, String> variables) throws IOException {
        Optional<DataFolders> data = dataFolders(top);
        return new Repository(top, place, data, GitSettings.read(data, variables));
    }

    /** In a linked worktree and in a submodule, {@code .git} is a file that names the folder. */
    private static Optional<DataFolders> dataFolders(Path top) throws IOException {
        Path own = top.resolve(".git");
        if (Files.isRegularFile(own)) {
            String pointer = textOf(own);
            if (!pointer.startsWith(POINTER)) return Optional.empty();
            own = top.resolve(pointer.substring(POINTER.length()).strip());
        }
        if (!Files.isDirectory(own)) return Optional.empty();
        Path common =
                Files.isRegularFile(own.resolve("commondir")) ? own.resolve(textOf(own.resolve("commondir"))) : own;
        return Optional.of(new DataFolders(own, common));
    }

    /** Empty if the file is missing or unreadable. */
    static String textOf(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) return "";
        return RuleFile.withoutMark(new String(Files.readAllBytes(file), UTF_8)).strip();
    }

    /** The user's list, and then the repository's. They need not exist. */
    List<Path> listsForAllFolders() {
        var lists = new ArrayList<Path>();
        settings.excludesFile().map(top::resolve).filter(Files::isReadable).ifPresent(lists::add);
        data.ifPresent(folders -> lists.add(folders.common.resolve("info/exclude")));
        return lists;
    }

    boolean ignoresCase() {
        return settings.ignoresCase();
    }

    /** Whether Git tracks this path or one below it. */
    boolean tracks(String path) {
        if (data.isEmpty()) return false;
        TrackedFiles known = tracked;
        if (known == null) tracked = known = TrackedFiles.of(data.get().own.resolve("index"), settings.hashBytes());
        return known.has(path.substring(place.length()));
    }
}
