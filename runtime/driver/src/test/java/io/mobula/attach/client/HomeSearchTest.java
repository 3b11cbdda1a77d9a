package io.mobula.attach.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.mobula.attach.client.HomeSearch.Outcome;
import io.mobula.attach.client.HomeSearch.Try;
import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The grace is so short that each period of the search has time for one try only. */
class HomeSearchTest {
    private final AtomicInteger tries = new AtomicInteger();

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    }

    private Outcome search(int port, Try answer) {
        var node = new Address.Tcp("127.0.0.1", port);
        return new HomeSearch(List.of(node), "here", Duration.ofNanos(1))
                .search(ClusterView.EMPTY, node, () -> false, (_, _) -> {
                    tries.incrementAndGet();
                    return answer;
                });
    }

    @Test
    void aNodeThatListensButAnswersTooLateIsTriedForEightGraces() throws IOException {
        try (ServerSocket starved = listen()) {
            assertInstanceOf(Outcome.NotFound.class, search(starved.getLocalPort(), new Try.TimedOut("late")));
        }
        assertEquals(8, tries.get());
    }

    @Test
    void aNodeThatAnswersWithAnErrorIsTriedForOneGrace() throws IOException {
        try (ServerSocket other = listen()) {
            assertInstanceOf(Outcome.NotFound.class, search(other.getLocalPort(), new Try.NoAnswer("no")));
        }
        assertEquals(1, tries.get());
    }

    @Test
    void aNodeThatIsGoneIsTriedForOneGrace() throws IOException {
        ServerSocket gone = listen();
        gone.close();
        assertInstanceOf(Outcome.NotFound.class, search(gone.getLocalPort(), new Try.TimedOut("late")));
        assertEquals(1, tries.get());
    }
}
