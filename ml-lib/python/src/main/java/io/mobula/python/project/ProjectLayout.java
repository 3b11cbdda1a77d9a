package io.mobula.python.project;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * The shape of a program's project, in a file of its fixed copy. Lasting work stores that file, so these names stay. All
 * paths are relative to the top.
 *
 * @param packagesFolder the folder with the requirements
 * @param data the files that the archive lacks, because they are large or ignored
 * @param sharedFolders the folders with too many files to list
 */
public record ProjectLayout(
        String workingFolder,
        List<String> importFolders,
        String packagesFolder,
        List<DataFile> data,
        List<String> sharedFolders) {
    static final String FILE = ".mobula-layout.json";

    /** The targets of the links that stand for unusable files. {@code mobula._worker.linked} explains them. */
    private static final Path CHANGED = Path.of("/mobula/changed-since-the-start");

    private static final Path NOT_SENT = Path.of("/mobula/not-sent");

    private static final long MAX_COPIED_BYTES = 32 << 20;
    private static final int MAX_COPIED_FILES = 256;

    /** A file as it was when the work was started. */
    public record DataFile(String path, long sizeBytes, long modifiedMillis) {
        static DataFile of(String path, BasicFileAttributes file) {
            return new DataFile(path, file.size(), file.lastModifiedTime().toMillis());
        }
    }

    /** Empty for a project that no running program has packed. */
    public static Optional<ProjectLayout> in(Path copy) throws IOException {
        Path file = copy.resolve(FILE);
        return Files.exists(file) ? Optional.of(of(Files.readAllBytes(file))) : Optional.empty();
    }

    static ProjectLayout of(byte[] file) {
        return JsonMapper.shared().readValue(file, ProjectLayout.class);
    }

    Archive.File toFile() {
        return new Archive.File(JsonMapper.shared().writeValueAsBytes(this), false);
    }

    /**
     * Completes a private copy.
     *
     * @param source this node's folder of the program
     */
    public void addData(Path copy, Optional<Path> source) throws IOException {
        addFiles(data, copy, source);
        for (String name : sharedFolders)
            Files.createSymbolicLink(copy.resolve(name), find(name, source).orElse(NOT_SENT));
    }

    /** The newest files are copied, because work is most likely to write them again. The others become links. */
    static void addFiles(List<DataFile> data, Path copy, Optional<Path> source) throws IOException {
        long bytesLeft = MAX_COPIED_BYTES;
        int filesLeft = MAX_COPIED_FILES;
        for (DataFile file : data.stream()
                .sorted(Comparator.comparingLong(DataFile::modifiedMillis).reversed())
                .toList()) {
            Path target = targetOf(file, source);
            if (filesLeft > 0 && file.sizeBytes <= bytesLeft && Files.isReadable(target)) {
                Files.copy(target, copy.resolve(file.path), COPY_ATTRIBUTES);
                bytesLeft -= file.sizeBytes;
                filesLeft--;
            } else Files.createSymbolicLink(copy.resolve(file.path), target);
        }
    }

    private static Path targetOf(DataFile file, Optional<Path> source) throws IOException {
        Optional<Path> found = find(file.path, source);
        if (found.isEmpty()) return NOT_SENT;
        boolean isSame =
                file.equals(DataFile.of(file.path, Files.readAttributes(found.get(), BasicFileAttributes.class)));
        return isSame ? found.get() : CHANGED;
    }

    private static Optional<Path> find(String path, Optional<Path> source) {
        return source.map(top -> top.resolve(path)).filter(Files::exists);
    }
}
