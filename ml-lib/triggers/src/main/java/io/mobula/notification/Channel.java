package io.mobula.notification;

import io.mobula.api.Action;
import io.mobula.api.CheckReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.notification.log.Target;
import io.mobula.notification.send.Addresses;
import io.mobula.notification.send.SendText;
import io.mobula.run.mlflow.MlflowClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The place to which a {@link Notification} sends its messages. It holds only the names of secrets. Their values are
 * read for each attempt.
 *
 * <p>Failure: all methods throw {@link IllegalArgumentException} for a value that cannot be used, and for an option of
 * another kind of channel. Thread safety: immutable.
 */
@CheckReturnValue
public final class Channel {
    private static final Pattern SECRET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,127}");
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(10);
    private static final int MOST_RECIPIENTS = 50;
    private static final int MOST_VARIABLES = 50;
    private static final int MOST_COMMAND_CHARS = 8_000;

    /** Slack cuts a longer text. */
    private static final int MAX_SLACK_CHARS = 40_000;

    private static final int MAX_SUBJECT_CHARS = 500;

    private final Target target;

    Channel(Target target) {
        this.target = target;
    }

    private static Channel of(Target.Receiver receiver) {
        return new Channel(new Target(receiver, DEFAULT_TIMEOUT, Optional.empty()));
    }

    /** Posts JSON to a URL, which is stored and shown as it is. For a URL with a token, use {@link #webhookInSecret}. */
    public static Channel webhook(URI url) {
        return of(
                new Target.Webhook(new Target.Url(Addresses.http(url.toString()).toString()), Optional.empty()));
    }

    /** Posts JSON to the URL that is stored in this secret. */
    public static Channel webhookInSecret(String urlSecret) {
        return of(new Target.Webhook(new Target.SecretUrl(checkSecret(urlSecret)), Optional.empty()));
    }

    /** Posts text to an incoming webhook of Slack or a compatible chat, whose URL is stored in this secret. */
    public static Channel slack(String urlSecret) {
        return of(new Target.Slack(checkSecret(urlSecret)));
    }

    /**
     * Sends mail over TLS, and checks the server's certificate and name.
     *
     * @param server {@code smtp://host} for STARTTLS, by default on port 587; or {@code smtps://host} for TLS from the
     *     start, by default on port 465
     * @param to up to 50 addresses such as {@code ops@example.com}, without names
     */
    public static Channel mail(URI server, String from, List<String> to) {
        if (to.isEmpty() || to.size() > MOST_RECIPIENTS)
            throw new IllegalArgumentException(
                    "A mail has " + to.size() + " recipients: it needs 1 to " + MOST_RECIPIENTS);
        return of(new Target.Mail(
                Addresses.mailServer(server),
                Addresses.mailbox(from),
                to.stream().map(Addresses::mailbox).toList(),
                Optional.empty()));
    }

    /**
     * Runs a program on a control node, in a new folder and without a shell. It gets the message as JSON on standard
     * input and in the variables {@code MOBULA_EVENT_…}. Exit code 0 means that the message is delivered.
     */
    public static Channel command(String... words) {
        String all = String.join(" ", words);
        if (all.isBlank() || words[0].isEmpty() || all.length() > MOST_COMMAND_CHARS || all.indexOf(0) >= 0)
            throw new IllegalArgumentException(
                    "A command needs a program, and has up to " + MOST_COMMAND_CHARS + " characters without NUL");
        return of(new Target.Command(List.of(words), new TreeMap<>()));
    }

    /**
     * Logs each run to an MLflow tracking server, with a nested run for each step and the numbers of its result as
     * metrics. A rule with this channel has the events {@code FAILED} and {@code SUCCEEDED} by default.
     *
     * @param server an address such as {@code http://localhost:5000}
     */
    public static Channel mlflow(URI server) {
        return of(new Target.Mlflow(MlflowClient.address(server), Optional.empty(), new TreeMap<>()));
    }

    /** For MLflow: sets the name of the experiment. Default: the name of the workflow. */
    public Channel experiment(String name) {
        Target.Mlflow mlflow = require(Target.Mlflow.class, "An experiment", "MLflow");
        if (name.isBlank()) throw new IllegalArgumentException("The name of the experiment is blank");
        return with(new Target.Mlflow(mlflow.url(), Optional.of(name), mlflow.secrets()));
    }

    /** For a webhook: signs each request as Standard Webhooks specifies, with the key in this secret. */
    public Channel signedWith(String secret) {
        Target.Webhook hook = require(Target.Webhook.class, "A signature", "webhooks");
        return with(new Target.Webhook(hook.address(), Optional.of(checkSecret(secret))));
    }

    /** For mail: logs in with the user name and the password in these secrets. */
    public Channel login(String userSecret, String passwordSecret) {
        Target.Mail mail = require(Target.Mail.class, "A login", "mail");
        var login = new Target.Login(checkSecret(userSecret), checkSecret(passwordSecret));
        return with(new Target.Mail(mail.server(), mail.from(), mail.to(), Optional.of(login)));
    }

    /** For mail to an {@code smtp://} relay that has no TLS. A login is then refused. */
    public Channel withoutTls() {
        Target.Mail mail = require(Target.Mail.class, "Sending without TLS", "mail");
        if (mail.server().tls() == Target.Tls.IMPLICIT)
            throw new IllegalArgumentException("A server with smtps:// always uses TLS. Write smtp://");
        var server = new Target.Server(mail.server().host(), mail.server().port(), Target.Tls.NONE);
        return with(new Target.Mail(server, mail.from(), mail.to(), mail.login()));
    }

    /**
     * For a command: adds environment variables. Each key is the name of a variable, and each value that of a secret.
     * For MLflow: sets {@code MLFLOW_TRACKING_TOKEN}, or {@code MLFLOW_TRACKING_USERNAME} and {@code MLFLOW_TRACKING_PASSWORD}.
     */
    public Channel withSecrets(Map<String, String> variables) {
        if (target.receiver() instanceof Target.Mlflow mlflow) {
            if (!MlflowClient.LOGIN.containsAll(variables.keySet()))
                throw new IllegalArgumentException(
                        "The variables for MLflow are " + String.join(", ", MlflowClient.LOGIN));
            var login = new TreeMap<>(mlflow.secrets());
            variables.forEach((variable, secret) -> login.put(variable, checkSecret(secret)));
            return with(new Target.Mlflow(mlflow.url(), mlflow.experiment(), login));
        }
        Target.Command command = require(Target.Command.class, "A variable", "commands");
        var all = new TreeMap<>(command.secrets());
        variables.forEach((variable, secret) -> {
            if (!VARIABLE.matcher(variable).matches())
                throw new IllegalArgumentException("'" + PrintableText.of(variable)
                        + "' cannot be the name of a variable: use letters, digits and '_'");
            all.put(variable, checkSecret(secret));
        });
        if (all.size() > MOST_VARIABLES)
            throw new IllegalArgumentException("A command can have up to " + MOST_VARIABLES + " secrets");
        return with(new Target.Command(command.words(), all));
    }

    /** Trusts the certificates in this PEM file of the control nodes, instead of those that Java trusts. */
    public Channel trust(Path certificates) {
        if (target.receiver() instanceof Target.Command)
            throw new IllegalArgumentException("Certificates are not an option of commands");
        if (target.receiver() instanceof Target.Mlflow)
            throw new IllegalArgumentException("Certificates are not an option of MLflow. Add them to those of Java");
        if (!certificates.isAbsolute())
            throw new IllegalArgumentException(
                    "The certificates need an absolute path, not '" + PrintableText.of(certificates.toString()) + "'");
        return new Channel(new Target(target.receiver(), target.timeout(), Optional.of(certificates.toString())));
    }

    /** The time limit of one attempt: from 1 s to 10 min, and 30 s by default. */
    public Channel timeout(Duration time) {
        if (time.toSeconds() < 1 || time.toNanosPart() != 0 || time.compareTo(LONGEST_TIMEOUT) > 0)
            throw new IllegalArgumentException(
                    "The timeout of a channel is " + time + ": it must be whole seconds, from 1 s to 10 min");
        return new Channel(new Target(target.receiver(), time, target.certificates()));
    }

    /** For Slack: the body of a step that posts this plain text, of up to 40,000 characters. */
    public Action message(String text) {
        var _ = require(Target.Slack.class, "A message without a subject", "Slack");
        if (text.isBlank() || text.length() > MAX_SLACK_CHARS)
            throw new IllegalArgumentException("A text for Slack needs 1 to " + MAX_SLACK_CHARS
                    + " characters that are not all blank, and this one has " + text.length());
        return new SendText(target, "", text);
    }

    /** For mail: the body of a step that sends this plain text. It fails without a retry if the server refuses only some recipients. */
    public Action message(String subject, String text) {
        var _ = require(Target.Mail.class, "A message with a subject", "mail");
        if (subject.length() > MAX_SUBJECT_CHARS || subject.chars().anyMatch(Character::isISOControl))
            throw new IllegalArgumentException("The subject of a mail must be one line of up to " + MAX_SUBJECT_CHARS
                    + " characters. Put the rest into the text");
        return new SendText(target, subject, text);
    }

    private <R> R require(Class<R> kind, String option, String kindName) {
        if (kind.isInstance(target.receiver())) return kind.cast(target.receiver());
        throw new IllegalArgumentException(option + " is an option of " + kindName + " only");
    }

    private Channel with(Target.Receiver receiver) {
        return new Channel(new Target(receiver, target.timeout(), target.certificates()));
    }

    /** The message leaves the text out, because it may be the secret itself. */
    private static String checkSecret(String name) {
        if (SECRET.matcher(name).matches()) return name;
        throw new IllegalArgumentException("A channel takes the name of a secret, not its value. Store the value with"
                + " `mobula secret set NAME`. A name has up to 128 letters, digits, '.', '_' and '-'");
    }

    Target target() {
        return target;
    }

    /** The time in the largest unit that needs no rounding. */
    static String exact(Duration time) {
        if (time.toSecondsPart() != 0) return time.toSeconds() + " s";
        return time.toMinutesPart() != 0 ? time.toMinutes() + " min" : time.toHours() + " h";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Channel channel && target.equals(channel.target);
    }

    @Override
    public int hashCode() {
        return target.hashCode();
    }

    /** The channel with all its options, in one line. */
    @Override
    public String toString() {
        return PrintableText.of(target.receiver().describe()
                + (target.timeout().equals(DEFAULT_TIMEOUT) ? "" : ", timeout " + exact(target.timeout()))
                + target.certificates().map(file -> ", trusting " + file).orElse(""));
    }
}
