package io.mobula.notification.log;

import io.mobula.run.record.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The stored form of a channel. It has the names of secrets, and never their values.
 *
 * @param timeout the limit of one attempt
 * @param certificates the path of the trusted certificates; empty for those of Java
 */
public record Target(
        @Field(1) Receiver receiver,
        @Field(2) Duration timeout,
        @Field(3) Optional<String> certificates) {
    public sealed interface Receiver {
        String describe();

        List<String> secretNames();
    }

    /** The address of a webhook. */
    public sealed interface Address {}

    @Field(1)
    public record Url(@Field(1) String text) implements Address {}

    /** @param secret the name of the secret whose value is the URL */
    @Field(2)
    public record SecretUrl(@Field(1) String secret) implements Address {}

    @Field(1)
    public record Webhook(
            @Field(1) Address address, @Field(2) Optional<String> signingSecret) implements Receiver {
        @Override
        public String describe() {
            String where = switch (address) {
                case Url(String text) -> text;
                case SecretUrl(String secret) -> "in secret " + secret;
            };
            return "webhook " + where
                    + signingSecret.map(name -> ", signed with secret " + name).orElse("");
        }

        @Override
        public List<String> secretNames() {
            Stream<String> ofUrl = address instanceof SecretUrl(String secret) ? Stream.of(secret) : Stream.empty();
            return Stream.concat(ofUrl, signingSecret.stream()).toList();
        }
    }

    @Field(2)
    public record Slack(@Field(1) String urlSecret) implements Receiver {
        @Override
        public String describe() {
            return "Slack webhook in secret " + urlSecret;
        }

        @Override
        public List<String> secretNames() {
            return List.of(urlSecret);
        }
    }

    @Field(3)
    public record Mail(
            @Field(1) Server server,
            @Field(2) String from,
            @Field(3) List<String> to,
            @Field(4) Optional<Login> login) implements Receiver {
        public Mail {
            if (login.isPresent() && server.tls() == Tls.NONE)
                throw new IllegalArgumentException(
                        "A login without TLS would send the password in clear. Use TLS, or a relay that needs no login");
        }

        @Override
        public String describe() {
            return "mail to " + String.join(", ", to) + " from " + from + " by " + server.describe()
                    + (login.isEmpty() ? "" : ", login in secrets " + String.join(" and ", secretNames()));
        }

        @Override
        public List<String> secretNames() {
            return login.map(names -> List.of(names.userSecret(), names.passwordSecret()))
                    .orElse(List.of());
        }
    }

    /** @param secrets the name of a secret for each variable */
    @Field(4)
    public record Command(
            @Field(1) List<String> words, @Field(2) SortedMap<String, String> secrets) implements Receiver {
        @Override
        public String describe() {
            return "command " + String.join(" ", words) + (secrets.isEmpty() ? "" : ", with secrets " + secrets);
        }

        @Override
        public List<String> secretNames() {
            return List.copyOf(secrets.values());
        }
    }

    /**
     * @param experiment empty for the name of the workflow
     * @param secrets the name of a secret for each variable of the login
     */
    @Field(5)
    public record Mlflow(
            @Field(1) String url,
            @Field(2) Optional<String> experiment,
            @Field(3) SortedMap<String, String> secrets) implements Receiver {
        @Override
        public String describe() {
            return "MLflow " + url
                    + experiment.map(name -> ", experiment " + name).orElse("")
                    + (secrets.isEmpty() ? "" : ", with secrets " + secrets);
        }

        @Override
        public List<String> secretNames() {
            return List.copyOf(secrets.values());
        }
    }

    public record Server(
            @Field(1) String host,
            @Field(2) int port,
            @Field(3) Tls tls) {
        public String describe() {
            return (tls == Tls.IMPLICIT ? "smtps://" : "smtp://") + host + ":" + port
                    + (tls == Tls.NONE ? " without TLS" : "");
        }
    }

    public enum Tls {
        STARTTLS,
        IMPLICIT,
        NONE
    }

    public record Login(
            @Field(1) String userSecret, @Field(2) String passwordSecret) {}
}
