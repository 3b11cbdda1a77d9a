package io.mobula.controlapi;

import io.mobula.access.NamedToken;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import io.mobula.cli.ClusterTerminal;
import io.mobula.cli.text.Durations;
import io.mobula.controlapi.access.AuditEntry;
import io.mobula.controlapi.access.AuditLog;
import io.mobula.controlapi.access.Caller;
import io.mobula.controlapi.access.TokenStore;
import io.mobula.credential.Grants;
import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.system.CommandFailed;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code mobula token}. It uses the journal, so it works without a server. */
public final class TokenCommand extends ActionCommand {
    public TokenCommand() {
        super("token", "Create, list and revoke tokens for people, programs and commands.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.of(this, TokenActions.class, console -> new TokenActions(console.terminal()));
    }

    @Command(
            footer =
                    "%nA viewer reads. A runner also starts and stops work. An admin also changes secrets, and an admin of the whole cluster nodes, projects and tokens.%n%nExample: mobula token create ci --role sales=runner --expires 90d")
    record TokenActions(Terminal terminal) {
        private static final String NAME = "The name of the token.";

        private interface Change {
            void make() throws InterruptedException, ExecutionException;
        }

        @Command(name = "create", description = "Create a token. It is printed only once.")
        void create(
                @Parameters(paramLabel = "NAME", description = NAME) String name,
                @Option(
                                names = "--role",
                                paramLabel = "[PROJECT=]ROLE",
                                defaultValue = "viewer",
                                description =
                                        "viewer (the default), runner or admin. Without PROJECT it applies to the chosen project, and if none is chosen to the whole cluster. Separate several by commas.")
                        String roles,
                @Option(
                                names = "--expires",
                                paramLabel = "TIME",
                                description =
                                        "A duration such as 90d, or a time such as 2030-01-31T12:00:00Z. Default: never.")
                        Optional<String> expires) {
            Optional<Instant> expiresAt = expires.map(TokenActions::time);
            Caller creator = caller();
            Grants grants = grants(roles);
            store(() -> terminal.out().println(tokens().create(name, grants, expiresAt, creator)));
            terminal.out().flush();
            audit(creator, "createToken", name, 201);
            terminal.err()
                    .println("Created the token %s with the role %s%s. It cannot be shown again."
                            .formatted(
                                    name,
                                    grants,
                                    expiresAt.map(time -> ", until " + time).orElse("")));
        }

        @Command(name = "revoke", description = "Revoke a token.")
        void revoke(@Parameters(paramLabel = "NAME", description = NAME) String name) {
            Caller caller = caller();
            if (terminal.chosenProject().isPresent()
                    && shown().noneMatch(token -> token.name().equals(name)))
                throw new CommandFailed("No token named %s has a role in the project %s."
                        .formatted(name, terminal.chosenProject().get()));
            boolean isOwn = caller.user().equals(name) && !caller.equals(Caller.CLUSTER);
            if (isOwn) audit(caller, "revokeToken", name, 204); // it cannot write afterwards
            store(() -> tokens().revoke(name));
            if (!isOwn) audit(caller, "revokeToken", name, 204);
            terminal.err().println("Revoked the token " + name + ".");
        }

        @Command(name = "list", description = "List the named tokens.")
        void list() {
            List<List<String>> rows = shown().map(token -> List.of(
                            token.name(),
                            token.grants().toString(),
                            token.createdAt().toString(),
                            token.createdBy(),
                            token.expiresAt()
                                    .map(time -> time + (token.isExpired(Instant.now()) ? " (expired)" : ""))
                                    .orElse("never")))
                    .toList();
            if (rows.isEmpty()) terminal.err().println("There are no named tokens.");
            else terminal.table(List.of("NAME", "ROLE", "CREATED", "BY", "EXPIRES"), rows);
        }

        private Stream<NamedToken> shown() {
            Optional<ProjectName> project = terminal.chosenProject();
            return tokens().list().stream()
                    .filter(token -> project.isEmpty()
                            || token.grants().roleIn(project.get()).isPresent());
        }

        private Grants grants(String roles) {
            Grants grants = Grants.parse(roles);
            if (terminal.chosenProject().isPresent() && grants.cluster().isPresent())
                grants = new Grants(Optional.empty(), grants.projects())
                        .plus(Grants.in(
                                terminal.chosenProject().get(), grants.cluster().get()));
            grants.projects()
                    .keySet()
                    .forEach(new Projects(CommandOptions.storage(terminal).wholeJournal())::get);
            return grants;
        }

        private static Instant time(String text) {
            try {
                return Durations.parse(text)
                        .map(Instant.now().truncatedTo(ChronoUnit.SECONDS)::plus)
                        .orElseGet(() -> Instant.parse(text));
            } catch (DateTimeException | ArithmeticException e) {
                throw new IllegalArgumentException(
                        "--expires needs a duration such as 90d or a time such as 2030-01-31T12:00:00Z, not '" + text
                                + "'.",
                        e);
            }
        }

        /** The holder of the token with which this command runs. */
        private Caller caller() {
            if (!terminal.hasCluster() || !(terminal instanceof ClusterTerminal tool)) return Caller.CLUSTER;
            String hash = ProjectTokens.hash(Token.of(tool.target().token()));
            return tokens().list().stream()
                    .filter(token -> token.sha256().equals(hash))
                    .map(token -> new Caller(token.name(), token.grants(), token.id()))
                    .findFirst()
                    .orElse(Caller.CLUSTER);
        }

        private void audit(Caller caller, String operation, String name, int status) {
            Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            new AuditLog(() -> CommandOptions.journal(terminal))
                    .append(new AuditEntry(now, caller.user(), operation, Optional.of(name), Optional.empty(), status));
        }

        private TokenStore tokens() {
            return new TokenStore(() -> CommandOptions.storage(terminal).wholeJournal(), InstantSource.system());
        }

        private static void store(Change change) {
            try {
                change.make();
            } catch (ExecutionException e) {
                throw new CommandFailed(
                        "The change may not be stored: " + e.getCause().getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailed("The command was interrupted.", e);
            }
        }
    }
}
