package io.mobula.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mobula.trigger.files.SeaweedServer;
import io.mobula.workflow.spi.RemoteStorage;
import io.mobula.workflow.spi.RemoteStorage.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests for tables, as a stand-in for a server sees them. */
class S3StorageTest {
    private static final String LISTING = """
            <ListBucketResult><EncodingType>url</EncodingType>
            <Contents><Key>in/</Key><Size>0</Size><ETag>v0</ETag></Contents>
            <Contents><Key>in/a%20b.csv</Key><Size>5</Size><LastModified>2026-03-01T00:00:01Z</LastModified><ETag>v1</ETag></Contents>
            </ListBucketResult>""";

    private final List<String> changes = new CopyOnWriteArrayList<>();

    @Test
    void listsReadsAndChangesObjects(@TempDir Path folder) throws IOException {
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        HttpServer server = HttpServer.create(address, 0, "/", this::answer);
        server.start();
        var before = (Properties) System.getProperties().clone();
        try {
            System.setProperty(
                    "aws.endpointUrlS3",
                    "http://127.0.0.1:" + server.getAddress().getPort());
            System.setProperty("aws.accessKeyId", SeaweedServer.ACCESS_KEY);
            System.setProperty("aws.secretAccessKey", SeaweedServer.SECRET_KEY);
            System.setProperty("aws.disableEc2Metadata", "true");
            RemoteStorage storage = RemoteStorage.of("s3://bucket");

            var entry = new Entry("s3://bucket/in/a b.csv", 5, "v1");
            assertEquals(List.of(entry), storage.list("s3://bucket/in/"));
            assertEquals(
                    Map.of(entry.url(), Instant.parse("2026-03-01T00:00:01Z")), storage.writeTimes("s3://bucket/in/"));
            try (InputStream rest = storage.open(entry, 2).orElseThrow()) {
                assertEquals("bytes=2-", new String(rest.readAllBytes(), UTF_8));
            }
            assertTrue(storage.open(new Entry(entry.url(), 5, "old"), 0).isEmpty());

            storage.put("s3://bucket/draft", Files.createFile(folder.resolve("empty")));
            storage.copy("s3://bucket/draft", "s3://bucket/part");
            storage.delete("s3://bucket/draft");
            assertEquals(
                    List.of("PUT /bucket/draft", "PUT /bucket/part from bucket/draft", "DELETE /bucket/draft"),
                    changes);
        } finally {
            System.setProperties(before);
            server.stop(0);
        }
    }

    /** The contents of an object are the range that was asked for. */
    private void answer(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        String version = exchange.getRequestHeaders().getFirst("If-Match");
        String source = exchange.getRequestHeaders().getFirst("x-amz-copy-source");
        String method = exchange.getRequestMethod();
        String body = version == null ? LISTING : exchange.getRequestHeaders().getFirst("Range");
        if (!method.equals("GET")) {
            changes.add(method + " " + exchange.getRequestURI().getPath() + (source == null ? "" : " from " + source));
            body = "<CopyObjectResult/>";
        }
        byte[] bytes = String.valueOf(body).getBytes(UTF_8);
        exchange.sendResponseHeaders("old".equals(version) ? 412 : 200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
