package io.mobula.python.project;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.api.spi.ThisProgram;
import io.mobula.python.project.DataItem.Size;
import io.mobula.python.project.ProjectLayout.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files and folders that the archive of a project lacks. A private copy gets copies of them, because any code could
 * write through a link to the user's file (ADR 145).
 *
 * @param source this node's folder of the program
 * @param folders those with too many files to list
 */
public record ProjectData(Optional<Path> source, List<DataFile> files, List<String> folders) {
    static final ProjectData NONE = new ProjectData(Optional.empty(), List.of(), List.of());

    /** The targets of the links that stand for unusable data. {@code mobula._worker.linked} explains them. */
    private static final Path CHANGED = Path.of("/mobula/changed-since-the-start");

    private static final Path NOT_SENT = Path.of("/mobula/not-sent");
    private static final Path TOO_LARGE = Path.of("/mobula/too-large");

    private static final Size LIMIT = new Size(8L << 30, 200_000);

    /** Most things in a home folder have nothing to do with the script. */
    private static final Size LIMIT_IN_HOME = new Size(512 << 20, 10_000);

    /** When each folder was found too large, so that not every trial counts its files again. */
    private static final Map<Path, Long> TOO_LARGE_AT_NANOS = new ConcurrentHashMap<>();

    private static final Duration RECOUNT = Duration.ofMinutes(1);

    static {
        ThisProgram.resetAtEachEnd(TOO_LARGE_AT_NANOS::clear);
    }

    /** Completes a private copy of the project. */
    public void copyInto(Path copy) throws IOException {
        List<DataItem> items = usableItems(copy);
        List<DataItem> copied = copyIfDiskHasRoom(items, copy);
        for (DataItem item : items.subList(copied.size(), items.size()))
            leaveOut(item.original(), copy.resolve(item.name()));
    }

    /** Completes a copy in which none of the user's work runs, with links to the originals. */
    public void linkInto(Path copy) throws IOException {
        for (DataFile file : files) Files.createSymbolicLink(copy.resolve(file.path()), targetOf(file));
        for (String folder : folders)
            Files.createSymbolicLink(copy.resolve(folder), find(folder).orElse(NOT_SENT));
    }

    /** Returns the items that may be copied, the smallest first. Each other one gets a link that says what is wrong. */
    List<DataItem> usableItems(Path copy) throws IOException {
        if (files.isEmpty() && folders.isEmpty()) return List.of();
        Size limit = source.filter(ProgramRoot::isShared).isPresent() ? LIMIT_IN_HOME : LIMIT;
        var items = new ArrayList<DataItem>();
        for (DataFile file : files)
            survey(file.path(), targetOf(file), limit, copy).ifPresent(items::add);
        for (String folder : folders)
            survey(folder, find(folder).orElse(NOT_SENT), limit, copy).ifPresent(items::add);
        items.sort(Comparator.comparingLong(item -> item.size().bytes()));
        var usable = new ArrayList<DataItem>();
        for (DataItem item : items) {
            if (limit.holds(item.size())) {
                limit = limit.minus(item.size());
                usable.add(item);
            } else leaveOut(item.original(), copy.resolve(item.name()));
        }
        return usable;
    }

    private static Optional<DataItem> survey(String name, Path original, Size limit, Path copy) throws IOException {
        if (original.equals(NOT_SENT) || original.equals(CHANGED)) {
            Files.createSymbolicLink(copy.resolve(name), original);
            return Optional.empty();
        }
        Long countedAtNanos = TOO_LARGE_AT_NANOS.get(original);
        if (countedAtNanos == null || System.nanoTime() - countedAtNanos > RECOUNT.toNanos()) {
            Optional<DataItem> item = DataItem.survey(name, original, limit);
            if (item.isPresent()) return item;
            if (Files.isDirectory(original)) TOO_LARGE_AT_NANOS.put(original, System.nanoTime());
        }
        leaveOut(original, copy.resolve(name));
        return Optional.empty();
    }

    /** Copies and returns the first items, as many as fill half of the free disk. */
    static List<DataItem> copyIfDiskHasRoom(List<DataItem> items, Path top) throws IOException {
        long bytesLeft = top.toFile().getUsableSpace() / 2;
        var copied = new ArrayList<DataItem>();
        for (DataItem item : items) {
            bytesLeft -= item.size().bytes();
            if (bytesLeft < 0) break;
            item.copyInto(top);
            copied.add(item);
        }
        return copied;
    }

    /** For data that is too large for a copy. Only a file system that is mounted read-only makes a link safe. */
    static void leaveOut(Path original, Path place) throws IOException {
        boolean isSafe =
                !Files.isWritable(original) && Files.getFileStore(original).isReadOnly();
        Files.createSymbolicLink(place, isSafe ? original : TOO_LARGE);
    }

    private Path targetOf(DataFile file) throws IOException {
        Optional<Path> found = find(file.path());
        if (found.isEmpty()) return NOT_SENT;
        boolean isSame =
                file.equals(DataFile.of(file.path(), Files.readAttributes(found.get(), BasicFileAttributes.class)));
        return isSame ? found.get() : CHANGED;
    }

    private Optional<Path> find(String path) {
        return source.map(top -> top.resolve(path))
                .filter(place -> Files.exists(place) && !ProgramFiles.isPlaceholder(place));
    }
}
