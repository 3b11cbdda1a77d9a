package io.mobula.notification.send;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.ShellWords;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.log.Notice;
import io.mobula.run.log.ShortText;
import io.mobula.run.view.Words;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a message for people. The text has no control characters but line breaks. */
record MessageText(Message message) {
    private static final int MOST_LISTED = 20;
    private static final int MOST_LISTED_CHARS = 160;

    String subject() {
        ProjectName project = message.origin().project();
        return (project.isDefault() ? "" : "[" + project + "] ")
                + PrintableText.of(
                        switch (message.kind()) {
                            case SINGLE -> headline(message.notices().getFirst());
                            case SUMMARY -> counts();
                            case SAMPLE -> "Test of notification " + message.rule();
                        });
    }

    /** The subject, and then all that is known. */
    String whole() {
        var lines = new ArrayList<>(List.of(subject(), ""));
        lines.addAll(
                switch (message.kind()) {
                    case SINGLE -> single(message.notices().getFirst());
                    case SUMMARY -> summary();
                    case SAMPLE -> List.of("The channel works. No run has failed.");
                });
        lines.addAll(List.of("", "Sent by Mobula's notification " + message.rule() + "."));
        return lines.stream().map(PrintableText::of).collect(Collectors.joining("\n"));
    }

    private static String headline(Notice notice) {
        return "Run " + notice.run().id()
                + switch (notice.event()) {
                    case FAILED -> " has failed";
                    case WAITING -> " waits for the signal " + notice.signal();
                    case SLOW -> " is slow";
                    case RETRYING -> " will try step " + notice.step() + " again";
                    case SUCCEEDED -> " has succeeded";
                };
    }

    private List<String> single(Notice notice) {
        var lines = new ArrayList<String>();
        // The indentation keeps the lines of a failure from passing for ours.
        notice.detail().lines().forEach(line -> lines.add("    " + line.replace("\t", "    ")));
        if (!lines.isEmpty()) lines.add("");
        if (!notice.run().key().isEmpty()) lines.add("Key: " + notice.run().key());
        lines.add("Started: " + time(notice.run().startedMillis()));
        switch (notice.event()) {
            case FAILED, SUCCEEDED -> lines.add("Ended: " + time(notice.atMillis()));
            case WAITING -> lines.add("Waits since: " + time(notice.atMillis()) + ", in step " + notice.step());
            case RETRYING -> lines.add("Attempt failed: " + time(notice.atMillis()));
            case SLOW -> {}
        }
        lines.add("");
        lines.add(
                notice.event() == Event.WAITING
                        ? "To answer, replace JSON by the payload, such as true:"
                        : "To see its steps:");
        lines.add(command(notice));
        return lines;
    }

    /** Lists the waits first, because somebody must answer them. */
    private List<String> summary() {
        var lines = new ArrayList<String>();
        message.notices().stream()
                .sorted(Comparator.comparing(notice -> notice.event() != Event.WAITING))
                .limit(MOST_LISTED)
                .forEach(notice -> {
                    String detail = notice.event() == Event.WAITING
                            ? command(notice)
                            : ShortText.of(notice.detail().lines().findFirst().orElse(""), MOST_LISTED_CHARS);
                    lines.add("- " + headline(notice) + (detail.isEmpty() ? "" : ": " + detail));
                });
        int more = message.notices().size() - lines.size();
        if (more > 0) lines.add("- and " + more + " more");
        if (message.dropped() > 0) lines.add("- and " + message.dropped() + " events that were too many to keep");
        lines.addAll(List.of("", "To see the runs:", "mobula runs" + options()));
        return lines;
    }

    /** For example "Runs of nightly: 10 failed, 2 slow". */
    private String counts() {
        List<Notice> notices = message.notices();
        List<String> workflows = notices.stream()
                .map(notice -> notice.run().workflow())
                .distinct()
                .toList();
        String kinds = notices.stream()
                .collect(Collectors.groupingBy(Notice::event, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(kind -> kind.getValue() + " " + Words.of(kind.getKey()))
                .collect(Collectors.joining(", "));
        return "Runs of " + (workflows.size() == 1 ? workflows.getFirst() : workflows.size() + " workflows") + ": "
                + kinds;
    }

    /** The command that answers a wait, or else shows the run. It is quoted for a POSIX shell. */
    String command(Notice notice) {
        String run = notice.run().id();
        return notice.event() == Event.WAITING
                ? "mobula runs signal " + run + " " + ShellWords.quoteIfNeeded(notice.signal()) + " JSON" + options()
                : "mobula runs show " + run + options();
    }

    private String options() {
        ProjectName project = message.origin().project();
        return (project.isDefault() ? "" : " --project " + project)
                + (message.origin().isLocal() ? " --local" : "");
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
