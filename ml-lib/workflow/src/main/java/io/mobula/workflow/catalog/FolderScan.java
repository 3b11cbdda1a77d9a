package io.mobula.workflow.catalog;

import io.mobula.api.spi.PrintableText;
import io.mobula.files.Location;
import io.mobula.json.JsonRules;
import io.mobula.workflow.AssetLocation.Format;
import io.mobula.workflow.catalog.FileGroups.Group;
import io.mobula.workflow.spi.StorageModule;
import io.mobula.workflow.spi.TableProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Writes the text of a catalog file for the files of a folder. A comment explains each entry that needs a decision. */
public final class FolderScan {
    private static final int MAX_NAME_CHARS = 80;

    private final String root;
    private final Optional<TableProvider> tables;
    private final Consumer<String> progress;
    private final StringBuilder text = new StringBuilder();
    /** How often each name was wanted, in lower case: the variables of a command do not tell cases apart. */
    private final Map<String, Integer> names = new HashMap<>();

    private int entries;
    private int undecided;

    /** @param progress hears the path of each CSV entry before its files are read */
    public FolderScan(String folder, Optional<TableProvider> tables, Consumer<String> progress) {
        this.root = CatalogPaths.root(folder);
        this.tables = tables;
        this.progress = progress;
    }

    public int entries() {
        return entries;
    }

    /** The number of entries that cannot be read as they are. */
    public int undecided() {
        return undecided;
    }

    /** @param target the file that will hold the text; without one, the root is absolute */
    public String write(Optional<Path> target) throws IOException {
        var files = new TreeSet<String>();
        for (String file : list()) {
            if (file.matches("(?s)(.*/)?[._].*")) continue;
            if (file.contains("${") || !file.equals(PrintableText.of(file)))
                comment("", "Left out, because a catalog cannot name it: " + file);
            else files.add(file);
        }
        if (files.isEmpty())
            throw new IllegalArgumentException(
                    PrintableText.of(root + " has no files. Names that begin with . or _ do not count"));
        String from = target.filter(_ -> !CatalogPaths.isUrl(root))
                .map(file -> file.toAbsolutePath()
                        .normalize()
                        .resolveSibling("")
                        .relativize(Path.of(root))
                        .toString())
                .orElse(root);
        text.append("root: ").append(json(from.isEmpty() ? "." : from)).append("\nassets:\n");
        FileGroups.of(files).stream().sorted(Comparator.comparing(Group::path)).forEach(this::add);
        return text.toString();
    }

    private List<String> list() throws IOException {
        Location folder = Location.of(root).asFolder();
        if (!folder.isUrl() && !Files.isDirectory(folder.path()))
            throw new IllegalArgumentException(PrintableText.of(root + " is not a folder"));
        return StorageModule.filesAt(folder).list(folder).stream()
                .map(file -> file.location().relativeTo(folder))
                .toList();
    }

    private void add(Group group) {
        Optional<TableProvider.CsvFindings> csv = inspect(group);
        Optional<String> problem = csv.flatMap(TableProvider.CsvFindings::problem);
        // Files with similar names may be different tables.
        if (problem.isPresent()
                && group.files().size() > 1
                && group.files().stream()
                        .allMatch(file ->
                                inspect(Group.of(file)).orElseThrow().problem().isEmpty())) {
            group.files().forEach(file -> add(Group.of(file)));
            return;
        }
        var comments = new ArrayList<String>();
        if (group.files().size() > 1)
            comments.add(group.files().size() + " files, from " + group.files().getFirst() + " to "
                    + group.files().getLast());
        group.byDay().ifPresent(path -> comments.add("For a step that reads one day, use the path " + path));
        if (group.format() == Format.CSV && csv.isEmpty())
            comments.add("The dialect is not checked. " + TableProvider.MISSING);
        if (group.format() == Format.BYTES && group.path().endsWith(".json"))
            comments.add("If each line is one JSON object, set the format json-lines to read it as a table");
        csv.ifPresent(found -> comments.addAll(found.notes()));
        problem.ifPresent(why -> comments.add("DECIDE: " + why));
        entries++;
        if (problem.isPresent()) undecided++;
        comments.forEach(line -> comment("  ", line));

        String path = (group.path().startsWith("~") ? "./" : "")
                + group.path().replace("{", "{{").replace("}", "}}");
        text.append("  ").append(json(name(group))).append(":\n    path: ").append(json(path));
        text.append("\n    format: ").append(group.format().word()).append('\n');
        Map<String, Object> options =
                csv.map(TableProvider.CsvFindings::options).orElse(Map.of());
        if (!options.isEmpty()) text.append("    csv:\n");
        new TreeMap<>(options)
                .forEach((key, value) -> text.append("      ")
                        .append(key)
                        .append(": ")
                        .append(json(value))
                        .append('\n'));
    }

    private Optional<TableProvider.CsvFindings> inspect(Group group) {
        return tables.filter(_ -> group.format() == Format.CSV).map(provider -> {
            progress.accept(group.path());
            return provider.inspect(root + "/" + group.path());
        });
    }

    /** For example {@code raw.sales} for {@code raw/sales-*.csv}. */
    private String name(Group group) {
        boolean isFolder = group.files().getFirst().startsWith(group.path() + "/");
        String path = isFolder ? group.path() : group.path().replaceFirst("(\\.snappy)?\\.\\w{1,8}(\\.gz)?$", "");
        String name = path.replaceAll("(^|/)part-\\*$|[^/]*=\\?{4}-\\?\\?-\\?\\?|[-_]?[*?][-*?]*", "")
                .replace('/', '.')
                .replaceAll("[^\\p{L}\\p{N}._-]+", "_")
                .replaceAll("[._-]*\\.[._-]*", ".")
                .replaceAll("^[._-]+|[._-]+$", "");
        String wanted = name.isEmpty()
                ? "files"
                : name.codePoints()
                        .limit(MAX_NAME_CHARS)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
        for (String free = wanted; ; ) {
            int count = names.merge(free.toLowerCase(Locale.ROOT), 1, Integer::sum);
            if (count == 1) return free;
            free += "_" + count;
        }
    }

    private void comment(String indent, String line) {
        text.append(indent)
                .append("# ")
                .append(PrintableText.of(line.replace(root + "/", "")))
                .append('\n');
    }

    /** JSON is also YAML, and keeps every text a text. */
    private static String json(Object value) {
        return JsonRules.writerForStorage().writeValueAsString(value);
    }
}
