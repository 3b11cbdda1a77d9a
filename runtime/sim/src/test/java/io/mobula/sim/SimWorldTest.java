package io.mobula.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.Transitions;
import io.mobula.core.directory.DirectoryTransitions;
import io.mobula.core.host.HostTransitions;
import io.mobula.core.object.RefTransitions;
import io.mobula.core.owner.OwnerTransitions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the simulator over many seeds, and checks which branches and transitions they cover. */
class SimWorldTest {
    private static final int SEEDS = 40;

    /** Branches that the seeds must reach to test lost values and snapshots at all. */
    private static final List<String> OFTEN_REACHED = List.of(
            SimProbes.PROMOTED,
            SimProbes.MADE_AGAIN,
            SimProbes.ARGUMENT_MADE_AGAIN,
            SimProbes.ABANDONED,
            SimProbes.ARGUMENT_MISSED,
            SimProbes.READ_AGAIN,
            SimProbes.PERSISTED,
            SimProbes.REPLACED,
            SimProbes.SPARED,
            SimProbes.REF_REPLACED,
            SimProbes.FAILED_BY_OWNER_DEATH,
            SimProbes.STALE,
            SimProbes.NOT_MADE_AGAIN,
            SimProbes.ANSWERED_AGAIN,
            SimProbes.DONE_AGAIN,
            SimProbes.COVERED,
            SimProbes.SEVERAL_KEPT,
            SimProbes.SEVERAL_HELD_AT_DEATH,
            SimProbes.SAVED_TOO_LATE,
            SimProbes.SUCCESSOR_FOUND,
            SimProbes.ROUTED_LATE,
            SimProbes.HANDED_BACK,
            SimProbes.MOVED_BY_CALL,
            SimProbes.UPDATE_AFTER_GAP,
            SimProbes.VIEW_IN_PARTS,
            SimProbes.JOB_ASKED_FOR,
            SimProbes.DEATH_LEFT_OUT,
            SimProbes.LATE_DEATH,
            SimProbes.DEAD_FORGOTTEN,
            SimProbes.EARLIER_DEATHS);

    /** The most seeds that are tried to reach a missing branch or transition. */
    private static final int MOST_SEEDS = 600;

    /**
     * Transitions that simulations rarely take. {@code HostTasksTest} covers the first, {@code OwnerRecoveryTest} the
     * second, {@code OwnerTasksTest} the third.
     */
    private static final Set<String> TOO_RARE = Set.of(
            "A push at its host: ANSWERING to GONE",
            "A task at its owner: DELAYED to WAITING",
            "A task at its owner: QUEUED to QUEUED");

    /** The reports of seeds 1 to {@link #SEEDS}. */
    private static List<SimWorld.Report> reports = List.of();

    @BeforeAll
    static void runSeeds() {
        reports = LongStream.rangeClosed(1, SEEDS)
                .parallel()
                .mapToObj(SimWorld::run)
                .toList();
    }

    @Test
    void everySeedKeepsEveryInvariant() {
        int tasks = 0;
        int succeeded = 0;
        int deaths = 0;
        var probes = new TreeMap<String, Integer>();
        for (SimWorld.Report report : reports) {
            tasks += report.tasks();
            succeeded += report.succeeded();
            deaths += report.deaths();
            report.probes().forEach((probe, times) -> probes.merge(probe, times, Integer::sum));
        }
        assertTrue(tasks > SEEDS * 10, tasks + " tasks are no test");
        assertTrue(succeeded > tasks / 2, succeeded + " of " + tasks + " succeeded");
        assertTrue(deaths > SEEDS / 2, deaths + " deaths are no test");
        for (int seed = SEEDS + 1; seed <= MOST_SEEDS && !probes.keySet().containsAll(OFTEN_REACHED); seed++)
            SimWorld.run(seed).probes().forEach((probe, times) -> probes.merge(probe, times, Integer::sum));
        for (String probe : OFTEN_REACHED) assertTrue(probes.containsKey(probe), probe + " never happened: " + probes);
    }

    @Test
    void everyTransitionOfTheCoreIsTaken() {
        for (int seed = SEEDS + 1; seed <= MOST_SEEDS && !untaken().isEmpty(); seed++) SimWorld.run(seed);
        assertEquals(List.of(), untaken());
    }

    private static List<String> untaken() {
        var left = new ArrayList<String>();
        for (Transitions<?> each : Stream.of(
                        OwnerTransitions.ALL, HostTransitions.ALL, RefTransitions.ALL, DirectoryTransitions.ALL)
                .flatMap(List::stream)
                .toList()) each.untaken().forEach(step -> left.add(each.entity() + ": " + step));
        left.removeAll(TOO_RARE);
        return left;
    }

    /** Seeds that once failed, kept for ever. */
    static LongStream regressions() throws IOException {
        var file = Objects.requireNonNull(SimWorldTest.class.getResourceAsStream("/sim-regressions.txt"));
        try (var lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))) {
            return lines
                    .lines()
                    .map(line -> line.replaceAll("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .mapToLong(Long::parseLong)
                    .boxed()
                    .toList()
                    .stream()
                    .mapToLong(Long::longValue);
        }
    }

    @ParameterizedTest
    @MethodSource("regressions")
    void aSeedThatOnceFailedHolds(long seed) {
        assertEquals(seed, SimWorld.run(seed).seed());
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 17, 4711})
    void aRunIsAFunctionOfItsSeed(long seed) {
        SimWorld.Report first = SimWorld.run(seed);
        assertEquals(first, SimWorld.run(seed));
        assertNotEquals(first.traceHash(), SimWorld.run(seed + 1).traceHash());
    }
}
