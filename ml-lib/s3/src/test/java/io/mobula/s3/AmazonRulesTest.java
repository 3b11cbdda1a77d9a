package io.mobula.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.utils.Md5Utils;

/** Roles, SSO and Object Lock. One server on the loopback interface answers for all of Amazon's services. */
class AmazonRulesTest {
    private static final String PROFILES = """
            [profile keys]
            aws_access_key_id = own-id
            aws_secret_access_key = own-secret
            [profile role]
            role_arn = arn:aws:iam::123456789012:role/writer
            source_profile = keys
            [profile web]
            role_arn = arn:aws:iam::123456789012:role/writer
            web_identity_token_file = TOKEN_FILE
            [profile login]
            login_session = ada
            [profile sso]
            sso_session = company
            sso_account_id = 123456789012
            sso_role_name = writer
            [sso-session company]
            sso_region = us-east-1
            sso_start_url = http://127.0.0.1/start
            """;

    private final Properties before = (Properties) System.getProperties().clone();
    private final List<String> uploads = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private S3Store store;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
        server.start();
        String port = Integer.toString(server.getAddress().getPort());
        Path token = Files.writeString(folder.resolve("token"), "web-token");
        Map.of(
                        "aws.configFile",
                        Files.writeString(folder.resolve("config"), PROFILES.replace("TOKEN_FILE", token.toString()))
                                .toString(),
                        "aws.sharedCredentialsFile",
                        folder.resolve("none").toString(),
                        "aws.disableEc2Metadata",
                        "true",
                        "aws.region",
                        "us-east-1",
                        "aws.endpointUrl",
                        "http://127.0.0.1:" + port,
                        "user.home",
                        folder.toString(),
                        // A client that ignored the endpoint would still not reach Amazon.
                        "https.proxyHost",
                        "127.0.0.1",
                        "https.proxyPort",
                        port)
                .forEach(System::setProperty);
        store = S3Store.of(URI.create("s3://bucket"), "us-east-1").endpoint(URI.create("http://127.0.0.1:" + port));
    }

    @AfterEach
    void stop() {
        System.setProperties(before);
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String answer = "<CompleteMultipartUploadResult><UploadId>1</UploadId></CompleteMultipartUploadResult>";
            if (exchange.getRequestMethod().equals("PUT")) {
                uploads.add(exchange.getRequestHeaders().getFirst("Content-MD5") + " "
                        + exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + exchange.getRequestHeaders().getFirst("X-Amz-Security-Token"));
                exchange.getResponseHeaders().set("ETag", "1");
                answer = "";
            } else if (exchange.getRequestURI().getPath().equals("/")) {
                answer = """
                        <%1$sResponse><%1$sResult><Credentials><AccessKeyId>role-id</AccessKeyId>
                        <SecretAccessKey>role-secret</SecretAccessKey><SessionToken>role-token</SessionToken>
                        <Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></%1$sResult></%1$sResponse>""".formatted(new String(body, UTF_8).replaceFirst("Action=(\\w+).*", "$1"));
            }
            exchange.sendResponseHeaders(200, answer.isEmpty() ? -1 : answer.length());
            exchange.getResponseBody().write(answer.getBytes(UTF_8));
        }
    }

    private S3Store withProfile(String name) {
        System.setProperty("aws.profile", name);
        return store.credentials(ProfileCredentialsProvider.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"role", "web"})
    void aProfileWithARoleGetsItsKeysFromSts(String profile) throws IOException {
        var _ = withProfile(profile).saveJson("number", 1);
        assertTrue(uploads.getFirst().contains("Credential=role-id/"), uploads::toString);
        assertTrue(uploads.getFirst().endsWith(" role-token"), uploads::toString);
    }

    @Test
    void aProfileOfAwsLoginLooksForItsSession() {
        String said = assertThrows(IOException.class, () -> withProfile("login").saveJson("number", 1))
                .getMessage();
        assertTrue(said.contains("login_session `ada` not found"), said);
    }

    @Test
    void anonymousCredentialsSignNothing() throws IOException {
        var _ = store.credentials(AnonymousCredentialsProvider.class).saveJson("number", 1);
        assertTrue(uploads.getFirst().endsWith(" null null"), uploads::toString);
    }

    /** Each row has its own bucket, because a process remembers the addresses. No request is sent. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eu-west-1  | box                 | false | https://box.s3.eu-west-1.amazonaws.com/ eu-west-1 s3
            eu-west-1  | a.box               | false | https://s3.eu-west-1.amazonaws.com/a.box/ eu-west-1 s3
            cn-north-1 | china               | false | https://china.s3.cn-north-1.amazonaws.com.cn/ cn-north-1 s3
            aws-global | global              | false | https://global.s3.amazonaws.com/ us-east-1 s3
            us-west-2  | fips                | true  | https://fips.s3-fips.us-west-2.amazonaws.com/ us-west-2 s3
            us-west-2  | a--usw2-az1--x-s3   | false | https://a--usw2-az1--x-s3.s3express-usw2-az1.us-west-2.amazonaws.com/ us-west-2 s3express
            """)
    void theSdkChoosesTheHostOfABucket(String region, String name, String fips, String expected) throws IOException {
        System.clearProperty("aws.endpointUrl");
        System.setProperty("aws.useFipsEndpoint", fips);
        var bucket = new Server(region, Optional.empty(), ProfileCredentialsProvider.class).bucket(name);
        assertEquals(expected, bucket.route().uri() + " " + bucket.region() + " " + bucket.service());
    }

    @Test
    void aStoreWithoutAnEndpointUsesThatOfItsProcess() throws IOException {
        var bucket = new Server("us-east-1", Optional.empty(), ProfileCredentialsProvider.class).bucket("own");
        assertEquals(
                System.getProperty("aws.endpointUrl") + "/own/",
                bucket.route().uri().toString());
    }

    @Test
    void aMissingSsoLoginIsExplainedInTheWordsOfTheSdk() {
        String said = assertThrows(IOException.class, () -> withProfile("sso").saveJson("number", 1))
                .getMessage();
        assertTrue(said.contains("run aws sso login"), said);
    }

    @Test
    void aSmallFileAndEachPartOfALargeOneHaveTheChecksumThatObjectLockNeeds() throws IOException {
        S3Store locked = withProfile("keys");
        var _ = locked.write("small", out -> out.write(new byte[] {7}));
        assertEquals(Md5Utils.md5AsBase64(new byte[] {7}), uploads.getFirst().split(" ", 2)[0]);
        uploads.clear();
        var part = new byte[32 << 20];
        var _ = locked.write("large", out -> {
            out.write(part);
            out.write(7);
        });
        assertEquals(
                List.of(Md5Utils.md5AsBase64(part), Md5Utils.md5AsBase64(new byte[] {7})),
                uploads.stream().limit(2).map(upload -> upload.split(" ", 2)[0]).toList());
    }
}
