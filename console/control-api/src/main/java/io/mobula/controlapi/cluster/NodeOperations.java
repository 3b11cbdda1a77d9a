package io.mobula.controlapi.cluster;

import io.mobula.cli.control.ControlReport;
import io.mobula.cli.control.ControlSource;
import io.mobula.cli.watch.WatchSource.Inspected;
import io.mobula.cli.watch.WatchSource.ProcessChoice;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.credential.Role;
import io.mobula.release.ThisRelease;
import io.mobula.report.ClusterMemory;
import io.mobula.report.NodeUse;
import io.mobula.report.ProcessUse;
import io.mobula.report.ProfileFrame;
import io.mobula.report.ThreadStack;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/** Shows the cluster and its nodes, drains nodes, inspects their processes, and changes the control log's replicas. */
public record NodeOperations(ClusterReads reads) implements Operations {
    private record NodeDetail(
            NodeView node,
            List<ProcessUse> processes,
            List<NodeUse.Holder> holders,
            Optional<StoreDetail> storeDetail) {}

    private record StoreDetail(
            long primaryBytes,
            long copyBytes,
            long pinnedBytes,
            long fileBytes,
            long fileCapacityBytes,
            long waiting,
            long evicted,
            long restored,
            long lost) {}

    private record StackDump(String process, List<ThreadStack> threads) {}

    private record Profile(String process, long durationMillis, ProfileFrame root) {}

    private record Replicas(String leader, long term, int protocol, boolean healthy, List<Replica> replicas) {}

    private record Replica(
            String node, String address, boolean leads, boolean answers, long applied, long silentMillis) {}

    private record ControlChange(Optional<List<String>> add, Optional<List<String>> remove) {}

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "getCluster", _ -> Reply.json(summary()),
                "listNodes", this::list,
                "getNode", request -> Reply.json(detail(request.path("name"))),
                "drainNode", this::drain,
                "undrainNode", this::undrain,
                "getStack", this::stack,
                "recordProfile", this::profile,
                "getControl", _ -> replicas(reads.control()),
                "changeControl", this::change,
                "transferControl", this::transfer);
    }

    private boolean isEmbedded() {
        return reads.backend().cluster().isEmpty();
    }

    private ClusterSummary summary() {
        if (isEmbedded()) return ClusterSummary.embedded(nodes());
        var jobs = CompletableFuture.supplyAsync(reads::jobs, Thread::startVirtualThread);
        return ClusterSummary.of(reads.usage(), jobs.join());
    }

    private List<NodeView> nodes() {
        return isEmbedded()
                ? reads.backend().session().cluster().nodes().stream()
                        .map(NodeView::of)
                        .toList()
                : reads.usage().nodes().stream().map(NodeView::of).toList();
    }

    private Reply list(ApiRequest request) {
        List<NodeView> matching = nodes().stream()
                .filter(node -> node.name().contains(request.query("name").orElse("")))
                .filter(node ->
                        request.query("state").stream().allMatch(node.state().name()::equals))
                .toList();
        return Reply.json(Page.of(matching, request.paging()));
    }

    private NodeDetail detail(String name) {
        if (isEmbedded())
            return nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .map(node -> new NodeDetail(node, List.of(), List.of(), Optional.empty()))
                    .findFirst()
                    .orElseThrow(() -> ClusterReads.noNode(name));
        NodeUse node = reads.node(name);
        return new NodeDetail(
                NodeView.of(node), node.processes(), node.holders(), node.load().map(_ -> store(name)));
    }

    /** Adds up the stores of the node and of its executors. */
    private StoreDetail store(String name) {
        List<ClusterMemory.Node> stores = reads
                .shared(target -> reads.backend().services().memory().get().memory(target, 0), "memory")
                .nodes()
                .stream()
                .filter(store -> store.name().equals(name))
                .toList();
        ToLongFunction<ToLongFunction<ClusterMemory.Node>> sum =
                figure -> stores.stream().mapToLong(figure).sum();
        return new StoreDetail(
                sum.applyAsLong(store -> store.primaries().bytes()),
                sum.applyAsLong(store -> store.copies().bytes()),
                sum.applyAsLong(store -> store.pinned().bytes()),
                sum.applyAsLong(ClusterMemory.Node::fileBytes),
                stores.stream()
                        .mapToLong(ClusterMemory.Node::fileCapacityBytes)
                        .max()
                        .orElse(0),
                sum.applyAsLong(ClusterMemory.Node::waiting),
                sum.applyAsLong(ClusterMemory.Node::evicted),
                sum.applyAsLong(ClusterMemory.Node::restored),
                sum.applyAsLong(ClusterMemory.Node::lost));
    }

    private ControlSource control() {
        return reads.backend().services().control().get();
    }

    private Reply drain(ApiRequest request) {
        String node = reads.node(request.path("name")).name();
        boolean restart = Boolean.parseBoolean(request.query("restart").orElseThrow());
        control()
                .drain(
                        reads.target(),
                        node,
                        restart ? ControlSource.Aim.RESTART : ControlSource.Aim.LEAVE,
                        request.millis("deadlineMillis"));
        reads.forget();
        return Reply.noContent();
    }

    private Reply undrain(ApiRequest request) {
        control().undrain(reads.target(), reads.node(request.path("name")).name());
        reads.forget();
        return Reply.noContent();
    }

    private ProcessChoice process(ApiRequest request) {
        Optional<String> job = reads.driver(request);
        if (job.isEmpty() && !request.grants().allowsEverywhere(Role.RUNNER))
            throw ApiException.roleTooLow(
                    "A node's own process works for all projects, so this needs the role runner in the whole cluster. Choose the process of one of your jobs.");
        return new ProcessChoice(request.path("name"), job);
    }

    private Reply stack(ApiRequest request) {
        ProcessChoice process = process(request);
        Inspected<List<ThreadStack>> dump =
                reads.shared(target -> reads.watch().stacks(target, process), "stack", process);
        return Reply.json(new StackDump(dump.process(), dump.value()));
    }

    private Reply profile(ApiRequest request) {
        Duration time = request.millis("durationMillis");
        ProcessChoice process = process(request);
        Inspected<Optional<ProfileFrame>> profile = reads.watch().profile(reads.target(), process, time);
        ProfileFrame root = profile.value()
                .orElseThrow(() -> ApiException.conflict(
                        profile.process() + " is making another recording. Try again in some seconds."));
        return Reply.json(new Profile(profile.process(), time.toMillis(), root));
    }

    private Reply change(ApiRequest request) {
        ControlChange change = request.body(ControlChange.class);
        List<String> add = change.add().orElse(List.of());
        List<String> remove = change.remove().orElse(List.of());
        request.setAuditSubject("add " + add + ", remove " + remove);
        ControlReport report = control().change(reads.target(), add, remove);
        reads.forget();
        return replicas(report);
    }

    private Reply transfer(ApiRequest request) {
        String node = request.query("node").orElseThrow();
        request.setAuditSubject(node);
        ControlReport report = control().transfer(reads.target(), node);
        reads.forget();
        return replicas(report);
    }

    private static Reply replicas(ControlReport report) {
        List<Replica> replicas = report.keepers().stream()
                .map(keeper -> new Replica(
                        keeper.node(),
                        keeper.contact(),
                        keeper.leads(),
                        keeper.answers(),
                        keeper.applied(),
                        keeper.silentMillis()))
                .toList();
        return Reply.json(
                new Replicas(report.leader(), report.term(), ThisRelease.protocol(), report.isWhole(), replicas));
    }
}
