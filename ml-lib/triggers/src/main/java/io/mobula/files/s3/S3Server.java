package io.mobula.files.s3;

import io.mobula.api.spi.HttpRoute;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/** Tells the client where buckets are, and which keys sign a request. The client asks before each request. */
public interface S3Server {
    int USUAL_ATTEMPTS = 4;

    /**
     * @param route leads to the URL that the keys of objects are appended to
     * @param region the region that signatures name, as they name the service
     */
    record Bucket(HttpRoute route, String region, String service) {
        /** A bucket of another server than Amazon's. Not all of those have a host name for each bucket. */
        public static Bucket at(String endpoint, String name, String region) {
            return new Bucket(HttpRoute.of(URI.create(endpoint.replaceFirst("/$", "") + "/" + name)), region, "s3");
        }
    }

    /** @param token belongs to the keys of a session, such as those of a role */
    record Keys(String id, String secret, Optional<String> token) {
        @Override
        public String toString() {
            return "***";
        }
    }

    Bucket bucket(String name) throws IOException;

    /** Empty for a public bucket. */
    Optional<Keys> keys() throws IOException;

    /** Names the keys in messages, such as {@code the credentials of the step}. */
    String keysName();

    /** How often a request is sent if the network or the server fails. */
    default int attempts() {
        return USUAL_ATTEMPTS;
    }
}
