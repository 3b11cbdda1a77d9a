package io.mobula.attach.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.attach.message.AttachTiming;
import io.mobula.attach.message.NodeStatus.HomeDriver;
import io.mobula.attach.server.LeaseTable.LeasedDriver;
import io.mobula.attach.server.LeaseTable.Verdict;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Job;
import io.mobula.core.control.LeaderDecisions;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.SilenceLimits;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates a driver, its home and the leader in virtual time, to test how soon a silent driver is declared dead with the default timing. */
class DriverSilenceSimTest {
    private static final long MS = 1_000_000;
    private static final long PING = AttachTiming.DEFAULT.ping().toNanos();
    private static final long SILENCE = AttachTiming.DEFAULT.silence().toNanos();
    private static final long GRACE = AttachTiming.DEFAULT.grace().toNanos();
    private static final long BEAT = 500 * MS;
    private static final long TICK = 250 * MS;
    private static final long STEP = 10 * MS;
    private static final long LONGEST = 9_500 * MS;
    private static final String LEADER = "home#1";

    private final LeaseTable table = new LeaseTable(
            new LeaseTable.Host("here", "left"),
            new LeaseTable.Limits(AttachTiming.DEFAULT.quiet().toNanos(), GRACE, 50 * MS),
            _ -> false);
    private ControlState state = ControlState.EMPTY;
    private ProcessId home = ProcessId.node(1, 1);
    private ProcessId driver = ProcessId.driver(1);
    private LeaderDecisions leader;
    private long holder;
    private long now;
    private boolean spoken = true;

    private ProcessId apply(ControlEntry entry) {
        ControlState.Applied applied = state.apply(entry);
        state = applied.state();
        return applied.answer().process().orElseThrow();
    }

    private void start(Random random) {
        now = random.nextLong();
        var description = new NodeDescription("home", "here", "127.0.0.1:1", "", Demand.NONE, 1);
        home = apply(new ControlEntry.NodeJoined(new UUID(1, 1), description, NodeRole.CONTROL, LEADER));
        driver = apply(new ControlEntry.JobStarted(new UUID(1, 2), new Job("job", home, List.of())));
        leader = new LeaderDecisions(LEADER, new SilenceLimits(3_000 * MS, GRACE), state, now);
        holder = table.take(new LeasedDriver(new HomeDriver(driver, "job", 42, Instant.EPOCH), "elsewhere"), now);
    }

    /** Advances the home and the leader by one step. Returns the driver's death once it is decided. */
    private Optional<ControlEntry.DriverDown> step(long atStep) {
        for (Verdict verdict : table.tick(now, _ -> true)) if (verdict instanceof Verdict.BecameQuiet) spoken = false;
        if (atStep % (BEAT / STEP) == 0)
            leader.heartbeat(home, spoken ? Map.of(home, 0L, driver, 0L) : Map.of(home, 0L), now);
        if (atStep % (TICK / STEP) != 0) return Optional.empty();
        return leader.tick(now).stream()
                .filter(ControlEntry.DriverDown.class::isInstance)
                .map(ControlEntry.DriverDown.class::cast)
                .findFirst();
    }

    private void ping() {
        if (table.messageReceived(driver, holder, now)) spoken = true;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 5, 8, 13, 21, 34, 55, 89})
    void aSilentDriverIsDeadAfterTheGraceAndWithinTenSeconds(long seed) {
        var random = new Random(seed);
        start(random);
        long lastPing = now;
        long end = now + 20_000 * MS + random.nextLong(PING);
        boolean closes = random.nextBoolean(); // with a FIN, or when the home finds it silent
        for (long at = 0; ; at++, now += STEP) {
            if (now - end < 0 && now - lastPing >= PING - random.nextLong(100 * MS)) {
                lastPing = now;
                ping();
            }
            boolean gone = now - end >= 0 && (closes || now - lastPing >= SILENCE);
            if (gone && table.connectionLost(driver, holder, now)) spoken = false;
            Optional<ControlEntry.DriverDown> down = step(at);
            long silentNanos = now - lastPing;
            if (down.isPresent()) {
                assertTrue(silentNanos >= GRACE - BEAT, "after " + silentNanos / MS + " ms, seed " + seed);
                return;
            }
            assertTrue(silentNanos < LONGEST, "alive " + silentNanos / MS + " ms after its last sign, seed " + seed);
        }
    }

    /** Late pings mark a driver as quiet, but do not get it declared dead. */
    @Test
    void aSlowDriverLives() {
        var random = new Random(7);
        start(random);
        long nextPing = now;
        int quiets = 0;
        for (long at = 0; at < 60_000; at++, now += STEP) {
            if (now - nextPing >= 0) {
                if (!spoken) quiets++;
                ping();
                nextPing = now + random.nextLong(SILENCE - STEP);
            }
            assertEquals(Optional.empty(), step(at));
        }
        assertTrue(quiets > 50, "quiet " + quiets + " times");
    }
}
