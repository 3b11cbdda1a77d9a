package io.mobula.s3;

import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.spi.StoreProvider;
import java.net.URI;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/** Lets {@link ArtifactStore#at} open addresses that begin with {@code s3://}. Programs do not call it. */
public final class S3Addresses implements StoreProvider {
    private static final Set<String> OPTIONS = Set.of("region", "endpoint", "credentials");

    @Override
    public Optional<ArtifactStore> open(String address) {
        if (!address.startsWith("s3://")) return Optional.empty();
        // The messages do not repeat the address, which might contain a password.
        String[] parts = address.split("\\?", 2);
        var options = new HashMap<String, String>();
        for (String option : parts.length == 1 ? new String[0] : parts[1].split("&", -1)) {
            String[] pair = option.split("=", 2);
            if (pair.length < 2 || !OPTIONS.contains(pair[0]) || options.put(pair[0], pair[1]) != null) throw wrong();
        }
        String region = Optional.ofNullable(options.get("region"))
                .or(() -> Optional.ofNullable(System.getenv("AWS_REGION")))
                .orElseThrow(() -> new IllegalArgumentException(
                        "The S3 store has no region. Add ?region=eu-central-1 to its address, or set AWS_REGION"));
        S3Store store = S3Store.of(uri(parts[0]), region);
        if (options.containsKey("endpoint")) store = store.endpoint(uri(options.get("endpoint")));
        if (options.containsKey("credentials")) store = store.credentials(provider(options.get("credentials")));
        return Optional.of(store);
    }

    private static URI uri(String text) {
        try {
            return URI.create(text);
        } catch (IllegalArgumentException malformed) {
            throw wrong();
        }
    }

    private static Class<? extends AwsCredentialsProvider> provider(String name) {
        try {
            return Class.forName(name, false, S3Addresses.class.getClassLoader())
                    .asSubclass(AwsCredentialsProvider.class);
        } catch (ClassNotFoundException | ClassCastException unknown) {
            throw new IllegalArgumentException(
                    "The option credentials of an S3 store must name an AwsCredentialsProvider on the class path");
        }
    }

    private static IllegalArgumentException wrong() {
        return new IllegalArgumentException(
                "The address of an S3 store must be like s3://bucket/folder?region=NAME&endpoint=URL&credentials=CLASS");
    }
}
