package io.mobula.run.reads;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ReadWatch;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.log.Values;
import io.mobula.run.reads.NamedPath.Counts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link StepReads} of one attempt, on its host. A body names its paths before it uses them.
 *
 * <p>Thread safety: any thread.
 */
public final class ReadTracker implements AutoCloseable {
    /** Says what the decider needs. Hosts get the names. */
    public enum Need {
        /** Its input files without folders. A retry compares them, and later tasks of plain code may depend on them. */
        FILES,
        /** Its inputs, because an asset or a cached result may depend on them. */
        INPUTS,
        /** Its outputs too, because its result is cached. */
        ALL,
        /** The inputs of a trial or a rank. A needless one would stop its program, so further types of files do not count. */
        OF_LONG_WORK;

        /** Whether it matters that an input changes during the attempt. */
        boolean seesEdits() {
            return this == INPUTS || this == ALL;
        }
    }

    /** Bounds the size of the records, each of which has all reads. */
    public static final int MAX_READS = 1_000;

    /** Among the {@link StepReads#unseen} if reads were dropped. */
    public static final String TOO_MANY = "some of its files, because they are too many";

    /** Among the {@link StepReads#unseen} if this system cannot tell which files are opened. */
    public static final String NOT_WATCHED = "files whose paths it computes";

    private static final int MAX_TEXTS = 100_000;
    private static final ScopedValue<ReadTracker> CURRENT = ScopedValue.newInstance();

    private final Need need;
    private final Values values;
    private final Optional<String> partition;
    private final Map<Path, NamedPath> named = new LinkedHashMap<>();
    private final Set<Path> returned = new LinkedHashSet<>();
    private final Set<Read> given = new LinkedHashSet<>();
    private final Set<String> unseen = new LinkedHashSet<>();
    private final Set<Path> edited = new LinkedHashSet<>();
    private final Set<String> logs = new HashSet<>();
    private Optional<ProjectReads> project = Optional.empty();
    private Optional<JavaPaths> ofJava = Optional.empty();
    private int texts;

    /** @param partition the key of the step's own partition */
    public ReadTracker(Need need, Values values, Optional<String> partition) {
        this.need = need;
        this.values = values;
        this.partition = partition;
    }

    /** Empty outside steps, and in a step whose reads nobody needs. */
    public static Optional<ReadTracker> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    public <T extends @Nullable Object> T call(ScopedValue.CallableOp<T, Throwable> body) throws Throwable {
        return ScopedValue.where(CURRENT, this).call(body);
    }

    public Need need() {
        return need;
    }

    /** Empty if this system cannot tell which files are opened. */
    public Optional<ReadWatch> watch(Collection<Path> folders) {
        return values.storage().watchReads(folders);
    }

    /** Names the absolute paths in a word of a command, in shell code, or in a text of a program. */
    public void nameInCode(String text) {
        PathTexts.inCode(text).forEach(this::name);
        noteClients(text);
    }

    /** Like {@link #nameInCode}, and also for each script that the word names: its code, and the code beside it. */
    public void nameInCommand(String word) {
        nameInCode(word);
        for (Path path : PathTexts.inCode(word))
            if (mayBeStored(path)) {
                PathTexts.script(path).ifPresent(code -> {
                    nameInCode(code);
                    name(path.resolveSibling(""), Counts.OPENED_CODE);
                });
                forgetOwnRead(path);
            }
    }

    /** The file may be an output, and must not look like an input. */
    private synchronized void forgetOwnRead(Path path) {
        NamedPath one = named.get(path);
        if (one != null && !one.before().isFolder()) one.watch().ifPresent(ReadWatch::forgetOrder);
    }

    /** Notes the databases and services that the text mentions. */
    public synchronized void noteClients(String text) {
        unseen.addAll(OutsideData.in(text));
    }

    /** Names the paths in a value of Java code. Relative ones begin at this process's working folder. Returns its digest, if it has one. */
    @CanIgnoreReturnValue
    public Optional<ValueDigest> nameInValue(@Nullable Object value, Predicate<Object> isSkipped) {
        return forEachPath(value, isSkipped, this::name);
    }

    /** Names the paths in the texts of Java work, and watches its project. Call it once, after {@link #nameInValue}. */
    public synchronized void nameInJava(JavaPaths paths, Predicate<Path> isSkipped) {
        // The search for paths has read small files that the values name, and they may be outputs.
        if (need.seesEdits()) named.values().forEach(one -> one.watch().ifPresent(ReadWatch::forgetOrder));
        // The program of long work has counted the named paths as a whole. A needless input would stop it.
        boolean isLong = need == Need.OF_LONG_WORK;
        for (Path path : paths.likely())
            if (!isSkipped.test(path)) name(path, isLong ? Counts.OPENED_FILES : Counts.ALL);
        for (Path path : paths.possible())
            if (!isSkipped.test(path)) name(path, isLong ? Counts.OPENED_FILES : Counts.IF_USED);
        if (need.seesEdits()) {
            paths.awaited().forEach(this::name);
            paths.addresses().forEach(this::noteClients);
        }
        ofJava = Optional.of(paths);
        if (need == Need.FILES && !paths.mayCompute()) return;
        project = ProjectReads.begin(values.storage(), paths, isLong);
        if (project.isEmpty() && paths.mayCompute()) unseen.add(NOT_WATCHED);
    }

    /** A result from the cache is valid only while the paths in it are. */
    public void noteResult(@Nullable Object value, Predicate<Object> isSkipped) {
        if (need == Need.ALL) forEachPath(value, isSkipped, this::noteReturned);
    }

    /** Notes an output that no value has named. */
    public void noteOutput(String path) {
        PathTexts.parse(path).ifPresent(this::noteReturned);
    }

    /** Notes a file to which the body only appends. Others may rotate it. */
    public synchronized void noteLog(String path) {
        logs.add(path);
    }

    /**
     * Notes a file that the body has read.
     *
     * @return false if it lies at or within a named path, whose rules then hold for it
     */
    public synchronized boolean noteInput(String file) {
        Optional<Path> path = PathTexts.parse(file).filter(ReadTracker::mayBeStored);
        for (Path outer = path.orElse(null); outer != null; outer = outer.getParent())
            if (named.containsKey(outer)) return false;
        path.ifPresent(_ -> given.add(Read.of(Kind.CONTENTS, file, "")));
        return path.isPresent();
    }

    /** Notes an input that has changed since the body read it. */
    public synchronized void noteEdited(String file) {
        PathTexts.parse(file).filter(ReadTracker::mayBeStored).ifPresent(edited::add);
    }

    private synchronized void noteReturned(Path path) {
        if (returned.size() < MAX_READS && Files.exists(path) && mayBeStored(path)) returned.add(path);
    }

    @CanIgnoreReturnValue
    private Optional<ValueDigest> forEachPath(
            @Nullable Object value, Predicate<Object> isSkipped, Consumer<Path> action) {
        try {
            return Optional.of(values.digest(value, part -> {
                if (part instanceof ObjectRef || isSkipped.test(part)) return "";
                switch (part) {
                    case Path path when path.getFileSystem().equals(FileSystems.getDefault()) -> action.accept(path);
                    case File file -> PathTexts.parse(file.getPath()).ifPresent(action);
                    case URI uri
                    when "file".equals(uri.getScheme()) && !uri.isOpaque() ->
                        PathTexts.parse(uri.getPath()).ifPresent(action);
                    case String text
                    when countText() -> {
                        PathTexts.inValue(text).ifPresent(action);
                        if (text.contains("://")) noteClients(text);
                    }
                    default -> {}
                }
                return part;
            }));
        } catch (MobulaException cannotTravel) {
            noteUnseen("the files that one of its values names");
            return Optional.empty();
        }
    }

    private synchronized boolean countText() {
        if (++texts == MAX_TEXTS) unseen.add("the files that a very large value names");
        return texts < MAX_TEXTS;
    }

    /** Does nothing for a text that cannot be a path. */
    public void name(String path) {
        PathTexts.parse(path).ifPresent(this::name);
    }

    private void name(Path path) {
        name(path, Counts.ALL);
    }

    private synchronized void name(Path path, Counts counts) {
        NamedPath known = named.get(path);
        if (known != null) named.put(path, known.counting(counts));
        if (known != null || !mayBeStored(path)) return;
        if (need == Need.FILES && Files.isDirectory(path)) return;
        try {
            if (named.size() == FileTree.MAX_NAMED_ENTRIES) unseen.add(TOO_MANY);
            else
                NamedPath.begin(path, values.storage(), counts, need)
                        .ifPresentOrElse(
                                begun -> named.put(path, begun),
                                () -> unseen.addAll(counts == Counts.OPENED_CODE ? List.of() : tooLarge(path)));
        } catch (IOException unreadable) {
            unseen.add(unreadable(path));
        }
    }

    private static boolean mayBeStored(Path path) {
        String text = path.toString();
        return PathTexts.mayBeData(path) && SecretMask.ofProcess().apply(text).equals(text);
    }

    /** Adds a file of the project with its digest, or a path that the body has already read. */
    public synchronized void add(Read read) {
        given.add(read);
    }

    public synchronized void noteUnseen(String phrase) {
        unseen.add(phrase);
    }

    public synchronized StepReads soFar() {
        var found = new LinkedHashSet<>(given);
        for (NamedPath one : named.values())
            try {
                StepReads its =
                        one.end(partition.map(one.path().toString()::contains).orElse(true), named::containsKey);
                found.addAll(its.reads());
                unseen.addAll(its.unseen());
            } catch (IOException unreadable) {
                unseen.add(unreadable(one.path()));
            }
        project.map(watched -> watched.soFar(isNamed())).ifPresent(its -> {
            found.addAll(its.reads());
            unseen.addAll(its.unseen());
        });
        if (need == Need.ALL) ofJava.ifPresent(paths -> paths.created().forEach(this::noteReturned));
        for (Path path : returned) if (!named.containsKey(path)) found.add(NamedPath.written(path));
        if (need.seesEdits())
            for (Path file : changed(NamedPath::readBack, ProjectReads::readBack)) {
                found.remove(NamedPath.written(file));
                found.add(NamedPath.output(Kind.READ_BACK, file));
            }
        else found.removeIf(Read::isEdited);
        found.removeIf(read -> read.isOutput() && logs.contains(read.path()));
        if (partition.isEmpty()) joinNeighbours(found);
        if (found.stream().filter(Read::isInput).count() > MAX_READS) unseen.add(TOO_MANY);
        var reads = new ArrayList<Read>();
        List<Read> kept = found.stream()
                .sorted(Comparator.comparing((Read read) -> !read.isInput())
                        .thenComparing(read -> read.kind() != Kind.READ_BACK))
                .limit(MAX_READS)
                .map(read -> need == Need.OF_LONG_WORK ? ofLongWork(read) : read)
                .toList();
        for (Read read : kept) if (read.isInput()) withDigest(read).ifPresent(reads::add);
        // This order notices an edit during the hashing of an input, and does not take that of an output for a read.
        if (need.seesEdits())
            Stream.concat(
                            edited.stream(),
                            changed(one -> one.readEarly(values.storage()), ProjectReads::edited).stream())
                    .distinct()
                    .limit(NamedPath.MAX_SINGLE_FILES)
                    .forEach(file -> reads.add(NamedPath.edited(file)));
        for (Read read : kept) if (!read.isInput()) withDigest(read).ifPresent(reads::add);
        return new StepReads(reads, List.copyOf(unseen));
    }

    /** The program compares it on another machine, where a file has another time. So only its contents may count. */
    private static Read ofLongWork(Read read) {
        Read typed = NamedPath.ofPresentTypes(read);
        return typed.kind() == Kind.CONTENTS
                ? new Read(Kind.DECLARED, typed.path(), typed.digest(), 0, typed.types(), typed.workingFolder())
                : typed;
    }

    private interface Finder {
        List<Path> in(NamedPath named) throws IOException;
    }

    /** The files that the finders give for the named paths and for the project, without logs. */
    private List<Path> changed(Finder ofNamed, BiFunction<ProjectReads, Predicate<Path>, List<Path>> ofProject) {
        var files = new ArrayList<Path>();
        for (NamedPath one : named.values())
            try {
                files.addAll(ofNamed.in(one));
            } catch (IOException unreadable) {
                unseen.add(unreadable(one.path()));
            }
        project.ifPresent(watched -> files.addAll(ofProject.apply(watched, isNamed())));
        files.removeIf(file -> logs.contains(file.toString()));
        return files;
    }

    /** Takes a file of the project, and says whether it is left to the rules for named paths. */
    private Predicate<Path> isNamed() {
        Set<Path> places = named.keySet().stream()
                .map(path -> path.toAbsolutePath().normalize())
                .collect(Collectors.toSet());
        return file -> !mayBeStored(file)
                || Stream.iterate(file, Objects::nonNull, Path::getParent).anyMatch(places::contains);
    }

    /** Replaces many files of one type in one folder by all files of that type there. */
    private static void joinNeighbours(Set<Read> reads) {
        Map<Read, List<Read>> groups = reads.stream()
                .filter(read -> read.kind() == Kind.CONTENTS && read.types().isEmpty() && !read.isEdited())
                .filter(read -> !FileTree.isHidden(Path.of(read.path())) && Files.isRegularFile(Path.of(read.path())))
                .collect(Collectors.groupingBy(NamedPath::withNeighbours, LinkedHashMap::new, Collectors.toList()));
        groups.forEach((all, files) -> {
            if (files.size() <= NamedPath.MAX_SINGLE_FILES || !FileTree.isListable(Path.of(all.path()))) return;
            files.forEach(reads::remove);
            reads.add(all);
        });
    }

    private Optional<Read> withDigest(Read read) {
        if (read.kind() == Kind.OF_PROJECT || read.isEdited() || (read.kind() == Kind.WRITTEN && need != Need.ALL))
            return Optional.of(read);
        Path path = Path.of(read.path());
        try {
            String digest = new FileDigests(values.storage()).of(read, path);
            boolean isReplaced = read.kind() == Kind.PACKAGE && digest.isEmpty();
            return Optional.of(read.withDigest(isReplaced ? "replaced since its import" : digest));
        } catch (IOException unreadable) {
            unseen.add(unreadable(path));
            return Optional.empty();
        }
    }

    static List<String> tooLarge(Path folder) {
        return List.of(
                "the folder " + folder + ", which has more than " + FileTree.MAX_NAMED_ENTRIES + " files", TOO_MANY);
    }

    private static String unreadable(Path path) {
        return "the unreadable path " + path;
    }

    @Override
    public synchronized void close() {
        named.values().forEach(one -> one.watch().ifPresent(ReadWatch::close));
        project.ifPresent(watched -> watched.watch().close());
    }
}
