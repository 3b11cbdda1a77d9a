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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The contents of one kind in a store, by their hashes. They lie apart from plain artifacts.
 *
 * @param folder the beginning of all keys
 */
public record Blobs(StoreKeys store, String folder) {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** Stored contents. */
    public record Blob(String sha256, long sizeBytes) {}

    /** Files and pages. */
    public static Blobs contents(StoreKeys store) {
        return new Blobs(store, "folders/contents/");
    }

    public static Blobs indexes(StoreKeys store) {
        return new Blobs(store, "folders/indexes/");
    }

    public static boolean isHash(String text) {
        return HASH.matcher(text).matches();
    }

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

    /**
     * Streams the contents to the reader, and then verifies their hash.
     *
     * @param what names the contents in messages
     */
    public <R extends @Nullable Object> R read(String sha256, String what, Artifact.Reader<R> reader)
            throws IOException {
        try (InputStream source = store.get(key(sha256)).orElseThrow(() -> missing(sha256, what))) {
            var verified = new VerifiedInput(source);
            R result;
            try {
                result = reader.readFrom(new BufferedInputStream(verified));
            } catch (IOException | RuntimeException failure) {
                if (verified.explains(failure, sha256)) throw damaged(sha256, what);
                throw failure;
            }
            if (!verified.hasHash(sha256)) throw damaged(sha256, what);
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
