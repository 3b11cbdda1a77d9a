package io.mobula.run.reads;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ProgramFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths that some {@link JavaTexts} name on this machine. Whether the work reads or writes them shows when it runs.
 *
 * <p>Thread safety: immutable once it is made.
 */
public final class JavaPaths {

    private static final int MAX_FOLDERS = 20;
    private static final int MAX_AWAITED = 200;
    private static final int MAX_SETTINGS_BYTES = 20_000;

    /** The computed parts of a concatenation, a format or a pattern. */
    private static final Pattern COMPUTED = Pattern.compile("[\\x01\\x02*]+|%[-\\d.$]*[sdf]");

    private static final Pattern ONLY_DOTS = Pattern.compile("[./]*");
    private static final Pattern NO_WORD = Pattern.compile("[^\\p{Alnum}_-]+");
    private static final Pattern NO_PATH = Pattern.compile("[\\s\"'=:,<>\\[\\]{}]+");
    private static final Set<String> SETTINGS =
            Set.of(".cfg", ".conf", ".ini", ".json", ".properties", ".toml", ".xml", ".yaml", ".yml");

    /** Such a word is more often the name of a column than that of the build's folder. */
    private static final Set<String> OF_THE_BUILD = Set.of("build", "src", "target");

    private final JavaTexts texts;
    private final Set<Path> likely = new LinkedHashSet<>();
    private final Set<Path> possible = new LinkedHashSet<>();
    /** The folders of values that may be the beginnings of computed names, such as {@code data/part-}. */
    private final Set<Path> aroundValues = new LinkedHashSet<>();

    private final Set<Path> awaited = new LinkedHashSet<>();
    private final List<String> inSettings = new ArrayList<>();
    private final Set<String> pieces = new LinkedHashSet<>();
    /** The words of the texts that name no file as a whole. */
    private final Set<String> words = new HashSet<>();
    /** The suffixes of the files that texts name as a whole. */
    private final Set<String> namedTypes = new HashSet<>();

    /** @param mayOpen chooses the files of settings to search. To other work, a searched file looks like an input */
    public JavaPaths(JavaTexts texts, Predicate<Path> mayOpen) {
        this.texts = texts;
        for (String text : texts.inCode()) {
            add(text);
            if (text.startsWith("/") || PathTexts.isFileName(text)) await(new File(text));
            Stream.of(System.getProperty(text), System.getenv(text))
                    .filter(Objects::nonNull)
                    .filter(JavaTexts::mayBePartOfPath)
                    .forEach(this::add);
        }
        for (String text : texts.inValues()) {
            add(text);
            var file = new File(text);
            if (!PathTexts.isFileName(text) && !file.exists() && file.getParent() != null)
                addFolder(file.getParentFile());
        }
        join();
        for (Path path : List.copyOf(likely))
            if (SETTINGS.contains(FileTree.type(path)) && mayOpen.test(path)) addSettings(path.toFile());
        // The rules for values hold for their absolute paths.
        likely.removeIf(path -> path.isAbsolute() && texts.inValues().contains(path.toString()));
    }

    /** The existing files that a text names, and the folders whose paths have a slash. */
    Set<Path> likely() {
        return likely;
    }

    /** The folders whose names are plain words, or that lead to a named folder. */
    Set<Path> possible() {
        var all = new LinkedHashSet<>(possible);
        all.addAll(aroundValues);
        return all;
    }

    /**
     * The paths that count as a whole for a sweep or a training run.
     *
     * @param seesReads whether its tasks can tell which files they open in a folder that has other named paths
     */
    public List<Path> whole(boolean seesReads) {
        List<Path> all = Stream.concat(likely.stream(), possible.stream())
                .filter(PathTexts::mayBeData)
                .distinct()
                .toList();
        return all.stream()
                .filter(path ->
                        !seesReads || all.stream().noneMatch(inner -> !inner.equals(path) && inner.startsWith(path)))
                .toList();
    }

    /** The paths that the same texts name now, and have not named before. */
    List<Path> created() {
        var now = new JavaPaths(texts, _ -> false);
        return Stream.concat(now.likely.stream(), now.possible.stream())
                .filter(path -> !likely.contains(path) && !possible.contains(path))
                .toList();
    }

    /** The texts in the searched files of settings that may be paths. */
    public List<String> inSettings() {
        return inSettings;
    }

    /** The named files that do not exist. The code may test for such a file. */
    Set<Path> awaited() {
        return awaited;
    }

    /** The texts of the code that may be addresses of databases or services. */
    List<String> addresses() {
        return texts.inCode().stream()
                .filter(text -> text.contains("://") || text.startsWith("jdbc:"))
                .toList();
    }

    /** Whether a text may be a part of the file's name. */
    boolean mentions(Path file) {
        String type = FileTree.type(file);
        return words.contains(type.equals(".") ? String.valueOf(file.getFileName()) : type.substring(1));
    }

    /** Whether a text looks like the end of a computed name, such as {@code .csv}. */
    boolean mayCompute() {
        return pieces.stream().anyMatch(piece -> piece.equals(PathTexts.type(piece)) && !piece.equals("."));
    }

    /** Whether a text names a file with the same suffix as a whole. */
    boolean namesOtherOfType(Path file) {
        return namedTypes.contains(FileTree.type(file));
    }

    private void add(String text) {
        String[] parts = COMPUTED.split(text, -1);
        for (String part : parts) if (!part.isBlank()) pieces.add(part);
        var file = new File(parts.length == 1 ? text : parts[0].substring(0, parts[0].lastIndexOf('/') + 1));
        if (file.isFile()) namedTypes.add(PathTexts.type(file.getName()));
        else words.addAll(List.of(NO_WORD.split(text, 0)));
        if (ONLY_DOTS.matcher(file.getPath()).matches() || !file.exists() || OF_THE_BUILD.contains(text)) return;
        name(file, file.isFile() || text.contains("/") ? likely : possible);
    }

    private void addFolder(File folder) {
        if (!ONLY_DOTS.matcher(folder.getPath()).matches() && folder.isDirectory()) name(folder, aroundValues);
    }

    private void await(File file) {
        String text = file.getPath();
        if (awaited.size() < MAX_AWAITED
                && !text.contains(" ")
                && !COMPUTED.matcher(text).find()
                && !file.exists())
            PathTexts.parse(text).filter(PathTexts::mayBeData).ifPresent(awaited::add);
    }

    /** Names what exists of each folder with each text. */
    private void join() {
        List<String> names =
                pieces.stream().filter(ONLY_DOTS.asMatchPredicate().negate()).toList();
        var folders =
                new ArrayList<>(Stream.concat(names.stream(), pieces.stream().filter(piece -> piece.startsWith("..")))
                        .distinct()
                        .map(File::new)
                        .filter(File::isDirectory)
                        .toList());
        for (int i = 0; i < Math.min(folders.size(), MAX_FOLDERS); i++)
            for (String piece : names) {
                var inner = new File(folders.get(i), piece);
                if (PathTexts.isFileName(piece) && texts.inCode().contains(piece)) await(inner);
                if (piece.startsWith("..") || !inner.exists()) continue;
                name(inner, likely);
                if (!inner.isDirectory()) continue;
                folders.add(inner);
                PathTexts.parse(folders.get(i).getPath()).filter(likely::remove).ifPresent(possible::add);
            }
    }

    private void addSettings(File file) {
        if (!file.isFile() || file.length() > MAX_SETTINGS_BYTES || ProgramFiles.isPlaceholder(file.toPath())) return;
        try {
            for (String text : NO_PATH.split(new String(Files.readAllBytes(file.toPath()), UTF_8), 0))
                if (JavaTexts.mayBePartOfPath(text) && (text.contains("/") || PathTexts.isFileName(text))) {
                    inSettings.add(text);
                    add(text);
                }
        } catch (IOException unreadable) {
            namedTypes.clear(); // it may name any file
        }
    }

    private static void name(File file, Set<Path> paths) {
        PathTexts.parse(file.getPath()).ifPresent(paths::add);
    }
}
