package io.mobula.data.file;

import io.mobula.data.TableException;
import io.mobula.data.TableException.Code;
import io.mobula.data.sql.Session;
import io.mobula.workflow.spi.Glob;
import io.mobula.workflow.spi.RemoteStorage;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** An object behind a URL. Each request names the listed version, so the server refuses an object that has changed. */
record RemoteFile(RemoteStorage storage, RemoteStorage.Entry entry) implements InputFile {
    private static final int BUFFER_BYTES = 1 << 16;

    static List<InputFile> list(String pattern) {
        RemoteStorage storage = RemoteStorage.of(pattern);
        Glob glob = Glob.of(pattern);
        boolean isWild = !glob.folder().equals(pattern);
        String folder = glob.folder().endsWith("/") ? glob.folder() : glob.folder() + "/";
        List<RemoteStorage.Entry> all;
        try {
            all = storage.list(isWild ? folder : pattern);
        } catch (IOException e) {
            throw new TableException(Code.TABLE_BAD_FILE, e.getMessage() + ".", e);
        }
        for (RemoteStorage.Entry entry : all)
            if (entry.url().equals(pattern)) return List.of(new RemoteFile(storage, entry));
        List<InputFile> files = all.stream()
                .filter(entry -> entry.url().startsWith(folder)
                        && glob.matches(entry.url().substring(folder.length())))
                .sorted(Comparator.comparing(RemoteStorage.Entry::url))
                .<InputFile>map(entry -> new RemoteFile(storage, entry))
                .toList();
        if (files.isEmpty())
            throw new TableException(
                    Code.TABLE_NO_FILES,
                    "No file matches " + pattern
                            + ". Check the pattern: * stays within a folder, and ** goes into subfolders.");
        Set<String> urls = all.stream().map(RemoteStorage.Entry::url).collect(Collectors.toSet());
        for (InputFile file : files) {
            String parent = file.name().substring(0, file.name().lastIndexOf('/') + 1);
            if (urls.contains(parent + RemoteDestination.INCOMPLETE))
                throw new TableException(
                        Code.TABLE_FILE_CHANGED,
                        "A write to " + parent
                                + " has not ended, so its files are not a whole table. Wait for it, or write the table again.");
        }
        return files;
    }

    @Override
    public String name() {
        return entry.url();
    }

    @Override
    public long bytes() {
        return entry.sizeBytes();
    }

    @Override
    public String version() {
        return entry.version();
    }

    @Override
    public InputStream open(long offset) throws IOException {
        InputStream body = storage.open(entry, offset)
                .orElseThrow(() -> new TableException(
                        Code.TABLE_FILE_CHANGED,
                        "The file " + name() + " was replaced or deleted while it was read. Run the action again."));
        return new FilterInputStream(body) {
            private long position = offset;

            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            // The JDK's HTTP client takes a broken connection for the end of the file.
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int count = in.read(bytes, from, length);
                if (count < 0 && position < bytes())
                    throw new IOException("The download ended after " + position + " of " + bytes() + " bytes");
                position += Math.max(0, count);
                return count;
            }

            @Override
            public long skip(long count) throws IOException {
                long skipped = in.skip(count);
                position += skipped;
                return skipped;
            }

            // Unpacking gzip goes on to the next member only if bytes are available.
            @Override
            public int available() {
                return Math.clamp(bytes() - position, 0, 1);
            }
        };
    }

    @Override
    public Path fetch(Session session) throws IOException {
        Path copy = session.newFile(".copy");
        try (InputStream in = reading(() -> open(0));
                OutputStream out = Files.newOutputStream(copy)) {
            var buffer = new byte[BUFFER_BYTES];
            for (int count; (count = reading(() -> in.read(buffer))) >= 0; ) out.write(buffer, 0, count);
        }
        return copy;
    }

    private interface Read<T> {
        T run() throws IOException;
    }

    /** Callers take an {@code IOException} for a failure of the local disk. */
    private <T> T reading(Read<T> read) {
        try {
            return read.run();
        } catch (IOException e) {
            throw new TableException(
                    Code.TABLE_BAD_FILE, "Could not download " + name() + ": " + e.getMessage() + ".", e);
        }
    }

    @Override
    public void verify() {}
}
