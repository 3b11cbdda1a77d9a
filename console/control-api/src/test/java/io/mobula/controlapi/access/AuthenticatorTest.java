package io.mobula.controlapi.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.access.RecentCopy;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import io.mobula.journal.FolderJournal;
import io.mobula.run.record.RecordJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of access that depend on time, on the journal's health, or on limits. */
class AuthenticatorTest {
    private volatile Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private volatile boolean journalIsDown;
    private FolderJournal journal;

    private final TokenStore store = new TokenStore(this::reachableJournal, () -> now);
    private final Authenticator server = new Authenticator("secret", store, () -> now);

    @BeforeEach
    void open(@TempDir Path folder) {
        journal = FolderJournal.open(folder);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
    }

    private FolderJournal reachableJournal() {
        if (journalIsDown) throw ApiException.unavailable("no leader");
        return journal;
    }

    private RecordJournal journal() {
        return RecordJournal.ofPrivate(reachableJournal());
    }

    private void pass(Duration time) {
        now = now.plus(time);
    }

    @Test
    void aLoginEndsWhenItsTokenExpires() throws Exception {
        String token =
                store.create("ci", Grants.everywhere(Role.RUNNER), Optional.of(now.plusSeconds(1)), Caller.CLUSTER);
        String cookie = server.newCookie(server.ofToken(token).orElseThrow());
        pass(Duration.ofSeconds(1));

        assertEquals(Optional.empty(), server.ofToken(token));
        assertEquals(Optional.empty(), server.ofCookie(cookie));
    }

    @Test
    void codesAndCookiesExpire() throws Exception {
        String code = server.newCode(Caller.CLUSTER).code();
        String cookie = server.newCookie(Caller.CLUSTER);

        pass(Authenticator.CODE_LIFETIME);
        assertEquals(Optional.empty(), server.ofCode(code));
        assertEquals(Optional.of(Caller.CLUSTER), server.ofCookie(cookie));

        pass(Authenticator.LOGIN_LIFETIME);
        assertEquals(Optional.empty(), server.ofCookie(cookie));
    }

    @Test
    void aChangedCookieAndOneOfAnotherClusterAreRefused() throws Exception {
        Caller viewer = server.ofToken(store.create("guest", Role.VIEWER, Caller.CLUSTER))
                .orElseThrow();
        String raised = server.newCookie(viewer).replace(viewer.tokenId(), Caller.CLUSTER.tokenId());
        String foreign = new Authenticator("other", store, () -> now).newCookie(Caller.CLUSTER);

        for (String cookie : List.of(raised, foreign, "", ".", "a.b.c.d"))
            assertEquals(Optional.empty(), server.ofCookie(cookie), cookie);
    }

    @Test
    void revocationsAndLogoutsReachOtherServers() throws Exception {
        var other = new Authenticator("secret", store, () -> now);
        String token = store.create("ci", Role.RUNNER, Caller.CLUSTER);
        String cookie = server.newCookie(Caller.CLUSTER);
        assertTrue(other.ofToken(token).isPresent());

        server.revoke("ci");
        server.logOut(cookie);
        pass(RecentCopy.FRESH);

        assertEquals(Optional.empty(), other.ofToken(token));
        assertEquals(Optional.empty(), other.ofCookie(cookie));
    }

    @Test
    void aLogoutHoldsWhileTheJournalIsDown() throws Exception {
        String cookie = server.newCookie(Caller.CLUSTER);
        server.logOut(cookie);
        journalIsDown = true;
        pass(RecentCopy.USABLE.multipliedBy(2));

        assertEquals(Optional.empty(), server.ofCookie(cookie));
    }

    @Test
    void recordsOfLogoutsAreDeletedWhenTheLoginWouldHaveExpired() throws Exception {
        server.logOut(server.newCookie(Caller.CLUSTER));
        pass(Authenticator.LOGIN_LIFETIME.plusSeconds(1));
        server.logOut(server.newCookie(Caller.CLUSTER));

        assertEquals(1, store.endedLogins().size());
    }

    @Test
    void withoutTheJournalNamedTokensWorkForAWhileAndTheClustersTokenAlways() throws Exception {
        String token = store.create("ci", Role.RUNNER, Caller.CLUSTER);
        assertTrue(server.ofToken(token).isPresent());

        journalIsDown = true;
        pass(RecentCopy.USABLE.minusSeconds(1));
        assertTrue(server.ofToken(token).isPresent());

        pass(Duration.ofSeconds(1));
        assertEquals(
                503,
                assertThrows(ApiException.class, () -> server.ofToken(token)).status());
        assertEquals(Optional.of(Caller.CLUSTER), server.ofToken("secret"));
    }

    @Test
    void theAuditLogKeepsItsNewestSegments() throws Exception {
        var log = new AuditLog(this::journal, new AuditLog.Limits(2, 3));
        for (int i = 0; i < 8; i++) {
            log.append(new AuditEntry(now, "ci", "cancelRun", Optional.empty(), Optional.empty(), i));
            assertEquals(i, log.read().getFirst().status());
        }

        assertEquals(
                List.of(7, 6, 5, 4, 3),
                log.read().stream().map(AuditEntry::status).toList());
    }

    @Test
    void callersWhoCanChangeNothingCannotFloodTheAuditLog() throws Exception {
        var log = new AuditLog(this::journal);
        var auditor = new Auditor(log, () -> now);
        var failedLogin = new Auditor.Call(
                "anonymous", Role.VIEWER, Optional.empty(), "logIn", Optional.empty(), "127.0.0.1", 401);

        IntStream.range(0, 100).forEach(_ -> auditor.record(failedLogin));
        auditor.record(new Auditor.Call(
                "cluster", Role.ADMIN, Optional.empty(), "drainNode", Optional.empty(), "127.0.0.1", 200));
        pass(Duration.ofMinutes(1));
        auditor.record(failedLogin);

        assertEquals(Auditor.MOST_VIEWER_ENTRIES_PER_MINUTE + 2, log.read().size());
    }
}
