package io.mobula.run.reads;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.ProjectWatch;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The files of the project that Java work was seen to use. The kernel does not say who has opened a file, so the texts of
 * the work decide in doubt (ADR 106).
 *
 * @param isLong whether the work may run for days, in which editors and backups open every file
 */
record ProjectReads(ProjectWatch watch, JavaPaths paths, boolean isLong) {

    /** Code counts by what it does, and the others change no result. */
    private static final Pattern NO_DATA = Pattern.compile(
            "(?i).*\\.(java|kts?|scala|class|jar|md|gradle|iml|segment|lock)|pom\\.xml|\\.git.*|(readme|licen[cs]e)(\\.(txt|rst))?");

    /** Empty if this system cannot tell which files are opened. */
    static Optional<ProjectReads> begin(RunStorage storage, JavaPaths paths, boolean isLong) {
        return storage.watchProject().map(watch -> new ProjectReads(watch, paths, isLong));
    }

    /**
     * The reads, which still lack their digests.
     *
     * @param isNamed takes an absolute path, and says whether the rules for named paths hold for it
     */
    StepReads soFar(Predicate<Path> isNamed) {
        ProjectWatch.Use use = watch.soFar();
        Predicate<Path> mayCount = file -> isData(file) && !isNamed.test(file);
        var reads = new ArrayList<Read>();
        for (Path file : use.read().stream().sorted().toList())
            if (mayBeReadByWork(file) && mayCount.test(file))
                reads.add(NamedPath.read(Kind.CONTENTS, relative(file).toString()));
        for (Path file : use.written().stream().sorted().toList())
            if ((paths.mentions(file) || (isLong && paths.namesOtherOfType(file))) && mayCount.test(file))
                reads.add(NamedPath.written(relative(file)));
        return new StepReads(reads, use.isComplete() ? List.of() : List.of("some of the files in its large project"));
    }

    /** The files that the work may have read, and that have changed since. */
    List<Path> edited(Predicate<Path> isNamed) {
        return ofWork(watch.edited(), isNamed);
    }

    /** The old files that have changed, and that the work may have read afterwards. */
    List<Path> readBack(Predicate<Path> isNamed) {
        return ofWork(watch.readBack(), isNamed);
    }

    private List<Path> ofWork(Set<Path> files, Predicate<Path> isNamed) {
        return files.stream()
                .filter(file ->
                        mayBeReadByWork(file) && isData(file) && !isNamed.test(file) && !FileDigests.isDatabase(file))
                .sorted()
                .map(ProjectReads::relative)
                .toList();
    }

    static boolean isData(Path file) {
        return !NO_DATA.matcher(String.valueOf(file.getFileName())).matches()
                && Files.isRegularFile(file)
                && !ProgramFiles.isPlaceholder(file);
    }

    /** A step may count the files of the steps beside it, which only costs a needless run. */
    private boolean mayBeReadByWork(Path file) {
        if (!isLong || paths.mentions(file)) return true;
        return !FileTree.type(file).equals(".") && paths.namesOtherOfType(file);
    }

    /** Each node has the project at another path. */
    static Path relative(Path file) {
        return Path.of("").toAbsolutePath().relativize(file);
    }
}
