package io.mobula.workflow.file.cli;

import io.mobula.workflow.folder.LocalFiles;
import io.mobula.workflow.folder.UploadDescription;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import java.util.stream.Stream;

/** A temporary folder that has the files of an upload, as the working folder of its job would. */
record UploadFolder(Path home) implements AutoCloseable {
    private static final String INPUT_FILE = ".mobula-input.json";

    /** Marks the top of an upload, so that no folder around it counts as a part of its repository. */
    private static final String TOP_MARK = UploadDescription.FOLDER;

    static UploadFolder create() throws IOException {
        return new UploadFolder(Files.createTempDirectory("mobula-upload-"));
    }

    /** The zip file system refuses names that lead out of the folder. */
    void unpack(byte[] bytes) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Files.write(home.resolve("files.zip"), bytes));
                Stream<Path> entries = Files.walk(zip.getPath(""))) {
            for (Path entry : entries.toList()) {
                Path copy = Files.copy(entry, resolve(entry.toString()));
                if (Files.getAttribute(entry, "zip:permissions") instanceof Set<?> permissions
                        && permissions.contains(PosixFilePermission.OWNER_EXECUTE)
                        && !copy.toFile().setExecutable(true))
                    throw new IOException("Could not make " + copy + " executable");
            }
        }
        Files.createDirectories(resolve(TOP_MARK));
    }

    /** Returns the JSON of the run's input, and deletes its file, which is no part of the project. */
    String takeInput() throws IOException {
        String json = Files.readString(resolve(INPUT_FILE));
        Files.delete(resolve(INPUT_FILE));
        return json;
    }

    Path resolve(String name) {
        return home.resolve("files").resolve(name);
    }

    @Override
    public void close() throws IOException {
        LocalFiles.delete(home);
    }
}
