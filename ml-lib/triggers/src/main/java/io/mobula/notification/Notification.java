package io.mobula.notification;

import io.mobula.api.CheckReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.notification.log.Rule;
import io.mobula.notification.log.Target;
import io.mobula.run.view.Words;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A rule that says which events of runs are sent to a {@link Channel}. {@link Notifications#set} stores it.
 *
 * {@snippet :
 * Notification team = Notification.of("team", Channel.slack("slack-url")).forWorkflow("nightly");
 * }
 *
 * <p>Failure: all methods throw {@link IllegalArgumentException} for a value that cannot be used. Thread safety:
 * immutable.
 */
@CheckReturnValue
public final class Notification {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,99}");
    private static final Duration LONGEST_RUN = Duration.ofDays(3_660);

    /** The things that can happen to a run. */
    public enum Event {
        /** The run has failed. A run that fails again after a retry has the event again. */
        FAILED,
        /** A step waits for a signal. Each wait has the event once. */
        WAITING,
        /**
         * The run takes much longer than usual, or longer than {@link #slowAfter}. Each run has the event once.
         *
         * <p>The usual time comes from the latest 20 successful runs of the workflow, and needs at least 5. A run is
         * slow when its time exceeds all three of these limits: twice their median time, that median plus one minute,
         * and the time within which nine in ten of them have finished.
         */
        SLOW,
        SUCCEEDED,
        /** An attempt of a task or a block has failed, and another will follow. Each such attempt has the event once. */
        RETRYING
    }

    private final Rule rule;

    Notification(Rule rule) {
        this.rule = rule;
    }

    /** A rule for the runs of all workflows that fail, wait for a signal, or are slow; with {@link Channel#mlflow}, that fail or succeed. */
    public static Notification of(String name, Channel channel) {
        return new Notification(new Rule(
                checkName("notification", name),
                Optional.empty(),
                channel.target().receiver() instanceof Target.Mlflow
                        ? List.of(Event.FAILED, Event.SUCCEEDED)
                        : List.of(Event.FAILED, Event.WAITING, Event.SLOW),
                Optional.empty(),
                channel.target()));
    }

    /** Limits the rule to the runs of one workflow, which need not exist yet. */
    public Notification forWorkflow(String workflow) {
        return with(Optional.of(checkName("workflow", workflow)), rule.events().stream(), rule.slowAfter());
    }

    /** Replaces the events. A rule with {@link #slowAfter} always has {@code SLOW}. */
    public Notification on(Event... events) {
        if (events.length == 0) throw new IllegalArgumentException("Notification " + name() + " needs an event");
        return with(rule.workflow(), Arrays.stream(events), rule.slowAfter());
    }

    /**
     * Reports a run as {@code SLOW} after this time, however long the earlier runs took. The time counts from its start,
     * or from its latest retry or resume.
     */
    public Notification slowAfter(Duration time) {
        if (time.toSeconds() < 1 || time.toNanosPart() != 0 || time.compareTo(LONGEST_RUN) > 0)
            throw new IllegalArgumentException(
                    "The time for a slow run is " + time + ": it must be whole seconds, from 1 s to 10 years");
        return with(rule.workflow(), rule.events().stream(), Optional.of(time));
    }

    private Notification with(Optional<String> workflow, Stream<Event> events, Optional<Duration> slowAfter) {
        List<Event> all = Stream.concat(events, slowAfter.stream().map(_ -> Event.SLOW))
                .distinct()
                .sorted()
                .toList();
        return new Notification(new Rule(name(), workflow, all, slowAfter, rule.target()));
    }

    public String name() {
        return rule.name();
    }

    /** Empty if the rule applies to all workflows. */
    public Optional<String> workflow() {
        return rule.workflow();
    }

    public List<Event> events() {
        return rule.events();
    }

    /** Empty if runs are compared with earlier ones. */
    public Optional<Duration> slowAfter() {
        return rule.slowAfter();
    }

    public Channel channel() {
        return new Channel(rule.target());
    }

    /** The events in words, for example "failed, slow after 90 min". */
    public String description() {
        String limit = slowAfter().map(time -> " after " + Channel.exact(time)).orElse("");
        return events().stream()
                .map(event -> Words.of(event) + (event == Event.SLOW ? limit : ""))
                .collect(Collectors.joining(", "));
    }

    Rule rule() {
        return rule;
    }

    private static String checkName(String of, String name) {
        if (NAME.matcher(name).matches()) return name;
        throw new IllegalArgumentException("'" + PrintableText.of(name) + "' cannot be the name of a " + of
                + ": use up to 100 letters, digits, '.', '_' and '-', and begin with a letter or a digit");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Notification notification && rule.equals(notification.rule);
    }

    @Override
    public int hashCode() {
        return rule.hashCode();
    }

    @Override
    public String toString() {
        return name() + ": " + description() + "; " + workflow().orElse("all workflows") + "; " + channel();
    }
}
