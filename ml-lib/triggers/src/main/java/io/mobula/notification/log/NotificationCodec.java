package io.mobula.notification.log;

import io.mobula.notification.Delivery;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.core.Outbox;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/** The bytes of rules and of their unsent events. New fields and constants go at the end. */
final class NotificationCodec {
    private static final int WEBHOOK = 0;
    private static final int SLACK = 1;
    private static final int MAIL = 2;
    private static final int COMMAND = 3;
    private static final int MLFLOW = 4;

    private NotificationCodec() {}

    static byte[] bytes(Rule rule, RuleState state) {
        var out = new RecordWriter().text(rule.name()).optional(rule.workflow(), RecordWriter::text);
        out.list(rule.events(), RecordWriter::constant);
        out.optional(rule.slowAfter().map(Duration::toSeconds), RecordWriter::number);
        write(out, rule.target().receiver());
        out.number(rule.target().timeout().toSeconds());
        out.optional(rule.target().certificates(), RecordWriter::text);
        write(out.number(state.position()), state.outbox());
        return out.list(state.samples(), RecordWriter::text)
                .list(state.deliveries(), NotificationCodec::write)
                .toBytes();
    }

    static StoredRule rule(byte[] header, long version) {
        var in = new RecordReader(header);
        var rule = new Rule(
                in.text(),
                in.optional(RecordReader::text),
                in.list(_ -> in.constant(Event.values())),
                in.optional(_ -> Duration.ofSeconds(in.number())),
                new Target(receiver(in), Duration.ofSeconds(in.number()), in.optional(RecordReader::text)));
        var state = new RuleState(
                in.number(), outbox(in), in.list(RecordReader::text), in.list(NotificationCodec::delivery));
        return new StoredRule(rule, state, version);
    }

    private static void write(RecordWriter out, Target.Receiver receiver) {
        switch (receiver) {
            case Target.Webhook hook ->
                out.number(WEBHOOK)
                        .text(hook.url())
                        .flag(hook.isSecret())
                        .optional(hook.signingSecret(), RecordWriter::text);
            case Target.Slack slack -> out.number(SLACK).text(slack.urlSecret());
            case Target.Mail(var server, var from, var to, var login) -> {
                out.number(MAIL).text(server.host()).number(server.port()).constant(server.tls());
                out.text(from).list(to, RecordWriter::text);
                out.optional(login, (_, names) -> out.text(names.userSecret()).text(names.passwordSecret()));
            }
            case Target.Mlflow(var url, var experiment, var secrets) ->
                out.number(MLFLOW)
                        .text(url)
                        .optional(experiment, RecordWriter::text)
                        .map(secrets, RecordWriter::text);
            case Target.Command(var words, var secrets) ->
                out.number(COMMAND).list(words, RecordWriter::text).map(secrets, RecordWriter::text);
        }
    }

    private static Target.Receiver receiver(RecordReader in) {
        int kind = in.smallNumber();
        return switch (kind) {
            case WEBHOOK -> new Target.Webhook(in.text(), in.flag(), in.optional(RecordReader::text));
            case SLACK -> new Target.Slack(in.text());
            case MAIL ->
                new Target.Mail(
                        new Target.Server(in.text(), in.smallNumber(), in.constant(Target.Tls.values())),
                        in.text(),
                        in.list(RecordReader::text),
                        in.optional(_ -> new Target.Login(in.text(), in.text())));
            case COMMAND -> new Target.Command(in.list(RecordReader::text), in.sortedMap(RecordReader::text));
            case MLFLOW ->
                new Target.Mlflow(in.text(), in.optional(RecordReader::text), in.sortedMap(RecordReader::text));
            default -> throw RecordReader.unreadable("it has the unknown channel " + kind);
        };
    }

    private static void write(RecordWriter out, Outbox outbox) {
        out.number(outbox.first()).number(outbox.next()).number(outbox.dropped());
        out.number(outbox.refilledMillis()).optional(outbox.sending(), (_, message) -> {
            out.number(message.events()).number(message.dropped()).number(message.createdMillis());
            out.number(message.attempts()).number(message.dueMillis()).flag(message.isUnderWay());
        });
    }

    private static Outbox outbox(RecordReader in) {
        Function<RecordReader, Outbox.Sending> sending = _ -> new Outbox.Sending(
                in.smallNumber(), in.number(), in.number(), in.smallNumber(), in.number(), in.flag());
        return new Outbox(in.number(), in.number(), in.number(), in.number(), in.optional(sending));
    }

    private static void write(RecordWriter out, Delivery delivery) {
        out.text(delivery.id()).number(delivery.time().toEpochMilli()).text(delivery.subject());
        out.constant(delivery.outcome()).number(delivery.attempts()).text(delivery.detail());
    }

    private static Delivery delivery(RecordReader in) {
        return new Delivery(
                in.text(),
                Instant.ofEpochMilli(in.number()),
                in.text(),
                in.constant(Delivery.Outcome.values()),
                in.smallNumber(),
                in.text());
    }

    static byte[] bytes(Notice notice) {
        RunSummary.Identity run = notice.run();
        var out = new RecordWriter().text(notice.id()).constant(notice.event());
        out.text(run.workflow()).number(run.number()).text(run.key()).number(run.startedMillis());
        out.number(notice.atMillis()).text(notice.step()).text(notice.signal());
        return out.text(notice.detail()).toBytes();
    }

    static Notice notice(byte[] header) {
        var in = new RecordReader(header);
        return new Notice(
                in.text(),
                in.constant(Event.values()),
                new RunSummary.Identity(in.text(), in.number(), in.text(), in.number()),
                in.number(),
                in.text(),
                in.text(),
                in.text());
    }
}
