package io.mobula.run.reads;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.record.Field;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A file or a folder in the values of a sweep or a training run, as its program has seen it at a start.
 *
 * @param newestMillis when its newest file was changed; 0 for a file in a value, which is never an output
 * @param isUnwatched whether no task has watched it yet
 * @param isRead whether a task may have read a file that was there before that task
 */
public record CapturedPath(
        @Field(1) Read read,
        @Field(2) long newestMillis,
        @Field(3) boolean isUnwatched,
        @Field(4) boolean isRead) {

    /** Empty if the path has no contents, cannot be read, or has too many files. */
    static Optional<CapturedPath> at(Path path, boolean isInValue, RunStorage storage) {
        String text = path.toString();
        if (path.getFileName() == null || !SecretMask.ofProcess().apply(text).equals(text)) return Optional.empty();
        try {
            boolean isFolder = Files.isDirectory(path);
            Read read = NamedPath.ofPresentTypes(NamedPath.read(Kind.DECLARED, text));
            if (isFolder ? read.types().isEmpty() : !Files.isRegularFile(path) || Files.size(path) == 0)
                return Optional.empty();
            long newestMillis = isFolder || !isInValue ? changeTimes(read).max().orElse(0) : 0;
            return Optional.of(new CapturedPath(
                    read.withDigest(new FileDigests(storage).of(read, path)), newestMillis, true, false));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    CapturedPath watched(boolean mayBeRead) {
        return new CapturedPath(read, newestMillis, false, isRead || mayBeRead);
    }

    /**
     * Whether it gets results, and holds no data: it was written between the start and this time, and no task has read it.
     *
     * @param written the paths that tasks have seen change. Other work may have changed them again
     */
    boolean isOutput(long endMillis, List<String> written) {
        if (isUnwatched || isRead || (read.types().isEmpty() && newestMillis == 0)) return false;
        try {
            return written.contains(read.path())
                    || changeTimes(read).anyMatch(millis -> millis > newestMillis && millis <= endMillis);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static LongStream changeTimes(Read folder) throws IOException {
        return FileTree.named(Path.of(folder.path())).stream()
                .flatMap(tree -> tree.files().entrySet().stream())
                .filter(file -> folder.types().isEmpty()
                        || (!FileTree.isHidden(file.getKey()) && folder.types().contains(FileTree.type(file.getKey()))))
                .mapToLong(file -> file.getValue().modified().toMillis());
    }
}
