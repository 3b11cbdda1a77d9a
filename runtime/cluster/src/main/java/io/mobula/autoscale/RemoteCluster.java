package io.mobula.autoscale;

import io.mobula.attach.client.ListingClient;
import io.mobula.attach.client.OperationClient;
import io.mobula.attach.client.StatusAnswers;
import io.mobula.attach.client.StatusClient;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.attach.message.NodeStatus;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.Draining;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.message.Selector;
import io.mobula.core.message.WaitReason;
import io.mobula.core.scale.ClusterLoad;
import io.mobula.core.scale.ClusterLoad.Activity;
import io.mobula.core.scale.Need;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reaches the cluster as a command does, without starting a job.
 *
 * @param nodes chooses the node to ask
 */
public record RemoteCluster(Supplier<Address> nodes, Access access) implements ScaledCluster {
    /** The limit of the autoscaler's drains. It never passes, and tells them from the drains of an operator. */
    static final long NO_DEADLINE_MILLIS = Duration.ofDays(9_999).toMillis();

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public ClusterLoad load() {
        Address node = nodes.get();
        // The view does not show a replica that a node has received since it joined.
        List<String> keepers = OperationClient.operate(node, access, new Operation.Report(), TIMEOUT).keepers().stream()
                .map(OperationAnswer.Keeper::node)
                .toList();
        return load(StatusClient.status(node, access, TIMEOUT), ListingClient.list(node, access, TIMEOUT), keepers);
    }

    @Override
    public void drain(String node) {
        operate(new Operation.Drain(node, Draining.Aim.LEAVE, NO_DEADLINE_MILLIS));
    }

    @Override
    public void undrain(String node) {
        operate(new Operation.Undrain(node));
    }

    @Override
    public void offer(List<NodeOffer> offers) {
        operate(new Operation.Offer(offers));
    }

    private void operate(Operation operation) {
        var _ = OperationClient.operate(nodes.get(), access, operation, TIMEOUT);
    }

    static ClusterLoad load(StatusAnswers status, DirectoryListing directory, List<String> keepers) {
        var busy = new HashSet<ProcessId>();
        var waiting = new LinkedHashMap<Need.Shape, Integer>();
        for (GroupRecord group : directory.groups()) {
            switch (group.state()) {
                case GroupRecord.Waiting(WaitReason why) when why.isQuota() -> {}
                case GroupRecord.Waiting _ -> waiting.merge(shape(group.spec()), 1, Integer::sum);
                case GroupRecord.Placed(var hosts) -> hosts.forEach(host -> busy.add(host.node()));
                case GroupRecord.Ready(var hosts) -> hosts.forEach(host -> busy.add(host.node()));
                case GroupRecord.Removed _ -> {}
            }
        }
        for (ActorRecord actor : directory.actors()) {
            switch (actor.state()) {
                case ActorRecord.Waiting(WaitReason why) when why.isQuota() -> {}
                case ActorRecord.Waiting _ -> {
                    if (actor.spec().bundle().isEmpty())
                        add(waiting, Need.Kind.ACTOR, actor.spec().demand(), 1);
                }
                case ActorRecord.Placed(ProcessId host) -> busy.add(host.node());
                case ActorRecord.Alive(ProcessId host) -> busy.add(host.node());
                case ActorRecord.Dead _ -> {}
            }
        }
        var reports = new ArrayList<>(status.nodes());
        reports.addAll(status.executors());
        for (StatusAnswers.Report report : reports) {
            if (report instanceof StatusAnswers.Report.Answered(var _, NodeStatus answer)) {
                answer.waitingTasks().forEach((demand, count) -> add(waiting, Need.Kind.TASK, demand, count));
                NodeStatus.Tasks tasks = answer.figures().tasks();
                if (tasks.running() + tasks.queued() == 0 && answer.drivers().isEmpty()) continue;
            }
            busy.add(report.node().process().node());
        }
        ClusterView view = status.view();
        return new ClusterLoad(
                view.nodes().stream()
                        .map(node -> new ClusterLoad.Node(
                                node.name(),
                                node.capacity(),
                                keepers.contains(node.name()),
                                activity(view, node.process(), busy)))
                        .toList(),
                waiting.entrySet().stream()
                        .map(need -> new Need(need.getKey(), need.getValue()))
                        .toList());
    }

    /** Leaves out work that names its node, because no new node can take it. */
    private static void add(Map<Need.Shape, Integer> waiting, Need.Kind kind, Demand demand, int count) {
        String namesNode = Selector.label(Selector.NODE, "");
        if (demand.amounts().stream().noneMatch(amount -> amount.resource().startsWith(namesNode)))
            waiting.merge(new Need.Shape(kind, List.of(demand)), count, Integer::sum);
    }

    private static Need.Shape shape(GroupSpec group) {
        return switch (group.strategy()) {
            case PACK, SPREAD -> new Need.Shape(Need.Kind.GROUP, group.bundles());
            case STRICT_PACK -> new Need.Shape(Need.Kind.GROUP, List.of(Amounts.sum(group.bundles())));
            case STRICT_SPREAD -> new Need.Shape(Need.Kind.SPREAD_GROUP, group.bundles());
        };
    }

    private static Activity activity(ClusterView view, ProcessId node, Set<ProcessId> busy) {
        return view.draining(node)
                .map(drain -> drain.limitMillis() == NO_DEADLINE_MILLIS
                        ? Activity.DRAINED_BY_AUTOSCALER
                        : Activity.DRAINED_BY_OPERATOR)
                .orElse(busy.contains(node) ? Activity.BUSY : Activity.IDLE);
    }
}
