package io.mobula.workflow.file;

import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.workflow.file.loaded.AttachedNotification;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the section {@code notify}. */
record NotifyReader(ValueReader values, String workflow) {
    private static final List<String> CHANNELS =
            List.of("slack", "webhook", "webhook-in-secret", "mail", "command", "mlflow");
    private static final List<String> OPTIONS = List.of("signed-with", "secrets", "trust", "timeout", "experiment");
    private static final List<String> KEYS = Stream.of(CHANNELS, OPTIONS, List.of("on", "slow-after", "when"))
            .flatMap(List::stream)
            .toList();

    List<Attachment> read(YamlNode root) {
        var all = new ArrayList<Attachment>();
        values.problems().eachField(root, "notify", field -> {
            var notification = new AttachedNotification(read(field));
            if (field.value().find("when").map(values::fixedFlag).orElse(true)) all.add(notification);
        });
        return all;
    }

    private Notification read(YamlNode.Field field) {
        YamlNode node = field.value();
        Problems problems = values.problems();
        problems.allow(node, KEYS);
        String name = Attachment.storedName(workflow, ValueReader.name(field.key()));
        Channel channel = channel(field);
        Notification usual =
                field.key().checked(() -> Notification.of(name, channel).forWorkflow(workflow));
        Notification chosen = problems.read(
                        node,
                        "on",
                        events -> usual.on(events.items().stream()
                                .map(event -> event.constant(Notification.Event.class))
                                .toArray(Notification.Event[]::new)))
                .orElse(usual);
        return problems.read(node, "slow-after", time -> chosen.slowAfter(time.duration()))
                .orElse(chosen);
    }

    private Channel channel(YamlNode.Field field) {
        YamlNode node = field.value();
        String kind = field.onlyKeyOf(CHANNELS);
        YamlNode main = node.get(kind);
        Channel plain = main.checked(() -> switch (kind) {
            case "slack" -> Channel.slack(values.fixed(main));
            case "webhook" -> Channel.webhook(URI.create(values.fixed(main)));
            case "webhook-in-secret" -> Channel.webhookInSecret(values.fixed(main));
            case "mlflow" -> Channel.mlflow(URI.create(values.fixed(main)));
            case "mail" -> mail(main);
            default -> Channel.command(texts(main).toArray(String[]::new));
        });
        return values.problems().change(plain, node, OPTIONS, (channel, option) -> switch (option) {
            case "signed-with" -> channel.signedWith(values.fixed(node.get(option)));
            case "secrets" -> channel.withSecrets(values.secrets(node, YamlNode::text));
            case "experiment" -> channel.experiment(values.fixed(node.get(option)));
            case "trust" -> channel.trust(Path.of(values.fixed(node.get(option))));
            default -> channel.timeout(node.get(option).duration());
        });
    }

    private Channel mail(YamlNode node) {
        values.problems().allow(node, List.of("server", "from", "to", "login", "tls"));
        Channel plain = Channel.mail(
                URI.create(values.fixed(node.get("server"))), values.fixed(node.get("from")), texts(node.get("to")));
        return values.problems().change(plain, node, List.of("login", "tls"), (channel, option) -> {
            YamlNode value = node.get(option);
            if (option.equals("tls")) return value.flag() ? channel : channel.withoutTls();
            value.allow(List.of("user", "password"));
            return channel.login(values.fixed(value.get("user")), values.fixed(value.get("password")));
        });
    }

    private List<String> texts(YamlNode list) {
        return list.items().stream().map(values::fixed).toList();
    }
}
