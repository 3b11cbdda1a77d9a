package io.mobula.controlapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.controlapi.ApiFixture.Answer;
import io.mobula.controlapi.ApiFixture.Client;
import io.mobula.controlapi.http.ServerSettings;
import io.mobula.controlapi.openapi.ApiDocument;
import io.mobula.controlapi.openapi.Operation;
import io.mobula.credential.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tokens, roles, logins and the audit log, on two servers that share a journal like two control nodes. */
class AccessTest {
    private static final String SESSION = "/api/v1/session";
    private static final String TOKENS = "/api/v1/tokens";
    private static final List<Operation> OPERATIONS = ApiDocument.ofProduct().operations();

    @TempDir
    static Path folder;

    private static ApiFixture api;

    /** As on another control node. */
    private static ControlApi second;

    @BeforeAll
    static void start() throws IOException {
        api = ApiFixture.embedded(folder);
        second = new ControlApi(new EmbeddedBackend(api.session()), api.token(), ServerSettings.loopback(0));
    }

    @AfterAll
    static void stop() {
        second.close();
        api.close();
    }

    @Test
    void everyOperationHasAHandlerAndEveryHandlerAnOperation() {
        assertEquals(new TreeSet<>(OPERATIONS.stream().map(Operation::id).toList()), new TreeSet<>(api.handled()));
    }

    @Test
    void onlyLoginsTheDocumentAndSignedWebhooksAreOpenToAnyone() {
        assertEquals(
                List.of("getSession", "logIn", "logOut", "beginLogin", "getOpenApi", "receiveWebhook"),
                OPERATIONS.stream()
                        .filter(each -> each.role().isEmpty())
                        .map(Operation::id)
                        .toList());
        assertEquals(
                "3.1.0",
                onSecond(api.anonymous())
                        .get("/api/v1/openapi.json")
                        .ok()
                        .get("openapi")
                        .asString());
    }

    @Test
    void viewersCanChangeNothing() {
        assertEquals(
                List.of("createPersonalToken", "createLoginCode"),
                OPERATIONS.stream()
                        .filter(each -> each.role().equals(Optional.of(Role.VIEWER))
                                && !each.method().equals("GET"))
                        .map(Operation::id)
                        .toList());
    }

    @Test
    void everyOperationRefusesCallersBelowItsRole() throws IOException {
        // A server of its own, because refused calls use up a server's ration of audit entries.
        try (var server = new ControlApi(new EmbeddedBackend(api.session()), api.token(), ServerSettings.loopback(0))) {
            for (Operation operation : OPERATIONS) {
                if (operation.role().isEmpty()) continue;
                String path = operation.path().replaceAll("\\{[^}]*}", "x");
                Answer without = new Client(server.uri(), Map.of()).send(operation.method(), path, Optional.empty());
                assertEquals("401 TOKEN_NEEDED", without.problem(), operation.id());
                if (operation.role().get() == Role.VIEWER) continue;
                Client below = api.as(operation.role().get() == Role.ADMIN ? Role.RUNNER : Role.VIEWER);
                Answer low = new Client(server.uri(), below.headers()).send(operation.method(), path, Optional.empty());
                assertEquals("403 ROLE_TOO_LOW", low.problem(), operation.id());
            }
        }
    }

    @Test
    void aCallerWithoutATokenGetsNothingOnLoopback() {
        assertEquals("401 TOKEN_NEEDED", api.anonymous().get("/api/v1/audit").problem());
        assertEquals("401 TOKEN_NEEDED", api.anonymous().get(TOKENS).problem());
        assertEquals(
                "401 TOKEN_NEEDED", api.anonymous().post("/api/v1/login-codes").problem());
        assertEquals(
                "401 TOKEN_INVALID",
                api.withToken("mobula_wrong").get("/api/v1/audit").problem());
        assertEquals(
                "{\"project\":\"default\",\"projects\":{},\"person\":false,\"loggedIn\":false,\"tokenNeeded\":true,\"embedded\":true}",
                onSecond(api.anonymous()).get(SESSION).text());
    }

    @Test
    void aNewTokenWorksOnEveryServerUntilItIsRevokedAndIsNotStored() throws IOException {
        String token = create("ci", Role.RUNNER);

        assertEquals("ci", user(onSecond(api.withToken(token))));
        assertEquals(
                "409 CONFLICT",
                api.post(TOKENS, Map.of("name", "ci", "role", "admin")).problem());
        assertEquals(
                "409 CONFLICT",
                api.post(TOKENS, Map.of("name", "cluster", "role", "viewer")).problem());
        assertFalse(api.get(TOKENS).text().contains(token));
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toFile().length() > 0 && Files.isRegularFile(each))
                    .toList())
                assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains(token), file::toString);
        }

        assertEquals(204, api.delete(TOKENS + "/ci").status());
        assertEquals(
                "401 TOKEN_INVALID", api.withToken(token).get("/api/v1/audit").problem());
        assertEquals("404 NOT_FOUND", api.delete(TOKENS + "/ci").problem());
    }

    @Test
    void aLoginWorksOnEveryServerAndEndsWithTheLogout() {
        Answer login = api.anonymous().post(SESSION, Map.of("token", api.token()));
        String header = login.header("Set-Cookie").orElseThrow();
        Client browser = browser(login);

        assertTrue(header.endsWith("; Path=/; Max-Age=43200; HttpOnly; SameSite=Strict"), header);
        assertFalse(header.contains(api.token()));
        assertEquals("cluster", user(onSecond(browser)));

        assertEquals(
                204,
                browser.with("Sec-Fetch-Site", "same-origin").delete(SESSION).status());
        assertEquals("", user(browser));
    }

    @Test
    void aLoginEndsWithItsTokenEvenIfTheNameIsUsedAgain() {
        Client browser = browser(api.anonymous().post(SESSION, Map.of("token", create("guest", Role.VIEWER))));
        assertEquals("guest", user(browser));

        api.delete(TOKENS + "/guest");
        create("guest", Role.ADMIN);

        assertEquals("", user(browser));
    }

    @Test
    void aCookieChangesThingsOnlyFromTheDashboardsOwnPages() {
        Client browser = browser(api.anonymous().post(SESSION, Map.of("token", api.token())));
        String change = TOKENS + "/nobody";
        Client own = browser.with("Origin", api.uri().toString());

        for (Client other : List.of(
                browser,
                browser.with("Origin", "null"),
                browser.with("Origin", "http://127.0.0.1:1"),
                own.with("Sec-Fetch-Site", "same-site")))
            assertEquals("403 ORIGIN_REFUSED", other.delete(change).problem());
        assertEquals("404 NOT_FOUND", own.delete(change).problem());
        assertEquals("401 TOKEN_NEEDED", own.post("/api/v1/login-codes").problem());
    }

    @Test
    void aTokenWithoutItsSchemeIsRefusedWithTheRemedy() {
        var answer = api.anonymous().with("Authorization", "mobula_any").get(TOKENS);

        assertEquals("401 TOKEN_INVALID", answer.problem());
        assertTrue(answer.text().contains("Authorization: Bearer TOKEN"), answer.text());
    }

    @Test
    void theRouteOfAnOperationWithASlashAtItsEndIsNotAPage() {
        var answer = api.anonymous().get("/metrics/");

        assertEquals("404 NOT_FOUND", answer.problem());
        assertTrue(answer.text().contains("Leave out the slash"), answer.text());
    }

    @Test
    void aLoginCodeWorksOnce() {
        JsonNode code = api.as(Role.RUNNER).post("/api/v1/login-codes").ok().get("code");

        assertEquals("runner", user(browser(api.anonymous().post(SESSION, Map.of("code", code)))));
        assertEquals(
                "401 TOKEN_INVALID",
                api.anonymous().post(SESSION, Map.of("code", code)).problem());
    }

    @Test
    void theBrowserGetsItsLoginLinkInAPrivateFile(@TempDir Path home) throws IOException {
        Path page = new LoginLink(api.uri(), "abc").writeRedirect(home.resolve("new"));

        assertTrue(Files.readString(page).contains(api.uri() + "/#login=abc"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(page)));
    }

    @Test
    void theAuditLogNamesWhoTriedWhatFromWhereAndHidesAdminsEntriesFromOthers() {
        create("audited", Role.VIEWER);
        api.as(Role.RUNNER).delete(TOKENS + "/audited");
        String query = "/api/v1/audit?subject=audited";

        List<String> entries = api.get(query)
                .ok()
                .get("items")
                .valueStream()
                .map(entry -> String.join(
                        " ",
                        Stream.of("user", "operation", "from", "status")
                                .map(name -> entry.get(name).asString())
                                .toList()))
                .toList();

        assertEquals(List.of("runner revokeToken 127.0.0.1 403", "cluster createToken 127.0.0.1 201"), entries);
        assertEquals(1, api.get(query + "&user=runner").ok().get("total").asInt());
        assertEquals(0, api.as(Role.RUNNER).get(query).ok().get("total").asInt());
    }

    private static String create(String name, Role role) {
        return api.post(TOKENS, Map.of("name", name, "role", role))
                .ok()
                .get("token")
                .asString();
    }

    private static Client onSecond(Client client) {
        return new Client(second.uri(), client.headers());
    }

    private static Client browser(Answer login) {
        return api.anonymous()
                .with("Cookie", login.header("Set-Cookie").orElseThrow().replaceFirst(";.*", ""));
    }

    private static String user(Client client) {
        return client.get(SESSION).ok().path("user").asString("");
    }
}
