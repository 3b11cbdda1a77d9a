package io.mobula.core.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.message.Failure;
import io.mobula.core.owner.PendingCensus.Group;
import io.mobula.core.owner.PendingCensus.Phase;
import io.mobula.core.owner.PendingCensus.Question;
import io.mobula.core.owner.PendingCensus.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingCensusTest extends OwnerTasksFixture {
    private PendingCensus census(Question question) {
        var census = new PendingCensus(question);
        tasks.handle(new TaskEvent.PendingAsked(census, _ -> {}));
        return census;
    }

    private OwnedTask submit(String name) {
        OwnedTask task = named(name);
        tasks.handle(new TaskEvent.Submitted(task));
        return task;
    }

    @Test
    void countsTheTasksThatNoHostHasAndListsTheFirst() {
        pushed(0, RetryRule.NONE);
        OwnedTask first = submitted(0, RetryRule.NONE);
        submitted(0, RetryRule.NONE, null, null);
        submitted(0, RetryRule.NONE);
        var queued = new Group(SELF, "t", Phase.QUEUED);
        var blocked = new Group(SELF, "t", Phase.BLOCKED);

        PendingCensus all = census(new Question(_ -> true, false, 0, 1));

        assertEquals(Map.of(queued, 2L, blocked, 1L), all.counts());
        assertEquals(List.of(new Seen(first.number, first.id, queued, 1)), all.seen());
        assertEquals(
                Map.of(blocked, 1L),
                census(new Question(blocked::equals, true, 0, 0)).counts());
    }

    @Test
    void countsTooManyNamesTogether() {
        for (int i = 0; i < PendingCensus.MOST_GROUPS + 500; i++) submit("t" + i);

        Map<Group, Long> counts = census(new Question(_ -> true, false, 0, 0)).counts();

        assertEquals(PendingCensus.MOST_GROUPS + 1, counts.size());
        assertEquals(500, counts.get(new Group(SELF, PendingCensus.OTHERS, Phase.QUEUED)));
        Predicate<Group> last = group -> group.name().equals("t1499");
        assertEquals(1, census(new Question(last, true, 0, 5)).seen().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, TaskCounters.MOST_NAMES, 30})
    void countsAndPagesAgreeWithTheTasksWhileTheyComeAndGo(int names) {
        var random = new SplittableRandom(names);
        var all = new ArrayList<OwnedTask>();
        for (int round = 0; round < 20; round++) {
            for (int i = 0; i < 150; i++) all.add(submit("t" + random.nextInt(names)));
            for (OwnedTask task : all) {
                switch (random.nextInt(8)) {
                    case 0 -> tasks.handle(new TaskEvent.Assigned(task, ONE));
                    case 1, 2 -> tasks.handle(new TaskEvent.GivenUp(task.number, new Failure.Cancelled()));
                    default -> {}
                }
            }
            for (String part : List.of("", "t1")) {
                List<OwnedTask> waiting = all.stream()
                        .filter(task -> task.state == OwnedTask.State.QUEUED
                                && task.options.name().contains(part))
                        .toList();
                Predicate<Group> wanted = group -> group.name().contains(part);
                assertEquals(
                        waiting.stream()
                                .collect(Collectors.groupingBy(
                                        task -> new Group(SELF, task.options.name(), Phase.QUEUED),
                                        Collectors.counting())),
                        census(new Question(wanted, !part.isEmpty(), 0, 0)).counts());
                assertEquals(waiting.stream().map(task -> task.number).toList(), allPages(wanted, !part.isEmpty()));
            }
        }
    }

    private List<Long> allPages(Predicate<Group> wanted, boolean byName) {
        var listed = new ArrayList<Long>();
        while (true) {
            List<Seen> page = census(new Question(wanted, byName, listed.isEmpty() ? 0 : listed.getLast(), 37))
                    .seen();
            if (page.isEmpty()) return listed;
            page.forEach(task -> listed.add(task.number()));
        }
    }

    @Test
    void aLatePageLooksAtFewTasks() {
        for (int i = 0; i < 20_000; i++) submit(i % 2 == 0 ? "map" : "reduce");
        var looks = new AtomicInteger();

        PendingCensus census = census(new Question(_ -> looks.incrementAndGet() > 0, true, 19_000, 100));

        assertEquals(19_001, census.seen().getFirst().number());
        assertTrue(looks.get() < 1_000, looks::toString);
    }
}
