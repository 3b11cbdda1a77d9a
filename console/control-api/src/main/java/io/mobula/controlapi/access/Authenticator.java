package io.mobula.controlapi.access;

import io.mobula.access.NamedToken;
import io.mobula.config.LoginConfig;
import io.mobula.controlapi.access.TokenCache.Copy;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import io.mobula.credential.TokenFilter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/** Finds the caller behind a token, a cookie or a one-time code, and issues cookies and codes. */
public final class Authenticator {
    public static final Duration LOGIN_LIFETIME = Duration.ofHours(12);

    static final Duration CODE_LIFETIME = Duration.ofMinutes(2);
    private static final int MOST_CODES = 1_000;

    /** A one-time code for a login. */
    public record LoginCode(String code, Instant expiresAt) {}

    private record IssuedCode(Caller caller, Instant expiresAt) {}

    private final String clusterToken;
    private final String signingKey;
    private final String cookieName;
    private final TokenStore store;
    private final TokenCache cache;
    private final InstantSource clock;
    private final Optional<People> people;

    private final String viewerCode = Digests.newSecret();
    private final Caller viewer = new Caller(Caller.ANONYMOUS, Grants.everywhere(Role.VIEWER), Digests.newSecret());

    /** By the hash of the code, oldest first. Guarded by itself. */
    private final SequencedMap<String, IssuedCode> codes = new LinkedHashMap<>();

    public Authenticator(String clusterToken, TokenStore store, InstantSource clock) {
        this(clusterToken, store, clock, Optional.empty());
    }

    public Authenticator(String clusterToken, TokenStore store, InstantSource clock, Optional<LoginConfig> login) {
        this.people =
                login.map(config -> new People(config, Digests.sign(clusterToken, "key of login attempts"), clock));
        this.clusterToken = clusterToken;
        this.signingKey = Digests.sign(clusterToken, "key of login cookies");
        this.cookieName =
                "mobula-" + Digests.sign(clusterToken, "name of login cookies").substring(0, 8);
        this.store = store;
        this.cache = new TokenCache(store, clock);
        this.clock = clock;
    }

    /** Empty if the cluster has no login provider. */
    Optional<People> people() {
        return people;
    }

    /** Hides the cluster's token and the tokens of its users and jobs. */
    public TokenFilter tokenFilter() {
        return new TokenFilter(clusterToken);
    }

    /** A token for a server that has no cluster. */
    public static String newToken() {
        return Digests.newSecret();
    }

    /** Differs between clusters, because browsers share cookies between the ports of a host. */
    public String cookieName() {
        return cookieName;
    }

    /** Empty if the token is not valid. The cluster's token also works while the journal does not answer. */
    public Optional<Caller> ofToken(String token) throws InterruptedException {
        if (Digests.same(token, clusterToken)) return Optional.of(Caller.CLUSTER);
        if (!token.startsWith(NamedToken.PREFIX)) return Optional.empty();
        String hash = Digests.hash(token);
        return findNamed(stored -> Digests.same(hash, stored.sha256()));
    }

    /** Empty if the cookie is forged or expired, the browser has logged out, or its token was revoked. */
    public Optional<Caller> ofCookie(String cookie) throws InterruptedException {
        Optional<Login> login = Login.read(cookie, signingKey, clock.instant());
        if (login.isEmpty() || cache.hasEnded(login.get().key())) return Optional.empty();
        return ofTokenId(login.get().tokenId());
    }

    /** A code that works as long as this server runs. It is printed among a program's output, so it only lets its holder read. */
    public String viewerCode() {
        return viewerCode;
    }

    /** Uses a one-time code up. Empty if it is unknown, used or expired. */
    Optional<Caller> ofCode(String code) throws InterruptedException {
        if (Digests.same(code, viewerCode)) return Optional.of(viewer);
        IssuedCode issued;
        synchronized (codes) {
            issued = codes.remove(Digests.hash(code));
        }
        if (issued == null || !clock.instant().isBefore(issued.expiresAt)) return Optional.empty();
        return ofTokenId(issued.caller.tokenId());
    }

    public LoginCode newCode(Caller caller) {
        var code = new LoginCode(Digests.newSecret(), clock.instant().plus(CODE_LIFETIME));
        synchronized (codes) {
            codes.put(Digests.hash(code.code), new IssuedCode(caller, code.expiresAt));
            if (codes.size() > MOST_CODES) codes.pollFirstEntry();
        }
        return code;
    }

    String newCookie(Caller caller) {
        long expiry = clock.instant().plus(LOGIN_LIFETIME).getEpochSecond();
        return new Login(expiry, Digests.newSecret(), caller.tokenId()).cookie(signingKey);
    }

    void logOut(String cookie) throws InterruptedException, ExecutionException {
        Optional<Login> login = Login.read(cookie, signingKey, clock.instant());
        if (login.isEmpty()) return;
        store.endLogin(login.get());
        cache.reload();
    }

    /** Revokes a token. This server refuses it at once, and the others after {@link io.mobula.access.RecentCopy#FRESH}. */
    void revoke(String name) throws InterruptedException, ExecutionException {
        store.revoke(name);
        cache.reload();
    }

    private Optional<Caller> ofTokenId(String id) throws InterruptedException {
        if (id.equals(Caller.CLUSTER.tokenId())) return Optional.of(Caller.CLUSTER);
        if (id.equals(viewer.tokenId())) return Optional.of(viewer);
        if (id.startsWith(People.ID_PREFIX)) return people.flatMap(known -> known.ofId(id));
        return findNamed(stored -> stored.id().equals(id));
    }

    private Optional<Caller> findNamed(Predicate<NamedToken> wanted) throws InterruptedException {
        Optional<Caller> known = find(cache.get(), wanted);
        return known.isPresent() ? known : find(cache.reload(), wanted); // the token may be new
    }

    private Optional<Caller> find(Optional<Copy> copy, Predicate<NamedToken> wanted) {
        if (copy.isEmpty())
            throw ApiException.unavailable(
                    "Named tokens cannot be checked, because the journal does not answer. Try again later, or use the cluster's token.");
        return copy.get().tokens().stream()
                .filter(wanted)
                .findFirst()
                .filter(token -> !token.isExpired(clock.instant()))
                .map(token -> new Caller(token.name(), token.grants(), token.id()));
    }
}
