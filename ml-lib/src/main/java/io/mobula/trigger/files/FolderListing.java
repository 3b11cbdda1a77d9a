package io.mobula.trigger.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** Lists the files in a folder and below it. Follows links to files, but not links to other folders. */
public final class FolderListing extends SimpleFileVisitor<Path> {
    private final Path given;
    private final Path root;
    private final Glob glob;
    private final List<ListedFile> files = new ArrayList<>();
    private int visited;

    private FolderListing(Path given, Glob glob) throws IOException {
        this.given = given;
        this.root = given.toRealPath();
        this.glob = glob;
    }

    public static List<ListedFile> of(Path folder, Glob glob) throws IOException {
        if (!Files.isDirectory(folder))
            throw new IOException("it is no folder on this machine. On a cluster, every control node must see it");
        var listing = new FolderListing(folder, glob);
        Files.walkFileTree(listing.root, listing);
        return listing.files;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return ListedFile.isHidden(root.relativize(folder).toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes ofLink) throws IOException {
        if (++visited > ListedFile.MOST) throw ListedFile.tooMany();
        Path relative = root.relativize(file);
        if (!glob.matches(relative.toString())) return FileVisitResult.CONTINUE;
        try {
            BasicFileAttributes attributes =
                    ofLink.isSymbolicLink() ? Files.readAttributes(file, BasicFileAttributes.class) : ofLink;
            if (attributes.isRegularFile())
                files.add(new ListedFile(
                        given.resolve(relative).toString(),
                        attributes.lastModifiedTime().toMillis(),
                        Long.toString(attributes.size())));
        } catch (IOException brokenLink) {
            // It counts once its target exists.
        }
        return FileVisitResult.CONTINUE;
    }

    /** Leaves out what has just been deleted, and inner folders that are closed, such as {@code lost+found}. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        boolean isHarmless = failure instanceof NoSuchFileException || failure instanceof AccessDeniedException;
        if (file.equals(root) || !isHarmless) throw new IOException("it cannot be read: " + failure, failure);
        return FileVisitResult.CONTINUE;
    }
}
