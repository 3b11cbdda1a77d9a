package io.mobula.python.project;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.OwnListings;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.python.PythonException;
import io.mobula.workflow.folder.UploadDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries of a project, as the runtime's {@link IgnoreRules} judge them. It follows links, because their targets are
 * not on the nodes.
 */
final class ProjectListing {
    static final int MAX_NAMED_FILES = 20_000;
    private static final int MAX_FILES_OF_FOLDER = 10_000;
    private static final int SHOWN = 5;

    /** @param isPrivate whether it needs consent, and so is never saved */
    record Found(ProjectLayout.DataFile file, boolean isFolder, boolean isPrivate) {
        String path() {
            return file.path();
        }
    }

    private enum Kind {
        /** Its work may read private files from the program's folder, so they are listed one by one. */
        OF_PROGRAM,
        /** A YAML file or a Java program has named it. A private folder is one entry. */
        NAMED
    }

    final ProgramPack.Places places;
    final List<Found> found = new ArrayList<>();

    /** The folders of a program that have too many files to list. */
    final List<String> sharedFolders = new ArrayList<>();

    /** Whether the top is the home folder or the like, from which only modules and packages travel. */
    final boolean holdsOtherThings;

    private final Kind kind;
    private final Set<Path> leftOut;
    private final Set<Path> openFolders = new HashSet<>();
    private int publicFiles;

    private ProjectListing(Kind kind, ProgramPack.Places places, Set<Path> leftOut) throws IOException {
        this.kind = kind;
        this.places = places;
        this.leftOut = leftOut;
        holdsOtherThings = ProgramRoot.isShared(places.top().toRealPath());
    }

    /** @param leftOut absolute paths of files and folders that travel in another way */
    static ProjectListing ofProgram(ProgramPack.Places places, Set<Path> leftOut) throws IOException {
        var listing = new ProjectListing(Kind.OF_PROGRAM, places, leftOut);
        listing.addFolder(places.top(), IgnoreRules.above(places.top()), Integer.MAX_VALUE);
        return listing;
    }

    /** Lists a folder, or a script with its lock. */
    static ProjectListing ofNamed(Path project, Set<Path> leftOut) throws IOException {
        if (!Files.exists(project)) throw refusal(project, "it does not exist");
        boolean isFolder = Files.isDirectory(project);
        if (!isFolder && !project.toString().matches("(?s).*\\.(py|ipynb)"))
            throw refusal(project, "it is neither a folder nor a file that ends with .py or .ipynb");
        Path top = isFolder ? project : project.resolveSibling("");
        var listing = new ProjectListing(Kind.NAMED, new ProgramPack.Places(top, top, top, List.of()), leftOut);
        if (isFolder) {
            IgnoreRules rules = IgnoreRules.above(project);
            listing.addFolder(top, UploadDescription.isChosen(top) ? rules.withoutGit() : rules, Integer.MAX_VALUE);
        }
        String script = String.valueOf(project.getFileName());
        for (String name : isFolder ? Requirements.FILES : List.of(script, script + ".lock")) {
            if (!Files.isRegularFile(top.resolve(name))) continue;
            listing.found.removeIf(one -> one.path().equals(name));
            listing.add(top.resolve(name), false);
        }
        return listing;
    }

    /** Stops when the list has more than {@code limit} entries. */
    private void addFolder(Path folder, IgnoreRules outer, int limit) throws IOException {
        Path real = folder.toRealPath();
        if (!Files.isReadable(folder) || !openFolders.add(real)) return;
        IgnoreRules rules = outer.within(folder);
        boolean isCrowded = holdsOtherThings && folder.equals(places.top());
        for (Path entry : entries(folder)) {
            if (found.size() > limit) break;
            String name = entry.getFileName().toString();
            // A worker's folder has the files that Mobula has added to its archive.
            boolean isHidden =
                    isCrowded ? name.startsWith(".") : kind == Kind.OF_PROGRAM && name.startsWith(".mobula-");
            if (isHidden || leftOut.contains(entry)) continue;
            boolean isFolder = Files.isDirectory(entry);
            IgnoreRules.Verdict verdict = rules.judge(entry, isFolder);
            if (verdict == IgnoreRules.Verdict.EXCLUDED || !(isFolder || Files.isRegularFile(entry))) continue;
            boolean isPrivate = verdict == IgnoreRules.Verdict.NEEDS_CONSENT;
            boolean isOther = isCrowded
                    && !(isFolder ? isPackage(entry) : name.endsWith(".py"))
                    && !rules.isSentByName(entry, isFolder);
            if (!isFolder) add(entry, isPrivate || isOther);
            else if (kind == Kind.OF_PROGRAM) addOrShare(entry, rules, isPrivate, limit);
            else if (isPrivate || isOther) add(entry, true);
            else addWhole(entry, rules);
        }
        openFolders.remove(real);
    }

    private static boolean isPackage(Path folder) {
        return Files.exists(folder.resolve("__init__.py"));
    }

    private void addWhole(Path folder, IgnoreRules rules) throws IOException {
        if (openFolders.contains(folder.toRealPath()))
            throw refusal(
                    places.top(),
                    "the link " + places.relative(folder) + " leads to a folder that contains it. Name it in "
                            + IgnoreRules.OWN_FILE);
        if (Files.isReadable(folder)) addFolder(folder, rules, Integer.MAX_VALUE);
        else add(folder, true);
    }

    /** Only an outermost folder of data is shared, because a walk through a folder does not follow the links in it. */
    private void addOrShare(Path folder, IgnoreRules rules, boolean isPrivate, int limit) throws IOException {
        boolean mayShare = limit == Integer.MAX_VALUE && !places.needs(folder) && !isPackage(folder);
        int before = found.size();
        int ownLimit = mayShare ? before + (holdsOtherThings ? 0 : MAX_FILES_OF_FOLDER) : limit;
        add(folder, isPrivate);
        addFolder(folder, rules, ownLimit);
        if (!mayShare || found.size() <= ownLimit) return;
        found.subList(before, found.size()).clear();
        sharedFolders.add(places.relative(folder));
    }

    private void add(Path entry, boolean isPrivate) throws IOException {
        try {
            BasicFileAttributes facts = Files.readAttributes(entry, BasicFileAttributes.class);
            found.add(new Found(
                    ProjectLayout.DataFile.of(places.relative(entry), facts),
                    facts.isDirectory(),
                    isPrivate || !Files.isReadable(entry)));
        } catch (NoSuchFileException deleted) {
            // Running work has removed it since the listing.
        }
        if (kind == Kind.NAMED && !isPrivate && ++publicFiles > MAX_NAMED_FILES) throw tooMany();
    }

    static List<Path> entries(Path folder) throws IOException {
        OwnListings.announce(folder);
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !ProgramFiles.isPlaceholder(entry))
                    .sorted()
                    .toList();
        }
    }

    private PythonException tooMany() {
        Map<String, Long> counts = found.stream()
                .filter(one -> !one.isPrivate)
                .map(Found::path)
                .collect(Collectors.groupingBy(
                        name -> name.contains("/") ? name.substring(0, name.indexOf('/') + 1) : "./",
                        TreeMap::new,
                        Collectors.counting()));
        String fullest = counts.entrySet().stream()
                .sorted(Collections.reverseOrder(Map.Entry.comparingByValue()))
                .limit(SHOWN)
                .map(part -> String.format(Locale.ROOT, "%s (%,d files)", part.getKey(), part.getValue()))
                .collect(Collectors.joining(", "));
        return refusal(
                places.top(),
                String.format(
                        Locale.ROOT,
                        "it has more than %,d files, which is the limit. The most are in %s. Name them in a file %s, and keep data and models in a shared folder or in S3",
                        MAX_NAMED_FILES,
                        fullest,
                        IgnoreRules.OWN_FILE));
    }

    static PythonException refusal(Path project, String why) {
        return new PythonException(
                PythonException.Code.PYTHON_PROJECT_INVALID,
                PrintableText.of("Could not pack the Python project " + project + ": " + why),
                null);
    }
}
