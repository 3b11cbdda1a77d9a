package io.mobula.s3;

import io.mobula.api.CheckReturnValue;
import io.mobula.workflow.ArtifactStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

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
        try {
            new Upload(server.client(), bucket, prefix + key).send(file);
        } catch (RuntimeException failure) {
            throw S3Errors.of("write " + location(key), server, failure);
        }
    }

    @Override
    protected Optional<InputStream> get(String key) throws IOException {
        try {
            return Optional.of(
                    server.client().getObject(get -> get.bucket(bucket).key(prefix + key)));
        } catch (NoSuchKeyException missing) {
            return Optional.empty();
        } catch (RuntimeException failure) {
            throw S3Errors.of("read " + location(key), server, failure);
        }
    }

    @Override
    protected OptionalLong size(String key) throws IOException {
        try {
            return OptionalLong.of(server.client()
                    .headObject(head -> head.bucket(bucket).key(prefix + key))
                    .contentLength());
        } catch (NoSuchKeyException missing) {
            return OptionalLong.empty();
        } catch (RuntimeException failure) {
            throw S3Errors.of("find " + location(key), server, failure);
        }
    }

    @Override
    protected List<StoredKey> listKeys(String folder) throws IOException {
        try {
            return server
                    .client()
                    .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix + folder))
                    .contents()
                    .stream()
                    .map(object -> new StoredKey(
                            object.key().substring(prefix.length()), object.size(), object.lastModified()))
                    .toList();
        } catch (RuntimeException failure) {
            throw S3Errors.of("list " + location(folder), server, failure);
        }
    }

    @Override
    protected boolean deleteIfOlder(String key, Instant limit) throws IOException {
        try {
            Instant written = server.client()
                    .headObject(head -> head.bucket(bucket).key(prefix + key))
                    .lastModified();
            if (!written.isBefore(limit)) return false;
            server.client().deleteObject(delete -> delete.bucket(bucket).key(prefix + key));
            return true;
        } catch (NoSuchKeyException missing) {
            return false;
        } catch (RuntimeException failure) {
            throw S3Errors.of("delete " + location(key), server, failure);
        }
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
