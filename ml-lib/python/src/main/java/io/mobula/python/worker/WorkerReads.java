package io.mobula.python.worker;

import io.mobula.api.spi.ReadWatch;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.project.ProjectVersion;
import io.mobula.python.protocol.Asks;
import io.mobula.python.reach.ProjectIndex;
import io.mobula.python.reach.ReachedStatements;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.reads.ReadTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a step's {@link ReadTracker} what one call of a Python function uses. The kernel reports the opened files of the
 * project, so native libraries and child processes count too. The worker reports its modules and packages.
 *
 * <p>Thread safety: one thread.
 */
public final class WorkerReads {
    /** Makes the call. The worker must note the paths in its arguments and its result if it {@code isWatched}. */
    public interface Call {
        @Nullable
        Object make(Asks asks, boolean isWatched) throws Exception;
    }

    /**
     * The answer of {@code mobula._worker.reads:report}. All paths are absolute.
     *
     * @param tops the places at which the worker sees its project
     * @param read the files that Python has opened for reading. Native code opens others
     * @param listed the folders that Python has listed, other than for an import
     * @param edited the files that have changed since Python first read them
     */
    record Report(
            List<String> tops,
            List<String> modules,
            List<String> packages,
            Set<String> read,
            Set<String> written,
            Set<String> appended,
            List<String> listed,
            Set<String> edited) {}

    private static final int MAX_KEPT_FILES = 200;

    private final ReadTracker tracker;
    private final PythonWorker worker;
    private final PackedProject project;
    private final ProjectIndex index;
    private final ReachedStatements code;
    /** The folders of the project in which the call works. The workers of a run or a program share the first. */
    private final List<Path> copies = new ArrayList<>();
    /** Whether the call works in the folder of the program that has started it. */
    private final boolean isOfProgram;

    private WorkerReads(ReadTracker tracker, PythonWorker worker, ProjectSource source, String target) {
        this.tracker = tracker;
        this.worker = worker;
        this.project = source.packed();
        this.index = ProjectVersion.of(project).index();
        this.code = index.reachedBy(target);
        this.isOfProgram = !(source instanceof PackedProject);
    }

    /** @param ownCopy the step's working folder, if it has one for itself */
    public static @Nullable Object call(
            PythonWorker worker, ProjectSource source, String target, Optional<Path> ownCopy, Asks asks, Call call)
            throws Exception {
        Optional<ReadTracker> tracker = ReadTracker.find();
        if (tracker.isEmpty()) return call.make(asks, false);
        var reads = new WorkerReads(tracker.get(), worker, source, target);
        reads.copies.add(
                reads.isOfProgram
                        ? Path.of(worker.call(String.class, "mobula._worker.reads:top"))
                        : RunFolder.of(worker.process.launch(), RunFolder.owner()));
        ownCopy.ifPresent(reads.copies::add);
        return reads.watch(asks, call);
    }

    /** Notes the packages of a call whose whole project counts. */
    static void notePackages(PythonWorker worker, Object source) throws InterruptedException {
        Optional<ReadTracker> tracker = ReadTracker.find();
        if (tracker.isPresent() && source instanceof PackedProject project)
            addPackages(tracker.get(), project, report(worker));
    }

    private @Nullable Object watch(Asks asks, Call call) throws Exception {
        code.stringsWithSlashes().forEach(this::name);
        if (tracker.need() != ReadTracker.Need.FILES) tracker.noteClients(code.names());
        Asks withPaths = (name, values) -> {
            if (!name.equals("paths")) return asks.answer(name, values);
            values.forEach(text -> name(text.as(String.class)));
            return null;
        };
        Optional<ReadWatch> watch = tracker.watch(folders());
        Set<String> read = tracker.need() == ReadTracker.Need.FILES ? new TreeSet<>() : worker.process.readFiles;
        Object result;
        try {
            result = call.make(withPaths, true);
        } finally {
            read.addAll(watch.flatMap(ReadWatch::opened).map(this::counted).orElse(List.of(ProjectDigests.ALL_DATA)));
            watch.ifPresent(ReadWatch::close);
        }
        add(read, report(worker));
        return result;
    }

    /** A path within a copy of the project is another one in each run. The kernel tells whether it is read. */
    private void name(String text) {
        if (!text.startsWith("/") || tops().noneMatch(top -> text.startsWith(top.toString()))) tracker.nameInCode(text);
    }

    private Stream<Path> tops() {
        return Stream.concat(copies.stream(), Stream.of(worker.process.launch().folder()))
                .flatMap(top -> Stream.of(top, real(top)));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException gone) {
            return path;
        }
    }

    private List<Path> folders() {
        return copies.stream()
                .flatMap(copy -> index.folders().stream()
                        .map(folder -> copy.resolve(folder).normalize()))
                .toList();
    }

    /** Other workers import from the shared folder at the same time, so its modules are left to the report. */
    private List<String> counted(Set<Path> opened) {
        var paths = new ArrayList<String>();
        for (Path copy : copies)
            for (Path file : opened) {
                if (!file.startsWith(copy)) continue;
                String path = copy.relativize(file).toString();
                String folder = asFolder(path);
                if (index.has(folder) && (!index.hasModules(folder) || code.mayGlob(folder))) paths.add(folder);
                boolean isImport = ProjectIndex.isPython(path) && copy.equals(copies.getFirst());
                // A file that an earlier step has written into a program's folder is in the project of the next start.
                boolean isOfProject = isOfProgram ? Files.isRegularFile(file) : index.has(path);
                if (isOfProject && !isImport && !code.has(path)) paths.add(path);
            }
        return paths;
    }

    private static String asFolder(String path) {
        return path.isEmpty() ? "./" : path + "/";
    }

    private static Report report(PythonWorker worker) throws InterruptedException {
        return worker.call(Report.class, "mobula._worker.reads:report");
    }

    private void add(Set<String> read, Report report) {
        List<Path> tops =
                Stream.concat(tops(), report.tops.stream().map(Path::of)).toList();
        Function<String, Optional<String>> inProject = file -> tops.stream()
                .filter(Path.of(file)::startsWith)
                .findFirst()
                .map(top -> top.relativize(Path.of(file)).toString());
        for (String folder : report.listed)
            inProject
                    .apply(folder)
                    .map(WorkerReads::asFolder)
                    .filter(index::has)
                    .ifPresent(read::add);
        for (String file : report.written) {
            Optional<String> path = inProject.apply(file);
            if (!report.read.contains(file)) path.ifPresent(read::remove);
            if (!isInScratch(file)) tracker.noteOutput(file);
        }
        for (String file : report.appended) {
            if (!report.read.contains(file)) inProject.apply(file).ifPresent(read::remove);
            tracker.noteLog(file);
        }
        List<String> others = report.read.stream()
                .filter(file -> !isInScratch(file)
                        && inProject.apply(file).isEmpty()
                        && !report.written.contains(file)
                        && !report.appended.contains(file))
                .toList();
        addOtherFiles(others);
        others.stream().filter(report.edited::contains).forEach(tracker::noteEdited);
        var paths = new TreeSet<>(read);
        for (String module : report.modules) {
            Optional<String> path = inProject.apply(module);
            if (path.isEmpty()) tracker.add(Read.of(Kind.CONTENTS, module, ""));
            // A module that was found by a computed name may use any definition of those that it imports.
            else if (index.has(path.get()) && !code.has(path.get())) paths.addAll(index.withImports(path.get()));
        }
        addOfProject(paths);
        addPackages(tracker, project, report);
    }

    /** The folder around a step's own copy ends with the step. */
    private boolean isInScratch(String file) {
        return copies.stream()
                .skip(1)
                .map(copy -> copy.resolveSibling(""))
                .anyMatch(scratch ->
                        Path.of(file).startsWith(scratch) || Path.of(file).startsWith(real(scratch)));
    }

    private void addOtherFiles(List<String> read) {
        Set<String> kept = worker.process.otherFiles;
        var all = new TreeSet<>(read);
        if (tracker.need() != ReadTracker.Need.FILES) all.addAll(kept);
        for (String file : all) if (tracker.noteInput(file) && kept.size() < MAX_KEPT_FILES) kept.add(file);
    }

    private void addOfProject(Set<String> paths) {
        Map<String, String> entries = index.entries();
        boolean isListed = paths.size() < ReadTracker.MAX_READS / 2
                && paths.stream().allMatch(path -> entries.containsKey(path) || !index.has(path));
        if (!isListed) {
            paths.removeIf(path -> !ProjectIndex.isPython(path) || !entries.containsKey(path));
            paths.add(ProjectDigests.ALL_DATA);
        }
        for (String path : paths) tracker.add(Read.of(Kind.OF_PROJECT, path, entries.getOrDefault(path, "")));
    }

    /** A lock is in the key already. */
    private static void addPackages(ReadTracker tracker, PackedProject project, Report report) {
        if (project.environment().lock().isEmpty())
            report.packages.forEach(folder -> tracker.add(Read.of(Kind.PACKAGE, folder, "")));
    }
}
