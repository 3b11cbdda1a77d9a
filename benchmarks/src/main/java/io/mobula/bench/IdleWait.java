package io.mobula.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Waits until this process and all that it has started are idle, so that a measurement does not share the cores with earlier work. */
final class IdleWait {
    private static final Duration INTERVAL = Duration.ofMillis(400);

    /** The CPU time that idle processes may use together in one interval: a fifth of one core. */
    private static final Duration IDLE_CPU = INTERVAL.dividedBy(5);

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private IdleWait() {}

    /** Returns after an interval in which the processes were idle and none started or ended, but at the latest after 10 s. */
    static void await() throws InterruptedException {
        await(ProcessHandle.current());
    }

    /** The same for another process and all that it has started. */
    static void await(ProcessHandle root) throws InterruptedException {
        Map<Long, Duration> before = cpuTimes(root);
        for (long left = LIMIT.dividedBy(INTERVAL); left > 0; left--) {
            Thread.sleep(INTERVAL);
            Map<Long, Duration> after = cpuTimes(root);
            if (after.keySet().equals(before.keySet())
                    && sum(after).minus(sum(before)).compareTo(IDLE_CPU) <= 0) return;
            before = after;
        }
    }

    private static Map<Long, Duration> cpuTimes(ProcessHandle root) {
        Map<Long, Duration> times = new HashMap<>();
        Stream.concat(Stream.of(root), root.descendants())
                .forEach(process -> times.put(
                        process.pid(), process.info().totalCpuDuration().orElse(Duration.ZERO)));
        return times;
    }

    private static Duration sum(Map<Long, Duration> times) {
        return times.values().stream().reduce(Duration.ZERO, Duration::plus);
    }
}
