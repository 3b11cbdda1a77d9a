package io.mobula.attach.client;

import static io.mobula.attach.client.AttachNodes.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.cluster.ManyJobsCluster;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.id.ProcessId;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deaths that drivers hear in a cluster of many jobs, over real Pekko, Ratis and sockets (CTL-22). */
@Tag("slow")
class ManyJobsDeathsIT {

    @TempDir
    private Path place;

    private ManyJobsCluster cluster;
    private final List<Died> heard = new CopyOnWriteArrayList<>();
    private final AtomicLong settled = new AtomicLong();

    @BeforeEach
    void start() throws Exception {
        cluster = new ManyJobsCluster(place, false);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Attachment listener(int home) {
        Attachment driver = cluster.attach(home);
        driver.subscribe(event -> {
            if (event instanceof Died died) heard.add(died);
            if (event instanceof ControlEvent.Settled(long index)) settled.set(index);
        });
        return driver;
    }

    private ProcessId comeAndGo(int home) {
        try (Attachment driver = cluster.attach(home)) {
            return driver.driver();
        }
    }

    private List<ProcessId> dead() {
        return heard.stream().map(Died::process).toList();
    }

    @Test
    void deathsSettleWithoutANodeHearingOfThemUntilItAsks() {
        try (Attachment listener = listener(3)) {
            ProcessId first = comeAndGo(2);
            for (int i = 0; i < 4; i++) comeAndGo(2);
            until("five deaths are settled", () -> settled.get() == 5);
            assertEquals(List.of(), heard);

            assertFalse(listener.follow(first));

            until("the answer has come", () -> !heard.isEmpty());
            assertEquals(List.of(new Died(1, first, ControlEvent.Cause.LEFT, "its program closed the session")), heard);
        }
    }

    @Test
    void aDriverHearsOfThoseThatItFollowsThroughItsNextHome() {
        try (Attachment listener = listener(3)) {
            Attachment followed = cluster.attach(1);
            until("it follows the other driver", () -> listener.follow(followed.driver()));
            ProcessId home = listener.home();

            cluster.stop(3);
            followed.close();

            until("both deaths are settled", () -> settled.get() == 2);
            assertEquals(Set.of(home, followed.driver()), Set.copyOf(dead()));
        }
    }
}
