package io.mobula.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Transaction;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import io.mobula.journal.FolderJournal;
import io.mobula.journal.JournalGuard.Use;
import io.mobula.secret.JournalSecrets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCheckTest {
    private static final Token CLUSTER = Token.of("the token of the cluster");
    private static final Token NAMED = Token.of("mobula_" + "ab".repeat(32));
    private static final ProjectName SALES = new ProjectName("sales");

    @TempDir
    private Path folder;

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private FolderJournal journal;
    private TokenCheck check;

    @BeforeEach
    void open() {
        journal = FolderJournal.open(folder);
        check = new TokenCheck(CLUSTER, journal, () -> now);
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private Principal create(String roles, Optional<Instant> expiresAt) {
        journal.write(new NamedToken("ci", Grants.parse(roles), expiresAt, now, "cluster", ProjectTokens.hash(NAMED))
                        .creation())
                .join();
        return check.ofToken(NAMED);
    }

    @Test
    void readsATokenOfAnEarlierRelease() {
        String json =
                "{\"name\":\"ada\",\"role\":\"runner\",\"createdAt\":\"2026-01-01T00:00:00Z\",\"createdBy\":\"cluster\",\"sha256\":\""
                        + ProjectTokens.hash(NAMED) + "\"}";
        journal.write(new Transaction().setHeader("access/tokens/ada", json.getBytes(UTF_8)))
                .join();
        assertEquals(Grants.everywhere(Role.RUNNER), check.ofToken(NAMED).grants());
    }

    @Test
    void aTokenExpiresAlsoWhileItIsInUse() {
        Principal who = create("admin", Optional.of(now.plusSeconds(60)));
        assertEquals(List.of(), journal.listAll("access/tokens/"));
        who.requireValid();
        now = now.plusSeconds(60);
        assertThrows(ConnectionException.class, who::requireValid);
        assertTrue(assertThrows(ConnectionException.class, () -> check.ofToken(NAMED))
                .detail()
                .contains("ci expired at 2030-01-01T00:01:00Z"));
    }

    @Test
    void aUniqueNameStandsForOneToken() {
        Principal first = create("runner", Optional.empty());
        Token next = Token.of("mobula_" + "cd".repeat(32));
        var again = new NamedToken("ci", first.grants(), Optional.empty(), now, "cluster", ProjectTokens.hash(next));
        journal.write(NamedToken.deletion("ci")).join();
        journal.write(again.creation()).join();
        assertNotEquals(first.uniqueName(), check.ofToken(next).uniqueName());
        assertEquals(Optional.empty(), Principal.jobsOf(SALES).uniqueName());
    }

    @Test
    void keysAndPassesOpenOnlyTheirProject() {
        var _ = create("sales=runner,default=admin", Optional.empty());
        assertEquals(List.of(), journal.listAll("access/tokens/"));
        String key = ProjectTokens.key(CLUSTER, SALES);
        Token pass = ProjectTokens.pass(ProjectTokens.hash(NAMED), SALES);
        assertEquals(Grants.in(SALES, Role.RUNNER), check.ofToken(Token.of(key)).grants());
        assertEquals("ci", check.ofPass(pass, SALES).name());
        assertThrows(ConnectionException.class, () -> check.ofPass(pass, ProjectName.DEFAULT));
        for (Token wrong : List.of(
                pass,
                Token.of(key.replace("sales", "ads")),
                Token.of(ProjectTokens.key(Token.of("other"), SALES)),
                Token.of("")))
            assertEquals(
                    ErrorCode.TOKEN_REFUSED,
                    assertThrows(ConnectionException.class, () -> check.ofToken(wrong))
                            .code());
    }

    @Test
    void theDefaultProjectDoesNotIncludeTheStreamsOfTheCluster() {
        var rules = new JournalRules(create("default=admin,sales=runner", Optional.empty()));
        for (String name :
                List.of("access/", "access/tokens/ci", "~", "~sales", "~ads:run/x", "~/backup/x", "~/project/ads"))
            for (Use use : Use.values())
                assertThrows(ConnectionException.class, () -> rules.check(use, name), use + " " + name);
        for (String name : List.of("~/project/sales", "~sales:secret/x"))
            assertThrows(ConnectionException.class, () -> rules.check(Use.WRITE, name), name);
        for (String name : List.of("run/x", "asset/x", "secret/x", "~sales:run/x")) rules.check(Use.WRITE, name);
        assertTrue(rules.shows("~/project/sales"));
        assertThrows(ConnectionException.class, () -> rules.check(Use.MANAGE, ""));
        rules.check(Use.LIST, "");
        for (String name : List.of("~/project/ads", "access/tokens/ci", "~ads:run/x"))
            assertFalse(rules.shows(name), name);
    }

    @Test
    void aProjectsSecretsHaveTheirOwnKeyAndSurviveANewToken() {
        JournalSecrets before = JournalSecrets.of(journal, Token.of("earlier"), SALES);
        before.set("password", "a value of sales");
        assertNotEquals(
                before.valueKey(),
                JournalSecrets.of(journal, Token.of("earlier"), ProjectName.DEFAULT)
                        .valueKey());
        assertFalse(JournalSecrets.of(journal, Token.of(ProjectTokens.key(Token.of("earlier"), SALES)), SALES)
                .list()
                .getFirst()
                .readable());
        JournalSecrets after = JournalSecrets.of(journal, CLUSTER, SALES);
        assertEquals(List.of("password"), after.reencrypt("earlier"));
        assertTrue(after.list().getFirst().readable());
    }
}
