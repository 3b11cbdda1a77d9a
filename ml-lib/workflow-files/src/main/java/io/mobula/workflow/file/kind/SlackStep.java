package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.SECRET;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;

import io.mobula.api.Action;
import io.mobula.notification.Channel;
import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.StepValues;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The step {@code slack}. */
public final class SlackStep implements StepKind {
    @Override
    public StepSetting schema() {
        return StepSetting.group(
                        "slack",
                        "Posts a text to Slack, or to a chat with compatible webhooks.",
                        StepSetting.of("url-in-secret", SECRET, "The secret with the URL of an incoming webhook."),
                        StepSetting.of("text", TEXT, "Plain text. It cannot mention anybody."),
                        StepSetting.of("trust", TEXT, "The absolute path of a PEM file on the nodes.")
                                .fixed()
                                .optional())
                .example("{url-in-secret: chat, text: Loaded}");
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
        Channel channel = Channel.slack(values.text("url-in-secret"));
        if (values.has("trust")) channel = channel.trust(Path.of(values.text("trust")));
        return channel.message(values.text("text"));
    }
}
