package io.mobula.s3;

import java.net.URI;
import java.util.HashMap;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/** Reads the address of a store, as {@link S3Store#toAddress} writes it. */
final class S3Addresses {
    private static final Set<String> OPTIONS = Set.of("region", "endpoint", "credentials");

    private S3Addresses() {}

    /** @param defaults gives the region and the endpoint unless the address does */
    static S3Store open(String address, S3Storage defaults) {
        // The messages do not repeat the address, which might contain a password.
        String[] parts = address.split("\\?", 2);
        var options = new HashMap<String, String>();
        for (String option : parts.length == 1 ? new String[0] : parts[1].split("&", -1)) {
            String[] pair = option.split("=", 2);
            if (pair.length < 2 || !OPTIONS.contains(pair[0]) || options.put(pair[0], pair[1]) != null) throw wrong();
        }
        Server server = defaults.server(options.get("region"), options.get("endpoint"));
        S3Store store = S3Store.of(uri(parts[0]), server.region());
        if (server.endpoint().isPresent())
            store = store.endpoint(uri(server.endpoint().get()));
        if (options.containsKey("credentials")) store = store.credentials(provider(options.get("credentials")));
        return store;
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
