package io.mobula.notification.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.ProjectName;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.log.Notice;
import io.mobula.run.log.RunSummary;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageTextTest {
    private static List<String> lines(Message.Kind kind, List<Notice> notices, long dropped) {
        var origin = new Message.Origin(ProjectName.DEFAULT, false);
        return new MessageText(new Message("id", kind, "team", notices, dropped, 0, origin))
                .whole()
                .lines()
                .toList();
    }

    private static Notice notice(Event event, String workflow, int number, String detail) {
        var run = new RunSummary.Identity(workflow, number, "march", 1_500);
        return new Notice("id", event, run, 9_000, "ask", "go ahead", detail);
    }

    @Test
    void aSlowRunHasItsKeyAndItsStartButNoEnd() {
        assertEquals(
                List.of(
                        "Run load-3 is slow",
                        "",
                        "    It has run for 2 h.",
                        "",
                        "Key: march",
                        "Started: 1970-01-01T00:00:01Z",
                        "",
                        "To see its steps:",
                        "mobula runs show load-3",
                        "",
                        "Sent by Mobula's notification team."),
                lines(Message.Kind.SINGLE, List.of(notice(Event.SLOW, "load", 3, "It has run for 2 h.")), 0));
    }

    @Test
    void aLongSummaryListsTheWaitFirstAndCountsWhatItLeavesOut() {
        var notices = new ArrayList<Notice>();
        for (int number = 1; number <= 22; number++) notices.add(notice(Event.SUCCEEDED, "load", number, ""));
        notices.add(notice(Event.WAITING, "deploy", 1, ""));

        List<String> lines = lines(Message.Kind.SUMMARY, notices, 5);

        assertEquals("Runs of 2 workflows: 1 waiting, 22 succeeded", lines.getFirst());
        assertEquals(
                "- Run deploy-1 waits for the signal go ahead: mobula runs signal deploy-1 'go ahead' JSON",
                lines.get(2));
        assertEquals(
                List.of("- Run load-19 has succeeded", "- and 3 more", "- and 5 events that were too many to keep"),
                lines.subList(21, 24));
    }
}
