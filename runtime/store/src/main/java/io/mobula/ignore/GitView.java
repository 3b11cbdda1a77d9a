package io.mobula.ignore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says which entries of one folder Git ignores. Outside a repository, the lists count as they would after {@code git init}.
 *
 * @param repository empty above the top of the repository, or of a project that has none
 * @param lists a later one decides before an earlier one
 * @param isAllIgnored whether a list names this folder or one above it
 */
record GitView(
        Map<String, String> variables, Optional<Repository> repository, List<PatternList> lists, boolean isAllIgnored) {

    static GitView unread(Map<String, String> variables) {
        return new GitView(variables, Optional.empty(), List.of(), false);
    }

    GitView withAllIgnored(boolean isIgnored) {
        return new GitView(variables, repository, lists, isIgnored);
    }

    /** Adds the folder's own list. A repository within another one, such as a submodule, has only its own lists. */
    GitView within(Path folder, String place) throws IOException {
        GitView view = this;
        if (repository.isEmpty() || Repository.isAt(folder)) {
            Repository inner = Repository.read(folder, place, variables);
            view = new GitView(variables, Optional.of(inner), List.of(), false);
            for (Path list : inner.listsForAllFolders()) view = view.with(list, place);
        }
        return view.with(folder.resolve(".gitignore"), place);
    }

    /** Git accepts any bytes, and a carriage return may be part of a name. */
    private GitView with(Path file, String place) throws IOException {
        if (!Files.isRegularFile(file)) return this;
        String text = RuleFile.withoutMark(new String(Files.readAllBytes(file), UTF_8));
        PatternList list = PatternList.of(
                place, List.of(text.split("\r?\n")), repository.orElseThrow().ignoresCase());
        return new GitView(variables, repository, list.after(lists), isAllIgnored);
    }

    /** Whether the entry would be ignored if it were not tracked. */
    boolean isNamed(Path entry, String path, boolean isFolder) {
        return isAllIgnored
                || PatternList.decisive(lists, path, isFolder)
                        .filter(line -> !line.isException())
                        .isPresent()
                || (isFolder && Files.exists(entry.resolve(KnownNames.CACHE_TAG)));
    }

    /** A folder with a tracked file is not ignored. */
    boolean ignores(Path entry, String path, boolean isFolder) {
        return isNamed(entry, path, isFolder) && !tracks(path);
    }

    boolean tracks(String path) {
        return repository.orElseThrow().tracks(path);
    }
}
