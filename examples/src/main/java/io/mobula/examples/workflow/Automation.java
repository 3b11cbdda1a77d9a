package io.mobula.examples.workflow;

import io.mobula.api.Mobula;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;

/** Workflows that start by themselves: every night, for new files, for webhooks, and when something is missing. */
public final class Automation {
    public record Order(String customer, int cents) {}

    static final Workflow<String, String> REPORT = Workflow.durable("report", String.class, (w, region) -> {
        LocalDate day = LocalDate.ofInstant(w.scheduledFor(), ZoneId.of("Europe/Berlin"));
        return w.task("write", () -> "Sales of " + region + " on " + day);
    });

    static final Workflow<Void, List<Long>> LOAD = Workflow.durable(
            "load",
            Void.class,
            (w, _) -> w.map("file", w.cause().files(), file -> w.task("measure", () -> Files.size(Path.of(file)))));

    static final Workflow<Order, String> BILL =
            Workflow.durable("bill", Order.class, (w, order) -> w.task("send", () -> "Billed " + order.customer()));

    static final Workflow<Void, String> ALERT = Workflow.durable("alert", Void.class, (w, _) -> {
        String trigger = w.cause().source();
        return w.task("call", () -> "Alert from " + trigger);
    });

    private Automation() {}

    /** Sets the triggers, and makes the reports of three past nights. On a cluster the triggers stay. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path inbox = Files.createDirectories(Path.of(arguments.length > 0 ? arguments[0] : "inbox"));
        try (Mobula mobula = Mobula.connect()) {
            System.out.println(run(mobula, inbox.toAbsolutePath()).succeeded() + " reports were missing");
        }
    }

    static BackfillStatus run(Mobula mobula, Path inbox) throws InterruptedException {
        if (mobula.secrets().list().stream().noneMatch(secret -> secret.name().equals("shop-key")))
            mobula.secrets().set("shop-key", UUID.randomUUID().toString());

        ZoneId berlin = ZoneId.of("Europe/Berlin");
        Triggers triggers = Triggers.on(mobula);
        triggers.set(Trigger.cron("nights", "30 2 * * *", berlin), REPORT, "north");
        triggers.set(Trigger.files("deliveries", inbox.toString()).matching("*.csv"), LOAD);
        triggers.set(Trigger.webhook("orders", "shop-key"), BILL);
        triggers.set(Trigger.after("load-failed", "load", RunStatus.State.FAILED), ALERT);
        Trigger atSeven = Trigger.cron("no-delivery", "0 7 * * MON-FRI", berlin);
        triggers.set(atSeven.unlessFired("deliveries", Duration.ofHours(7)), ALERT);

        Backfills backfills = Backfills.on(mobula);
        Backfill march = Backfill.ofDates("nights", LocalDate.of(2025, 3, 29), LocalDate.of(2025, 3, 31));
        String id = backfills.start(march.only(Backfill.Only.MISSING_OR_FAILED).concurrency(2));
        return backfills.await(id, status -> System.out.println(status.done() + " of " + status.total()));
    }
}
