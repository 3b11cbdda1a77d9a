package io.mobula.python.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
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

    /** @param source this node's folder of the program */
    public ProjectData dataIn(Optional<Path> source) {
        return new ProjectData(source, data, sharedFolders);
    }
}
