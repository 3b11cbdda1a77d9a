package io.mobula.data.file;

import io.mobula.api.spi.AtomicFile;
import io.mobula.data.IfExists;
import io.mobula.data.TableException;
import io.mobula.data.plan.WorkFolder;
import io.mobula.data.sql.Scratch;
import io.mobula.data.sql.Session;
import io.mobula.files.Disk;
import io.mobula.files.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A folder that all nodes share. The drafts lie in a hidden folder beside it, and one rename commits them. */
record FolderDestination(String folder, String work, IfExists ifExists) implements Destination {
    /** Ends the name of the old output between the two renames of a replacement. */
    static final String BEING_REPLACED = ".being-replaced";

    /** Bounds the attempts for a folder that cannot be deleted. */
    private static final int DELETE_ROUNDS = 10;

    static FolderDestination of(String location, IfExists ifExists) {
        Path folder = Path.of(InputFile.absolute(location)).normalize();
        Path work = folder.resolveSibling("." + folder.getFileName() + ".writing-" + Destination.writeId());
        return new FolderDestination(folder.toString(), work.toString(), ifExists);
    }

    @Override
    public void begin() throws IOException {
        Path output = Path.of(folder);
        if (!Files.exists(output) && Files.exists(setAside(output))) AtomicFile.rename(setAside(output), output);
        checkOutput();
        Files.createDirectories(Path.of(work));
    }

    @Override
    public Optional<WorkFolder> workFolder() throws IOException {
        return Optional.of(Drafts.in(Disk.USUAL, Location.of(work).asFolder()));
    }

    private void checkOutput() throws IOException {
        Path output = Path.of(folder);
        if (Files.isSymbolicLink(output))
            throw exists("is a link to " + Files.readSymbolicLink(output) + ". Write to that path, or delete the link");
        if (!Files.exists(output)) return;
        if (!Files.isDirectory(output))
            throw exists("is a file, but a table is written as a folder. Choose another path");
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.toList()) {
                if (ifExists == IfExists.FAIL)
                    throw exists("exists already. Choose another folder, or pass IfExists.REPLACE");
                if (!FileOutput.belongsToTable(String.valueOf(file.getFileName())) || Files.isDirectory(file)) {
                    throw exists("holds " + file.getFileName() + ", which is not a part of a table. It is not replaced,"
                            + " because that would delete this file. Choose another folder, or empty this one");
                }
            }
        }
    }

    private TableException exists(String problem) {
        return new TableException(
                TableException.Code.TABLE_OUTPUT_EXISTS, "The output " + folder + " " + problem + ".");
    }

    @Override
    public Path draftFile(Session session, String draft) {
        WorkFolder.requireShared(Path.of(work));
        return Path.of(work, draft);
    }

    @Override
    public void keep(Path file, String draft) throws IOException {
        AtomicFile.force(file);
    }

    @Override
    public Map<String, Long> draftBytes() throws IOException {
        return Drafts.sizes(Disk.USUAL, Location.of(work).asFolder());
    }

    @Override
    public void commit(List<Part> parts) throws IOException {
        Path complete = Files.createDirectory(Path.of(work, "new-" + UUID.randomUUID()));
        for (Part part : parts) AtomicFile.rename(Path.of(work, part.draft()), complete.resolve(part.name()));
        checkOutput();
        replace(Path.of(folder), complete);
        Scratch.tryToDelete(Path.of(work));
    }

    /**
     * Replacing takes two renames. Between them, the old output has a visible name outside the hidden folder, so that a
     * crash does not hide it and {@link #abort} does not delete it. Afterwards it lies beside {@code complete}.
     */
    static void replace(Path output, Path complete) throws IOException {
        if (!Files.exists(output)) {
            AtomicFile.moveDurably(complete, output);
            return;
        }
        Path old = setAside(output);
        if (Files.exists(old)) AtomicFile.rename(old, complete.resolveSibling("old-" + UUID.randomUUID()));
        AtomicFile.rename(output, old);
        try {
            AtomicFile.moveDurably(complete, output);
        } catch (IOException e) {
            if (!Files.exists(output)) AtomicFile.rename(old, output);
            throw e;
        }
        AtomicFile.rename(old, complete.resolveSibling("old-" + UUID.randomUUID()));
    }

    static Path setAside(Path output) {
        return output.resolveSibling(output.getFileName() + BEING_REPLACED);
    }

    /** A shard that still runs may add its draft while the folder is emptied. None can once the folder is gone. */
    @Override
    public void abort() {
        Path drafts = Path.of(work);
        for (int round = 0; round < DELETE_ROUNDS && Files.exists(drafts); round++) Scratch.tryToDelete(drafts);
    }

    @Override
    public String toString() {
        return folder;
    }
}
