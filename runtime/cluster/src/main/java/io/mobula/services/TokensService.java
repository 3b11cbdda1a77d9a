package io.mobula.services;

import io.mobula.access.LoginProjects;
import io.mobula.access.NamedToken;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.job.TokenSource;
import java.time.Instant;
import java.util.List;

/** Reads the holders of roles in a project from the journal. */
public final class TokensService implements TokenSource {
    @Override
    public List<String> tokensOf(RunStorage storage, ProjectName project) {
        Instant now = Instant.now();
        return NamedToken.readAll(storage.wholeJournal()).stream()
                .filter(token ->
                        !token.isExpired(now) && token.grants().projects().containsKey(project))
                .map(NamedToken::name)
                .toList();
    }

    @Override
    public boolean isInLoginRoles(RunStorage storage, ProjectName project) {
        return new LoginProjects(storage.wholeJournal()).contains(project);
    }
}
