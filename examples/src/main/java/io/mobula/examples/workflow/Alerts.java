package io.mobula.examples.workflow;

import io.mobula.api.Mobula;
import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.Notifications;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Tells a chat about all workflows, and sends mail about one. The three secrets must exist. */
public final class Alerts {
    private Alerts() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            Notifications notifications = Notifications.on(mobula);
            notifications.set(Notification.of("team", Channel.slack("slack-url")));

            List<String> to = List.of("ops@example.com");
            Channel mail = Channel.mail(URI.create("smtp://mail.example.com"), "runs@example.com", to);
            notifications.set(Notification.of("ops", mail.login("mail-user", "mail-password"))
                    .forWorkflow("nightly")
                    .on(Event.FAILED, Event.SUCCEEDED)
                    .slowAfter(Duration.ofHours(2)));

            notifications.list().forEach(status -> System.out.println(status.notification()));
        }
    }
}
