package io.mobula.python.project;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.PrintableText;
import io.mobula.python.PythonException;
import io.mobula.workflow.folder.UploadDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the files of a project, and refuses too many. */
final class ProjectFiles {
    private static final long MAX_BYTES = 64 << 20;
    static final int MAX_FILES = 20_000;
    private static final long MAX_BYTES_BESIDE_LARGE = 16 << 20;
    private static final int SHOWN = 5;
    private static final int MAX_NAMED = 20;
    private static final Pattern CODE = Pattern.compile("\\.(mobula|git).*|.*\\.(py|ipynb|whl)");

    private final Path root;
    private final SortedMap<String, Path> files = new TreeMap<>();
    private final List<Path> ignored = new ArrayList<>();
    private final Set<Path> openFolders = new HashSet<>();

    private ProjectFiles(Path root) {
        this.root = root;
    }

    static SortedMap<String, Archive.File> read(Path project, Set<Path> leftOut) throws IOException {
        return read(project, leftOut, List.of(), _ -> {});
    }

    /** @param excluded patterns that count like the first lines of {@code .mobulaignore} */
    static ProjectFiles of(Path project, List<String> excluded) throws IOException {
        var found = new ProjectFiles(project);
        if (Files.isDirectory(project)) {
            IgnoreRules rules = IgnoreRules.above(project, excluded);
            found.addFolder(project, UploadDescription.isChosen(project) ? rules.withoutGit() : rules);
            for (String name : Requirements.FILES) found.addEvenIfIgnored(project.resolve(name));
        } else if (!Files.exists(project)) throw found.refusal("it does not exist");
        else if (project.toString().endsWith(".py") || project.toString().endsWith(".ipynb")) {
            found.addEvenIfIgnored(project);
            found.addEvenIfIgnored(Path.of(project + ".lock"));
        } else throw found.refusal("it is neither a folder nor a file that ends with .py or .ipynb");
        return found;
    }

    /**
     * @param leftOut absolute paths of files and folders
     * @param notUploaded the ignored paths that were left out before the folder came here
     * @param notes gets a line about the ignored files
     */
    static SortedMap<String, Archive.File> read(
            Path project, Set<Path> leftOut, List<String> notUploaded, Consumer<String> notes) throws IOException {
        ProjectFiles found = of(project, List.of());
        found.files.values().removeIf(file -> leftOut.stream().anyMatch(file::startsWith));
        found.ignored.removeIf(path -> leftOut.stream().anyMatch(path::startsWith));
        SortedMap<String, Path> large = found.takeLarge();
        found.checkSize();
        found.ignoredNote().ifPresent(notes);
        var contents = new TreeMap<String, Archive.File>();
        if (!large.isEmpty()) {
            notes.accept(PrintableText.of("The project's large files, such as " + large.firstKey()
                    + ", are not saved with the work. Leave them unchanged while it runs, and name unused ones in "
                    + IgnoreRules.OWN_FILE));
            contents.putAll(LargeFiles.offer(project, large));
        }
        for (var file : found.files.entrySet()) {
            Path path = file.getValue();
            contents.put(file.getKey(), new Archive.File(Files.readAllBytes(path), Files.isExecutable(path)));
        }
        var ignored = new ArrayList<>(notUploaded);
        ignored.addAll(found.ignoredEntries());
        if (!ignored.isEmpty()) contents.put(IgnoredList.FILE, IgnoredList.toFile(ignored));
        return contents;
    }

    Set<String> names() {
        return files.keySet();
    }

    /** As in {@link IgnoredList}. */
    List<String> ignoredEntries() {
        return ignored.stream()
                .map(path -> IgnoredList.entry(root, relative(path)))
                .toList();
    }

    private String relative(Path path) {
        return root.relativize(path) + (Files.isDirectory(path) ? "/" : "");
    }

    private void addEvenIfIgnored(Path file) {
        if (Files.isRegularFile(file)) files.put(file.getFileName().toString(), file);
        ignored.remove(file);
    }

    /** Follows links, because their targets are not on the nodes. */
    private void addFolder(Path folder, IgnoreRules outer) throws IOException {
        Path real = folder.toRealPath();
        if (!openFolders.add(real))
            throw refusal("the link " + root.relativize(folder) + " leads to a folder that contains it. Name it in "
                    + IgnoreRules.OWN_FILE);
        IgnoreRules rules = outer.within(folder);
        for (Path entry : entries(folder)) {
            boolean isFolder = Files.isDirectory(entry);
            IgnoreRules.Verdict verdict = rules.judge(entry, isFolder);
            if (verdict == IgnoreRules.Verdict.EXCLUDED || !(isFolder || Files.isRegularFile(entry))) continue;
            if (verdict == IgnoreRules.Verdict.NEEDS_CONSENT) ignored.add(entry);
            else if (isFolder) addFolder(entry, rules);
            else files.put(root.relativize(entry).toString(), entry);
            if (files.size() > MAX_FILES) throw tooMany();
        }
        openFolders.remove(real);
    }

    Optional<String> ignoredNote() {
        if (ignored.isEmpty()) return Optional.empty();
        String names = ignored.stream()
                .sorted(Comparator.comparingInt(Path::getNameCount))
                .limit(MAX_NAMED)
                .map(this::relative)
                .collect(Collectors.joining(", "));
        int more = ignored.size() - MAX_NAMED;
        return Optional.of(
                PrintableText.of("Python code does not get " + names + (more > 0 ? " and " + more + " more" : "")
                        + ", which Git ignores or which may be private. In " + IgnoreRules.OWN_FILE
                        + ", a line !NAME sends a file or folder, and a line NAME leaves it out without this note"));
    }

    static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    private PythonException tooMany() {
        Map<String, Long> counts = files.keySet().stream()
                .collect(Collectors.groupingBy(
                        name -> name.contains("/") ? name.substring(0, name.indexOf('/') + 1) : "./",
                        TreeMap::new,
                        Collectors.counting()));
        return tooLarge("it has more than %,d files, which is the limit. The most are in", MAX_FILES, counts, "files");
    }

    private Map<String, Long> sizes() throws IOException {
        var sizes = new TreeMap<String, Long>();
        for (var file : files.entrySet()) sizes.put(file.getKey(), Files.size(file.getValue()));
        return sizes;
    }

    /** Takes the largest data out of a project above the limit. */
    private SortedMap<String, Path> takeLarge() throws IOException {
        Map<String, Long> sizes = sizes();
        long totalBytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        var large = new TreeMap<String, Path>();
        if (totalBytes <= MAX_BYTES || !Files.isDirectory(root)) return large;
        for (String name : sizes.keySet().stream()
                .sorted(Comparator.<String, Long>comparing(sizes::get).reversed())
                .toList()) {
            if (totalBytes <= MAX_BYTES_BESIDE_LARGE) break;
            if (CODE.matcher(name).matches() || Requirements.FILES.contains(name)) continue;
            large.put(name, files.remove(name));
            totalBytes -= sizes.getOrDefault(name, 0L);
        }
        return large;
    }

    private void checkSize() throws IOException {
        Map<String, Long> sizes = sizes();
        long totalBytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        if (totalBytes <= MAX_BYTES) return;
        sizes.replaceAll((_, bytes) -> Math.ceilDiv(bytes, 1 << 10));
        String problem = "its code has %,d MiB, and the limit is " + (MAX_BYTES >> 20) + " MiB. Its largest files are";
        throw tooLarge(problem, Math.ceilDiv(totalBytes, 1 << 20), sizes, "KiB");
    }

    private PythonException tooLarge(String problem, long total, Map<String, Long> parts, String unit) {
        String largest = parts.entrySet().stream()
                .sorted(Collections.reverseOrder(Map.Entry.comparingByValue()))
                .limit(SHOWN)
                .map(part -> String.format(Locale.ROOT, "%s (%,d %s)", part.getKey(), part.getValue(), unit))
                .collect(Collectors.joining(", "));
        return refusal(String.format(Locale.ROOT, problem, total) + " " + largest + ". Name them in a file "
                + IgnoreRules.OWN_FILE + ", and keep data and models in a shared folder or in S3");
    }

    private PythonException refusal(String why) {
        return refusal(root, why);
    }

    static PythonException refusal(Path project, String why) {
        return new PythonException(
                PythonException.Code.PYTHON_PROJECT_INVALID,
                PrintableText.of("Could not pack the Python project " + project + ": " + why),
                null);
    }
}
