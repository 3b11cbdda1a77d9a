package io.mobula.node;

import io.mobula.machine.MachineMemory;
import io.mobula.submit.DriverMain;
import io.mobula.submit.ShellMain;
import io.mobula.submit.SubmittedJobs;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;

/**
 * Kills the largest executor or submitted job, with its child processes, when the machine is low on memory. Otherwise the kernel would choose a process, and might kill the node.
 *
 * <p>Source: Ray's memory monitor. Mobula kills the largest process, because it knows which tasks ran there.
 */
final class MemoryGuard implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final long MIB = 1L << 20;
    private static final Logger LOG = LazyLogger.of(MemoryGuard.class);

    /** The number of checks to wait for another node on this machine to kill its larger executor. */
    private static final int PATIENCE = 5;

    private static final List<String> MAIN_CLASSES =
            List.of(ExecutorMain.class.getName(), DriverMain.class.getName(), ShellMain.class.getName());

    enum Kind {
        EXECUTOR,
        SUBMITTED_JOB
    }

    /**
     * A process that the guard may kill.
     *
     * @param kill takes the reason
     */
    record Candidate(Kind kind, long pid, Consumer<String> kill) {}

    private final MachineMemory memory;
    private final double floor;
    private final Supplier<List<Candidate>> candidates;
    private final ScheduledExecutorService thread = Threads.scheduler("mobula-memory-guard");

    /** The number of successive checks that found too little memory. Only the guard's thread uses it. */
    private int checksInShortage;

    static MemoryGuard of(double floor, JobExecutors executors, SubmittedJobs submitted) {
        return new MemoryGuard(new MachineMemory(Path.of("/")), floor, () -> {
            var all = new ArrayList<Candidate>();
            for (ExecutorProcess process : executors.processes())
                all.add(new Candidate(
                        Kind.EXECUTOR,
                        process.pid(),
                        words -> process.kill(
                                new ExecutorProcess.Killed(ExitBlame.Reason.MACHINE_OUT_OF_MEMORY, words))));
            submitted.killActions().forEach((pid, kill) -> all.add(new Candidate(Kind.SUBMITTED_JOB, pid, kill)));
            return all;
        });
    }

    /** @param floor the share of available memory below which an executor is killed; 0 disables the guard */
    MemoryGuard(MachineMemory memory, double floor, Supplier<List<Candidate>> candidates) {
        this.memory = memory;
        this.floor = floor;
        this.candidates = candidates;
        if (floor > 0) {
            var _ = thread.scheduleWithFixedDelay(
                    this::check, CHECK_INTERVAL.toMillis(), CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    void check() {
        try {
            List<Candidate> running = candidates.get();
            Optional<MachineMemory.State> shortage =
                    running.isEmpty() ? Optional.empty() : memory.read().filter(this::isShort);
            if (shortage.isEmpty()) checksInShortage = 0;
            else relieve(shortage.get(), running);
        } catch (RuntimeException e) {
            LOG.warn("Could not check the machine's memory; trying again", e);
        }
    }

    private void relieve(MachineMemory.State shortage, List<Candidate> running) {
        Map<Long, Long> taken =
                memory.takenWithChildren(running.stream().map(Candidate::pid).toList());
        ToLongFunction<Candidate> bytes = candidate -> taken.getOrDefault(candidate.pid(), 0L);
        // Nobody restarts a submitted job, so it is spared if its end would not help.
        Optional<Candidate> largest = running.stream()
                .filter(one ->
                        bytes.applyAsLong(one) > (one.kind() == Kind.EXECUTOR ? 0 : floor * shortage.totalBytes()))
                .max(Comparator.comparingLong(bytes));
        if (largest.isEmpty()) return;
        long most = bytes.applyAsLong(largest.get());
        if (++checksInShortage < PATIENCE && most < largestElsewhere(taken.keySet())) return;
        largest.get()
                .kill()
                .accept(
                        "out of memory: it was the largest %s, with %,d MiB including its child processes, when the machine had %,d of %,d MiB left (executor.memory-floor)"
                                .formatted(
                                        largest.get().kind() == Kind.EXECUTOR ? "executor" : "job",
                                        most / MIB,
                                        shortage.availableBytes() / MIB,
                                        shortage.totalBytes() / MIB));
    }

    /** The bytes of the largest executor or submitted job of other nodes on this machine. Only one process should be killed, not one for each node. */
    private long largestElsewhere(Set<Long> own) {
        List<Long> others = ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .commandLine()
                        .filter(line -> MAIN_CLASSES.stream().anyMatch(line::contains))
                        .isPresent())
                .map(ProcessHandle::pid)
                .filter(pid -> !own.contains(pid))
                .toList();
        return memory.takenWithChildren(others).values().stream()
                .max(Long::compare)
                .orElse(0L);
    }

    private boolean isShort(MachineMemory.State state) {
        return state.availableBytes() < floor * state.totalBytes();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
