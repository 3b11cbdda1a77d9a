package io.mobula.s3;

import io.mobula.api.spi.HttpRoute;
import io.mobula.files.s3.S3FileSystem;
import io.mobula.files.s3.S3Server;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * A server whose addresses and credentials the AWS SDK finds. Runs store its fields.
 *
 * @param endpoint empty for Amazon
 */
record Server(String region, Optional<String> endpoint, Class<? extends AwsCredentialsProvider> credentials)
        implements S3Server {
    private static final String SDK = "software.amazon.awssdk.";

    /** A provider keeps the keys of a role until they expire. */
    private static final Map<Server, AwsCredentialsProvider> PROVIDERS = new ConcurrentHashMap<>();

    private static final Map<List<String>, Bucket> AMAZON_BUCKETS = new ConcurrentHashMap<>();

    /** The method or constructor that makes a provider. */
    static Executable factory(Class<?> provider) {
        Stream<Method> creators = Arrays.stream(provider.getMethods())
                .filter(method -> method.getName().equals("create") && Modifier.isStatic(method.getModifiers()));
        return Stream.<Executable>concat(creators, Arrays.stream(provider.getConstructors()))
                .filter(factory -> factory.getParameterCount() == 0 && Modifier.isPublic(provider.getModifiers()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(provider.getName()
                        + " must be public, with a public static create() or a public constructor without parameters"));
    }

    @Override
    public Bucket bucket(String name) throws IOException {
        if (endpoint.isPresent()) return Bucket.at(endpoint.get(), name, region);
        try {
            return AMAZON_BUCKETS.computeIfAbsent(List.of(region, name), _ -> askSdk(name));
        } catch (SdkException wrong) {
            throw new IOException(describe(wrong) + ". Check the region and the AWS settings of this process");
        }
    }

    /**
     * The SDK knows the host of each region and kind of bucket, and settings such as {@code AWS_USE_FIPS_ENDPOINT}. Its
     * public API tells the host and the scope of signatures only in a presigned URL. No request is sent.
     */
    private Bucket askSdk(String name) {
        try (S3Presigner presigner = S3Presigner.builder()
                .region(Region.of(region))
                .credentialsProvider(() -> AwsBasicCredentials.create("none", "none"))
                .disableS3ExpressSessionAuth(true)
                .build()) {
            SdkHttpRequest example = presigner
                    .presignGetObject(presign -> presign.signatureDuration(Duration.ofMinutes(1))
                            .getObjectRequest(get -> get.bucket(name).key("file")))
                    .httpRequest();
            // Its form is KEY-ID/DATE/REGION/SERVICE/aws4_request.
            String[] scope = example.firstMatchingRawQueryParameter("X-Amz-Credential")
                    .orElseThrow()
                    .split("/", -1);
            return new Bucket(HttpRoute.of(example.getUri().resolve(".")), scope[2], scope[3]);
        }
    }

    @Override
    public Optional<Keys> keys() throws IOException {
        AwsCredentials found;
        try {
            found = PROVIDERS.computeIfAbsent(this, Server::newProvider).resolveCredentials();
        } catch (RuntimeException failure) {
            Throwable reason =
                    failure instanceof UndeclaredThrowableException made ? made.getUndeclaredThrowable() : failure;
            throw new IOException(
                    "%s has no credentials in this process (%s). Set them up for the program and for every node"
                            .formatted(credentials.getSimpleName(), describe(reason)));
        }
        if (found.accessKeyId() == null) return Optional.empty(); // from AnonymousCredentialsProvider
        return Optional.of(new Keys(
                found.accessKeyId(),
                found.secretAccessKey(),
                found instanceof AwsSessionCredentialsIdentity session
                        ? Optional.of(session.sessionToken())
                        : Optional.empty()));
    }

    @Override
    public String keysName() {
        return "the credentials of " + credentials.getSimpleName();
    }

    @Override
    public int attempts() {
        return SdkSystemSetting.AWS_MAX_ATTEMPTS.getIntegerValue().orElse(USUAL_ATTEMPTS);
    }

    /** Names the exception. Adds its message if the SDK has written it: that of a user's provider may have any secret. */
    private static String describe(Throwable failure) {
        boolean isOfSdk = Stream.of(failure.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> !name.startsWith(SDK + "core.exception.") && !name.startsWith(SDK + "utils."))
                .limit(1)
                .anyMatch(name -> name.startsWith(SDK));
        String name = failure.getClass().getName();
        return isOfSdk && failure.getMessage() != null
                ? name + ": " + S3FileSystem.withoutKeys(failure.getMessage())
                : name;
    }

    private AwsCredentialsProvider newProvider() {
        try {
            return factory(credentials) instanceof Method create
                    ? (AwsCredentialsProvider) create.invoke(null)
                    : credentials.getConstructor().newInstance();
        } catch (ReflectiveOperationException failure) {
            throw new UndeclaredThrowableException(failure.getCause() == null ? failure : failure.getCause());
        }
    }
}
