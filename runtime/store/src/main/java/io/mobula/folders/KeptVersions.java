package io.mobula.folders;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.mobula.api.spi.system.PrivateFolder;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The folder {@code kept-files}, with the losers of conflicts and the user's files that work has deleted or replaced unseen. Each program has
 * a folder in it, and each of its commits a folder in that one. Drafts lie at the top. Thread safety: any thread.
 */
final class KeptVersions {
    static final long MAX_BYTES = 10L << 30;
    private static final Duration MAX_AGE = Duration.ofDays(30);

    /** An older draft was left by a program that was killed. */
    private static final Duration MAX_DRAFT_AGE = Duration.ofDays(1);

    private record Commit(Path folder, long modifiedMillis, long sizeBytes) {}

    private final Path ofProgram;
    private final Path top;
    private long totalBytes;
    private boolean isCounted;

    KeptVersions(Path ofProgram) {
        this.ofProgram = ofProgram;
        top = ofProgram.resolveSibling("");
    }

    /** The folder for drafts, which only the user can enter. The first call applies the limits. */
    synchronized Path drafts() throws IOException {
        if (!isCounted) trim(ofProgram);
        return Files.createDirectories(PrivateFolder.ensure(top));
    }

    /** Moves the file into the folder with this name, and returns its new place. */
    synchronized Path keep(Path file, String commit, String path) throws IOException {
        return count(Files.move(file, placeFor(commit, path)), commit);
    }

    /** Like {@link #keep}, for a file whose path must not be empty before it is replaced. */
    synchronized void keepCopy(Path file, String commit, String path) throws IOException {
        var _ = count(Files.copy(file, placeFor(commit, path), COPY_ATTRIBUTES), commit);
    }

    private Path placeFor(String commit, String path) throws IOException {
        Path kept = ofProgram.resolve(commit).resolve(path);
        Files.createDirectories(kept.resolveSibling(""));
        return kept;
    }

    private Path count(Path kept, String commit) throws IOException {
        totalBytes += Files.size(kept);
        if (totalBytes > MAX_BYTES) trim(ofProgram.resolve(commit));
        return kept;
    }

    /** Deletes the oldest commits, until the others are within the limits. The newest stays, however large it is. */
    private void trim(Path current) throws IOException {
        isCounted = true;
        long now = System.currentTimeMillis();
        var commits = new ArrayList<Commit>();
        for (Path entry : entries(top)) {
            if (!entry.toString().endsWith(Drafts.ENDING)) entries(entry).forEach(one -> commits.add(measure(one)));
            else if (FileStatus.of(entry)
                    .filter(draft -> draft.isOlderThan(MAX_DRAFT_AGE))
                    .isPresent()) Files.deleteIfExists(entry);
        }
        commits.sort(Comparator.comparing((Commit one) -> one.folder.equals(current))
                .thenComparingLong(Commit::modifiedMillis));
        totalBytes = commits.stream().mapToLong(Commit::sizeBytes).sum();
        for (Commit commit : commits) {
            boolean isOld = commit.modifiedMillis < now - MAX_AGE.toMillis();
            if (!isOld && (totalBytes <= MAX_BYTES || commit.equals(commits.getLast()))) break;
            delete(commit.folder);
            totalBytes -= commit.sizeBytes;
        }
    }

    /** Another program may be deleting the same folder. */
    private static void delete(Path commit) throws IOException {
        try {
            FileTrees.delete(commit);
            Files.delete(commit.resolveSibling(""));
        } catch (DirectoryNotEmptyException | NoSuchFileException | UncheckedIOException stays) {
            // Its program has further commits, or nothing is left to do.
        }
    }

    private static Commit measure(Path commit) {
        return new Commit(commit, commit.toFile().lastModified(), sizeOf(commit));
    }

    private static long sizeOf(Path path) {
        if (Files.isRegularFile(path)) return path.toFile().length();
        return entries(path).stream().mapToLong(KeptVersions::sizeOf).sum();
    }

    private static List<Path> entries(Path folder) {
        return Stream.ofNullable(
                        Files.isSymbolicLink(folder) ? null : folder.toFile().list())
                .flatMap(Stream::of)
                .map(folder::resolve)
                .toList();
    }
}
