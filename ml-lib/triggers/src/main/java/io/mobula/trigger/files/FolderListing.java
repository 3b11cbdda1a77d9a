package io.mobula.trigger.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Lists the files in a folder and below it. Follows links to files, but not links to other folders. */
public final class FolderListing extends SimpleFileVisitor<Path> {
    private final Path given;
    private final Path root;
    private final int rootChars;
    private final FileFilter filter;
    private final OptionalLong movedBeforeMillis;
    private final List<ListedFile> files = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();
    private Optional<String> problem = Optional.empty();
    private int visited;

    private FolderListing(Path given, FileFilter filter, OptionalLong movedBeforeMillis) throws IOException {
        this.given = given;
        this.root = given.toRealPath();
        this.rootChars = PathText.of(root).replaceFirst("/$", "").length() + 1;
        this.filter = filter;
        this.movedBeforeMillis = movedBeforeMillis;
    }

    /**
     * A folder that does not exist yet has no files.
     *
     * @param movedBeforeMillis leaves out the files and folders that were moved to their place after this time
     */
    public static Listing of(String location, FileFilter filter, OptionalLong movedBeforeMillis) throws IOException {
        Path folder = PathText.path(location);
        String noFolder = " is no folder on this machine. On a cluster, every control node must see it";
        if (Files.notExists(folder)) return new Listing(List.of(), Optional.of(location + noFolder));
        if (!Files.isDirectory(folder)) throw new IOException("it" + noFolder);
        var listing = new FolderListing(folder, filter, movedBeforeMillis);
        Files.walkFileTree(listing.root, listing);
        return new Listing(listing.files, listing.problem, listing.folders);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        if (isHidden(folder) || wasMovedLater(folder, attributes)) return FileVisitResult.SKIP_SUBTREE;
        if (folders.size() < RenamedFiles.MAX_FOLDERS) folders.add(given.resolve(root.relativize(folder)));
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes ofLink) throws IOException {
        if (++visited > ListedFile.MOST) throw ListedFile.tooMany();
        if (!filter.matches(PathText.of(file).substring(rootChars)) || wasMovedLater(file, ofLink))
            return FileVisitResult.CONTINUE;
        try {
            BasicFileAttributes attributes =
                    ofLink.isSymbolicLink() ? Files.readAttributes(file, BasicFileAttributes.class) : ofLink;
            if (attributes.isRegularFile()) add(given.resolve(root.relativize(file)), attributes);
        } catch (IOException brokenLink) {
            // It counts once its target exists.
        }
        return FileVisitResult.CONTINUE;
    }

    private void add(Path file, BasicFileAttributes attributes) {
        if (PathText.isExact(file)) files.add(ListedFile.of(file, attributes));
        else if (problem.isEmpty())
            problem = Optional.of("The file " + file.toUri().getRawPath()
                    + " is left out, because its path is not valid UTF-8 (%XX stands for a byte). Rename it");
    }

    /** Leaves out what has just been deleted, and inner folders that are closed. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        boolean isClosed = failure instanceof AccessDeniedException;
        if (file.equals(root) || !(isClosed || failure instanceof NoSuchFileException))
            throw new IOException("it cannot be read: " + failure, failure);
        if (isClosed && problem.isEmpty() && !isHidden(file) && !file.endsWith("lost+found"))
            problem = Optional.of("Files in " + PathText.of(file) + " are left out, because it may not be read."
                    + " Change its permissions, or give it a name that begins with a dot");
        return FileVisitResult.CONTINUE;
    }

    private boolean isHidden(Path path) {
        return ListedFile.isHidden(root.relativize(path).toString());
    }

    /** A move keeps the time of the contents, and sets that of the status. A write, also within a folder, sets both. */
    private boolean wasMovedLater(Path path, BasicFileAttributes attributes) {
        if (movedBeforeMillis.isEmpty()) return false;
        try {
            var status = (FileTime) Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS);
            return status.toMillis() > movedBeforeMillis.getAsLong() && !status.equals(attributes.lastModifiedTime());
        } catch (IOException | UnsupportedOperationException unknown) {
            return false; // the time of the contents decides
        }
    }
}
