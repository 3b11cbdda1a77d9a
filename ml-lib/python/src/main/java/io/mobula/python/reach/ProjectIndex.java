package io.mobula.python.reach;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.log.Digests;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.ProjectDigests;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The digests and statements of a project's files, without their contents. Python counts without its comments and layout.
 * The digests are stored, so their form stays.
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

    private static final Pattern NAME_ENDS = Pattern.compile("[/\\s'\"=]");

    private final SortedMap<String, String> digests = new TreeMap<>();
    private final Map<String, List<Statement>> modules = new HashMap<>();
    private final Map<String, List<String>> byLastName = new HashMap<>();
    /** The names in each folder. Its path ends with a slash, and that of the top is {@code ./}. */
    private final SortedMap<String, NavigableSet<String>> folders = new TreeMap<>(Map.of("./", new TreeSet<>()));

    private final NavigableSet<String> data = new TreeSet<>();
    private final List<String> importFolders;
    private final Map<String, ReachedStatements> reached = new ConcurrentHashMap<>();
    private final Map<String, String> entries;

    /**
     * @param files by their paths. That of an empty folder ends with a slash
     * @param importFolders relative to the top, which is the empty text
     */
    public ProjectIndex(Map<String, byte[]> files, List<String> importFolders) {
        this.importFolders = importFolders;
        files.forEach(this::add);
        modules.values().stream()
                .flatMap(List::stream)
                .flatMap(statement -> statement.strings().stream())
                .flatMap(text -> namedBy(text).stream())
                .filter(path -> !isPython(path))
                .forEach(data::add);
        var all = new TreeMap<String, String>();
        boolean isLarge = digests.size() + folders.size() > MAX_ENTRIES;
        if (!isLarge) {
            all.putAll(digests);
            folders.forEach((folder, names) -> all.put(folder, shorten(new HashInput().list(names, HashInput::text))));
        }
        SortedMap<String, String> counted = unwatched();
        if (!isLarge) counted.keySet().retainAll(data);
        all.put(ProjectDigests.ALL_DATA, shorten(new HashInput().map(counted, HashInput::text)));
        this.entries = all;
    }

    private void add(String path, byte[] bytes) {
        boolean isAbout = isAboutTheProject(path, bytes);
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
        if (isPython(path)) {
            List<Statement> statements = Statement.allOf(decode(bytes));
            modules.put(path, statements);
            digests.put(path, shorten(new HashInput().list(statements, (out, one) -> out.text(one.digest()))));
        } else {
            digests.put(path, Digests.hex(Digests.sha256(bytes)).substring(0, DIGITS));
            if (!isAbout) data.add(path);
        }
    }

    private static boolean isAboutTheProject(String path, byte[] bytes) {
        return ABOUT_THE_PROJECT.matcher(path).matches()
                || (path.matches(".*\\.ya?ml")
                        && WORKFLOW_KEY.matcher(decode(bytes)).find());
    }

    private static String decode(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("^\uFEFF", "");
        } catch (CharacterCodingException otherEncoding) {
            return new String(bytes, ISO_8859_1);
        }
    }

    private static String shorten(HashInput hash) {
        return hash.sha256().substring(0, DIGITS);
    }

    public static boolean isPython(String path) {
        return path.endsWith(".py");
    }

    /** @param target {@code module:name} */
    public ReachedStatements reachedBy(String target) {
        return reached.computeIfAbsent(target, _ -> new ReachedStatements(this, target));
    }

    /** The file of a module, and all that it may import. */
    public Set<String> withImports(String path) {
        var found = new TreeSet<>(Set.of(path));
        for (var due = new ArrayDeque<>(found); !due.isEmpty(); ) {
            String importer = due.remove();
            for (Statement statement : statements(importer))
                for (String module : statement.imports())
                    findModules(module, importer).stream().filter(found::add).forEach(due::add);
        }
        return found;
    }

    /** The files that count for work whose reads nobody watches: all but a README, workflow files and the like. */
    public SortedMap<String, String> unwatched() {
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
        return folder.equals("./") || modules.keySet().stream().anyMatch(path -> path.startsWith(folder));
    }

    String digest(String path) {
        return digests.getOrDefault(path, "");
    }

    List<Statement> statements(String path) {
        return modules.getOrDefault(path, List.of());
    }

    /** The files whose names stand in the text, in whichever folder they lie. */
    List<String> namedBy(String text) {
        return NAME_ENDS
                .splitAsStream(text)
                .filter(name -> name.contains("."))
                .flatMap(name -> byLastName.getOrDefault(name, List.of()).stream())
                .toList();
    }

    /**
     * The files that an import of this module may run: its own, and those of its packages.
     *
     * @param importer the file with the import, from which a relative name begins
     */
    List<String> findModules(String module, String importer) {
        String name = module.replaceFirst("^\\.+", "");
        String base = importer;
        for (int dots = module.length() - name.length(); dots > 0; dots--)
            base = base.substring(0, Math.max(0, base.lastIndexOf('/')));
        var found = new ArrayList<String>();
        for (String root : module.startsWith(".") ? List.of(base) : importFolders) {
            String path = root;
            if (module.startsWith(".")) addModule(path, found);
            for (String part : name.split("\\.", 0)) {
                path = path.isEmpty() ? part : path + "/" + part;
                addModule(path, found);
            }
        }
        return found;
    }

    private void addModule(String path, List<String> found) {
        Stream.of(path + ".py", path + "/__init__.py")
                .filter(modules::containsKey)
                .forEach(found::add);
    }
}
