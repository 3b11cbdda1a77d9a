package io.mobula.mixed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Holds work in any process until the test opens its round. {@code program.py} uses the same files.
 *
 * @param members the number of tasks, calls or trials that arrive in each round
 */
record Gate(String folder, int members) {
    private static final long LOOK_EVERY_MILLIS = 200;

    record Arrival(int round, int member, long pid) {
        static Arrival parse(String line) {
            String[] parts = line.split(" ", -1);
            return new Arrival(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Long.parseLong(parts[2]));
        }
    }

    static Gate in(Path folder, int members) throws IOException {
        return new Gate(Files.createDirectories(folder).toString(), members);
    }

    /** Notes the arrival without waiting. */
    void arrive(Round round, int member) throws IOException {
        new Trace(folder)
                .note(round.number() + " " + member + " "
                        + ProcessHandle.current().pid());
    }

    /** Notes the arrival, and waits until the round is open. */
    void pass(Round round, int member) throws IOException, InterruptedException {
        arrive(round, member);
        while (!Files.exists(flag(round))) Thread.sleep(LOOK_EVERY_MILLIS);
    }

    void open(Round round) throws IOException {
        Files.createFile(flag(round));
    }

    private Path flag(Round round) {
        return Path.of(folder, "open-" + round.number());
    }

    List<Arrival> arrivals() {
        return new Trace(folder).words().stream().map(Arrival::parse).toList();
    }

    /** For each member that has arrived in this round, the process of its latest arrival. */
    Map<Integer, Long> processes(Round round) {
        var processes = new TreeMap<Integer, Long>();
        for (Arrival arrival : arrivals())
            if (arrival.round() == round.number()) processes.put(arrival.member(), arrival.pid());
        return processes;
    }

    /** Checks that each member has gone through all rounds, and has never returned to an earlier one. */
    void assertNoFinishedRoundWasRepeated() {
        Map<Integer, List<Integer>> byMember = arrivals().stream()
                .collect(Collectors.groupingBy(
                        Arrival::member, Collectors.mapping(Arrival::round, Collectors.toList())));
        assertEquals(members, byMember.size(), toString());
        for (List<Integer> rounds : byMember.values()) {
            assertEquals(rounds.stream().sorted().toList(), rounds, toString());
            assertEquals(Round.ALL.size(), Set.copyOf(rounds).size(), toString());
        }
    }

    @Override
    public String toString() {
        return Path.of(folder).getFileName().toString();
    }
}
