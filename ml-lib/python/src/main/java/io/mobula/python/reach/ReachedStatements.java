package io.mobula.python.reach;

import io.mobula.run.log.HashInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The statements of a project that one function may run, and the files that they name. Of each imported module, a
 * definition counts only if counted code mentions its name. All other statements count, because they run at the import.
 *
 * <p>Thread safety: immutable after its constructor.
 */
public final class ReachedStatements {
    /** With these, code finds a definition whose name it does not mention. */
    private static final Set<String> LOOKUPS = Set.of(
            "getattr",
            "globals",
            "vars",
            "locals",
            "eval",
            "exec",
            "__dict__",
            "getmembers",
            "attrgetter",
            "methodcaller",
            "pickle",
            "cloudpickle",
            "joblib",
            "dill",
            "hydra",
            "pydoc",
            "pkgutil",
            "runpy");

    private static final Pattern MODULE = Pattern.compile("\\w++(\\.\\w++)*+");

    private record InModule(String path, Statement statement) {}

    private final ProjectIndex project;
    private final Set<String> modules = new TreeSet<>();
    private final Set<String> namedFiles = new TreeSet<>();
    private final Set<Statement> counted = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> words = new HashSet<>();
    private final Set<String> strings = new LinkedHashSet<>();
    /** The definitions that nothing has mentioned so far, by their names. */
    private final Map<String, List<InModule>> unmentioned = new HashMap<>();

    private final Deque<InModule> due = new ArrayDeque<>();
    private final SortedMap<String, String> digests;
    private final String names;
    private final List<String> withSlashes;

    /** @param target {@code module:name} */
    ReachedStatements(ProjectIndex project, String target) {
        this.project = project;
        String[] parts = target.split(":", 2);
        words.addAll(List.of(parts[parts.length - 1].split("\\.", -1)));
        project.findModules(parts[0], "").forEach(this::addModule);
        while (!due.isEmpty()) {
            count(due.remove());
            if (due.isEmpty() && !Collections.disjoint(words, LOOKUPS)) {
                unmentioned.values().forEach(due::addAll);
                unmentioned.clear();
            }
        }
        this.digests = Collections.unmodifiableSortedMap(computeDigests());
        this.names = String.join(" ", new TreeSet<>(words));
        this.withSlashes = strings.stream().filter(text -> text.contains("/")).toList();
    }

    private void addModule(String path) {
        if (!modules.add(path)) return;
        for (Statement statement : project.statements(path)) {
            String name = statement.defines().orElse("");
            if (name.isEmpty() || words.contains(name)) due.add(new InModule(path, statement));
            else unmentioned.computeIfAbsent(name, _ -> new ArrayList<>()).add(new InModule(path, statement));
        }
    }

    private void count(InModule found) {
        Statement statement = found.statement;
        if (!counted.add(statement)) return;
        for (String word : statement.words())
            if (words.add(word) && unmentioned.containsKey(word)) due.addAll(unmentioned.remove(word));
        for (String module : statement.imports())
            project.findModules(module, found.path).forEach(this::addModule);
        for (String text : statement.strings()) if (strings.add(text)) addNamedBy(text);
    }

    /** Code may run a module as a script, or only ask whether a file exists. Nobody can watch either. */
    private void addNamedBy(String text) {
        var named = new ArrayList<>(project.namedBy(text));
        if (MODULE.matcher(text).matches() && (words.contains("subprocess") || words.contains("import_module")))
            named.addAll(project.findModules(text, ""));
        for (String path : named) {
            namedFiles.add(path);
            if (!ProjectIndex.isPython(path)) continue;
            addModule(path);
            project.statements(path).forEach(statement -> due.add(new InModule(path, statement)));
        }
    }

    /** The digest of the counted part of each module, and of each named file. */
    public SortedMap<String, String> digests() {
        return digests;
    }

    private SortedMap<String, String> computeDigests() {
        var all = new TreeMap<String, String>();
        namedFiles.forEach(path -> all.put(path, project.digest(path)));
        for (String path : modules) {
            var hash = new HashInput();
            project.statements(path).stream().filter(counted::contains).forEach(one -> hash.text(one.digest()));
            all.put(path, hash.sha256());
        }
        return all;
    }

    /** Whether this file is one of the {@link #digests}. */
    public boolean has(String path) {
        return modules.contains(path) || namedFiles.contains(path);
    }

    /** Whether native code or a shell may get a pattern for this folder. An import lists the folders of modules too. */
    public boolean mayGlob(String folder) {
        String start = folder.equals("./") ? "(^|[\\s'\"])(\\./)?" : Pattern.quote(folder);
        return strings.stream()
                .anyMatch(Pattern.compile(start + "[\\w.-]*\\*+[\\w-]*\\.\\w").asPredicate());
    }

    /** The strings of the counted code that may hold a path or an address. */
    public List<String> stringsWithSlashes() {
        return withSlashes;
    }

    /** The counted code's names, as one text. */
    public String names() {
        return names;
    }
}
