package io.mobula.sim;

import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.FollowedJobs;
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
            agent.known =
                    agent.jobs.follow(agent.known, process.self()); // a real driver has a home, which follows its job
        List<Delivery> first = updates.heartbeat(
                process.self(), Progress.NONE, agent.jobs.report(agent.known), List.of(process.self()));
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

    boolean follow(ProcessId process, ProcessId job) {
        Agent agent = agents.get(process);
        if (agent == null) return false;
        if (agent.known.follows(job)) return true;
        world.timeline().after(random.nextLong(1_000, 200_000), process + " asks for " + job, () -> {
            if (!agent.process.isAlive()) return;
            publish(agent, agent.jobs.follow(agent.known, job), false);
            if (!agent.jobs.isDue()) return;
            world.reached(SimProbes.JOB_ASKED_FOR);
            heartbeat(agent);
        });
        return false;
    }

    void heartbeats() {
        for (Agent agent : agents.values()) if (agent.process.isAlive()) heartbeat(agent);
    }

    /** Whether all running processes have all that they should be told. */
    boolean allAreUpToDate() {
        return agents.values().stream()
                .allMatch(agent -> !agent.process.isAlive()
                        || updates.isUpToDate(
                                agent.process.self(), agent.known.progress(), agent.jobs.report(agent.known)));
    }

    private void heartbeat(Agent agent) {
        ProcessId from = agent.process.self();
        Progress progress = agent.known.progress();
        FollowReport jobs = agent.jobs.report(agent.known);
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
        PublishedState newer = agent.jobs.learn(agent.known, delivery.update());
        if (delivery.update().lastDeath() > newer.deaths().last()) world.reached(SimProbes.UPDATE_AFTER_GAP);
        if (newer.view().version() < newer.membership().version()) world.reached(SimProbes.VIEW_IN_PARTS);
        if (newer.deaths().lateCount() > agent.known.deaths().lateCount()) world.reached(SimProbes.LATE_DEATH);
        if (newer.deaths().last() - agent.known.deaths().last()
                        > delivery.update().deaths().size()
                && delivery.update().earlier().isEmpty()) world.reached(SimProbes.DEATH_LEFT_OUT);
        publish(agent, newer, delivery.prompt());
        if (!world.isHealed() && random.nextInt(4) == 0) forget(agent);
    }

    /** Forgets at once what a real process forgets after hundreds of deaths. */
    private void forget(Agent agent) {
        PublishedState fewer = agent.known.forgetting(0);
        for (ProcessId process : world.processes().keySet())
            if (agent.known.deaths().contains(process) && !fewer.deaths().contains(process))
                world.reached(SimProbes.DEAD_FORGOTTEN);
        publish(agent, fewer, false);
    }

    private void publish(Agent agent, PublishedState newer, boolean prompt) {
        PublishedState older = agent.known;
        agent.known = newer;
        agent.confirmations.learned(newer, prompt);
        for (ControlEvent event : newer.eventsAfter(older)) {
            if (event instanceof ControlEvent.EarlierDeaths && older.progress().isNew())
                world.reached(SimProbes.EARLIER_DEATHS);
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
