package io.mobula.sim;

import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.FollowedJobs;
import io.mobula.core.control.JobProgress;
import io.mobula.core.control.NodeConfirmations;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.NodeUpdates.Delivery;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.PublishedState.UpdateLimit;
import io.mobula.core.control.Settlement;
import io.mobula.core.id.ProcessId;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Carries updates from the leader to the processes, and heartbeats back, with the real code at both ends. Until the world is healed, these messages are lost, late and doubled. */
final class SimUpdates {
    private final SimWorld world;
    private final SplittableRandom random;
    private final Settlement settlement;
    private final Runnable confirmed;
    private final NodeUpdates updates;

    /** The processes that the log lists as living. */
    private final TreeMap<ProcessId, Agent> agents = new TreeMap<>();

    private static final class Agent {
        final SimProcess process;
        final NodeConfirmations confirmations = new NodeConfirmations();
        final FollowedJobs jobs = new FollowedJobs();
        PublishedState known = PublishedState.NOTHING;

        Agent(SimProcess process) {
            this.process = process;
        }
    }

    /** @param confirmed called after each heartbeat has reached the settlement */
    SimUpdates(SimWorld world, SplittableRandom random, Settlement settlement, Runnable confirmed) {
        this.world = world;
        this.random = random;
        this.settlement = settlement;
        this.confirmed = confirmed;
        // Some worlds send updates in many parts, and some save messages or tell nodes only of their own jobs, as a
        // large cluster does.
        var limits = new NodeUpdates.Limits(
                random.nextBoolean() ? UpdateLimit.MESSAGE : new UpdateLimit(random.nextInt(1_000)),
                random.nextInt(3) == 0 ? 10 : NodeUpdates.Limits.DEFAULT.processesPerSecond(),
                random.nextInt(3) == 0 ? NodeUpdates.Limits.DEFAULT.commonJobs() : 0);
        this.updates = new NodeUpdates(ControlState.EMPTY, limits, 0);
    }

    /** Connects a new process. Like a real one, it does nothing before it has a view. */
    void started(SimProcess process) {
        var agent = new Agent(process);
        agents.put(process.self(), agent);
        agent.confirmations.add(process.self());
        if (!process.self().isNode())
            agent.jobs.follow(process.self()); // a real driver has a home, which follows its job
        List<Delivery> first = updates.heartbeat(process.self(), Progress.NONE, Map.of(), List.of(process.self()));
        first.forEach(part -> learn(agent, part));
        send(first); // a slow start asks twice
    }

    void died(ProcessId process) {
        agents.remove(process);
    }

    void applied(ControlState state) {
        send(updates.applied(state, world.timeline().now()));
    }

    void confirmed(ProcessId process, long index) {
        Agent agent = agents.get(process);
        if (agent == null) return;
        agent.confirmations.confirmed(process, index);
        if (agent.confirmations.isDue()) heartbeat(agent);
    }

    void follow(ProcessId process, ProcessId job) {
        Agent agent = agents.get(process);
        if (agent == null || agent.known.jobs().knows(job)) return;
        agent.jobs.follow(job);
        if (!agent.jobs.isDue()) return;
        world.reached(SimProbes.JOB_ASKED_FOR);
        heartbeat(agent);
    }

    void heartbeats() {
        for (Agent agent : agents.values()) if (agent.process.isAlive()) heartbeat(agent);
    }

    /** Whether all running processes have all that they should be told. */
    boolean allAreUpToDate() {
        return agents.values().stream()
                .allMatch(agent -> !agent.process.isAlive()
                        || updates.isUpToDate(agent.process.self(), agent.known.progress(), agent.jobs.report()));
    }

    private void heartbeat(Agent agent) {
        ProcessId from = agent.process.self();
        Progress progress = agent.known.progress();
        Map<ProcessId, JobProgress> jobs = agent.jobs.report();
        Map<ProcessId, Long> confirmations = new TreeMap<>(agent.confirmations.report());
        carry(from + " reports " + progress, () -> {
            if (!agents.containsKey(from)) return;
            confirmations.forEach(settlement::confirmed);
            send(updates.heartbeat(from, progress, jobs, confirmations.keySet()));
            confirmed.run();
        });
    }

    private void send(List<Delivery> deliveries) {
        for (Delivery one : deliveries) {
            Agent agent = agents.get(one.node());
            if (agent != null && !one.update().isEmpty())
                carry(one.node() + " hears " + Progress.NONE.after(one.update()), () -> learn(agent, one));
        }
    }

    private void learn(Agent agent, Delivery delivery) {
        if (!agent.process.isAlive()) return;
        PublishedState older = agent.known;
        agent.known = agent.jobs.learn(older, delivery.update());
        if (delivery.update().lastDeath() > agent.known.deaths().last()) world.reached(SimProbes.UPDATE_AFTER_GAP);
        if (agent.known.view().version() < agent.known.membership().version()) world.reached(SimProbes.VIEW_IN_PARTS);
        agent.confirmations.learned(agent.known, delivery.prompt());
        for (ControlEvent event : agent.known.eventsAfter(older)) {
            if (event instanceof ControlEvent.EarlierDeaths) world.reached(SimProbes.EARLIER_DEATHS);
            agent.process.control(event);
        }
    }

    private void carry(String what, Runnable arrival) {
        int dice = world.isHealed() ? 2 : random.nextInt(10);
        int copies = dice == 0 ? 0 : dice == 1 ? 2 : 1;
        for (int i = 0; i < copies; i++) world.timeline().after(delayNanos(), what, arrival);
    }

    /** The time that one message takes. It is the same for all once the world is healed, so that none overtakes another. */
    long delayNanos() {
        if (world.isHealed()) return 500_000;
        return random.nextInt(6) > 0 ? random.nextLong(10_000, 2_000_000) : random.nextLong(10_000_000, 700_000_000);
    }
}
