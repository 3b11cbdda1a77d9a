package io.mobula.backup;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.PrintableText;
import io.mobula.code.Sha256;
import io.mobula.release.ThisRelease;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A backup as a ZIP file. An instance is open, and all its bytes have been checked. */
public final class BackupArchive implements Closeable {
    static final String CONTROL = "control";
    static final String JOURNAL = "journal/";
    static final String VALUES = "values/";
    private static final String MANIFEST = "manifest.json";
    private static final Pattern NAME = Pattern.compile("control|(journal|values)/\\w[\\w.-]*");
    private static final int MAX_MANIFEST_BYTES = 64 << 10;

    private final ZipFile zip;
    private final BackupManifest manifest;

    private BackupArchive(ZipFile zip) throws IOException {
        this.zip = zip;
        this.manifest = readManifest();
        if (manifest.protocol() > ThisRelease.protocol())
            throw new IOException("it was written by the newer release " + PrintableText.of(manifest.release())
                    + ". Use that release");
        var contents = new Contents();
        for (ZipEntry entry : Collections.list(zip.entries())) {
            String name = entry.getName();
            if (name.equals(MANIFEST)) continue;
            if (!NAME.matcher(name).matches())
                throw new ZipException(PrintableText.of(name) + " is not a file of a backup");
            contents.add(name, out -> copy(name, out), OutputStream.nullOutputStream());
        }
        if (!contents.hash().equals(manifest.contents())) throw new ZipException("its files do not match their hash");
    }

    /** Reads the whole file. Throws {@link ZipException} if it is cut, damaged or something else. */
    public static BackupArchive open(Path file) throws IOException {
        try {
            var zip = new ZipFile(file.toFile());
            try {
                return new BackupArchive(zip);
            } catch (IOException | RuntimeException failure) {
                zip.close();
                throw failure;
            }
        } catch (EOFException | JacksonException | IllegalArgumentException damaged) {
            throw (ZipException) new ZipException("a part of it is missing or unreadable").initCause(damaged);
        }
    }

    private BackupManifest readManifest() throws IOException {
        ZipEntry entry = zip.getEntry(MANIFEST);
        if (zip.getEntry("cluster.conf") != null)
            throw new IOException("it is the backup of a stopped cluster. Copy it to this machine, and name that file");
        if (entry == null) throw new ZipException("it has no " + MANIFEST);
        try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            byte[] json = in.readNBytes(MAX_MANIFEST_BYTES);
            if (in.getChecksum().getValue() != entry.getCrc())
                throw new ZipException(MANIFEST + " does not match its checksum");
            return JsonMapper.shared().readValue(json, BackupManifest.class);
        }
    }

    public BackupManifest manifest() {
        return manifest;
    }

    void copy(String name, OutputStream target) throws IOException {
        try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
            in.transferTo(target);
        }
    }

    /** Writes the files whose names have this prefix into a folder, durably. */
    void unpack(String prefix, Path folder) throws IOException {
        for (ZipEntry entry : Collections.list(zip.entries()))
            if (entry.getName().startsWith(prefix))
                AtomicFile.at(folder.resolve(entry.getName().substring(prefix.length())))
                        .withPermissions("rw-------")
                        .durable()
                        .write(out -> copy(entry.getName(), out));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }

    /** Computes {@link BackupManifest#contents}. */
    private static final class Contents {
        private final MessageDigest all = Sha256.algorithm();

        void add(String name, AtomicFile.Content content, OutputStream target) throws IOException {
            MessageDigest file = Sha256.algorithm();
            content.writeTo(new DigestOutputStream(target, file));
            all.update((name + "\n").getBytes(StandardCharsets.UTF_8));
            all.update(file.digest());
        }

        String hash() {
            return HexFormat.of().formatHex(all.digest());
        }
    }

    /** Writes an archive in one pass. Without {@link #finish}, the result is not a backup. */
    static final class Writer implements Closeable {
        private final ZipOutputStream zip;
        private final Contents contents = new Contents();

        Writer(OutputStream target) {
            zip = new ZipOutputStream(new BufferedOutputStream(target, 1 << 16));
            zip.setLevel(Deflater.BEST_SPEED);
        }

        void add(String name, AtomicFile.Content content) throws IOException {
            zip.putNextEntry(new ZipEntry(name));
            contents.add(name, content, zip);
        }

        /** @param describe gets the hash of the contents */
        void finish(Function<String, BackupManifest> describe) throws IOException {
            zip.putNextEntry(new ZipEntry(MANIFEST));
            zip.write(JsonMapper.shared()
                    .writerWithDefaultPrettyPrinter()
                    .writeValueAsBytes(describe.apply(contents.hash())));
        }

        @Override
        public void close() throws IOException {
            zip.close();
        }
    }
}
