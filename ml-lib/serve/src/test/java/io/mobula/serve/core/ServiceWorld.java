package io.mobula.serve.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.core.Dispatcher.Loss;
import io.mobula.serve.core.FleetEvent.End;
import io.mobula.serve.core.ReplicaHealth.State;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One deployment in virtual time: the real {@link Fleet}, {@link Dispatcher}, {@link ReplicaHealth} and {@link TrafficWatch}, around replicas that run one call at a time, as Python's do. */
final class ServiceWorld implements DispatchEffects<ServiceWorld.Request> {
    static final long SECOND = 1_000_000_000L;
    private static final long STEP = SECOND / 20;
    private static final long TIMEOUT = 60 * SECOND;
    private static final int MEMORY = 100;
    private static final Dispatcher.Limits LIMITS = new Dispatcher.Limits(16, 1_000, 3);

    /** The effect of a request on the user's code. */
    enum Input {
        HEALTHY,
        SLOW,
        THROWS,
        HANGS,
        EXITS,
        LEAKS,
        FAILS_IN_BAD_VERSION
    }

    record Request(Input input, long arrivedNanos) {}

    final FleetWorld fleet = new FleetWorld();
    final Set<Ticket<Request>> open = new LinkedHashSet<>();
    final Set<Long> badVersions = new HashSet<>();
    int failingConstructors;
    int crashes;

    private final Random random;
    private final int size;
    private final BatchGroup group;
    private final Dispatcher<Request> dispatcher;
    private final TrafficWatch traffic = new TrafficWatch();
    private final Map<String, Replica> replicas = new TreeMap<>();
    private final ArrayDeque<Runnable> messages = new ArrayDeque<>();

    ServiceWorld(Random random) {
        this.random = random;
        this.size = random.nextInt(2, 5);
        this.group = new BatchGroup("route", random.nextInt(1, 5), 0, false);
        this.dispatcher = new Dispatcher<>(LIMITS, random, this);
    }

    long deploy() {
        var limit = Optional.of(new ErrorLimit(0.05, 60 * SECOND));
        return fleet.deploy(
                version -> new DeploymentState.Plan(version, size, Optional.empty(), limit), Optional.empty());
    }

    /** A batch shares the time of its slowest request, so late requests have a route of their own. */
    void request(Input input) {
        boolean isLate = input == Input.HANGS || input == Input.SLOW;
        var ticket = new Ticket<>(new Request(input, fleet.now), isLate ? BatchGroup.single(input) : group);
        open.add(ticket);
        dispatcher.arrivedToWait(ticket, fleet.now);
    }

    boolean isWhole() {
        return !fleet.deployment().updating()
                && fleet.deployment().replicas().size() == size
                && usable().size() == size
                && replicas.values().stream()
                        .allMatch(
                                replica -> replica.endNanos != Long.MAX_VALUE && !badVersions.contains(replica.version))
                && open.stream().allMatch(ticket -> ticket.request().input == Input.HEALTHY);
    }

    private List<String> usable() {
        return replicas.values().stream()
                .filter(replica ->
                        fleet.ready.contains(replica.id) && !replica.isDead && replica.state != State.STALLED)
                .map(replica -> replica.id)
                .toList();
    }

    void step() {
        fleet.now += STEP;
        fleet.take(new FleetEvent.Ticked());
        traffic.decide(fleet.deployment(), fleet.now).ifPresent(fleet::take);
        for (ReplicaState known : fleet.deployment().replicas())
            replicas.computeIfAbsent(known.id(), _ -> new Replica(known));
        for (int left = messages.size(); left > 0; left--) messages.remove().run();
        List.copyOf(replicas.values()).forEach(Replica::step);
        if (random.nextInt(4) == 0) dispatcher.replicas(usable(), Dispatcher.Canary.NONE, LIMITS, fleet.now);
        for (Ticket<Request> ticket : List.copyOf(open)) {
            if (fleet.now - ticket.request().arrivedNanos < TIMEOUT) break;
            assertEquals(Input.HANGS, ticket.request().input, "has timed out");
            open.remove(ticket);
            dispatcher.cancelled(ticket, fleet.now);
        }
        dispatcher.checkInquiry(fleet.now);
        dispatcher.wake(fleet.now);
        dispatcher.validate();
    }

    private final class Replica {
        final String id;
        final long version;
        final long loadedNanos = fleet.now + random.nextLong(SECOND, 8 * SECOND);
        final ReplicaHealth health = new ReplicaHealth();
        final ArrayDeque<ReplicaCall<Request>> waiting = new ArrayDeque<>();

        @Nullable
        ReplicaCall<Request> running;

        State state = State.WORKING;
        long beganNanos;
        long endNanos;
        double memory = 10;
        boolean isDead;

        Replica(ReplicaState known) {
            id = known.id();
            version = known.version();
        }

        void step() {
            if (isDead || fleet.state.replica(id).isEmpty()) end(End.DIED);
            else if (!fleet.starting.contains(id)) work();
            else if (fleet.now >= loadedNanos && failingConstructors-- > 0) end(End.FACTORY_FAILED);
            else if (fleet.now >= loadedNanos) fleet.started(id);
        }

        void work() {
            if (running != null && fleet.now >= endNanos) answer(running);
            if (running == null && !waiting.isEmpty()) begin(waiting.remove());
            while (!waiting.isEmpty() && fleet.now - Math.max(beganNanos, waiting.element().sentNanos) > 2 * SECOND)
                dispatcher.returned(waiting.remove(), fleet.now);
            if (running == null && fleet.draining.contains(id)) fleet.drained(id);
            if (fleet.now % SECOND == 0) judge();
        }

        void begin(ReplicaCall<Request> call) {
            running = call;
            beganNanos = fleet.now;
            endNanos = fleet.now + random.nextLong(2 * STEP);
            for (Ticket<Request> ticket : call.tickets()) {
                switch (ticket.request().input) {
                    case SLOW -> endNanos = fleet.now + 45 * SECOND;
                    case HANGS -> endNanos = Long.MAX_VALUE;
                    case EXITS -> isDead = true;
                    case LEAKS -> memory += 0.2;
                    case HEALTHY, THROWS, FAILS_IN_BAD_VERSION -> {}
                }
            }
            if (isDead) crashes++;
            assertTrue(memory < MEMORY, "has run out of memory");
        }

        void answer(ReplicaCall<Request> call) {
            running = null;
            for (Ticket<Request> ticket : call.tickets()) {
                assertTrue(open.remove(ticket), "SERVE-1");
                Input input = ticket.request().input;
                boolean fails =
                        input == Input.THROWS || (input == Input.FAILS_IN_BAD_VERSION && badVersions.contains(version));
                traffic.ran(version, 1, fails ? 1 : 0);
            }
            dispatcher.answered(call, fleet.now);
        }

        void judge() {
            long age = fleet.now - beganNanos;
            List<Vitals.Interrupted> late = running == null || running.wanted > 0
                    ? List.of()
                    : List.of(new Vitals.Interrupted(age, age - TIMEOUT));
            var calls = new Vitals.Calls(1, late, running != null && late.isEmpty() ? age : 0, age, age);
            var used = new Vitals.Memory((long) memory, 10, MEMORY - (long) memory, MEMORY);
            health.measured(Optional.of(new Vitals(HealthLimits.DEFAULT, calls, Optional.of(used))), fleet.now);
            health.checkBegan(running == null ? fleet.now : beganNanos); // it waits behind the call
            state = health.decide(TIMEOUT, fleet.now).state();
            if (state == State.WORN) fleet.take(new FleetEvent.ReplicaWorn(id, FleetWorld.TIMEOUT));
            if (state == State.HUNG) isDead = true;
        }

        void end(End how) {
            replicas.remove(id);
            if (running != null) waiting.addFirst(running);
            for (ReplicaCall<Request> call : waiting)
                messages.add(() -> dispatcher.lost(call, Loss.CRASHED, fleet.now));
            fleet.ended(id, how);
        }
    }

    @Override
    public void send(ReplicaCall<Request> call) {
        messages.add(() -> {
            Replica replica = replicas.get(call.replica());
            if (replica == null) dispatcher.lost(call, Loss.CRASHED, fleet.now);
            else if (fleet.draining.contains(replica.id)) dispatcher.lost(call, Loss.NOT_RUN, fleet.now);
            else replica.waiting.add(call);
        });
    }

    @Override
    public void refuse(Ticket<Request> ticket, Refusal reason) {
        assertEquals("EXITS CAUSED_CRASH", ticket.request().input + " " + reason, "SERVE-9");
        assertTrue(open.remove(ticket), "SERVE-1");
    }

    @Override
    public void abandon(ReplicaCall<Request> call) {
        messages.add(() -> dispatcher.answered(call, fleet.now));
    }

    @Override
    public void claim(String replica) {
        messages.add(() -> {
            if (replicas.containsKey(replica)) dispatcher.claimed(replica, fleet.now);
        });
    }

    @Override
    public void wakeAt(long nanos) {}

    @Override
    public void ask(String replica) {}

    @Override
    public void silent(String replica) {}
}
