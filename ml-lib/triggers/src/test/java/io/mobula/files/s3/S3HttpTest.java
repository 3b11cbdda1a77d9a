package io.mobula.files.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.mobula.api.spi.HttpRoute;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.trigger.files.S3Access;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of the client, and its reactions to a server that misbehaves. */
class S3HttpTest {
    private static final Location FILE = Location.of("s3://box/file");
    private static final String EMPTY_PAGE = "<ListBucketResult/>";

    private record Request(String method, URI uri, Headers headers) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    /** The answers to the next requests. Later ones get an empty page. */
    private final Deque<HttpHandler> answers = new ConcurrentLinkedDeque<>();

    private final HttpServer server;
    private final S3Access access;

    S3HttpTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", exchange -> {
            try (exchange) {
                requests.add(new Request(
                        exchange.getRequestMethod(), exchange.getRequestURI(), exchange.getRequestHeaders()));
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                exchange.getResponseHeaders().set("ETag", "tag");
                Objects.requireNonNullElse(answers.poll(), answer(200, EMPTY_PAGE))
                        .handle(exchange);
            }
        });
        server.start();
        access = new S3Access(
                "eu-west-1", "http://127.0.0.1:" + server.getAddress().getPort() + "/s3/", "key-id", "the-key");
    }

    private static HttpHandler answer(int status, String body) {
        return exchange -> {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        };
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private FileSystem files(int attempts) {
        return new S3FileSystem(access.server(name -> name, attempts));
    }

    private List<FileEntry> list() throws IOException {
        return files(1).list(Location.of("s3://box/"));
    }

    private String header(int request, String name) {
        return String.valueOf(requests.get(request).headers().getFirst(name));
    }

    @ParameterizedTest
    @CsvSource({"<EncodingType>url</EncodingType>, a b+ü", "'', a+b%2B%C3%BC"})
    void aSignedRequestGetsAPageWithItsKeysAsTheServerMeansThem(String encoding, String key) throws IOException {
        answers.add(answer(200, """
                <ListBucketResult>%s<IsTruncated>true</IsTruncated><NextContinuationToken>a+b=</NextContinuationToken>
                <Contents><Key>in ü/a+b%%2B%%C3%%BC</Key><LastModified>1970-01-01T00:00:00.000Z</LastModified>
                <Size>3</Size><ETag>&quot;1&quot;</ETag></Contents></ListBucketResult>""".formatted(encoding)));
        Location folder = Location.of("s3://box/in ü/");
        assertEquals(List.of(new FileEntry(folder.resolve(key), 3, Instant.EPOCH, "\"1\"")), files(1).list(folder));
        Request request = requests.getLast();
        assertEquals("/s3/box", request.uri().getPath());
        assertEquals(
                Set.of("list-type=2", "encoding-type=url", "prefix=in%20%C3%BC%2F", "continuation-token=a%2Bb%3D"),
                Set.of(request.uri().getRawQuery().split("&", -1)));
        String signature = request.headers().getFirst("Authorization");
        assertTrue(signature.matches("AWS4-HMAC-SHA256 Credential=key-id/\\d{8}/eu-west-1/s3/.*"), signature);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | <Error><Code>AccessDenied</Code><Message>key-id</Message></Error>    | 403 AccessDenied (***). Check
            200 | <html>Welcome</html>                                                 | Check the bucket
            200 | <ListBucketResult><Contents><Key>a</Key></Contents></ListBucketResult> | no valid size
            502 | Bad gateway                                                          | answered 502. Check
            200 | <ListBucketResult><Contents>                                         | not XML
            200 | <ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult> | only a part
            """)
    void aWrongAnswerIsNeverAnEmptyBucket(int status, String body, String expected) {
        answers.add(answer(status, body));
        String message = assertThrows(IOException.class, this::list).getMessage();
        assertTrue(message.contains(expected) && !message.contains("key-id"), message);
        assertEquals(1, requests.size());
    }

    @Test
    void aPassingFailureIsRepeatedAndARefusalIsNot() throws IOException {
        answers.addAll(List.of(answer(503, ""), answer(200, ""), answer(403, "")));
        files(4).delete(FILE);
        assertThrows(IOException.class, () -> files(4).delete(FILE));
        assertEquals(3, requests.size());
    }

    @Test
    void aRedirectNamesTheRegionOfTheBucket() {
        answers.add(exchange -> {
            exchange.getResponseHeaders().set("x-amz-bucket-region", "ap-south-1");
            answer(301, "").handle(exchange);
        });
        String message = assertThrows(IOException.class, this::list).getMessage();
        assertTrue(message.contains("The bucket is in the region ap-south-1"), message);
    }

    @Test
    void aMissingBucketIsNoMissingFile() {
        answers.add(answer(404, "<Error><Code>NoSuchBucket</Code></Error>"));
        assertThrows(IOException.class, () -> files(1).open(FILE));
    }

    @Test
    void aRefusedPartIsSentAgainAndAnErrorWithStatus200AbortsTheUpload() {
        answers.addAll(List.of(
                answer(200, "<UploadId>7</UploadId>"),
                answer(503, ""),
                answer(200, ""),
                answer(200, ""),
                answer(200, "<Error><Code>InvalidPart</Code></Error>")));
        var failure =
                assertThrows(IOException.class, () -> files(2).write(FILE, out -> out.write(new byte[(16 << 20) + 5])));
        assertTrue(failure.toString().contains("InvalidPart"), failure::toString);
        assertEquals(
                List.of("POST", "PUT", "PUT", "PUT", "POST", "DELETE"),
                requests.stream().map(Request::method).toList());
        assertEquals(
                List.of("16777216", "16777216", "5"),
                Stream.of(1, 2, 3).map(part -> header(part, "Content-Length")).toList());
    }

    private static void breakOff(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 6);
        exchange.getResponseBody().write("012".getBytes(UTF_8));
        exchange.getResponseBody().flush();
    }

    private String read(int attempts) throws IOException {
        try (InputStream in = files(attempts).open(FILE).orElseThrow()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void aBrokenDownloadContinuesWithTheSameVersion() throws IOException {
        answers.add(S3HttpTest::breakOff);
        // The client may lose the bytes that came just before the break.
        answers.add(exchange ->
                (header(1, "Range").equals("bytes=3-") ? answer(206, "345") : answer(200, "012345")).handle(exchange));
        assertEquals("012345", read(2));
    }

    @Test
    void aBrokenDownloadIsNeverTakenForTheWholeFile() {
        answers.add(S3HttpTest::breakOff);
        assertThrows(IOException.class, () -> read(1));
    }

    @Test
    void aServerThatIgnoresTheRangeIsRefused() {
        var failure =
                assertThrows(IOException.class, () -> files(1).open(new FileEntry(FILE, 9, Instant.EPOCH, "tag"), 2));
        assertTrue(failure.toString().contains("Range"), failure::toString);
    }

    @Test
    void aSilentServerEndsARead() throws IOException {
        var hasFailed = new CompletableFuture<Boolean>();
        answers.add(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
            hasFailed.join();
        });
        try (InputStream body = new S3Http(access.server(name -> name, 1))
                .open(S3Request.of("GET", FILE, Map.of()))
                .body()) {
            var failure = assertThrows(IOException.class, () -> new TimedBody(body, Duration.ofMillis(50)).read());
            assertTrue(failure.toString().contains("has not come within"), failure::toString);
        } finally {
            hasFailed.complete(true);
        }
    }

    @Test
    void aRefusedRequestIsSignedAgainWithTheTimeOfTheServer() throws IOException {
        // The JDK's server always sends its own date, so this one writes its answers itself.
        try (var socket = new ServerSocket(0, 2, InetAddress.ofLiteral("127.0.0.1"))) {
            var times = CompletableFuture.supplyAsync(
                    () -> List.of(signedAt(socket, 403), signedAt(socket, 204)), Thread::startVirtualThread);
            var skewed = new S3Access("r", "http://127.0.0.1:" + socket.getLocalPort(), "key-id", "the-key");
            new S3FileSystem(skewed.server(name -> name, 2)).delete(FILE);
            assertTrue(times.join().getLast().contains("20010101T00"), times.join()::toString);
        }
    }

    private static String signedAt(ServerSocket socket, int status) {
        try (Socket client = socket.accept()) {
            List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            client.getOutputStream()
                    .write(("HTTP/1.1 " + status
                                    + " X\r\nDate: Mon, 01 Jan 2001 00:10:00 GMT\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                            .getBytes(UTF_8));
            return head.stream()
                    .filter(line -> line.startsWith("X-Amz-Date"))
                    .findAny()
                    .orElseThrow();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private record Proxied(Bucket bucket) implements S3Server {
        @Override
        public Bucket bucket(String name) {
            return bucket;
        }

        @Override
        public Optional<Keys> keys() {
            return Optional.empty();
        }

        @Override
        public String keysName() {
            return "no keys";
        }
    }

    @Test
    void aRequestTakesItsRoute() throws IOException {
        var route = new HttpRoute(
                URI.create(access.endpoint() + "box"),
                ProxySelector.of(server.getAddress()),
                Map.of("Proxy-Authorization", "Basic eDp5"));
        new S3FileSystem(new Proxied(new S3Server.Bucket(route, "r", "s3"))).delete(FILE);
        assertTrue(requests.getFirst().uri().isAbsolute(), "only a proxy gets the whole URL");
        assertEquals("Basic eDp5", requests.getFirst().headers().getFirst("Proxy-Authorization"));
    }

    @Test
    void theAwsSettingsOfTheProcessHaveNoEffect(@TempDir Path folder) throws IOException {
        String unreadable = Files.writeString(folder.resolve("config"), "[no profile\nat all")
                .toString();
        String elsewhere = access.endpoint() + "elsewhere";
        Map<String, String> settings = Map.of(
                "aws.configFile", unreadable,
                "aws.sharedCredentialsFile", unreadable,
                "aws.accessKeyId", "of-the-node",
                "aws.secretAccessKey", "of-the-node",
                "aws.defaultsMode", "auto",
                "aws.ec2MetadataServiceEndpoint", elsewhere,
                "aws.endpointUrlS3", elsewhere,
                "aws.useFipsEndpoint", "true",
                "aws.useDualstackEndpoint", "true");
        settings.forEach(System::setProperty);
        try {
            var _ = list();
        } finally {
            settings.keySet().forEach(System::clearProperty);
        }
        assertEquals(
                List.of("/s3/box"),
                requests.stream().map(request -> request.uri().getPath()).toList());
        assertTrue(requests.getFirst().headers().getFirst("Authorization").contains("Credential=key-id/"));
    }

    @ParameterizedTest
    @CsvSource({"box, https://box.s3.eu-west-1.amazonaws.com/", "a.box, https://s3.eu-west-1.amazonaws.com/a.box"})
    void theAddressOfAmazonHasTheBucketInItsHostIfACertificateCoversThat(String name, String address) {
        assertEquals(
                URI.create(address),
                new S3Access("eu-west-1", "", "", "")
                        .server(secret -> secret, 1)
                        .bucket(name)
                        .route()
                        .uri());
    }
}
