package io.mobula.workflow.spi;

import io.mobula.workflow.ArtifactStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files behind one kind of URL. Optional modules provide it as a service: {@code mobula-s3} for {@code s3://}.
 *
 * <p>A URL is plain text here: names are not percent-encoded. An instance holds the address of its server as the
 * process that made it found it, and never credentials.
 *
 * <p>Thread safety: immutable.
 */
public interface RemoteStorage extends Serializable {
    /** @param version changes whenever the contents change */
    record Entry(String url, long sizeBytes, String version) implements Serializable {}

    /** Whether a location is a URL, and not a path. */
    static boolean isUrl(String location) {
        return Pattern.compile("[A-Za-z][A-Za-z0-9+]+://").matcher(location).lookingAt();
    }

    /** Failure: {@code IllegalArgumentException} if no module on the class path reads this kind of URL. */
    static RemoteStorage of(String url) {
        // The message does not repeat the URL, which might contain a password.
        String scheme = url.substring(0, Math.max(0, url.indexOf("://"))).toLowerCase(Locale.ROOT);
        return Stream.of(Thread.currentThread().getContextClassLoader(), RemoteStorage.class.getClassLoader())
                .flatMap(loader -> ServiceLoader.load(RemoteStorage.class, loader).stream())
                .map(ServiceLoader.Provider::get)
                .filter(storage -> storage.scheme().equals(scheme))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        scheme.equals("s3")
                                ? "An s3:// location needs the S3 module. Start with `mobula --with s3`, or add the dependency io.mobula:mobula-s3"
                                : "Cannot use a location that begins with " + scheme
                                        + "://. Give a path or an s3:// URL"));
    }

    /** The start of its URLs, such as {@code s3}. */
    String scheme();

    /** Implements {@link ArtifactStore#at} for an address of this kind. */
    ArtifactStore store(String address);

    /** All files whose URL begins with this text, at any depth. */
    List<Entry> list(String prefix) throws IOException;

    /** For each URL that {@link #list} finds, the time of its last write, also if that kept the contents. */
    Map<String, Instant> writeTimes(String prefix) throws IOException;

    /** Opens a file at a byte. Empty if the file is gone or has another version now. */
    Optional<InputStream> open(Entry file, long offset) throws IOException;

    /** Creates or replaces a file atomically. */
    void put(String url, Path contents) throws IOException;

    /** Copies a file on the server, and replaces the target atomically. */
    void copy(String url, String targetUrl) throws IOException;

    /** Does nothing if there is no such file. */
    void delete(String url) throws IOException;
}
