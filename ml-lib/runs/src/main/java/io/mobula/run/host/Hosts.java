package io.mobula.run.host;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.core.Dispatcher;
import io.mobula.run.core.Order;
import io.mobula.run.core.Report;
import io.mobula.run.core.Request;
import io.mobula.run.core.Wait;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Executes the attempts of one decider on the hosts of its program. */
public final class Hosts {
    private static final long WAIT_WORTH_TELLING_MILLIS = 5_000;

    /** Records the progress of an attempt. Its methods must not block. */
    public interface Observer {
        /** The attempt runs on this node, or is about to. The future tells whether that is in the journal. */
        CompletableFuture<Boolean> running(String node);

        void printed(String text);
    }

    private static final class Pending {
        final CompletableFuture<Result> result = new CompletableFuture<>();
        /** Records the attempt's progress; null for an inherited attempt until its run has adopted it. */
        @Nullable
        Observer observer;
    }

    private final HostDirectory directory;
    private final RunStorage storage;
    private final Events events = new Events();
    private final Dispatcher<Work, Result> dispatcher = new Dispatcher<>(events);
    private final Map<String, HostLink> links = new HashMap<>();
    private final Map<AttemptId, Pending> pending = new HashMap<>();
    private final Map<String, Map<String, Wait>> unsavedOfHost = new HashMap<>();
    /** The selectors that steps have had. Each is a resource without limit on the nodes that match it. */
    private final Set<Resources> selectors = new HashSet<>();

    private final long startNanos = System.nanoTime();
    private long hostsStarted;

    public Hosts(Mobula mobula, RunStorage storage, String program, long token) {
        directory = new HostDirectory(mobula, storage, program, token);
        this.storage = storage;
    }

    /** Claims the hosts of earlier deciders. Attempts that they hold are cancelled unless they are among these. */
    public synchronized void inherit(Collection<AttemptId> open) {
        Map<String, String> nodes = directory.inherited();
        open.forEach(id -> pending.put(id, new Pending()));
        dispatcher.inherit(nodes, open);
        nodes.forEach((name, node) -> link(name, node).find());
        tick();
    }

    /** Queues an attempt. Call {@link #recorded} when its result is in the journal. */
    public synchronized CompletableFuture<Result> submit(Request<Work> request, Observer observer) {
        var attempt = new Pending();
        attempt.observer = observer;
        pending.put(request.id(), attempt);
        learnSelectors(request.demand());
        dispatcher.submit(request);
        dispatcher.dispatch();
        return attempt.result;
    }

    /** Follows an attempt that an earlier decider has begun. */
    public synchronized CompletableFuture<Result> adopt(AttemptId id, Demand demand, Observer observer) {
        Pending attempt = pending.get(id);
        if (attempt == null) return CompletableFuture.completedFuture(lostResult(id));
        attempt.observer = observer;
        learnSelectors(demand);
        dispatcher.adopt(id, demand);
        return attempt.result;
    }

    /** Interrupts an attempt. Its future completes when the body has ended or its host has died. */
    public synchronized void cancel(AttemptId id) {
        dispatcher.cancel(id);
    }

    /** Cancels an attempt unless its body has begun. */
    public synchronized void withdraw(AttemptId id) {
        dispatcher.withdraw(id);
    }

    /** Like {@link #cancel}, for a run that has ended. Completes when the attempt has ended too. */
    public synchronized CompletableFuture<?> stop(AttemptId id) {
        Pending attempt = pending.get(id);
        if (attempt == null) return CompletableFuture.completedFuture(true);
        dispatcher.cancel(id);
        return attempt.result;
    }

    /** Forgets an attempt, and cancels it if it has not ended. */
    public synchronized void recorded(AttemptId id) {
        pending.remove(id);
        if (dispatcher.recorded(id)) dispatcher.dispatch();
    }

    public synchronized void pause(String run) {
        dispatcher.pause(run);
    }

    public synchronized void resume(String run) {
        dispatcher.resume(run);
        dispatcher.dispatch();
    }

    /**
     * Gives the dispatcher the current time and the capacity of the nodes, and sends waiting attempts to hosts. Returns
     * the runs whose steps have waited for some seconds.
     */
    @CanIgnoreReturnValue
    public synchronized Map<String, Wait> tick() {
        updateNodes();
        dispatcher.dispatch();
        links.values().forEach(HostLink::flush);
        var queued = new HashMap<Resources, Integer>();
        dispatcher.queued().forEach((amounts, count) -> queued.put(new Resources(amounts), count));
        storage.reportQueuedSteps(queued);
        var waits = new HashMap<>(dispatcher.waits(WAIT_WORTH_TELLING_MILLIS));
        unsavedOfHost.values().forEach(waits::putAll);
        return waits;
    }

    private void learnSelectors(Demand demand) {
        for (String name : demand.amounts().keySet())
            if (name.indexOf(':') >= 0 && selectors.add(Resources.none().and(name, 1))) updateNodes();
    }

    private void updateNodes() {
        Cluster cluster = directory.mobula().cluster();
        var nodes = new HashMap<String, Map<String, Double>>();
        for (Cluster.Node node : cluster.nodes()) {
            var capacity = new HashMap<>(node.capacity().amounts());
            for (Resources selector : selectors)
                if (cluster.matches(node, selector))
                    selector.amounts().keySet().forEach(name -> capacity.put(name, Double.MAX_VALUE));
            nodes.put(node.name(), capacity);
        }
        dispatcher.tick(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), nodes);
    }

    /** Ends all hosts, and the steps that they run. */
    public void stop() {
        links().forEach(HostLink::stop);
    }

    /** Leaves all hosts, and the steps that they run, to the next decider. */
    public void detach() {
        links().forEach(HostLink::detach);
    }

    private synchronized List<HostLink> links() {
        return List.copyOf(links.values());
    }

    private HostLink link(String name, String node) {
        return links.computeIfAbsent(name, _ -> new HostLink(name, node, directory, events));
    }

    private synchronized void launch(AttemptId id) {
        dispatcher.launch(id);
    }

    private static Result lostResult(AttemptId id) {
        return Result.of(new Failure(id.path(), Failure.Reason.LOST, "the process that had the step has ended"));
    }

    /** Passes events of hosts to the dispatcher, and its orders to hosts and runs. */
    private final class Events implements HostLink.Listener, Dispatcher.Effects<Work, Result> {
        @Override
        public void claimed(HostLink host, List<AttemptId> held) {
            synchronized (Hosts.this) {
                dispatcher.claimed(host.name, held);
                dispatcher.dispatch();
            }
        }

        @Override
        public void reported(HostLink host, HostReport answer) {
            synchronized (Hosts.this) {
                if (answer.status() == HostReport.Status.CLOSING) dispatcher.closing(host.name);
                unsavedOfHost.put(host.name, answer.unsaved());
                answer.running().keySet().forEach(dispatcher::begun);
                answer.running()
                        .forEach((id, text) -> observer(id).ifPresent(observer -> {
                            var _ = observer.running(host.node);
                            observer.printed(text);
                        }));
                for (Report<Result> report : answer.reports()) {
                    if (report instanceof Report.Ended<Result> end
                            && end.result().ending() instanceof Ending.Failed) dispatcher.failing(report.id());
                    dispatcher.reported(host.name, report);
                }
                dispatcher.dispatch();
            }
        }

        @Override
        public void died(HostLink host) {
            synchronized (Hosts.this) {
                links.remove(host.name);
                unsavedOfHost.remove(host.name);
                dispatcher.died(host.name);
            }
        }

        @Override
        public String startHost(String node) {
            String name = "steps-" + directory.program() + "-" + directory.token() + "-" + ++hostsStarted;
            link(name, node).start();
            return name;
        }

        @Override
        public void stopHost(String host) {
            Threads.start(Objects.requireNonNull(links.get(host))::stop);
        }

        @Override
        public void send(String host, Order<Work> order) {
            Objects.requireNonNull(links.get(host)).send(order);
        }

        @Override
        public void reserved(AttemptId id, String node) {
            var _ = observer(id)
                    .orElseThrow()
                    .running(node)
                    .thenAcceptAsync(
                            written -> {
                                if (written) launch(id);
                            },
                            Threads::start);
        }

        @Override
        public void ended(AttemptId id, Result result) {
            Pending attempt = pending.get(id);
            if (attempt != null) attempt.result.complete(result);
        }

        @Override
        public void lost(AttemptId id) {
            ended(id, lostResult(id));
        }

        @Override
        public void lostInDrain(AttemptId id) {
            ended(id, Result.of(Failure.ofDrain(id.path())));
        }

        @Override
        public void withdrawn(AttemptId id) {
            ended(id, Result.of(Failure.cancelled(id.path())));
        }

        private Optional<Observer> observer(AttemptId id) {
            return Optional.ofNullable(pending.get(id)).map(attempt -> attempt.observer);
        }
    }
}
