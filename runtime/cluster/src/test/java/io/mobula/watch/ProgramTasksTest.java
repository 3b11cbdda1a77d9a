package io.mobula.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.report.TaskCount;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgramTasksTest {
    private static final List<String> INTERNAL = List.of(
            "steps-39ba1e3b159a5bed-59-1.(lambda in poll)",
            "decider-39ba1e3b159a5bed.token",
            "replica mood#1.isProcessEnding",
            "replica mood#1.report",
            "controller.(lambda in follow)",
            "ingress 127.0.0.1:0.registered",
            "ReportInbox.(lambda in exchange)",
            "carts.askShard",
            "Gate.wait (unlisted)",
            "default/carts@028066cb#20.on",
            "train digits 1a2b attempt 1 mailbox.take");
    private static final List<String> OF_PROGRAMS = List.of(
            "nightly/fit/train",
            "replica mood#1.(lambda in send)",
            "steps-counter.add",
            "controller.status",
            "train model");

    private final List<WatchAnswer.Listed> all = new ArrayList<>();

    private void add(String name) {
        var row = new TaskRow(
                "id",
                name,
                "driver-1",
                "one",
                Optional.empty(),
                1,
                TaskRow.State.FAILED,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        all.add(new WatchAnswer.Listed(row, TaskOrder.ended(1_000_000 - all.size(), 0)));
    }

    private WatchAnswer.Tasks answer(TaskPosition after, int most) {
        return new WatchAnswer.Tasks(
                all.stream()
                        .filter(each -> each.position().isAfter(after))
                        .limit(most)
                        .toList(),
                all.stream()
                        .map(each -> new TaskCount(
                                "driver-1", each.row().name(), each.row().state(), 1))
                        .toList(),
                List.of());
    }

    private static List<String> names(WatchAnswer.Tasks tasks) {
        return tasks.rows().stream().map(each -> each.row().name()).toList();
    }

    @Test
    void pagesAndCountsHaveOnlyTheTasksOfPrograms() {
        for (String name : OF_PROGRAMS) {
            INTERNAL.forEach(this::add);
            add(name);
        }
        WatchAnswer.Tasks first = ProgramTasks.read(this::answer, TaskPosition.START, 3);
        assertEquals(OF_PROGRAMS.subList(0, 3), names(first));
        assertEquals(
                OF_PROGRAMS.subList(3, 5),
                names(ProgramTasks.read(this::answer, first.rows().getLast().position(), 3)));
        assertEquals(5, ProgramTasks.read(this::answer, TaskPosition.START, 0).total());
    }
}
