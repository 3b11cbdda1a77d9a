package io.mobula.notification.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.NotificationException;
import io.mobula.notification.core.Outbox;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Reads and changes rules. A rule and its progress are the header of one stream, and each unsent event is the header of
 * another. Methods block.
 */
public record NotificationStore(RecordJournal journal) {
    public static final String KIND = "notification";

    public static String stream(String name) {
        return Duty.stream(KIND, name);
    }

    private static String unsent(String name, long number) {
        return Streams.UNSENT.of(name, String.format(Locale.ROOT, "%016x", number));
    }

    /** The stream that marks an event of a live run as recorded. It is deleted with the run. */
    private static String mark(Notice notice) {
        return Streams.DATA.of(notice.run().id(), "notified", notice.id());
    }

    public Optional<StoredRule> find(String name) {
        return journal.find(stream(name)).map(NotificationStore::read);
    }

    public StoredRule require(String name) {
        return find(name)
                .orElseThrow(() -> new NotificationException(
                        NotificationException.Code.NOTIFICATION_UNKNOWN,
                        "There is no notification '" + PrintableText.of(name)
                                + "'. `mobula notifications` lists those that exist"));
    }

    /** All rules, sorted by name. */
    public List<StoredRule> list() {
        return journal.listAll(stream("")).stream().map(NotificationStore::read).toList();
    }

    private static StoredRule read(Journal.Stream stream) {
        return NotificationCodec.rule(stream.header(), stream.version());
    }

    /** Stores a new rule or replaces its definition. A message that has failed is then tried again at once. */
    public void set(Rule rule, long nowMillis) {
        while (true) {
            Optional<StoredRule> old = find(rule.name());
            if (old.filter(stored -> stored.rule().equals(rule)).isPresent()) return;
            RuleState state = old.map(StoredRule::state).orElse(RuleState.NEW);
            if (old.filter(stored -> stored.rule().hasEndsOf(rule)).isEmpty())
                state = state.at(new RunFeed(journal).present());
            var base = new StoredRule(rule, state, old.map(StoredRule::version).orElse(Journal.ABSENT));
            if (replace(base, state.withOutbox(state.outbox().endPause(nowMillis)))) return;
        }
    }

    /** Removes a rule with its unsent events, and returns whether it existed. */
    public boolean remove(String name) {
        for (Optional<StoredRule> old = find(name); old.isPresent(); old = find(name)) {
            var change = new Transaction().expect(stream(name), old.get().version());
            Outbox outbox = old.get().state().outbox();
            for (long number = outbox.first(); number < outbox.next(); number++) change.delete(unsent(name, number));
            if (commit(change.delete(stream(name)))) return true;
        }
        return false;
    }

    /** Whether this wait or slow run is recorded already. */
    public boolean isRecorded(Notice notice) {
        return journal.find(mark(notice)).isPresent();
    }

    /** Records events together with the new position. Returns false if the rule has changed since it was read. */
    @CanIgnoreReturnValue
    public boolean record(StoredRule stored, List<Notice> notices, long position) {
        Outbox before = stored.state().outbox();
        Outbox after = before.add(notices.size());
        Transaction change = change(stored, stored.state().at(position).withOutbox(after));
        long number = before.next();
        for (Notice notice : notices) {
            if (number < after.next())
                change.setHeader(unsent(stored.name(), number++), NotificationCodec.bytes(notice));
            if (notice.event() == Event.WAITING || notice.event() == Event.SLOW)
                change.setHeader(mark(notice), new RecordWriter().toBytes());
        }
        return commit(change);
    }

    /** The oldest unsent events of a rule. */
    public List<Notice> oldest(String name, int count) {
        var notices = new ArrayList<Notice>();
        for (String after = ""; notices.size() < count; ) {
            List<Journal.Stream> page = journal.list(Streams.UNSENT.of(name, ""), after);
            if (page.isEmpty()) break;
            page.stream()
                    .limit(count - notices.size())
                    .forEach(stream -> notices.add(NotificationCodec.notice(stream.header())));
            after = page.getLast().name();
        }
        return notices;
    }

    /** Replaces the state. Returns false if the rule has changed since it was read. */
    public boolean replace(StoredRule stored, RuleState next) {
        return commit(change(stored, next));
    }

    /** Changes the newest state. Does nothing if the rule is removed. */
    public void update(String name, UnaryOperator<RuleState> how) {
        for (Optional<StoredRule> old = find(name); old.isPresent(); old = find(name)) {
            RuleState next = how.apply(old.get().state());
            if (next.equals(old.get().state()) || replace(old.get(), next)) return;
        }
    }

    /** Writes the state, and deletes the events that have left its outbox. */
    private static Transaction change(StoredRule stored, RuleState next) {
        String name = stored.name();
        var change = new Transaction().expect(stream(name), stored.version());
        long end = next.outbox().first();
        for (long number = stored.state().outbox().first(); number < end; number++) change.delete(unsent(name, number));
        return change.setHeader(stream(name), NotificationCodec.bytes(stored.rule(), next));
    }

    private boolean commit(Transaction change) {
        return new RunStore(journal).commit(change).isPresent();
    }
}
