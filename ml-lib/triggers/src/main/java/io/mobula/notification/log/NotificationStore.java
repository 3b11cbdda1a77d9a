package io.mobula.notification.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.NotificationException;
import io.mobula.notification.core.Outbox;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordCodec;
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
        return StoredRule.of(header(name));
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
        return journal.headers(stream(""), RuleHeader.class).stream()
                .flatMap(header -> StoredRule.of(header).stream())
                .toList();
    }

    private Header<RuleHeader> header(String name) {
        return journal.header(stream(name), RuleHeader.class);
    }

    /** Stores a new rule or replaces its definition. A message that has failed is then tried again at once. */
    public void set(Rule rule, long nowMillis) {
        journal.update(stream(rule.name()), RuleHeader.class, old -> {
            if (old.filter(stored -> stored.rule().equals(rule)).isPresent()) return old;
            RuleState state = old.map(RuleHeader::state).orElse(RuleState.NEW);
            if (old.filter(stored -> stored.rule().followsFeedLike(rule)).isEmpty())
                state = state.at(new RunFeed(journal).present());
            return Optional.of(
                    new RuleHeader(rule, state.withOutbox(state.outbox().endPause(nowMillis))));
        });
    }

    /** Removes a rule with its unsent events, and returns whether it existed. */
    public boolean remove(String name) {
        return journal.transact(change -> {
            Header<RuleHeader> header = header(name);
            if (header.value().isEmpty()) return false;
            Outbox outbox = header.value().get().state().outbox();
            for (long number = outbox.first(); number < outbox.next(); number++) change.delete(unsent(name, number));
            header.delete(change);
            return true;
        });
    }

    /** Whether this wait, retry or slow run is recorded already. */
    public boolean isRecorded(Notice notice) {
        return journal.find(mark(notice)).isPresent();
    }

    /** Records events together with the new position. Returns false if the rule has changed since it was read. */
    @CanIgnoreReturnValue
    public boolean record(StoredRule stored, List<Notice> notices, long position) {
        Outbox before = stored.state().outbox();
        Outbox after = before.add(notices.size());
        Transaction change =
                write(new Transaction(), stored, stored.state().at(position).withOutbox(after));
        long number = before.next();
        for (Notice notice : notices) {
            if (number < after.next()) RecordJournal.setHeader(change, unsent(stored.name(), number++), notice);
            if (notice.event() != Event.FAILED && notice.event() != Event.SUCCEEDED)
                change.setHeader(mark(notice), new byte[0]);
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
                    .forEach(stream -> notices.add(RecordCodec.read(stream.header(), Notice.class)));
            after = page.getLast().name();
        }
        return notices;
    }

    /** Replaces the state. Returns false if the rule has changed since it was read. */
    public boolean replace(StoredRule stored, RuleState next) {
        return commit(write(new Transaction(), stored, next));
    }

    /** Changes the newest state. Does nothing if the rule is removed. */
    public void update(String name, UnaryOperator<RuleState> how) {
        journal.transact(change -> {
            StoredRule old = find(name).orElse(null);
            if (old == null) return change;
            RuleState next = how.apply(old.state());
            return next.equals(old.state()) ? change : write(change, old, next);
        });
    }

    /** Writes the state, and deletes the events that have left its outbox. */
    private static Transaction write(Transaction change, StoredRule stored, RuleState next) {
        String name = stored.name();
        long end = next.outbox().first();
        for (long number = stored.state().outbox().first(); number < end; number++) change.delete(unsent(name, number));
        return stored.header().replace(change, new RuleHeader(stored.rule(), next));
    }

    private boolean commit(Transaction change) {
        return journal.commit(change).isPresent();
    }
}
