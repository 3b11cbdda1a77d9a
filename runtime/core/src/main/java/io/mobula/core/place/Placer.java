package io.mobula.core.place;

import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.directory.Feasibility;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.waiting.QueuedTasks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of one owner to hosts. A task leaves its queue when a host has a credit for its shape; {@link HostChoice} selects the host.
 *
 * <p>A task that no node can ever run fails after a time limit, because a larger node may still join. That time does not run while an autoscaler offers such a node. Pushes that wait on a busy host while another has room are called back, see {@link
 * Recalls}.
 */
public final class Placer {
    /** How long a host that refused a shape gets no more tasks of it. Ends earlier if the resources of actors or bundles there change. */
    private static final long CROWDED_NANOS = 100_000_000;

    /** After this number of choices, reported loads are halved, unless the hosts report them again. */
    private static final int CHOICES_PER_FADING = 256;

    /**
     * The settings of one owner's placer.
     *
     * @param order determines the order in which this owner considers equally good hosts; different owners should have different values
     * @param infeasibleGraceNanos how long a task that fits on no node waits for a larger node
     */
    public record Settings(long order, long infeasibleGraceNanos) {}

    private final Int2ObjectHashMap<ShapeQueue> queues = new Int2ObjectHashMap<>();
    private final TreeMap<ProcessId, Host> hosts = new TreeMap<>();
    private final UnstartedHosts unstarted;
    private final PreparingHosts preparing;

    private final ReservedResources reserved = new ReservedResources();
    private final BundleLocations bundles = new BundleLocations();
    private final PlaceEffects out;
    private final Settings settings;
    /** Number of changes of {@link #hosts}. */
    private int views;

    /** After the death of a host, the grace of infeasible tasks starts no earlier than this, so that the host has time to restart. */
    private long restartAwaitedUntilNanos = Long.MIN_VALUE;
    /** Number of choices so far. */
    private long choices;
    /** Time when hosts that refused tasks are tried again; {@link Long#MAX_VALUE} if there are none. */
    private long crowdedUntilNanos = Long.MAX_VALUE;
    /** Time of the next search for pushes to call back; {@link Long#MAX_VALUE} while no push is open. */
    private long recallAtNanos = Long.MAX_VALUE;

    /** Time when tasks are moved away from unreachable hosts; {@link Long#MAX_VALUE} if that is not due. */
    private long moveAtNanos = Long.MAX_VALUE;

    public Placer(Settings settings, PlaceEffects out) {
        this.settings = settings;
        this.out = out;
        this.unstarted = new UnstartedHosts(settings.order(), out);
        this.preparing = new PreparingHosts(out);
    }

    public void handle(PlaceEvent event) {
        switch (event) {
            case PlaceEvent.Queued(OwnedTask task) -> queued(task);
            case PlaceEvent.Withdrawn(OwnedTask task) -> {
                ShapeQueue queue = queues.get(task.options.shape().number());
                if (queue != null) queue.withdraw(task);
                forgetIfOver(queue);
            }
            case PlaceEvent.WantedAt(OwnedTask task, ProcessId id) -> wantedAt(task, hosts.get(id));
            case PlaceEvent.CreditsReturned(ProcessId id, int shape, int count) -> {
                Window window = window(id, shape);
                ShapeQueue queue = queues.get(shape);
                if (queue != null) queue.answered += count;
                if (window != null) {
                    window.returnCredits(count);
                    placeWaiting(queue);
                }
                forgetIfOver(queue);
            }
            case PlaceEvent.WindowChanged(ProcessId id, int shape, int credits) -> {
                Window window = window(id, shape);
                if (window == null) return;
                window.widen(credits);
                placeWaiting(queues.get(shape));
            }
            case PlaceEvent.LoadReported(ProcessId id, int thousandths) -> {
                Host host = hosts.get(id);
                if (host != null) host.setOthersLoad(thousandths);
            }
            case PlaceEvent.Viewed(ClusterView view) -> {
                preparing.viewed(view, host -> unstarted.wasAsked(host.node()) && anyAnswers());
                updateHosts();
            }
            case PlaceEvent.Prepared(ProcessId id) -> {
                if (preparing.release(id)) updateHosts();
            }
            case PlaceEvent.ActorLearned(ActorRecord actor) -> {
                if (reserved.learn(actor)) reservationsChanged();
            }
            case PlaceEvent.GroupLearned(GroupRecord group) -> {
                boolean places = bundles.learn(group);
                if (reserved.learn(group)) reservationsChanged();
                if (places) placeWaitingInBundles(group.id());
                if (group.isRemoved()) ended(shape -> isIn(shape, group.id()));
            }
            case PlaceEvent.BundleBounced(BundleId bundle) -> bundles.doubt(bundle.group());
            case PlaceEvent.Crowded(ProcessId id, int shape) -> {
                ShapeQueue queue = queues.get(shape);
                if (queue != null) queue.answered--; // the returned credit was counted as an answer
                crowded(window(id, shape));
                if (queue != null) unstarted.askForReturned(queue);
            }
            case PlaceEvent.OutOfReach(ProcessId id) -> {
                if (preparing.release(id)) learnHosts();
                Host host = hosts.get(id);
                if (host != null) host.outOfReach = true;
                if (host != null || unstarted.giveUp(id)) queues.values().forEach(this::placeWaiting);
            }
            case PlaceEvent.Reached(ProcessId id) -> {
                Host host = hosts.get(id);
                if (host != null) {
                    host.outOfReach = false;
                    queues.values().forEach(this::placeWaiting);
                }
            }
            case PlaceEvent.HostDied(ProcessId id) -> {
                preparing.died(id);
                if (hosts.remove(id) != null) hostLost();
            }
            case PlaceEvent.JobOver(ProcessId job) ->
                ended(shape -> shape.share().filter(of -> of.job().equals(job)).isPresent());
            case PlaceEvent.GraceChecked(long nowNanos) -> {
                for (ShapeQueue queue : List.copyOf(queues.values())) {
                    failIfInfeasible(queue, nowNanos);
                    forgetIfOver(queue);
                }
                if (preparing.releaseOverdue(nowNanos)) updateHosts();
                if (unstarted.giveUpOverdue(nowNanos)) queues.values().forEach(this::placeWaiting);
                forgetCrowded(nowNanos);
                recall(nowNanos);
                moveAway(nowNanos);
            }
            case PlaceEvent.QueuesAsked(var answer) -> answer.accept(unended());
            case PlaceEvent.WaitReasonsAsked(Shape shape, Consumer<List<String>> answer) ->
                answer.accept(waitReasons(shape));
        }
        if (event instanceof PlaceEvent.OutOfReach
                || event instanceof PlaceEvent.Reached
                || event instanceof PlaceEvent.Viewed) watchUnreachable();
    }

    /** Tasks are moved after a pause, because hosts that were cut off together are reported one after the other. */
    private void watchUnreachable() {
        if (moveAtNanos != Long.MAX_VALUE || hosts.values().stream().noneMatch(host -> host.outOfReach)) return;
        moveAtNanos = out.shell().nowNanos() + Recalls.PERIOD_NANOS;
        out.shell().checkGraceAt(moveAtNanos);
    }

    private void moveAway(long nowNanos) {
        if (moveAtNanos == Long.MAX_VALUE || nowNanos - moveAtNanos < 0) return;
        moveAtNanos = Long.MAX_VALUE;
        for (ShapeQueue queue : List.copyOf(queues.values())) {
            Window[] windows = windows(queue);
            boolean elsewhere = HostChoice.anyMayRun(windows) || unstarted.anyFeasible(queue.shape);
            if (queue.shape.bundle().isPresent() || !elsewhere) continue;
            for (Window window : windows)
                if (window.host.outOfReach && window.open > 0)
                    out.moveAway(window.host.node.process(), queue.shape.number());
        }
    }

    private @Nullable Window window(ProcessId id, int shape) {
        Host host = hosts.get(id);
        return host == null ? null : host.existingWindow(shape);
    }

    private void queued(OwnedTask task) {
        Shape shape = task.options.shape();
        Optional<Failure> gone = groupGone(shape);
        if (gone.isPresent()) {
            out.unplaceable(task, gone.get());
            return;
        }
        ShapeQueue queue = queues.get(shape.number());
        if (queue == null) {
            queue = new ShapeQueue(shape);
            queues.put(shape.number(), queue);
        }
        boolean first = queue.tasks.isEmpty();
        queue.tasks.add(task);
        queue.latestName = task.options.name();
        queue.latestJob = task.job;
        placeWaiting(queue);
        if (first && !queue.tasks.isEmpty()) watchFeasibility(queue);
    }

    /** Assigns the task to this host even without a credit, because a waiting body there lends it its CPU. */
    private void wantedAt(OwnedTask task, @Nullable Host host) {
        Shape shape = task.options.shape();
        ShapeQueue queue = queues.get(shape.number());
        if (host == null || queue == null || shape.target() != Shape.Anywhere.ANYWHERE) return;
        Window window = host.window(shape);
        if (window.hasRoom() && queue.tasks.remove(task)) push(task, window);
    }

    private boolean anyAnswers() {
        return hosts.values().stream().anyMatch(host -> host.hasAnswered && !host.isAvoided());
    }

    private void learnHosts() {
        ClusterView view = preparing.view();
        for (ClusterView.Node node : view.nodes()) {
            Host known = hosts.get(node.process());
            if (known == null) {
                known = new Host(node, reserved.left(node.process(), node.capacity()));
                hosts.put(node.process(), known);
            }
            known.draining = view.draining(node.process()).isPresent();
        }
        unstarted.viewed(view);
        hosts.keySet()
                .retainAll(view.nodes().stream().map(ClusterView.Node::process).collect(Collectors.toSet()));
        views++;
    }

    private void updateHosts() {
        learnHosts();
        if (recallAtNanos == Long.MAX_VALUE && hasChoice() && anyPushed()) watchForRecalls();
        queues.values().forEach(queue -> {
            placeWaiting(queue);
            if (!queue.tasks.isEmpty()) watchFeasibility(queue);
        });
    }

    private void reservationsChanged() {
        for (Host host : hosts.values()) host.setCapacityLeft(reserved.left(host.node.process(), host.node.capacity()));
        queues.values().forEach(this::placeWaiting);
    }

    private void placeWaitingInBundles(GroupId group) {
        queues.values().forEach(queue -> {
            if (isIn(queue.shape, group)) placeWaiting(queue);
        });
    }

    private static boolean isIn(Shape shape, GroupId group) {
        return shape.bundle().filter(bundle -> bundle.group().equals(group)).isPresent();
    }

    /** Marks shapes whose job or group has ended, so that they are deleted. */
    private void ended(Predicate<Shape> shapes) {
        for (ShapeQueue queue : new ArrayList<>(queues.values())) {
            if (!shapes.test(queue.shape)) continue;
            queue.over = true;
            forgetIfOver(queue);
        }
    }

    /** Deletes the queue of an ended job or group when no task waits and no push is open. */
    private void forgetIfOver(@Nullable ShapeQueue queue) {
        if (queue == null || !queue.over || !queue.tasks.isEmpty()) return;
        int shape = queue.shape.number();
        if (hosts.values().stream().anyMatch(host -> host.hasOpen(shape))) return;
        queues.remove(shape);
        hosts.values().forEach(host -> host.forget(shape));
    }

    private void placeWaiting(@Nullable ShapeQueue queue) {
        if (queue == null) return;
        Optional<Failure> gone = groupGone(queue.shape);
        if (gone.isPresent()) failAll(queue, gone.get());
        boolean mayGrow = !unstarted.isEmpty() && !(queue.shape.target() instanceof Shape.InBundle);
        for (OwnedTask next; (next = queue.tasks.peek()) != null; ) {
            Window window = choose(queue, next);
            if (window == null) break;
            if (mayGrow && unstarted.holdsBack(queue, next, window, windows(queue))) return;
            queue.tasks.poll();
            push(next, window);
        }
        if (mayGrow) unstarted.askForExcess(queue, windows(queue));
    }

    private void push(OwnedTask task, Window window) {
        ProcessId host = window.host.node.process();
        if (window.useCredit()) out.declare(host, task.options.shape());
        if (recallAtNanos == Long.MAX_VALUE && hasChoice()) watchForRecalls();
        out.assign(task, host);
    }

    /** The failure for tasks in a bundle of a removed group; empty for other tasks. */
    private Optional<Failure> groupGone(Shape shape) {
        if (!(shape.target() instanceof Shape.InBundle(BundleId bundle))) return Optional.empty();
        return bundles.removed(bundle.group()).map(why -> new Failure.GroupGone(bundle.group(), why));
    }

    private void failAll(ShapeQueue queue, Failure failure) {
        for (OwnedTask task; (task = queue.tasks.poll()) != null; ) out.unplaceable(task, failure);
    }

    private @Nullable Window choose(ShapeQueue queue, OwnedTask task) {
        if (queue.shape.target() instanceof Shape.InBundle(BundleId bundle)) {
            ProcessId at = bundles.at(bundle);
            Host host = at == null ? null : hosts.get(at);
            Window window = host == null ? null : host.window(queue.shape);
            return window != null && window.hasCredit() ? window : null;
        }
        Window[] windows = HostChoice.withoutFailedFetch(windows(queue), task);
        if (windows.length < 2) return windows.length == 1 && windows[0].canAccept() ? windows[0] : null;
        if (++choices % CHOICES_PER_FADING == 0) hosts.values().forEach(Host::decayOthersLoad);
        if (queue.shape.target() != Shape.Anywhere.SPREAD)
            return HostChoice.packed(windows, task, choices + settings.order());
        int place = HostChoice.spread(windows, task, queue.last);
        if (place < 0) return null;
        queue.last = place;
        return windows[place];
    }

    /** The windows of all hosts, in this owner's order. */
    private Window[] windows(ShapeQueue queue) {
        if (queue.viewed == views) return queue.windows;
        var all = new ArrayList<Window>(hosts.size());
        for (Host host : hosts.values()) all.add(host.window(queue.shape));
        if (!all.isEmpty()) Collections.rotate(all, -Math.floorMod(settings.order(), all.size()));
        queue.windows = all.toArray(Window[]::new);
        queue.viewed = views;
        queue.last = -1;
        return queue.windows;
    }

    private void crowded(@Nullable Window window) {
        if (window == null) return;
        window.crowded = true;
        if (crowdedUntilNanos != Long.MAX_VALUE) return; // one timer is enough for all hosts
        crowdedUntilNanos = out.shell().nowNanos() + CROWDED_NANOS;
        out.shell().checkGraceAt(crowdedUntilNanos);
    }

    private void forgetCrowded(long nowNanos) {
        if (crowdedUntilNanos == Long.MAX_VALUE || nowNanos - crowdedUntilNanos < 0) return;
        crowdedUntilNanos = Long.MAX_VALUE;
        hosts.values().forEach(Host::forgetCrowded);
        queues.values().forEach(this::placeWaiting);
    }

    private void watchForRecalls() {
        recallAtNanos = out.shell().nowNanos() + Recalls.PERIOD_NANOS;
        out.shell().checkGraceAt(recallAtNanos);
    }

    private void recall(long nowNanos) {
        if (recallAtNanos == Long.MAX_VALUE || nowNanos - recallAtNanos < 0) return;
        recallAtNanos = Long.MAX_VALUE;
        hosts.values().forEach(Host::decayOthersLoad);
        for (ShapeQueue queue : queues.values()) {
            if (queue.shape.target() instanceof Shape.InBundle) continue;
            Window[] windows = windows(queue);
            for (Recalls.Recall recall : Recalls.due(windows, unstarted.roomForReturned(queue)))
                if (queue.tasks.isEmpty())
                    out.recall(recall.from().host.node.process(), queue.shape.number(), recall.count());
        }
        if (anyPushed()) watchForRecalls();
    }

    private boolean hasChoice() {
        return hosts.size() > 1 || !unstarted.isEmpty();
    }

    private boolean anyPushed() {
        return hosts.values().stream().anyMatch(host -> host.own > 0);
    }

    private void watchFeasibility(ShapeQueue queue) {
        if (queue.shape.bundle().isPresent()) return; // the group's own state says whether it can be placed
        boolean feasible = unstarted.anyFeasible(queue.shape);
        for (Window window : windows(queue)) feasible |= window.feasible;
        if (feasible || queue.fitsAny(preparing.view().offers())) {
            queue.infeasibleSinceNanos = Long.MAX_VALUE;
        } else if (queue.infeasibleSinceNanos == Long.MAX_VALUE) {
            queue.infeasibleSinceNanos = Math.max(out.shell().nowNanos(), restartAwaitedUntilNanos);
            out.shell().checkGraceAt(queue.infeasibleSinceNanos + settings.infeasibleGraceNanos());
        }
    }

    private void hostLost() {
        views++;
        restartAwaitedUntilNanos = out.shell().nowNanos() + settings.infeasibleGraceNanos();
    }

    private void failIfInfeasible(ShapeQueue queue, long nowNanos) {
        if (queue.infeasibleSinceNanos == Long.MAX_VALUE
                || nowNanos - queue.infeasibleSinceNanos < settings.infeasibleGraceNanos()) return;
        queue.infeasibleSinceNanos = Long.MAX_VALUE;
        failAll(queue, new Failure.Infeasible(queue.shape.demand(), nearest(queue.shape)));
    }

    private String nearest(Shape shape) {
        List<ClusterInfo.Site> sites = Stream.concat(hosts.values().stream(), unstarted.all().stream())
                .map(host -> new ClusterInfo.Site(
                        host.node.process(), host.node.name(), shape.allowed(host.node.capacity())))
                .toList();
        return Feasibility.nearest(shape.demand(), sites) + shape.limit();
    }

    private List<String> waitReasons(Shape shape) {
        ShapeQueue queue = queues.get(shape.number());
        if (queue == null) return List.of();
        queue.sweep();
        if (shape.target() instanceof Shape.InBundle(BundleId bundle))
            return WaitReasons.ofBundle(bundle, bundles.at(bundle));
        windows(queue);
        return WaitReasons.of(queue, unstarted);
    }

    private List<QueuedTasks> unended() {
        var unended = new ArrayList<QueuedTasks>();
        for (ShapeQueue queue : queues.values()) queue.unended(hosts.values()).ifPresent(unended::add);
        return unended;
    }

    /** Number of tasks that wait for a host. */
    public int waiting() {
        int count = 0;
        for (ShapeQueue queue : queues.values()) count += queue.tasks.size();
        return count;
    }
}
