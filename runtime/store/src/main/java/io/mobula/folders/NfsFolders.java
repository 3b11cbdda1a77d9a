package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.folders.proto.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One machine's view of a program's folder on NFS. The kernel remembers for up to a minute which names a folder has and
 * lacks, unless somebody opens that folder. So each machine reports the folders whose names it has changed, and the others
 * open them (FILE-12). No file is read. Thread safety: any thread.
 */
final class NfsFolders implements AutoCloseable {
    /** The questions about these changes name it as their folder. An offered folder has an absolute path. */
    static final String SUBJECT = "nfs";

    /** Bounds the time of a start. The folders near the top come first. */
    private static final int MAX_LOOKUPS = 20_000;

    /** A folder without further folders has two names: its own, and ".". */
    private static final Integer LINKS_OF_LEAF = 2;

    final FolderWatch watch = FolderWatch.open();

    private final Path root;
    private final Selection rules;
    private final Set<String> known = new HashSet<>();

    NfsFolders(Path root) throws IOException {
        this.root = root;
        rules = Selection.byRules(root, Selection.Choice.SEND);
        var _ = follow("");
    }

    /** Watches a folder and those within it, except those that never travel. Returns their paths. */
    private Set<String> follow(String top) throws IOException {
        var found = new HashSet<String>();
        var due = new ArrayDeque<>(List.of(top));
        for (int lookups = 0; !due.isEmpty(); ) {
            String folder = due.remove();
            Path place = root.resolve(folder);
            watch.add(folder, place);
            found.add(folder);
            List<String> names = lookups < MAX_LOOKUPS ? possibleFolders(place) : List.of();
            lookups += names.size();
            for (String name : names)
                if (Files.isDirectory(place.resolve(name), NOFOLLOW_LINKS)
                        && rules.choose(place.resolve(name), FileKind.FOLDER) != Selection.Choice.SKIP)
                    due.add(Entries.child(folder, name));
        }
        known.addAll(found);
        return found;
    }

    private static List<String> possibleFolders(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            if (Files.getAttribute(folder, "unix:nlink").equals(LINKS_OF_LEAF)) return List.of();
            return entries.limit(MAX_LOOKUPS)
                    .map(entry -> String.valueOf(entry.getFileName()))
                    .toList();
        } catch (IOException goneOrPrivate) {
            return List.of();
        }
    }

    /** The folders in which this machine has made, renamed or deleted something since the last call, and the new ones. */
    synchronized Set<String> takeChanged() throws IOException {
        var _ = watch.news();
        var changed = new TreeSet<String>();
        for (String path : watch.take(_ -> true)) {
            if (path.isEmpty()) changed.addAll(known);
            else if (watch.takeEvents(path).changesName()) {
                changed.add(Entries.parent(path));
                if (Files.isDirectory(root.resolve(path), NOFOLLOW_LINKS)) changed.addAll(follow(path));
                else known.remove(path);
            }
        }
        return changed;
    }

    /** Makes this machine see the changes that others have made to these folders. Outer folders come first. */
    synchronized void renew(Collection<String> folders) {
        for (String path : new TreeSet<>(folders)) {
            try (var _ = Files.newDirectoryStream(root.resolve(path))) {
                watch.add(path, root.resolve(path));
                known.add(path);
            } catch (IOException goneOrPrivate) {
                known.remove(path);
            }
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
