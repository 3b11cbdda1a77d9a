package io.mobula.tune;

import io.mobula.api.ActorHandle;
import io.mobula.api.Cluster;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.ObjectException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunLease;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import io.mobula.tune.TrialHost.Order;
import io.mobula.tune.core.Event;
import io.mobula.tune.exec.TaskFailure;
import io.mobula.tune.exec.TaskId;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.exec.TrialRunner;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Checkpoint;
import io.mobula.tune.state.HostSlot;
import io.mobula.tune.state.SweepJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the trials of a detached sweep at one {@link TrialHost} on each node, and takes over those of an earlier process.
 *
 * <p>A slot of the run lists each host before it starts, and no order is sent before the decision behind it is saved.
 * So the next process finds every host, and the sweep's log knows every task that a host has.
 */
final class HostedTrials<C, M> implements TrialRunner<C> {
    /** Precedes the name of a host in the name of its slot. The slot has the generation of the run. */
    private static final String SLOT = "host/";

    /** A host without tasks ends after this time, so that its node can be removed. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(HostedTrials.class);

    private static final class Host {
        final String name;
        final String node;
        final ActorHandle<TrialHost<?, ?>> actor;
        final Set<TaskId> tasks = new LinkedHashSet<>();
        /** All orders stay here until the host has answered its claim. */
        List<Order> outbox = new ArrayList<>();

        boolean isClaimed;
        boolean isPolled;
        boolean isClosing;
        long busyNanos = System.nanoTime();

        Host(String name, String node, ActorHandle<TrialHost<?, ?>> actor) {
            this.name = name;
            this.node = node;
            this.actor = actor;
        }
    }

    private final SweepSetup<C, M> setup;
    private final RunLease lease;
    private final Listener sweep;

    private final Values values;
    private final List<Host> hosts = new ArrayList<>();
    private final Map<TaskId, Host> hostOfTask = new HashMap<>();
    /** The ids of the nodes on which a host could not start. Trials of other hosts may still run there. */
    private final Set<String> unfitNodes = new HashSet<>();

    /** The number of the run's retries and starts. Hosts of another generation may have another trainable. */
    private long generation;

    private int hostsStarted;

    private HostedTrials(SweepSetup<C, M> setup, RunLease lease, Listener sweep) {
        this.setup = setup;
        this.lease = lease;
        this.sweep = sweep;

        this.values = new Values(lease.data().storage(), setup.options().space.classes());
    }

    /** Uses hosts if the sweep of this lease can have them, and otherwise {@link OwnedTrials}. */
    static <C, M> Factory<C> orOwned(SweepSetup<C, M> setup, RunLease lease) {
        return sweep -> lease.isDetached() ? new HostedTrials<>(setup, lease, sweep) : new OwnedTrials<>(setup, sweep);
    }

    @Override
    public void open() {
        RunData data = lease.data();
        generation = new RunStore(RecordJournal.of(data.storage()))
                .commands(data.id())
                .restarts()
                .size();
        for (String name : data.slots(SLOT)) {
            boolean isCurrent = data.get(SLOT + name, HostSlot.class)
                    .filter(slot -> slot.generation() == generation)
                    .isPresent();
            Optional<ActorHandle<TrialHost<?, ?>>> actor = find(name);
            if (isCurrent && actor.isPresent() && inherit(name, actor.get())) continue;
            unlist(name);
            actor.ifPresent(ActorHandle::kill);
        }
        if (!hostOfTask.isEmpty())
            LOG.info("Sweep {} has taken over {} trials from its earlier process", setup.name(), hostOfTask.size());
    }

    @SuppressWarnings("unchecked") // a class literal has no type arguments
    private Optional<ActorHandle<TrialHost<?, ?>>> find(String name) {
        return setup.mobula().find((Class<TrialHost<?, ?>>) (Class<?>) TrialHost.class, name);
    }

    /** Returns false if the host is dead, or has no task with which a trial can continue. */
    private boolean inherit(String name, ActorHandle<TrialHost<?, ?>> actor) {
        long token = lease.token();
        TrialHost.Claim claim;
        try {
            claim = actor.call(host -> host.claim(token)).get();
        } catch (ActorException dead) {
            return false;
        }
        var host = new Host(name, claim.node(), actor);
        host.isClaimed = true;
        for (TrialHost.Held held : claim.tasks()) {
            if (sweep.adopt(held.task(), held.isEnding())) add(host, held.task());
            else host.outbox.add(new Order.Forget(held.task()));
        }
        return !host.tasks.isEmpty() && hosts.add(host);
    }

    private void add(Host host, TaskId task) {
        host.tasks.add(task);
        hostOfTask.put(task, host);
        sweep.dependsOn(task, host.node);
    }

    @Override
    public void start(TaskId task, String id, int repeat, int attempt, Optional<Checkpoint> from, C config) {
        place(new Assignment(task, id, repeat, attempt, from), config);
    }

    /** Gives the task to the node on which this sweep leaves the most room. */
    private void place(Assignment assignment, Object config) {
        Map<String, Long> load = new HashMap<>();
        hostOfTask.forEach((task, host) -> {
            if (task.trial() != assignment.trial() && sweep.takesPlace(task.trial()))
                load.merge(host.node, 1L, Long::sum);
        });
        Cluster cluster = setup.mobula().cluster();
        List<Cluster.Node> draining = cluster.draining();

        Cluster.Node node = cluster.nodes().stream()
                .filter(one -> !unfitNodes.contains(one.id()))
                .max(Comparator.<Cluster.Node, Boolean>comparing(one -> setup.room(one) > 0)
                        .thenComparing(one -> !draining.contains(one))
                        .thenComparingLong(one -> setup.room(one) - load.getOrDefault(one.name(), 0L)))
                .orElseThrow(() -> setup.lost("no node could start a host for its trials", null));
        Host host = hosts.stream()
                .filter(one -> one.node.equals(node.name()) && !one.isClosing)
                .findFirst()
                .orElseGet(() -> startHost(node));
        add(host, assignment.task());
        host.outbox.add(new Order.Start(assignment, config, setup.room(node) > load.getOrDefault(node.name(), 0L)));
    }

    private Host startHost(Cluster.Node node) {
        long token = lease.token();
        String name = "trials-" + token + "-" + ++hostsStarted;
        var change = new Transaction();
        lease.data().put(change, SLOT + name, new HostSlot(generation));
        SweepJournal.write(setup, lease, change);
        var factory = new TrialHost.Factory(setup.name(), lease.data().id(), SLOT + name, node.name());
        var host = new Host(
                name,
                node.name(),
                setup.mobula().actor().name(name).onNode(node.name()).detached().start(factory));
        hosts.add(host);
        TrialTasks.whenEnded(host.actor.call(started -> started.claim(token)), sweep, (_, error) -> {
            if (error == null) host.isClaimed = true;
            else if (hosts.contains(host)) replace(host, node, error);
        });
        return host;
    }

    /** Moves the orders of a host that never started. Its tasks have not run, so they do not count as lost. */
    private void replace(Host host, Cluster.Node node, Throwable error) {
        checkDead(error);
        LOG.warn(
                "Sweep {} could not start a host for trials on node {}: {}", setup.name(), host.node, error.toString());
        unfitNodes.add(node.id());
        end(host);
        for (Order order : host.outbox) {
            if (order instanceof Order.Start start) place(start.assignment(), start.config());
            else if (order instanceof Order.Cancel cancel) cancel(cancel.task());
        }
    }

    @Override
    public void reply(TaskId task, TrialCall call, Optional<String> end) {
        order(task, new Order.Answer(new Reply(task, call, end)));
    }

    @Override
    public void answer(TaskId task, TrialCall call, SweepAnswer answer) {
        order(task, new Order.Answer(new Reply(task, call, answer)));
    }

    @Override
    public void cancel(TaskId task) {
        order(task, new Order.Cancel(task));
    }

    private void order(TaskId task, Order order) {
        Host host = hostOfTask.get(task);
        if (host != null) host.outbox.add(order);
    }

    @Override
    public void send() {
        long nowNanos = System.nanoTime();
        for (Host host : List.copyOf(hosts)) {
            if (!host.tasks.isEmpty()) host.busyNanos = nowNanos;
            if (host.tasks.isEmpty() && (host.isClosing || nowNanos - host.busyNanos > IDLE.toNanos())) end(host);
            else if (host.isClaimed) send(host);
        }
    }

    private void send(Host host) {
        long token = lease.token();
        List<Order> orders = host.outbox;
        if (host.isPolled && orders.isEmpty()) return;
        host.outbox = new ArrayList<>();
        if (host.isPolled) {
            TrialTasks.whenEnded(host.actor.run(h -> h.handle(token, orders)), sweep, (_, error) -> {
                if (error != null) died(host, error);
            });
            return;
        }
        host.isPolled = true;
        TrialTasks.whenEnded(host.actor.<TrialHost.News>callAsync(h -> h.poll(token, orders)), sweep, (news, error) -> {
            host.isPolled = false;
            if (error != null) died(host, error);
            else receive(host, news);
        });
    }

    private void receive(Host host, TrialHost.News news) {
        host.isClosing = news.isClosing();
        for (TrialMessage message : news.messages()) if (host.tasks.contains(message.task())) message.passTo(sweep);
        for (TrialHost.End end : news.ends()) {
            if (!host.tasks.contains(end.task())) continue;
            host.outbox.add(new Order.Forget(end.task()));
            ended(host, end.task(), end.failure().map(this::restore));
        }
    }

    private TaskFailure restore(TrialHost.SentFailure sent) {
        Throwable error = Objects.requireNonNullElseGet(
                values.exception(sent.error()), () -> new IllegalStateException(sent.text()));
        return new TaskFailure(sent.kind(), sent.text(), sent.stopsSavedSweep(), error);
    }

    private void ended(Host host, TaskId task, Optional<TaskFailure> failure) {
        host.tasks.remove(task);
        hostOfTask.remove(task);
        sweep.ended(task, failure);
    }

    private void died(Host host, Throwable error) {
        if (!hosts.contains(host)) return;
        checkDead(error);
        end(host);
        var lost = new TaskFailure(
                Event.Failure.LOST, "the process that had the trial on node " + host.node + " has ended", false, error);
        for (TaskId task : List.copyOf(host.tasks)) ended(host, task, Optional.of(lost));
    }

    /** Throws if a call has failed for another reason than the death of the host. The next process then takes over. */
    private void checkDead(Throwable error) {
        if (!(error instanceof ActorException
                || error instanceof ObjectException
                || error instanceof PlacementException)) throw setup.lost(TrialTasks.text(error), error);
    }

    /** The write comes first, because it fails if another process is responsible for the host. */
    private void end(Host host) {
        unlist(host.name);
        hosts.remove(host);
        host.actor.kill();
    }

    private void unlist(String host) {
        var change = new Transaction();
        lease.data().remove(change, SLOT + host);
        SweepJournal.write(setup, lease, change);
    }

    /** Hosts that have tasks are left to the next process. They end by themselves if none comes. */
    @Override
    public void close() {
        if (!hostOfTask.isEmpty()) return;
        try {
            List.copyOf(hosts).forEach(this::end);
        } catch (RuntimeException unavailable) {
            LOG.debug("The hosts of sweep {} will end with its run", setup.name(), unavailable);
        }
    }
}
