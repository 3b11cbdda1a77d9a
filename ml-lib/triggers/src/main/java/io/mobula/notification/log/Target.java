package io.mobula.notification.log;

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
public record Target(Receiver receiver, Duration timeout, Optional<String> certificates) {
    public sealed interface Receiver {
        String describe();

        List<String> secretNames();
    }

    /** @param url the URL or, if {@code isSecret}, the name of its secret */
    public record Webhook(String url, boolean isSecret, Optional<String> signingSecret) implements Receiver {
        @Override
        public String describe() {
            return "webhook " + (isSecret ? "in secret " : "") + url
                    + signingSecret.map(name -> ", signed with secret " + name).orElse("");
        }

        @Override
        public List<String> secretNames() {
            return Stream.concat(Stream.of(url).filter(_ -> isSecret), signingSecret.stream())
                    .toList();
        }
    }

    public record Slack(String urlSecret) implements Receiver {
        @Override
        public String describe() {
            return "Slack webhook in secret " + urlSecret;
        }

        @Override
        public List<String> secretNames() {
            return List.of(urlSecret);
        }
    }

    public record Mail(Server server, String from, List<String> to, Optional<Login> login) implements Receiver {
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
    public record Command(List<String> words, SortedMap<String, String> secrets) implements Receiver {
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
    public record Mlflow(String url, Optional<String> experiment, SortedMap<String, String> secrets)
            implements Receiver {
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

    public record Server(String host, int port, Tls tls) {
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

    public record Login(String userSecret, String passwordSecret) {}
}
