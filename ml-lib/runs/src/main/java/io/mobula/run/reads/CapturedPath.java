package io.mobula.run.reads;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.record.Field;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A file or a folder in the values of a sweep or a training run, as its program has seen it at a start.
 *
 * @param newestMillis when the newest file of a folder was changed; 0 for a file
 */
public record CapturedPath(@Field(1) Read read, @Field(2) long newestMillis) {

    /** Empty if the path has no contents, cannot be read, or has too many files. */
    static Optional<CapturedPath> at(Path path, RunStorage storage) {
        String text = path.toString();
        if (path.getFileName() == null || !SecretMask.ofProcess().apply(text).equals(text)) return Optional.empty();
        try {
            boolean isFolder = Files.isDirectory(path);
            Read read = NamedPath.ofPresentTypes(NamedPath.read(Kind.DECLARED, text));
            if (isFolder ? read.types().isEmpty() : !Files.isRegularFile(path) || Files.size(path) == 0)
                return Optional.empty();
            long newestMillis = isFolder ? changeTimes(read).max().orElse(0) : 0;
            return Optional.of(
                    new CapturedPath(read.withDigest(new FileDigests(storage).of(read, path)), newestMillis));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Whether this is a folder in which a file was written between the start and this time. It then gets results, and holds
     * no data.
     */
    boolean isWrittenUntil(long endMillis) {
        try {
            return !read.types().isEmpty()
                    && changeTimes(read).anyMatch(millis -> millis > newestMillis && millis <= endMillis);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static LongStream changeTimes(Read folder) throws IOException {
        return FileTree.named(Path.of(folder.path())).stream()
                .flatMap(tree -> tree.files().entrySet().stream())
                .filter(file ->
                        !FileTree.isHidden(file.getKey()) && folder.types().contains(FileTree.type(file.getKey())))
                .mapToLong(file -> file.getValue().modified().toMillis());
    }
}
