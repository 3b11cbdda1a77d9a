package io.mobula.controlapi.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.sun.net.httpserver.HttpServer;
import io.mobula.config.LoginConfig;
import io.mobula.controlapi.ApiFixture;
import io.mobula.controlapi.ApiFixture.Answer;
import io.mobula.controlapi.ApiFixture.Client;
import io.mobula.controlapi.http.ServerSettings;
import io.mobula.controlapi.operation.ApiJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Logins with a provider that can send wrong tokens. The dashboard's {@code login.test.ts} uses a real provider. */
class ProviderLoginTest {
    private static final Map<String, Object> ANSWERS = new ConcurrentHashMap<>();
    private static final String METADATA = "/.well-known/openid-configuration";

    private static HttpServer provider;
    private static String issuer;
    private static ECKey key;
    private static ApiFixture first;
    private static ApiFixture second;

    private interface IdToken {
        String of(JWTClaimsSet.Builder validClaims) throws JOSEException;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, JOSEException {
        provider = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        provider.createContext("/", exchange -> {
            try (exchange) {
                Object answer = ANSWERS.get(exchange.getRequestURI().getPath());
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(answer == null ? 502 : 200, 0);
                exchange.getResponseBody().write(ApiJson.MAPPER.writeValueAsBytes(answer));
            }
        });
        provider.start();
        issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        key = new ECKeyGenerator(Curve.P_256).generate();
        ServerSettings settings = settings("cn=sales,ou=Büro=sales:runner", "staff=sales:viewer", "staff=ads:viewer");
        first = ApiFixture.embedded(folder, settings);
        second = first.another(settings);
        first.post("/api/v1/projects", Map.of("name", "sales")).ok();
    }

    private static ServerSettings settings(String... roles) {
        URI url = URI.create("http://127.0.0.1/mobula");
        var login = new LoginConfig(
                url, URI.create(issuer), "mobula", Optional.empty(), "openid", "email", "groups", List.of(roles));
        return new ServerSettings(
                ServerSettings.loopback(0).address(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(url),
                Optional.of(LoginConfig.ofArgument(login.toArgument())));
    }

    @BeforeEach
    void publish() {
        ANSWERS.put("/keys", new JWKSet(key).toJSONObject());
        ANSWERS.put(
                METADATA,
                Map.of(
                        "issuer",
                        issuer,
                        "authorization_endpoint",
                        issuer + "/auth",
                        "token_endpoint",
                        issuer + "/token",
                        "jwks_uri",
                        issuer + "/keys",
                        "subject_types_supported",
                        List.of("public")));
    }

    @AfterAll
    static void stop() {
        second.close();
        first.close();
        provider.stop(0);
    }

    private static String signed(JWTClaimsSet.Builder claims) throws JOSEException {
        return signed(claims, key);
    }

    private static String signed(JWTClaimsSet.Builder claims, ECKey by) throws JOSEException {
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims.build());
        token.sign(new ECDSASigner(by));
        return token.serialize();
    }

    private static Answer logIn(IdToken token) throws ParseException, JOSEException {
        return logIn(token, "code=1&state=STATE");
    }

    /** Begins on one server, and ends on the other. */
    private static Answer logIn(IdToken token, String answer) throws ParseException, JOSEException {
        JsonNode begun = first.anonymous().post("/api/v1/login-attempts").ok();
        var request = AuthenticationRequest.parse(URI.create(begun.get("url").asString()));
        long now = Instant.now().getEpochSecond();
        var claims = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience("mobula")
                .subject("17")
                .claim("iat", now)
                .claim("exp", now + 600)
                .claim("nonce", request.getNonce().getValue())
                .claim("email", "analyst@example.org")
                .claim("groups", List.of("staff", "cn=sales,ou=Büro", "chess"));
        ANSWERS.put("/token", Map.of("access_token", "a", "token_type", "Bearer", "id_token", token.of(claims)));
        return second.anonymous()
                .post(
                        "/api/v1/session",
                        Map.of(
                                "provider",
                                Map.of(
                                        "attempt",
                                        begun.get("attempt"),
                                        "answer",
                                        answer.replace(
                                                "STATE", request.getState().getValue()))));
    }

    private static Client browser(ApiFixture server, Answer login) {
        return server.anonymous()
                .with("Cookie", login.header("Set-Cookie").orElseThrow().replaceFirst(";.*", ""))
                .with("Sec-Fetch-Site", "same-origin");
    }

    private static void assertRefused(String problem, String cause, Answer answer) {
        assertEquals(problem, answer.problem(), answer.text());
        assertTrue(answer.text().contains(cause), answer.text());
        assertEquals(Optional.empty(), answer.header("Set-Cookie"));
    }

    private static void assertFails(String cause, Answer answer) {
        assertRefused("401 LOGIN_FAILED", cause, answer);
    }

    @Test
    void aPersonHasTheRolesThatTheSettingsGiveToTheirGroups() throws Exception {
        Answer login = logIn(ProviderLoginTest::signed);
        Client person = browser(first, login);

        assertEquals("oidc:analyst@example.org", login.ok().get("user").asString());
        assertEquals(
                "{\"ads\":\"viewer\",\"sales\":\"runner\"}",
                login.ok().get("projects").toString());
        assertTrue(login.header("Set-Cookie").orElseThrow().contains("Path=/mobula/;"));
        assertEquals(200, person.get("/mobula/p/sales/api/v1/runs").status());
        assertEquals("403 ROLE_TOO_LOW", person.get("/api/v1/runs").problem());
        try (ApiFixture changed = first.another(settings("others=admin"))) {
            assertEquals(
                    "401 TOKEN_NEEDED",
                    browser(changed, login).get("/p/sales/api/v1/runs").problem());
        }
        person.delete("/api/v1/session").ok();
        assertEquals("401 TOKEN_NEEDED", person.get("/p/sales/api/v1/runs").problem());
    }

    @Test
    void personalTokensAreFewAndCannotRenewThemselves() throws Exception {
        Client person = browser(first, logIn(ProviderLoginTest::signed));
        for (int i = 0; i < 6; i++) person.post("/api/v1/personal-tokens").ok();
        JsonNode created = person.post("/api/v1/personal-tokens").ok();
        Client shell = second.withToken(created.get("token").asString());

        assertTrue(created.has("expiresAt"));
        assertEquals(
                "runner",
                shell.get("/api/v1/session?project=sales").ok().get("role").asString());
        assertEquals("403 ROLE_TOO_LOW", shell.post("/api/v1/personal-tokens").problem());
        assertEquals(5, first.get("/api/v1/tokens").ok().get("total").asInt());
    }

    @Test
    void expiredAndForeignIdTokensAreRefused() throws Exception {
        assertFails("Expired", logIn(claims -> signed(claims.claim("exp", 1_000))));
        assertFails("audience", logIn(claims -> signed(claims.audience("wiki"))));
        assertFails("issuer", logIn(claims -> signed(claims.issuer(issuer + "/other"))));
        assertFails("nonce", logIn(claims -> signed(claims.claim("nonce", "earlier"))));
        assertFails("signature", logIn(claims -> signed(claims, new ECKeyGenerator(Curve.P_256).generate())));
        assertFails("Signed ID token expected", logIn(claims -> new PlainJWT(claims.build()).serialize()));
    }

    @Test
    void anAnswerMustBelongToItsAttempt() throws Exception {
        assertFails("another login", logIn(ProviderLoginTest::signed, "code=1&state=other"));
        assertFails("another provider", logIn(ProviderLoginTest::signed, "code=1&state=STATE&iss=other"));
        assertFails("access_denied", logIn(ProviderLoginTest::signed, "error=access_denied&state=STATE"));
        assertFails(
                "another cluster",
                first.anonymous().post("/api/v1/session", Map.of("provider", Map.of("attempt", "a.b", "answer", ""))));
    }

    @Test
    void aPersonWithoutARoleLearnsWhy() throws Exception {
        assertRefused("403 NO_ROLE", "chess", logIn(claims -> signed(claims.claim("groups", "chess"))));
        assertRefused("403 NO_ROLE", "login.groups-claim", logIn(claims -> signed(claims.claim("groups", null))));
        assertRefused(
                "403 NO_ROLE",
                "too many",
                logIn(claims -> signed(claims.claim("groups", null).claim("_claim_names", Map.of("groups", "src1")))));
    }

    @Test
    void anUnverifiedAddressDoesNotNameAPerson() throws Exception {
        assertEquals(
                "oidc:17",
                logIn(claims -> signed(claims.claim("email_verified", false)))
                        .ok()
                        .get("user")
                        .asString());
    }

    @Test
    void onlyNewLoginsNeedTheProvider() throws Exception {
        Client person = browser(first, logIn(ProviderLoginTest::signed));
        ANSWERS.remove("/keys");
        assertRefused("503 PROVIDER_UNAVAILABLE", issuer, logIn(ProviderLoginTest::signed));
        ANSWERS.remove(METADATA);
        assertRefused("503 PROVIDER_UNAVAILABLE", issuer, first.anonymous().post("/api/v1/login-attempts"));
        assertEquals(200, person.get("/api/v1/runs?project=sales").status());
    }
}
