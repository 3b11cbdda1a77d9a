package io.mobula.access;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the holder of a token or a pass, in a process that has the cluster's token.
 *
 * <p>Failure: {@code TOKEN_REFUSED} with the reason; {@code CONTROL_UNAVAILABLE} if the named tokens cannot be read.
 *
 * <p>Thread safety: any thread. A check may wait for the journal.
 */
public final class TokenCheck {
    /** Shorter than the time for a handshake. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(4);

    private final Token clusterToken;
    private final InstantSource clock;

    /** The named tokens by their hashes. */
    private final RecentCopy<Map<String, NamedToken>> named;

    public TokenCheck(Token clusterToken, Journal journal, InstantSource clock) {
        this.clusterToken = clusterToken;
        this.clock = clock;
        this.named = new RecentCopy<>(
                () -> NamedToken.readAll(journal).stream()
                        .collect(Collectors.toMap(NamedToken::sha256, token -> token)),
                clock,
                MAX_WAIT);
    }

    public Principal ofToken(Token token) {
        if (token.equals(clusterToken)) return Principal.MEMBER;
        if (ProjectTokens.isNamed(token)) return find(ProjectTokens.hash(token)::equals);
        return ProjectTokens.projectOf(token)
                .filter(project -> token.equals(Token.of(ProjectTokens.key(clusterToken, project))))
                .map(Principal::jobsOf)
                .orElseThrow(() -> refused("the token is not this cluster's"));
    }

    public Principal ofPass(Token pass, ProjectName project) {
        return find(hash -> pass.equals(ProjectTokens.pass(hash, project)));
    }

    private Principal find(Predicate<String> isItsHash) {
        try {
            Optional<NamedToken> found = find(named.get(), isItsHash);
            if (found.isEmpty()) found = find(named.reload(), isItsHash); // it may be new
            NamedToken token = found.orElseThrow(() -> refused("the token was revoked, or is of another cluster"));
            Optional<String> lapse = lapse(token);
            if (lapse.isPresent()) throw refused(lapse.get());
            return new Principal(
                    token.name(), token.grants(), () -> lapse(token), Optional.of(token.name() + "#" + token.id()));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            throw unavailable();
        }
    }

    private static Optional<NamedToken> find(Optional<Map<String, NamedToken>> copy, Predicate<String> isItsHash) {
        return copy.orElseThrow(TokenCheck::unavailable).values().stream()
                .filter(token -> isItsHash.test(token.sha256()))
                .findFirst();
    }

    private Optional<String> lapse(NamedToken token) {
        if (token.isExpired(clock.instant()))
            return token.expiresAt().map(time -> "the token " + token.name() + " expired at " + time);
        named.refresh();
        return named.last()
                .filter(known -> !known.containsKey(token.sha256()))
                .map(_ -> "the token " + token.name() + " was revoked");
    }

    private static ConnectionException refused(String reason) {
        return new ConnectionException(ErrorCode.TOKEN_REFUSED, reason, null);
    }

    private static ConnectionException unavailable() {
        return new ConnectionException(
                ErrorCode.CONTROL_UNAVAILABLE,
                "the token cannot be checked, because the control nodes do not answer",
                null);
    }
}
