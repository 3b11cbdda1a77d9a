package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {
    private final PendingRequests pending = new PendingRequests("127.0.0.1:1");

    private static PendingRequests.Pending request(int number, ToLeader.Ask ask) {
        return new PendingRequests.Pending(new UUID(0, number), ask, new CompletableFuture<>(), 0, 1_000);
    }

    private static PendingRequests.Pending directed(int number) {
        return request(number, new ToLeader.Ask.AskDirectory(new DirectoryRequest.FindActor("default", "x")));
    }

    private static List<Long> numbers(List<PendingRequests.Pending> requests) {
        return requests.stream()
                .map(one -> one.request().getLeastSignificantBits())
                .toList();
    }

    @Test
    void directoryRequestsAreLimitedAndDoNotDelayOtherRequests() {
        IntStream.range(0, PendingRequests.MIN_WINDOW + 2).forEach(number -> pending.add(directed(number)));
        assertEquals(PendingRequests.MIN_WINDOW, pending.fresh(0).size());
        pending.add(request(1_000, new ToLeader.Ask.FindJob(ProcessId.driver(1))));
        assertEquals(List.of(1_000L), numbers(pending.fresh(0)));

        pending.answered(new UUID(0, 5));
        assertEquals(List.of(128L, 129L), numbers(pending.fresh(0)), "in the order they came");
        assertEquals(List.of(), pending.fresh(0));
    }

    @Test
    void repeatsUnansweredRequests() {
        pending.add(directed(1));
        pending.fresh(0);
        assertEquals(List.of(), pending.unanswered(100, 99));
        assertEquals(List.of(1L), numbers(pending.unanswered(100, 100)));
        assertEquals(List.of(), pending.unanswered(100, 199));
        pending.answered(new UUID(0, 1));
        assertEquals(List.of(), pending.unanswered(100, 300));
    }

    @Test
    void repetitionsBecomeRarerUntilThereIsANewLeader() {
        pending.add(directed(1));
        pending.fresh(0);
        assertEquals(
                List.of(1, 2, 4, 6, 10, 14, 22, 30, 38),
                IntStream.rangeClosed(1, 40)
                        .filter(now -> !pending.unanswered(1, now).isEmpty())
                        .boxed()
                        .toList());
        assertEquals(List.of(1L), numbers(pending.all(40)));
        assertEquals(List.of(1L), numbers(pending.unanswered(1, 41)));
    }

    @Test
    void anExpiredRequestMakesRoomInTheWindow() {
        IntStream.range(0, PendingRequests.MIN_WINDOW).forEach(number -> pending.add(directed(number)));
        pending.fresh(0);
        var late = directed(1_000);
        pending.add(late);
        pending.expire(1_000);
        assertTrue(late.answer().isCompletedExceptionally());
        pending.add(directed(1_001));
        assertEquals(List.of(1_001L), numbers(pending.fresh(1_000)));
    }

    @Test
    void theWindowGrowsWithPromptAnswersAndShrinksAtTheFirstRepetition() {
        IntStream.range(0, 10_000).forEach(number -> pending.add(directed(number)));
        for (int expected : List.of(128, 256, 512, 1_024)) {
            List<PendingRequests.Pending> sent = pending.fresh(0);
            assertEquals(expected, sent.size());
            sent.forEach(one -> pending.answered(one.request()));
        }
        assertEquals(PendingRequests.MAX_WINDOW, pending.fresh(0).size());

        assertEquals(PendingRequests.MIN_WINDOW, pending.unanswered(100, 100).size());
        pending.unanswered(100, 100).forEach(one -> pending.answered(one.request()));
        assertEquals(List.of(), pending.fresh(100));
    }

    @Test
    void requestsWithLongAnswersKeepTheSmallWindow() {
        var fetch = new ToLeader.Ask.AskDirectory(new DirectoryRequest.FetchCreation(new ActorId(1, 1), 1));
        IntStream.range(0, PendingRequests.MAX_WINDOW).forEach(number -> pending.add(request(number, fetch)));
        assertEquals(PendingRequests.MIN_WINDOW, pending.fresh(0).size());
        pending.answered(new UUID(0, 5));
        assertEquals(1, pending.fresh(0).size());
    }

    @Test
    void aFloodOfDirectoryRequestsNeitherRefusesNorDelaysTheReportOfADeath() {
        int count = 0;
        while (pending.add(directed(count))) count++;
        assertEquals(PendingRequests.DIRECTORY_LIMIT, count);

        var death = new ToLeader.Ask.EndDriver(ProcessId.driver(1), Cause.SESSION_LOST, "it is silent");
        assertTrue(pending.add(request(-1, death)));
        assertEquals(death, pending.fresh(0).getFirst().ask());
        pending.answered(new UUID(0, 0));
        assertTrue(pending.add(directed(count)));
    }
}
