package io.mobula.notification.log;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.notification.Delivery;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.core.Outbox;
import io.mobula.run.log.RunSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The bytes that the releases up to {@code f9ca2fbd} have stored for notifications. */
class NotificationFormatsTest {
    private static void assertReceiver(String hex, Target.Receiver receiver) {
        var target = new Target(receiver, Duration.ofSeconds(30), Optional.empty());
        var rule = new Rule("n", Optional.empty(), List.of(Event.FAILED), Optional.empty(), target);
        assertReads("01016e00010000" + hex + "1e00" + "0000000000000000", new RuleHeader(rule, RuleState.NEW));
    }

    @Test
    void aRuleWithItsProgressKeepsItsBytes() {
        var target = new Target(new Target.Slack("s"), Duration.ofSeconds(5), Optional.of("/c"));
        var rule = new Rule(
                "n",
                Optional.of("w"),
                List.of(Event.FAILED, Event.WAITING, Event.SLOW, Event.SUCCEEDED),
                Optional.of(Duration.ofMinutes(1)),
                target);
        var outbox = new Outbox(1, 2, 3, 4, Optional.of(new Outbox.Sending(5, 6, 7, 8, 9, true)));
        var delivery = new Delivery("i", Instant.ofEpochMilli(10), "s", Delivery.Outcome.RETRYING, 11, "d");
        assertReads(
                "01016e0101770400010203013c 0101730501022f63 ac02 0102030401050607080901 010174 0101690a0173010b0164",
                new RuleHeader(rule, new RuleState(300, outbox, List.of("t"), List.of(delivery))));
    }

    @Test
    void theOtherChannelsKeepTheirBytes() {
        assertReceiver("0001750101016b", new Target.Webhook(new Target.SecretUrl("u"), Optional.of("k")));
        assertReceiver("0001750000", new Target.Webhook(new Target.Url("u"), Optional.empty()));
        var login = Optional.of(new Target.Login("u", "p"));
        assertReceiver(
                "020168190101660101740101750170",
                new Target.Mail(new Target.Server("h", 25, Target.Tls.IMPLICIT), "f", List.of("t"), login));
        assertReceiver(
                "0201681900016601017400",
                new Target.Mail(new Target.Server("h", 25, Target.Tls.STARTTLS), "f", List.of("t"), Optional.empty()));
        var secrets = new TreeMap<>(Map.of("V", "s"));
        assertReceiver("0302016101620101560173", new Target.Command(List.of("a", "b"), secrets));
        assertReceiver("0401750101650101560173", new Target.Mlflow("u", Optional.of("e"), secrets));
    }

    @Test
    void anEventKeepsItsBytesAndItsId() {
        var notice = new Notice("i", Event.WAITING, new RunSummary.Identity("w", 2, "k", 3), 4, "p", "s", "ü");
        assertReads("01016901017702016b03040170017302c3bc", notice);
        assertEquals("bbcbe9bd8dd77e7f5b22b833c0c75e99", Notice.idOf("n", "w-2", 3L, "slow"));
    }

    @Test
    void constantsKeepTheirOrder() {
        assertEquals("[FAILED, WAITING, SLOW, SUCCEEDED, RETRYING]", Arrays.toString(Event.values()));
        assertEquals("[DELIVERED, RETRYING, FAILED]", Arrays.toString(Delivery.Outcome.values()));
        assertEquals("[STARTTLS, IMPLICIT, NONE]", Arrays.toString(Target.Tls.values()));
    }
}
