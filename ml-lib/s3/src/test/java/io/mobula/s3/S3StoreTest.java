package io.mobula.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.mobula.trigger.files.SeaweedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** The settings and error messages, which need no S3 server. */
public class S3StoreTest {
    public static final class NoKeys implements AwsCredentialsProvider {
        private NoKeys() {}

        public static NoKeys create() {
            return new NoKeys();
        }

        @Override
        public AwsCredentials resolveCredentials() {
            throw new IllegalStateException("secret-key is malformed");
        }
    }

    public static final class BrokenProvider implements AwsCredentialsProvider {
        public BrokenProvider() throws IOException {
            throw new IOException("secret-key cannot be read");
        }

        @Override
        public AwsCredentials resolveCredentials() {
            throw new AssertionError("No instance exists");
        }
    }

    private static S3Store store(String address) {
        return S3Store.of(URI.create(address), "us-east-1");
    }

    private static String message(Class<? extends Exception> type, Executable action) {
        Exception failure = assertThrows(type, action);
        assertFalse(failure.getMessage().contains("-key"), failure::getMessage);
        assertNull(failure.getCause());
        return failure.getMessage();
    }

    @Test
    void anAddressIsABucketAndFolders() {
        assertEquals("s3://b/", store("s3://b").toString());
        assertEquals("s3://b/x/y/", store("s3://b/x/y/").toString());
        for (String wrong : List.of("http://b", "s3://me:secret-key@b", "s3://b/../c", "s3://b?secret-key"))
            message(IllegalArgumentException.class, () -> store(wrong));
    }

    @Test
    void settingsThatWouldRecordASecretAreRefused() {
        S3Store store = store("s3://b");
        message(IllegalArgumentException.class, () -> store.endpoint(URI.create("http://me:secret-key@127.0.0.1")));
        message(IllegalArgumentException.class, () -> store.credentials(StaticCredentialsProvider.class));
    }

    @Test
    void errorsHaveNeitherKeysNorTheTextOfAUsersProvider() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    byte[] body = "<Error><Code>NoSuchBucket</Code><Message>None for %s</Message></Error>"
                            .formatted(SeaweedServer.ACCESS_KEY)
                            .getBytes(UTF_8);
                    exchange.sendResponseHeaders(404, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        try {
            S3Store store = store("s3://bucket")
                    .endpoint(
                            URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
            String refused = message(
                    IOException.class,
                    () -> store.credentials(S3StoreProcessIT.RightKeys.class).saveJson("number", 1));
            assertTrue(
                    refused.endsWith("404 NoSuchBucket (None for ***). Create the bucket, or correct its name"),
                    refused);
            String none = message(
                    IOException.class, () -> store.credentials(NoKeys.class).saveJson("number", 1));
            assertTrue(none.contains("NoKeys has no credentials in this process"), none);
            String broken = message(
                    IOException.class,
                    () -> store.credentials(BrokenProvider.class).saveJson("number", 1));
            assertTrue(broken.contains("no credentials in this process (java.io.IOException)"), broken);
        } finally {
            server.stop(0);
        }
    }
}
