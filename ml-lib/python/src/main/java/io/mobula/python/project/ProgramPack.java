package io.mobula.python.project;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.python.PythonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the fixed copy of a running program's project (ADR 145). Its archive has the code and the small files. A
 * {@link ProjectLayout} lists the others.
 */
public final class ProgramPack {
    private static final long MAX_ARCHIVED_BYTES = 16 << 20;
    private static final int MAX_ARCHIVED_FILES = 5_000;
    private static final int MAX_FILES_OF_FOLDER = 10_000;

    /**
     * The real paths of a project on this machine.
     *
     * @param code the folder of the script
     */
    public record Places(Path top, Path working, Path code, List<Path> imports) {
        private String relative(Path path) {
            return path.startsWith(top) ? top.relativize(path).toString() : "";
        }

        private boolean needs(Path folder) {
            return Stream.concat(Stream.of(working, code), imports.stream()).anyMatch(one -> one.startsWith(folder));
        }
    }

    private record Found(ProjectLayout.DataFile file, boolean isFolder, boolean isPrivate) {
        boolean isCode() {
            return file.path().endsWith(".py") && !isPrivate;
        }

        boolean namesPackages() {
            return Requirements.FILES.contains(file.path().substring(file.path().lastIndexOf('/') + 1));
        }
    }

    private final Places places;
    private final Set<Path> leftOut;
    private final InstalledPackages installed;
    private final boolean holdsOtherThings;
    private final List<Found> found = new ArrayList<>();
    private final List<String> sharedFolders = new ArrayList<>();
    private final Set<Path> openFolders = new HashSet<>();

    /**
     * @param leftOut the files that travel in another way
     * @param installed its versions hold where the requirements leave a choice
     */
    public ProgramPack(Places places, Set<Path> leftOut, InstalledPackages installed) throws IOException {
        this.installed = installed;
        this.places = places;
        this.leftOut = leftOut;
        holdsOtherThings = ProgramRoot.isShared(places.top);
        addFolder(places.top, IgnoreRules.above(places.top), Integer.MAX_VALUE);
    }

    /** Stops when the list has more than {@code limit} entries. */
    private void addFolder(Path folder, IgnoreRules outer, int limit) throws IOException {
        Path real = folder.toRealPath();
        if (!Files.isReadable(folder) || !openFolders.add(real)) return;
        IgnoreRules rules = outer.within(folder);
        boolean isCrowded = holdsOtherThings && folder.equals(places.top);
        for (Path entry : ProjectFiles.entries(folder)) {
            if (found.size() > limit) break;
            String name = entry.getFileName().toString();
            if (leftOut.contains(entry) || name.startsWith(isCrowded ? "." : ".mobula-")) continue;
            boolean isFolder = Files.isDirectory(entry);
            IgnoreRules.Verdict verdict = rules.judge(entry, isFolder);
            if (verdict == IgnoreRules.Verdict.EXCLUDED) continue;
            boolean isPrivate = verdict == IgnoreRules.Verdict.NEEDS_CONSENT;
            if (isFolder) addInner(entry, rules, isPrivate, limit);
            else if (Files.isRegularFile(entry)) add(entry, isPrivate || (isCrowded && !name.endsWith(".py")));
        }
        openFolders.remove(real);
    }

    /** Only an outermost folder of data is shared, because a walk through a folder does not follow the links in it. */
    private void addInner(Path folder, IgnoreRules rules, boolean isPrivate, int limit) throws IOException {
        boolean mayShare =
                limit == Integer.MAX_VALUE && !places.needs(folder) && !Files.exists(folder.resolve("__init__.py"));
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
    }

    /**
     * Packs the project with the lock of its requirements. Empty if they cannot be meant for the program, because they
     * have no solution or no build for its minor version of Python. Also empty after any failure, if they only add packages.
     */
    public Optional<PackedProject> packRequired(String python, ProgramSetup setup)
            throws IOException, InterruptedException {
        try {
            PackedProject project = pack(Optional.empty(), setup.files());
            Optional<String> lock = project.lock();
            if (lock.isPresent() && project.environment().mayBe(python)) {
                if (OtherLock.lacksWheelOfAny(lock.get(), setup.packages())) {
                    var _ = project.prepare(); // only a build shows whether the old source fits this Python
                }
                return Optional.of(project);
            }
        } catch (PythonException unfit) {
            if (setup.onlyLacksPackages()) {
                ProgramInterpreter.noteOwnPackages(unfit);
                return Optional.empty();
            }
            if (Uv.lackedAccess(unfit)) throw unfit;
            System.err.println("mobula: " + unfit.getMessage());
        }
        System.err.println(
                "mobula: Workers get this program's own packages after all, because those do not exist for Python "
                        + python);
        return Optional.empty();
    }

    /**
     * @param interpreter empty if uv should resolve the requirements
     * @param own the files that Mobula adds
     */
    public PackedProject pack(Optional<String> interpreter, Map<String, byte[]> own)
            throws IOException, InterruptedException {
        var files = new TreeMap<String, Archive.File>();
        var data = new ArrayList<ProjectLayout.DataFile>();
        long bytes = 0;
        for (Found one : found.stream()
                .sorted(Comparator.comparingLong(each -> each.file.sizeBytes()))
                .toList()) {
            Path path = places.top.resolve(one.file.path());
            if (!one.isPrivate && !one.isFolder) bytes += one.file.sizeBytes();
            boolean fits = !one.isPrivate && bytes <= MAX_ARCHIVED_BYTES && files.size() < MAX_ARCHIVED_FILES;
            if (one.isFolder) files.put(one.file.path() + "/", Archive.FOLDER);
            else if (fits || one.isCode() || (one.namesPackages() && places.code.startsWith(path.resolveSibling(""))))
                files.put(one.file.path(), new Archive.File(Files.readAllBytes(path), Files.isExecutable(path)));
            else data.add(one.file);
        }
        Path packages = interpreter.isPresent() ? places.top : packagesFolder(files);
        List<String> imports = places.imports.stream()
                .filter(one -> one.startsWith(places.top))
                .map(places::relative)
                .distinct()
                .toList();
        files.put(
                ProjectLayout.FILE,
                new ProjectLayout(
                                places.relative(places.working),
                                imports,
                                places.relative(packages),
                                data,
                                sharedFolders)
                        .toFile());
        return new PackedProject.Draft(places.top, packages, files, installed)
                .finish(interpreter, System.getenv(), ProgramEnvironment.of(own));
    }

    /** The nearest folder above the script that names packages. */
    private Path packagesFolder(SortedMap<String, Archive.File> files) {
        return Stream.iterate(places.code, folder -> !places.relative(folder).isEmpty(), Path::getParent)
                .filter(folder -> Requirements.find(folder, Archive.below(places.relative(folder), files))
                        .isPresent())
                .findFirst()
                .orElse(places.top);
    }
}
