package io.mobula.tune.state;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.run.log.Digests;
import io.mobula.run.log.RunData;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.tune.SavedFolder;
import io.mobula.workflow.folder.FolderPaths;
import io.mobula.workflow.folder.LocalFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Stores a {@link SavedFolder} as a ZIP archive without compression, which is cut into saved values. */
public final class FolderParts {

    private static final int PART_BYTES = 16 << 20;

    /** The names of more parts might not fit into a transaction of the journal. */
    private static final long MAX_BYTES = 150L << 30;

    private FolderParts() {}

    public static SavedFolder save(RunStorage storage, Path folder) throws IOException {
        return save(storage, folder, LocalFiles.list(folder));
    }

    /** @param folder names the files in messages */
    public static SavedFolder save(RunStorage storage, Path folder, Map<String, Path> files) throws IOException {
        long sizeBytes = 0;
        for (Path file : files.values()) sizeBytes += Files.size(file);
        if (files.isEmpty()) throw refusal(folder, "it has no files. Write them before the report");
        if (sizeBytes > MAX_BYTES)
            throw refusal(
                    folder,
                    "it has more than " + (MAX_BYTES >> 30)
                            + " GiB. Keep it in shared storage, and report its address");
        var output = new PartOutput(storage, "the folder " + folder);
        try (var zip = new ZipOutputStream(output)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, Path> file : files.entrySet()) add(zip, file.getKey(), file.getValue());
        }
        output.savePart();
        if (!output.parts.stream().allMatch(storage::claim))
            throw refusal(folder, "its first parts were deleted before the last was written. Raise durable.unclaimed");
        return new SavedFolder(sizeBytes, output.parts);
    }

    private static void add(ZipOutputStream zip, String name, Path file) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(
                LocalDateTime.of(2000, 1, 1, 0, 0)); // equal contents give equal parts, which are stored once
        zip.putNextEntry(entry);
        FileTime written = Files.getLastModifiedTime(file);
        if (Files.copy(file, zip) != Files.size(file) || !written.equals(Files.getLastModifiedTime(file)))
            throw refusal(file, "it has changed while it was read. Report when its writer has finished");
    }

    private static IOException refusal(Path path, String why) {
        return new IOException("Could not save " + path + ": " + why);
    }

    public static void copy(RunStorage storage, SavedFolder saved, Path folder) throws IOException {
        try (var entries = Files.list(Files.createDirectories(folder))) {
            if (entries.findAny().isPresent())
                throw new IOException(
                        "Could not copy files to " + folder + ": that folder is not empty. Give an empty or a new one");
        }
        try (var zip = new ZipInputStream(new PartInput(storage, saved))) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
                Path file = folder.toAbsolutePath().resolve(FolderPaths.check(entry.getName()));
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    public static byte[] read(RunStorage storage, SavedValue part) {
        return (byte[]) Objects.requireNonNull(storage.load(part, FolderParts.class.getClassLoader()));
    }

    /** Adds the files of the parts to the saved description of a folder, so that its slot keeps them too. */
    static Value keptWith(Value description, SavedFolder folder) {
        List<SavedValue.File> files = Stream.concat(folder.parts().stream(), Stream.of(description.saved()))
                .flatMap(value -> value.files().stream())
                .toList();
        return new Value(new SavedValue(description.saved().bytes(), files), false);
    }

    /** Identifies the contents of a folder. */
    public static String hash(SavedFolder folder) {
        MessageDigest digest = Digests.newSha256();
        folder.parts().forEach(part -> digest.update(part.bytes()));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** The checkpoint of a trial. Throws {@code NoSuchElementException} unless it is the folder with this hash. */
    public static SavedFolder find(RunData sweep, int trial, String hash) {
        var values = new Values(sweep.storage(), FolderParts.class.getClassLoader());
        Object found = sweep.get(SweepHistory.CHECKPOINT + trial, RunData.Checkpoint.class)
                .map(slot -> values.load(slot.value()))
                .orElse(null);
        if (found instanceof SavedFolder folder && hash(folder).equals(hash)) return folder;
        throw new NoSuchElementException("Sweep " + sweep.id()
                + " no longer has this checkpoint. The sweep has expired, was deleted, or has run again");
    }

    private static final class PartOutput extends OutputStream {
        private final RunStorage storage;
        private final String name;
        private final ByteArrayOutputStream unsaved = new ByteArrayOutputStream();
        private final List<SavedValue> parts = new ArrayList<>();

        PartOutput(RunStorage storage, String name) {
            this.storage = storage;
            this.name = name;
        }

        @Override
        public void write(int oneByte) {
            unsaved.write(oneByte);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            if (unsaved.size() + length > PART_BYTES) savePart();
            unsaved.write(bytes, from, length);
        }

        void savePart() {
            parts.add(storage.save(unsaved.toByteArray(), name));
            unsaved.reset();
        }
    }

    private static final class PartInput extends InputStream {
        private final RunStorage storage;
        private final Iterator<SavedValue> parts;
        private InputStream current = InputStream.nullInputStream();

        PartInput(RunStorage storage, SavedFolder folder) {
            this.storage = storage;
            this.parts = folder.parts().iterator();
        }

        @Override
        public int read() throws IOException {
            return unread().read();
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return unread().read(bytes, from, length);
        }

        private InputStream unread() throws IOException {
            if (current.available() == 0 && parts.hasNext())
                current = new ByteArrayInputStream(FolderParts.read(storage, parts.next()));
            return current;
        }
    }
}
