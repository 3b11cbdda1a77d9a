package io.mobula.run.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Deciders and hosts in one thread, driven by a seed. Messages between two processes keep their order, and are late
 * without limit; a replaced decider goes on acting, and only the journal and the hosts refuse it.
 */
final class StepWorld {
    private static final int STEPS = 25;
    private static final Map<String, Double> CAPACITY = Map.of("cpu", 2.0);
    private static final Map<String, Map<String, Double>> NODES = Map.of("a", CAPACITY, "b", CAPACITY, "c", CAPACITY);

    /** The rare situations that have occurred. */
    final Set<String> reached = new TreeSet<>();

    private final Random random;
    private final Map<String, Deque<Runnable>> channels = new LinkedHashMap<>();
    private final Map<String, SimHost> hosts = new LinkedHashMap<>();
    private final List<SimDecider> deciders = new ArrayList<>();
    private final Set<String> cancelled = new LinkedHashSet<>();
    private final Map<String, Integer> executions = new HashMap<>();
    private final Map<String, Integer> lostWithHost = new HashMap<>();
    private long nowMillis;

    // The journal.
    private long token;
    private final Map<String, String> enteredHosts = new LinkedHashMap<>();
    private final Map<String, AttemptId> open = new LinkedHashMap<>();
    private final Set<AttemptId> withNode = new HashSet<>();
    private final Set<String> ended = new HashSet<>();

    StepWorld(long seed) {
        random = new Random(seed);
        replaceDecider();
    }

    /** Runs with faults, then without, and checks that everything ends. */
    void run() {
        for (int event = 0; event < 600; event++) {
            if (random.nextInt(30) == 0) fault();
            else advance();
        }
        for (int event = 0; event < 100_000 && !isQuiet(); event++) advance();
        assertEquals(STEPS, ended.size(), "every step ends");
        assertTrue(isQuiet(), "all tables are empty and all hosts have ended");
    }

    private boolean isQuiet() {
        return ended.size() == STEPS
                && hosts.isEmpty()
                && deciders.getLast().dispatcher.isEmpty();
    }

    private void fault() {
        switch (random.nextInt(5)) {
            case 0, 1 -> replaceDecider();
            case 2 -> pick(hosts.values()).ifPresent(SimHost::die);
            case 3 -> pick(hosts.keySet()).ifPresent(host -> deciders.getLast().closing(host));
            default ->
                pick(open.values()).ifPresent(attempt -> {
                    cancelled.add(attempt.path());
                    deciders.getLast().dispatcher.cancel(attempt);
                });
        }
    }

    private void advance() {
        if (channels.isEmpty() || random.nextInt(25) == 0) {
            nowMillis += random.nextInt(2_000);
            hosts.values().forEach(host -> host.table.tick(nowMillis));
            deciders.forEach(decider -> decider.dispatcher.tick(nowMillis, NODES));
        } else {
            String name = pick(channels.keySet()).orElseThrow();
            Runnable next = channels.get(name).remove();
            if (channels.get(name).isEmpty()) channels.remove(name);
            next.run();
        }
        hosts.values().forEach(SimHost::report);
        deciders.forEach(decider -> decider.dispatcher.dispatch());
    }

    private void replaceDecider() {
        if (deciders.size() == 2) deciders.removeFirst();
        var decider = new SimDecider(++token);
        deciders.add(decider);
        decider.recover();
    }

    private void post(String channel, Runnable message) {
        channels.computeIfAbsent(channel, _ -> new ArrayDeque<>()).add(message);
    }

    private <T> Optional<T> pick(Collection<T> all) {
        return all.stream().skip(random.nextInt(Math.max(1, all.size()))).findFirst();
    }

    private static boolean isAtMostOnce(String path) {
        return Integer.parseInt(path) % 5 == 0;
    }

    private static Demand demand(String path) {
        return new Demand(Map.of("cpu", Integer.parseInt(path) % 4 == 0 ? 2.0 : 1.0), 0);
    }

    private final class SimHost implements StepTable.Effects<String> {
        final String name;
        final StepTable<String, String> table = new StepTable<>(this);
        final Map<Long, AttemptId> begun = new HashMap<>();
        Optional<SimDecider> owner = Optional.empty();

        SimHost(String name) {
            this.name = name;
        }

        @Override
        public void start(long ticket, AttemptId id, String work) {
            post(name + " body " + ticket, () -> {
                if (!hosts.containsKey(name) || !table.begin(ticket, nowMillis)) return;
                begun.put(ticket, id);
                assertEquals(open.get(id.path()), id, "only the attempt that the journal names runs");
                int allowed = isAtMostOnce(id.path()) ? 1 : 1 + lostWithHost.getOrDefault(id.path(), 0);
                assertTrue(
                        executions.merge(id.path(), 1, Integer::sum) <= allowed,
                        "a step runs again only after its host's death");
            });
            post(name + " body " + ticket, () -> table.end(ticket, work, nowMillis));
        }

        @Override
        public void stop(long ticket) {
            reached.add(begun.containsKey(ticket) ? "interrupted" : "given back");
            if (begun.containsKey(ticket))
                assertTrue(cancelled.contains(begun.get(ticket).path()), "only a cancel interrupts a body");
        }

        void report() {
            for (Report<String> report : table.takeReports())
                owner.ifPresent(decider -> decider.hear(name, () -> decider.dispatcher.reported(name, report)));
        }

        void die() {
            hosts.remove(name);
            begun.values().forEach(id -> lostWithHost.merge(id.path(), 1, Integer::sum));
            deciders.forEach(decider -> decider.hearDeath(name));
        }
    }

    private final class SimDecider implements Dispatcher.Effects<String, String> {
        final long own;
        final Dispatcher<String, String> dispatcher = new Dispatcher<>(this);
        final Set<String> claimed = new HashSet<>();
        int hostsStarted;

        SimDecider(long own) {
            this.own = own;
        }

        void recover() {
            dispatcher.inherit(enteredHosts, open.values());
            enteredHosts.keySet().forEach(this::claim);
            for (int step = 0; step < STEPS; step++) {
                String path = Integer.toString(step);
                AttemptId attempt = open.get(path);
                if (attempt == null && !ended.contains(path)) begin(path, 1);
                if (attempt != null)
                    post(own + " replay", () -> {
                        dispatcher.adopt(attempt, demand(path));
                        if (cancelled.contains(path)) dispatcher.cancel(attempt);
                    });
            }
        }

        void closing(String host) {
            if (claimed.contains(host)) dispatcher.closing(host);
        }

        void hear(String host, Runnable message) {
            post(host + " to " + own, message);
        }

        void hearDeath(String host) {
            hear(host, () -> commit(() -> enteredHosts.remove(host), () -> dispatcher.died(host)));
        }

        private void commit(Runnable change, Runnable afterwards) {
            post(own + " to journal", () -> {
                if (own != token) return;
                change.run();
                post("journal to " + own, afterwards);
            });
        }

        private void begin(String path, int number) {
            var id = new AttemptId("run", path, 0, number);
            commit(
                    () -> open.put(path, id),
                    () -> dispatcher.submit(new Request<>(id, "step", demand(path), isAtMostOnce(path), false, path)));
        }

        private void claim(String name) {
            post(own + " to " + name, () -> {
                SimHost host = hosts.get(name);
                if (host == null) hearDeath(name);
                else
                    host.table.claim(own).ifPresent(held -> {
                        host.owner = Optional.of(this);
                        if (!held.isEmpty()) reached.add("adopted");
                        hear(name, () -> {
                            claimed.add(name);
                            dispatcher.claimed(name, held);
                        });
                    });
            });
        }

        @Override
        public String startHost(String node) {
            String name = node + own + "." + ++hostsStarted;
            commit(
                    () -> {
                        enteredHosts.put(name, node);
                        hosts.put(name, new SimHost(name));
                    },
                    () -> claim(name));
            return name;
        }

        @Override
        public void stopHost(String name) {
            post(
                    own + " to " + name,
                    () -> commit(() -> enteredHosts.remove(name), () -> {
                        SimHost host = hosts.remove(name);
                        assertTrue(host == null || host.table.isEmpty(), "only empty hosts are stopped");
                    }));
        }

        @Override
        public void send(String name, Order<String> order) {
            if (order instanceof Order.Forget)
                assertTrue(ended.contains(order.id().path()), "a result is forgotten only after its record");
            post(
                    own + " to " + name,
                    () -> Optional.ofNullable(hosts.get(name)).ifPresent(host -> {
                        if (!host.table.accepts(own)) reached.add("late order");
                        host.table.handle(own, order, nowMillis);
                    }));
        }

        @Override
        public void reserved(AttemptId id, String node) {
            commit(() -> withNode.add(id), () -> dispatcher.launch(id));
        }

        @Override
        public void ended(AttemptId id, String result) {
            assertEquals(id.path(), result);
            withdrawn(id);
        }

        @Override
        public void lost(AttemptId id) {
            reached.add(withNode.contains(id) ? "unknown outcome" : "lost");
            if (withNode.contains(id)) withdrawn(id);
            else begin(id.path(), id.number() + 1);
        }

        @Override
        public void withdrawn(AttemptId id) {
            commit(
                    () -> assertTrue(ended.add(id.path()) && open.remove(id.path(), id), "a step ends once"),
                    () -> dispatcher.recorded(id));
        }
    }
}
