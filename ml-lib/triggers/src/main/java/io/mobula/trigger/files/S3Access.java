package io.mobula.trigger.files;

import io.mobula.api.spi.HttpRoute;
import io.mobula.files.s3.S3Server;
import java.net.URI;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * How to reach a bucket.
 *
 * @param endpoint the address of a server other than Amazon's; may be empty
 * @param keyIdSecret the name of the secret with the access key's id; empty for a public bucket
 * @param keySecret the name of the secret with the secret access key
 */
public record S3Access(String region, String endpoint, String keyIdSecret, String keySecret) {
    public static final S3Access DEFAULT = new S3Access("us-east-1", "", "", "");

    /** @param secrets returns the value of a secret; it is asked at once */
    public Server server(UnaryOperator<String> secrets, int attempts) {
        Optional<S3Server.Keys> keys = keyIdSecret.isEmpty()
                ? Optional.empty()
                : Optional.of(new S3Server.Keys(
                        secrets.apply(keyIdSecret).strip(),
                        secrets.apply(keySecret).strip(),
                        Optional.empty()));
        return new Server(this, keys, attempts);
    }

    /** It uses no settings and no credentials of its process, so a trigger cannot act with the rights of its node. */
    public record Server(S3Access access, Optional<Keys> keys, int attempts) implements S3Server {
        @Override
        public Bucket bucket(String name) {
            if (!access.endpoint.isEmpty()) return Bucket.at(access.endpoint, name, access.region);
            String amazon = "s3." + access.region + ".amazonaws.com/";
            // Amazon's certificates do not cover host names with further dots.
            URI address = URI.create("https://" + (name.contains(".") ? amazon + name : name + "." + amazon));
            return new Bucket(HttpRoute.of(address), access.region, "s3");
        }

        @Override
        public String keysName() {
            return "the keys";
        }
    }
}
