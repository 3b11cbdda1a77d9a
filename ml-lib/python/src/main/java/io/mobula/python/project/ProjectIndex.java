package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.log.Digests;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.ProjectDigests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The digests and the names of a project's files, without their contents.
 *
 * <p>Thread safety: any thread.
 */
public final class ProjectIndex {
    /** A registration stores an entry for each file. A larger project has one for all. */
    private static final int MAX_ENTRIES = 2_000;

    private static final int DIGITS = 24;
    private static final Pattern ABOUT_THE_PROJECT = Pattern.compile(
            "(?i)(.*/)?((readme|changelog|licen[cs]e|contributing|notice)(\\.(md|rst|txt))?|\\.gitignore|.*\\.java)");
    /** Such a key has entries with keys of their own, unlike a setting such as {@code steps: 1000}. */
    private static final Pattern WORKFLOW_KEY = Pattern.compile(
            "(?m)^(?:steps|deployments):\\s*+(?:#.*\\s*+)*+(?:\\{\\s*+)?[\\w-]++:\\s*+(?:#.*\\s*+)*+(?:\\{|[\\w-]++:)");

    /** The end of a text such as {@code "docs/README.md"}, but not of a docstring. */
    private static final Pattern QUOTED_NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"'](?![\"'])");

    private final SortedMap<String, String> digests = new TreeMap<>();
    private final Map<String, List<String>> byLastName = new HashMap<>();
    /** The names in each folder. Its path ends with a slash, and that of the top is {@code ./}. */
    private final SortedMap<String, NavigableSet<String>> folders = new TreeMap<>(Map.of("./", new TreeSet<>()));

    private final NavigableSet<String> data = new TreeSet<>();
    private final List<String> importFolders;
    private final Map<String, String> entries;

    /**
     * @param files by their paths. That of an empty folder ends with a slash
     * @param importFolders relative to the top, which is the empty text
     */
    ProjectIndex(Map<String, byte[]> files, List<String> importFolders) {
        this.importFolders = importFolders;
        files.forEach(this::add);
        // Code may read a README, for example as a prompt.
        files.forEach((path, bytes) -> {
            if (isPython(path))
                QUOTED_NAME.matcher(text(bytes)).results().forEach(name -> data.addAll(named(name.group(1))));
        });
        data.removeIf(ProjectIndex::isPython);
        var all = new TreeMap<String, String>();
        boolean isLarge = digests.size() + folders.size() > MAX_ENTRIES;
        if (!isLarge) {
            all.putAll(digests);
            folders.forEach((folder, names) -> all.put(folder, shorten(new HashInput().list(names, HashInput::text))));
        }
        SortedMap<String, String> counted = unwatched();
        if (!isLarge) counted.keySet().retainAll(data);
        all.put(ProjectDigests.ALL_DATA, shorten(new HashInput().map(counted, HashInput::text)));
        var code = new TreeMap<>(digests);
        code.keySet().removeIf(path -> !isPython(path));
        all.put(ProjectDigests.ALL_CODE, shorten(new HashInput().map(code, HashInput::text)));
        this.entries = all;
    }

    private void add(String path, byte[] bytes) {
        String folder = "";
        for (String name : path.split("/", 0)) {
            folders.computeIfAbsent(folder.isEmpty() ? "./" : folder, _ -> new TreeSet<>())
                    .add(name);
            folder += name + "/";
        }
        if (path.endsWith("/")) {
            folders.putIfAbsent(path, new TreeSet<>());
            return;
        }
        byLastName
                .computeIfAbsent(path.substring(path.lastIndexOf('/') + 1), _ -> new ArrayList<>())
                .add(path);
        digests.put(path, Digests.hex(Digests.sha256(bytes)).substring(0, DIGITS));
        if (!isAboutTheProject(path, bytes)) data.add(path);
    }

    private static boolean isAboutTheProject(String path, byte[] bytes) {
        return ABOUT_THE_PROJECT.matcher(path).matches()
                || (path.matches(".*\\.ya?ml")
                        && WORKFLOW_KEY.matcher(text(bytes)).find());
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8).replaceFirst("^\uFEFF", "");
    }

    private static String shorten(HashInput hash) {
        return hash.sha256().substring(0, DIGITS);
    }

    public static boolean isPython(String path) {
        return path.endsWith(".py");
    }

    /** The files that count for work whose reads nobody watches: all but a README, workflow files and the like. */
    SortedMap<String, String> unwatched() {
        var counted = new TreeMap<>(digests);
        counted.keySet().removeIf(path -> !isPython(path) && !data.contains(path));
        return counted;
    }

    /** The entries by which the reads of a step are checked. */
    public Map<String, String> entries() {
        return entries;
    }

    /** Their paths end with a slash, and that of the top is {@code ./}. */
    public Set<String> folders() {
        return folders.keySet();
    }

    public boolean has(String path) {
        return digests.containsKey(path) || folders.containsKey(path);
    }

    /** Whether an import may list this folder. */
    public boolean hasModules(String folder) {
        return folder.equals("./") || modules().anyMatch(path -> path.startsWith(folder));
    }

    Stream<String> modules() {
        return digests.keySet().stream().filter(ProjectIndex::isPython);
    }

    /** The files with this name, in whichever folder they lie. */
    public List<String> named(String name) {
        return byLastName.getOrDefault(name, List.of());
    }

    /** The digests of the files that an import of this module runs first: its own, and those of its packages. */
    SortedMap<String, String> ofModule(String module) {
        var found = new TreeMap<String, String>();
        for (String root : importFolders) {
            String path = root;
            for (String part : module.split("\\.", 0)) {
                path = path.isEmpty() ? part : path + "/" + part;
                for (String file : List.of(path + ".py", path + "/__init__.py"))
                    if (digests.containsKey(file)) found.put(file, digests.get(file));
            }
        }
        return found;
    }
}
