package io.mobula.files.s3;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.files.s3.S3Request.Target;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpHeaders;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The objects of Amazon S3 or of a compatible server.
 *
 * <p>Failure: runs record the exceptions of their steps, so an exception has no cause, and its message has no keys.
 */
public record S3FileSystem(S3Server server) implements FileSystem {
    /** Ends a listing whose server sends page after page without objects. */
    private static final int MAX_EMPTY_PAGES = 10_000;

    private static final int MAX_QUOTED_CHARS = 1_500;
    private static final long COPY_PART_BYTES = 512L << 20;

    /** Amazon's ids of keys, and the long words of secret keys, signatures and tokens. */
    private static final Pattern LIKE_A_KEY = Pattern.compile("A[KS]IA[A-Z0-9]{16}|[A-Za-z0-9/+]{40,}");

    /** The part of a URL after its bucket. Throws {@link IllegalArgumentException} if it is no URL of S3. */
    public static String key(Location url) {
        return Target.of(url).key();
    }

    /** Prepares a text of a server or of the SDK for a message. Of a long text it keeps the end, which has the reasons. */
    public static String withoutKeys(String text) {
        String masked = LIKE_A_KEY.matcher(text).replaceAll("***");
        return masked.length() <= MAX_QUOTED_CHARS
                ? masked
                : "…" + masked.substring(masked.length() - MAX_QUOTED_CHARS);
    }

    @Override
    public Optional<FileEntry> find(Location file) throws IOException {
        return explained("find " + file, () -> {
            try {
                HttpHeaders headers = http().headers(S3Request.of("HEAD", file, Map.of()));
                return Optional.of(new FileEntry(
                        file,
                        Long.parseLong(headers.firstValue("Content-Length").orElse("")),
                        S3Http.date(headers.firstValue("Last-Modified").orElse("")),
                        headers.firstValue("ETag").orElse("")));
            } catch (S3Refusal refusal) {
                if (refusal.isMissingFile()) return Optional.empty();
                throw refusal;
            }
        });
    }

    @Override
    public List<FileEntry> list(Location location, int depth, Predicate<String> paths) throws IOException {
        Location start = key(location).isEmpty() ? location.asFolder() : location;
        Map<String, String> query = depth == 1 && start.isFolder() ? Map.of("delimiter", "/") : Map.of();
        List<FileEntry> files = list(start, query, Integer.MAX_VALUE, file -> start.lists(file, depth, paths));
        files.sort(Comparator.comparing(file -> file.location().toString()));
        return files;
    }

    /**
     * The first wanted objects whose URLs begin with a text, in the server's order. Unlike {@link #list}, it finds {@code in/a}
     * and {@code invoices} for {@code in}, and also the objects that mark folders.
     */
    public List<FileEntry> listPrefix(Location prefix, int maxObjects, Predicate<Location> wanted) throws IOException {
        return list(prefix, Map.of(), maxObjects, wanted);
    }

    private List<FileEntry> list(Location prefix, Map<String, String> options, int max, Predicate<Location> wanted)
            throws IOException {
        Target at = Target.of(prefix);
        var query = new HashMap<>(options);
        query.putAll(Map.of("list-type", "2", "encoding-type", "url", "prefix", at.key()));
        var request = new S3Request("GET", new Target(at.bucket(), ""), query, Map.of(), S3Request.Body.EMPTY);
        return explained("list " + prefix, () -> {
            var files = new ArrayList<FileEntry>();
            for (int emptyPages = 0; emptyPages < MAX_EMPTY_PAGES; ) {
                S3Page page = http().xml(request, "ListBucketResult");
                for (Map<String, String> object : page.objects()) {
                    Location file = Location.of("s3://" + at.bucket() + "/" + page.key(object));
                    if (wanted.test(file)) files.add(entry(file, object));
                    if (files.size() == max) return files;
                }
                String token = page.nextToken();
                if (token.isEmpty()) return files;
                if (token.equals(query.put("continuation-token", token))) break;
                if (page.objects().isEmpty()) emptyPages++;
            }
            throw new IOException("the server's list does not end. It must support ListObjectsV2");
        });
    }

    private static FileEntry entry(Location file, Map<String, String> object) {
        return new FileEntry(
                file,
                Long.parseLong(object.getOrDefault("Size", "")),
                Instant.parse(object.getOrDefault("LastModified", "")),
                object.getOrDefault("ETag", ""));
    }

    @Override
    public Optional<InputStream> open(Location file) throws IOException {
        return explained("read " + file, () -> S3Download.open(http(), file, Optional.empty(), 0));
    }

    @Override
    public Optional<InputStream> open(FileEntry file, long offset) throws IOException {
        if (offset >= file.sizeBytes()) return Optional.of(InputStream.nullInputStream());
        return explained(
                "read " + file.location(),
                () -> S3Download.open(
                        http(), file.location(), Optional.of(file.version()).filter(tag -> !tag.isEmpty()), offset));
    }

    @Override
    public void write(Location file, AtomicFile.Content content) throws IOException {
        try (var upload = new S3Upload(http(), file)) {
            upload.send(content);
        }
    }

    @Override
    public void put(Location file, Path contents) throws IOException {
        try (FileChannel channel = FileChannel.open(contents);
                var upload = new S3Upload(http(), file)) {
            upload.send(channel);
        }
    }

    /** A copy of a file onto itself renews its age. */
    @Override
    public void copy(Location from, Location to) throws IOException {
        var headers =
                new HashMap<>(Map.of(S3Upload.COPY_SOURCE, Target.ofFile(from).asCopySource()));
        if (from.equals(to))
            headers.putAll(Map.of("x-amz-metadata-directive", "REPLACE", "Content-Type", S3Upload.TYPE));
        Optional<FileEntry> tooLarge = explained("write " + to, () -> {
            try {
                var _ = http().xml(S3Request.of("PUT", to, headers), "CopyObjectResult");
                return Optional.empty();
            } catch (S3Refusal refusal) {
                // Servers have several codes for a source above their limit, which is 5 GB at Amazon.
                if (refusal.status != 400) throw refusal;
                return Optional.of(
                        find(from).filter(file -> file.sizeBytes() > 0).orElseThrow(() -> refusal));
            }
        });
        if (tooLarge.isEmpty()) return;
        try (var upload = new S3Upload(http(), to)) {
            upload.copy(tooLarge.get(), COPY_PART_BYTES);
        }
    }

    @Override
    public void delete(Location file) throws IOException {
        var _ = explained("delete " + file, () -> http().headers(S3Request.of("DELETE", file, Map.of())));
    }

    private S3Http http() {
        return new S3Http(server);
    }

    static <T> T explained(String action, S3Http.Read<T> requests) throws IOException {
        try {
            return requests.run();
        } catch (NumberFormatException | DateTimeParseException unusable) {
            throw new IOException(message(action, "the server has sent no valid size or time. Check the endpoint"));
        } catch (IOException failure) {
            if (Thread.currentThread().isInterrupted())
                throw new InterruptedIOException(message(action, "it was interrupted"));
            Duration pause = RetryAfter.of(failure);
            String message = message(action, String.valueOf(failure.getMessage()));
            throw pause.isPositive()
                    ? new RetryAfter.Failure(message + ". It asks to wait " + pause.toSeconds() + " s", pause)
                    : new IOException(message);
        } catch (LinkageError clash) {
            throw new IOException(message(
                    action,
                    "the jars of the AWS SDK have different versions, or one is missing. Import the SDK's BOM, in version 2.21 or later: "
                            + clash));
        }
    }

    private static String message(String action, String reason) {
        return PrintableText.of("Could not " + action + ": " + reason);
    }
}
