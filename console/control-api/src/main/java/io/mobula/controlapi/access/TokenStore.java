package io.mobula.controlapi.access;

import io.mobula.access.NamedToken;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Named tokens and ended logins in the journal.  An ended login is the stream {@code access/logouts/EXPIRY-ID}.
 */
public final class TokenStore {

    private static final String LOGOUTS = "access/logouts/";
    private static final int MOST_TOKENS = 1_000;
    private static final int MOST_LOGOUTS = 10_000;

    private final Supplier<Journal> journal;
    private final InstantSource clock;

    public TokenStore(Supplier<Journal> journal, InstantSource clock) {
        this.journal = journal;
        this.clock = clock;
    }

    /** Creates a token with one role in the whole cluster, which does not expire. */
    public String create(String name, Role role, Caller creator) throws InterruptedException, ExecutionException {
        return create(name, Grants.everywhere(role), Optional.empty(), creator);
    }

    /** Creates a token and returns its value, which cannot be read again. */
    public String create(String name, Grants grants, Optional<Instant> expiresAt, Caller creator)
            throws InterruptedException, ExecutionException {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}"))
            throw ApiException.badRequest(
                    "The name of a token must have 1 to 64 letters, digits, '.', '_', '@' or '-', and begin with a letter or digit.");
        if (name.equals(Caller.CLUSTER.user()) || name.equals(Caller.ANONYMOUS))
            throw ApiException.conflict("The name " + name + " is reserved. Choose another name.");
        if (list().size() >= MOST_TOKENS)
            throw ApiException.conflict("The limit of " + MOST_TOKENS + " tokens is reached. Revoke unused ones.");
        if (grants.equals(Grants.NONE)) throw ApiException.badRequest("A token needs at least one role.");
        if (expiresAt.isPresent() && !expiresAt.get().isAfter(clock.instant()))
            throw ApiException.badRequest(
                    "The token would have expired already, at " + expiresAt.get() + ". Choose a later time.");
        String value = NamedToken.PREFIX + Digests.newSecret();
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        var stored = new NamedToken(name, grants, expiresAt, now, creator.user(), Digests.hash(value));

        if (journal.get().write(stored.creation()).get().isEmpty())
            throw ApiException.conflict("A token named " + name + " exists. Revoke it first, or choose another name.");
        return value;
    }

    public void revoke(String name) throws InterruptedException, ExecutionException {
        if (list().stream().noneMatch(token -> token.name().equals(name)))
            throw ApiException.notFound("No token is named " + name + ". `mobula token list` shows the names.");
        delete(name);
    }

    /** Does nothing if there is no such token. */
    void delete(String name) throws InterruptedException, ExecutionException {
        journal.get().write(NamedToken.deletion(name)).get();
    }

    /** The tokens in the order of their names. */
    public List<NamedToken> list() {
        return NamedToken.readAll(journal.get());
    }

    /** Records that a login has ended, and deletes the records of logins that have expired since. */
    void endLogin(Login login) throws InterruptedException, ExecutionException {
        var change = new Transaction().setHeader(LOGOUTS + login.key(), new byte[0]);
        List<Journal.Stream> known = journal.get().listAll(LOGOUTS);
        String now = LOGOUTS + clock.instant().getEpochSecond();
        for (int i = 0; i < known.size(); i++) {
            String name = known.get(i).name();
            if (name.compareTo(now) < 0 || known.size() - i >= MOST_LOGOUTS) change.delete(name);
        }
        journal.get().write(change).get();
    }

    /** The {@link Login#key keys} of the logins that have ended. */
    Set<String> endedLogins() {
        return journal.get().listAll(LOGOUTS).stream()
                .map(stream -> stream.name().substring(LOGOUTS.length()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
