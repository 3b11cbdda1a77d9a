package io.mobula.python.worker;

import io.mobula.api.spi.ReadWatch;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.project.ProjectVersion;
import io.mobula.python.protocol.Asks;
import io.mobula.python.reach.ProjectIndex;
import io.mobula.python.reach.ReachedCode;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.reads.ReadTracker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

    /** The answer of {@code mobula._worker.reads:report}. All paths are absolute. */
    record Report(List<String> modules, List<String> packages, List<String> returned) {}

    private final ReadTracker tracker;
    private final PythonWorker worker;
    private final PackedProject project;
    private final ProjectIndex index;
    private final ReachedCode code;
    /** The copies of the project in which the call works. The workers of a run share the first, and import from it. */
    private final List<Path> copies = new ArrayList<>();

    private WorkerReads(ReadTracker tracker, PythonWorker worker, ProjectSource source, String target) {
        this.tracker = tracker;
        this.worker = worker;
        this.project = source.packed();
        this.index = ProjectVersion.of(project).index();
        this.code = index.reachedBy(target);
        copies.add(RunFolder.of(worker.process.launch(), RunFolder.owner()));
    }

    /** @param ownCopy the step's working folder, if it has one for itself */
    public static @Nullable Object call(
            PythonWorker worker, ProjectSource source, String target, Optional<Path> ownCopy, Asks asks, Call call)
            throws Exception {
        Optional<ReadTracker> tracker = ReadTracker.find();
        if (tracker.isEmpty()) return call.make(asks, false);
        var reads = new WorkerReads(tracker.get(), worker, source, target);
        ownCopy.ifPresent(reads.copies::add);
        return reads.watch(source instanceof PackedProject, asks, call);
    }

    /** Notes the packages of a call whose whole project counts. */
    static void notePackages(PythonWorker worker, Object source) throws InterruptedException {
        Optional<ReadTracker> tracker = ReadTracker.find();
        if (tracker.isPresent() && source instanceof PackedProject project)
            addPackages(tracker.get(), project, report(worker));
    }

    /** @param isInCopies false for the work of a running program, which uses that program's folder */
    private @Nullable Object watch(boolean isInCopies, Asks asks, Call call) throws Exception {
        code.strings().forEach(this::name);
        tracker.noteClients(code.names());
        Asks withPaths = (name, values) -> {
            if (!name.equals("paths")) return asks.answer(name, values);
            values.forEach(text -> name(text.as(String.class)));
            return null;
        };
        Optional<ReadWatch> watch = isInCopies ? tracker.watch(folders()) : Optional.empty();
        Set<String> read =
                tracker.need() == ReadTracker.Need.WITHOUT_RESULT ? new TreeSet<>() : worker.process.readFiles;
        Object result;
        try {
            result = call.make(withPaths, true);
        } finally {
            read.addAll(watch.flatMap(ReadWatch::opened).map(this::counted).orElse(List.of(ProjectDigests.ALL_DATA)));
            watch.ifPresent(ReadWatch::close);
        }
        if (tracker.isNeededWith(result)) add(read, report(worker));
        return result;
    }

    /** A path within a copy of the project is another one in each run. The kernel tells whether it is read. */
    private void name(String text) {
        if (tops().noneMatch(top -> text.startsWith(top.toString()))) tracker.nameInCode(text);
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

    /** Other workers import from the shared copy at the same time, so its modules are left to the report. */
    private List<String> counted(Set<Path> opened) {
        var paths = new ArrayList<String>();
        for (Path copy : copies)
            for (Path file : opened) {
                if (!file.startsWith(copy)) continue;
                String path = copy.relativize(file).toString();
                String folder = path.isEmpty() ? "./" : path + "/";
                if (index.has(folder) && (code.mayList() || !index.hasModules(folder))) paths.add(folder);
                boolean isImport = ProjectIndex.isPython(path) && copy.equals(copies.getFirst());
                if (index.has(path) && !code.has(path) && !isImport) paths.add(path);
            }
        return paths;
    }

    private static Report report(PythonWorker worker) throws InterruptedException {
        return worker.call(Report.class, "mobula._worker.reads:report");
    }

    private void add(Set<String> read, Report report) {
        var paths = new TreeSet<>(read);
        var modules = new TreeSet<String>();
        for (String module : report.modules) {
            Path file = Path.of(module);
            Optional<Path> top = tops().filter(file::startsWith).findFirst();
            if (top.isEmpty()) tracker.add(Read.of(Kind.CONTENTS, module, ""));
            else modules.add(top.get().relativize(file).toString());
        }
        modules.removeIf(path -> !index.has(path));
        // A module that was found by a computed name may use any definition of those that it imports.
        for (String module : modules) if (!code.has(module)) paths.addAll(index.withImports(module));
        boolean isListed = paths.size() < ReadTracker.MAX_READS / 2
                && index.entries().keySet().containsAll(paths);
        if (!isListed)
            paths.removeIf(
                    path -> !ProjectIndex.isPython(path) || !index.entries().containsKey(path));
        if (!isListed) paths.add(ProjectDigests.ALL_DATA);
        for (String path : paths)
            tracker.add(Read.of(Kind.OF_PROJECT, path, index.entries().getOrDefault(path, "")));
        addPackages(tracker, project, report);
        report.returned.forEach(tracker::noteResult);
    }

    /** A lock is in the key already. */
    private static void addPackages(ReadTracker tracker, PackedProject project, Report report) {
        if (project.environment().lock().isEmpty())
            report.packages.forEach(folder -> tracker.add(Read.of(Kind.PACKAGE, folder, "")));
    }
}
