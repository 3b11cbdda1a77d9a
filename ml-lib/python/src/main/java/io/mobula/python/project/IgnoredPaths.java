package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.spi.Glob;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Lists the paths that {@code .gitignore} has left out, so that {@code mobula._worker.ignored} can stop code that looks for
 * them. A path is relative to the project, and that of a folder ends with a slash.
 *
 * <p>The list is a file of the project, so it is part of every hash. A new log or result must not change that hash.
 * Therefore the list has only paths that are named in a module which could miss them without an error.
 *
 * <p>An entry that begins with a slash is a listed folder with a pattern such as {@code *.py}. It says that no name in
 * the folder has that suffix, so a search for it misses nothing.
 */
final class IgnoredPaths {
    static final String FILE = ".mobula-ignored";

    private static final Pattern SEARCH =
            Pattern.compile("\\b(?:[ir]?glob|listdir|scandir|iterdir|walk)\\s*\\(|\\bFileNotFoundError\\b");

    /** A text in quotation marks on one line. The lookahead also finds one that follows an apostrophe. */
    private static final Pattern LITERAL = Pattern.compile("(?=([\"'])([^\"'\\n]{1,200})\\1)");

    private static final Pattern GLOB_WITH_SUFFIX = Pattern.compile("\\*.*\\.\\w+$");

    private static final int MAX_STARS = 4;

    private IgnoredPaths() {}

    /** Empty if no module names an ignored path. The paths in the file are separated by NUL. */
    static Optional<Archive.File> list(Map<String, Archive.File> files, Collection<IgnoredPath> ignored) {
        if (ignored.isEmpty()) return Optional.empty();
        List<String> sorted = ignored.stream().map(IgnoredPath::path).sorted().toList();
        Set<String> words = words(files);
        var listed = new TreeSet<String>();
        for (String word : words) {
            Predicate<String> isNamed = naming(word);
            // One file stands for the others of its folder and type.
            var kinds = new HashSet<String>();
            for (String path : sorted) if (isNamed.test(path) && kinds.add(kind(path))) listed.add(path);
        }
        for (IgnoredPath one : ignored) if (listed.contains(one.path())) listed.addAll(absentFrom(one, words));
        return listed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Archive.File(String.join("\0", listed).getBytes(UTF_8), false));
    }

    /** The entries for the suffixes that the code searches for, and that the folder lacks. */
    private static List<String> absentFrom(IgnoredPath folder, Set<String> words) {
        List<String> globs =
                words.stream().filter(GLOB_WITH_SUFFIX.asPredicate()).toList();
        if (globs.isEmpty()) return List.of();
        return folder.suffixes().get().stream()
                .flatMap(present -> globs.stream().map(IgnoredPath::suffix).filter(one -> !present.contains(one)))
                .map(suffix -> "/" + folder.path() + "*." + suffix)
                .toList();
    }

    /** The parts between the slashes of the texts in the modules that search for files. */
    private static Set<String> words(Map<String, Archive.File> files) {
        var words = new HashSet<String>();
        files.forEach((name, file) -> {
            String source =
                    name.endsWith(".py") || name.equals(SnapshotFiles.SOURCES) ? new String(file.bytes(), UTF_8) : "";
            if (!SEARCH.matcher(source).find()) return;
            LITERAL.matcher(source).results().forEach(text -> {
                for (String word : text.group(2).split("/", -1)) if (!word.matches("[*.]*")) words.add(word);
            });
        });
        return words;
    }

    private static Predicate<String> naming(String word) {
        long stars = word.chars().filter(sign -> sign == '*').count();
        if (stars == 0 || stars > MAX_STARS) {
            String name = "/" + word + "/";
            boolean isSuffix = word.startsWith(".");
            return path ->
                    path.contains(word) && (("/" + path + "/").contains(name) || (isSuffix && path.endsWith(word)));
        }
        try {
            Glob glob = Glob.pattern("**/" + word + "{,/**}");
            return glob::matches;
        } catch (PatternSyntaxException noPattern) {
            return _ -> false;
        }
    }

    private static String kind(String path) {
        int name = path.lastIndexOf('/') + 1;
        int dot = path.lastIndexOf('.');
        return path.substring(0, name) + (dot < name ? "" : "*" + path.substring(dot));
    }
}
