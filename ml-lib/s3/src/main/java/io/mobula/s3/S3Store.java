package io.mobula.s3;

import io.mobula.api.CheckReturnValue;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.files.s3.S3FileSystem;
import io.mobula.workflow.ArtifactStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/**
 * An {@link ArtifactStore} in a bucket of Amazon S3 or of a compatible server.
 *
 * {@snippet :
 * ArtifactStore store = S3Store.of(URI.create("s3://models/nightly"), "eu-central-1");
 * }
 *
 * <p>The store holds no credentials. Each process that uses it finds its own: by default as the AWS SDK does, in
 * environment variables, a profile or the role of its machine.
 *
 * <p>A request that fails in the network or at the server is sent up to four times; {@code AWS_MAX_ATTEMPTS} changes
 * that. Uploads have a checksum, so the bucket may use Object Lock.
 *
 * <p>Cost: saving needs room for one copy of the artifact in {@code java.io.tmpdir}, because the hash names the object.
 *
 * <p>Thread safety: immutable.
 */
public final class S3Store extends ArtifactStore {
    private static final Pattern ADDRESS = Pattern.compile("s3://([\\w.-]+)((?:/[\\w=-][\\w.=-]*)*)/?");
    private static final Pattern ENDPOINT = Pattern.compile("https?://[^@?#/]+(/[\\w./-]*)?");
    private static final Pattern REGION = Pattern.compile("[\\w-]+");

    // Runs store these fields.
    private final String bucket;
    /** Empty, or folders with a slash at the end. */
    private final String prefix;

    private final Server server;

    private S3Store(String bucket, String prefix, Server server) {
        this.bucket = bucket;
        this.prefix = prefix;
        this.server = server;
    }

    /**
     * A store in a bucket that exists.
     *
     * @param address {@code s3://bucket} or {@code s3://bucket/folder}
     */
    public static S3Store of(URI address, String region) {
        // The messages do not repeat the arguments, which might contain a password.
        var parts = ADDRESS.matcher(address.toString());
        if (!parts.matches())
            throw new IllegalArgumentException(
                    "The address of an S3 store must be s3://bucket or s3://bucket/folder, with names of letters, digits, '.', '_', '=' and '-'");
        if (!REGION.matcher(region).matches())
            throw new IllegalArgumentException("The region of an S3 store must be a name such as eu-central-1");
        return new S3Store(
                parts.group(1),
                (parts.group(2) + "/").substring(1),
                new Server(region, Optional.empty(), DefaultCredentialsProvider.class));
    }

    /** Uses another server than Amazon's, such as {@code https://storage.example.com:9000}. */
    @CheckReturnValue
    public S3Store endpoint(URI url) {
        checkEndpoint(url.toString());
        return new S3Store(
                bucket, prefix, new Server(server.region(), Optional.of(url.toString()), server.credentials()));
    }

    static void checkEndpoint(String url) {
        if (!ENDPOINT.matcher(url).matches())
            throw new IllegalArgumentException(
                    "The endpoint of an S3 store must be an http or https URL without a user, a password or a query");
    }

    /**
     * Takes the credentials from this provider only. Each process makes its own instance, so no secret is recorded.
     *
     * @param provider a class with a public static method {@code create()}, as the SDK's providers have, or with a public
     *     constructor without parameters
     */
    @CheckReturnValue
    public S3Store credentials(Class<? extends AwsCredentialsProvider> provider) {
        var _ = Server.factory(provider);
        return new S3Store(bucket, prefix, new Server(server.region(), server.endpoint(), provider));
    }

    @Override
    protected void put(String key, Path file) throws IOException {
        files().put(file(key), file);
    }

    @Override
    protected Optional<InputStream> get(String key) throws IOException {
        return files().open(file(key));
    }

    @Override
    protected OptionalLong size(String key) throws IOException {
        return files().find(file(key)).stream().mapToLong(FileEntry::sizeBytes).findFirst();
    }

    @Override
    protected List<StoredKey> listKeys(String folder) throws IOException {
        return files().list(file(folder)).stream()
                .map(entry -> new StoredKey(entry.location().relativeTo(file("")), entry.sizeBytes(), entry.written()))
                .toList();
    }

    @Override
    protected boolean deleteIfOlder(String key, Instant limit) throws IOException {
        boolean isOlder = isOlder(key, limit);
        if (isOlder) files().delete(file(key));
        return isOlder;
    }

    @Override
    protected void renewAge(String key) throws IOException {
        if (isOlder(key, Instant.now().minus(Duration.ofDays(1)))) files().copy(file(key), file(key));
    }

    private boolean isOlder(String key, Instant limit) throws IOException {
        return files().find(file(key))
                .filter(entry -> entry.written().isBefore(limit))
                .isPresent();
    }

    private FileSystem files() {
        return new S3FileSystem(server);
    }

    private Location file(String key) {
        return Location.of(location(key));
    }

    @Override
    public String toAddress() {
        boolean hasDefaultCredentials = server.credentials().equals(DefaultCredentialsProvider.class);
        return location("") + "?region=" + server.region()
                + server.endpoint().map(url -> "&endpoint=" + url).orElse("")
                + (hasDefaultCredentials
                        ? ""
                        : "&credentials=" + server.credentials().getName());
    }

    @Override
    protected String location(String key) {
        return "s3://" + bucket + "/" + prefix + key;
    }

    @Override
    public String toString() {
        return location("");
    }
}
