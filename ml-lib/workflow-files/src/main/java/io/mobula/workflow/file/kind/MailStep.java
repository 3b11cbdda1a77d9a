package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.BOOLEAN;
import static io.mobula.workflow.file.StepSetting.Type.SECRET;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.workflow.file.StepSetting.Type.TEXTS;

import io.mobula.api.Action;
import io.mobula.notification.Channel;
import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.StepValues;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The step {@code mail}. */
public final class MailStep implements StepKind {
    @Override
    public StepSetting schema() {
        return StepSetting.group(
                        "mail",
                        "Sends a mail.",
                        StepSetting.of("server", TEXT, "smtp://host or smtps://host")
                                .fixed(),
                        StepSetting.of("from", TEXT, "The address of the sender.")
                                .fixed(),
                        StepSetting.of("to", TEXTS, "Up to 50 addresses."),
                        StepSetting.of("subject", TEXT, "One line."),
                        StepSetting.of("text", TEXT, "Plain text."),
                        StepSetting.group(
                                        "login",
                                        "Default: no login.",
                                        StepSetting.of("user", SECRET, "The secret with the user's name."),
                                        StepSetting.of("password", SECRET, "The secret with the password."))
                                .optional(),
                        StepSetting.of("tls", BOOLEAN, "false for a relay without TLS.")
                                .fixed()
                                .optional(),
                        StepSetting.of("trust", TEXT, "The absolute path of a PEM file on the nodes.")
                                .fixed()
                                .optional())
                .example(
                        "{server: 'smtps://mail.example.com', from: runs@example.com, to: team@example.com, subject: Done, text: Loaded}");
    }

    @Override
    public void check(StepValues values) {
        var _ = message(values);
    }

    @Override
    public @Nullable Object run(StepValues values) throws Exception {
        message(values).run();
        return null;
    }

    private static Action message(StepValues values) {
        Channel channel = Channel.mail(URI.create(values.text("server")), values.text("from"), values.texts("to"));
        boolean hasTls = !values.has("tls") || values.flag("tls");
        if (!hasTls && values.has("trust"))
            throw new IllegalArgumentException("\"trust\" needs TLS. Remove it, or \"tls: false\"");
        if (!hasTls) channel = channel.withoutTls();
        if (values.has("trust")) channel = channel.trust(Path.of(values.text("trust")));
        if (values.has("login")) {
            StepValues login = values.group("login");
            channel = channel.login(login.text("user"), login.text("password"));
        }
        return channel.message(values.text("subject"), values.text("text"));
    }
}
