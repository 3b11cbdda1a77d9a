package io.mobula.workflow.folder;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.Digests;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.artifact.VerifiedInput;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The contents of one kind in a store, by their hashes.
 *
 * @param folder the beginning of all keys
 */
public record Blobs(StoreKeys store, String folder) {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** Stored contents. */
    public record Blob(String sha256, long sizeBytes) {}

    /** Plain artifacts, which no prune deletes. */
    public static Blobs artifacts(StoreKeys store) {
        return new Blobs(store, "");
    }

    /** The files and pages of snapshots. */
    public static Blobs contents(StoreKeys store) {
        return new Blobs(store, "folders/contents/");
    }

    public static Blobs indexes(StoreKeys store) {
        return new Blobs(store, "folders/indexes/");
    }

    public static boolean isHash(String text) {
        return HASH.matcher(text).matches();
    }

    /** The first two digits form a folder, so that no folder gets too many files. */
    public String key(String sha256) {
        return folder + sha256.substring(0, 2) + "/" + sha256;
    }

    public String location(String sha256) {
        return store.location(key(sha256));
    }

    /** Also replaces equal contents. That repairs them, and renews their age. */
    public Blob write(ArtifactStore.Writer contents) throws IOException {
        Path partial = store.newPartialFile();
        try {
            MessageDigest digest = Digests.newSha256();
            try (var out = new BufferedOutputStream(new DigestOutputStream(Files.newOutputStream(partial), digest))) {
                contents.writeTo(out);
            }
            var blob = new Blob(HexFormat.of().formatHex(digest.digest()), Files.size(partial));
            store.put(key(blob.sha256()), partial);
            return blob;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    public boolean has(Blob blob) throws IOException {
        return store.size(key(blob.sha256())).orElse(-1) == blob.sizeBytes();
    }

    /** @param what names a part of a snapshot in messages */
    public <R extends @Nullable Object> R read(String sha256, String what, Artifact.Reader<R> reader)
            throws IOException {
        return read(sha256, () -> missing(sha256, what), () -> damaged(sha256, what), reader);
    }

    /** Streams the contents to the reader, and then verifies their hash. */
    public <R extends @Nullable Object> R read(
            String sha256,
            Supplier<RuntimeException> missing,
            Supplier<RuntimeException> damaged,
            Artifact.Reader<R> reader)
            throws IOException {
        try (InputStream source = store.get(key(sha256)).orElseThrow(missing)) {
            var verified = new VerifiedInput(source);
            R result;
            try {
                result = reader.readFrom(new BufferedInputStream(verified));
            } catch (IOException | RuntimeException failure) {
                if (verified.explains(failure, sha256)) throw damaged.get();
                throw failure;
            }
            if (!verified.hasHash(sha256)) throw damaged.get();
            return result;
        }
    }

    public RuntimeException missing(String sha256, String what) {
        return store.missing(PrintableText.of(
                "%s is missing: %s does not exist. It was deleted, or this machine does not share the store. Restore it, or save the files again"
                        .formatted(what, location(sha256))));
    }

    private RuntimeException damaged(String sha256, String what) {
        return store.damaged(
                PrintableText.of("%s is damaged: %s has changed since it was saved. Restore it, or save the files again"
                        .formatted(what, location(sha256))));
    }
}
