package io.mobula.s3;

import io.mobula.files.FileSystem;
import io.mobula.files.s3.S3FileSystem;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.spi.StorageModule;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;

/**
 * Serves {@code s3://} locations to tables and stores, which find it as a service. The region and the endpoint come
 * from the AWS SDK's system properties and variables, such as {@code AWS_REGION} and {@code AWS_ENDPOINT_URL}.
 */
public final class S3Storage implements StorageModule {
    private final @Nullable String endpoint = first(
            System.getProperty("aws.endpointUrlS3"),
            System.getenv("AWS_ENDPOINT_URL_S3"),
            System.getProperty("aws.endpointUrl"),
            System.getenv("AWS_ENDPOINT_URL"));

    private final @Nullable String region = first(
            System.getProperty("aws.region"),
            System.getenv("AWS_REGION"),
            System.getenv("AWS_DEFAULT_REGION"),
            regionOfProfile());

    public S3Storage() {}

    @Override
    public String scheme() {
        return "s3";
    }

    @Override
    public ArtifactStore store(String address) {
        return S3Addresses.open(address, this);
    }

    @Override
    public FileSystem files() {
        return new S3FileSystem(server(null, null));
    }

    /** Takes what is not given from the process that has made this object. */
    Server server(@Nullable String givenRegion, @Nullable String givenEndpoint) {
        String url = first(givenEndpoint, endpoint);
        String name = first(givenRegion, region, url == null ? null : "us-east-1");
        if (name == null)
            throw new IllegalArgumentException(
                    "An s3:// location needs a region. Set AWS_REGION, or AWS_ENDPOINT_URL for another server than Amazon's");
        if (url != null) S3Store.checkEndpoint(url);
        return new Server(name, Optional.ofNullable(url), DefaultCredentialsProvider.class);
    }

    /** The SDK's default chain is not used, because it ends with a slow request to the machine's metadata service. */
    private static @Nullable String regionOfProfile() {
        try {
            return new AwsProfileRegionProvider().getRegion().id();
        } catch (SdkClientException none) {
            return null;
        }
    }

    private static @Nullable String first(@Nullable String... values) {
        return Stream.of(values)
                .filter(value -> value != null && !value.isBlank())
                .findFirst()
                .orElse(null);
    }
}
