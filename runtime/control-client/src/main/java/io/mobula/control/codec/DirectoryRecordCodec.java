package io.mobula.control.codec;

import io.mobula.control.proto.ActorRecordProto;
import io.mobula.control.proto.ActorSpecProto;
import io.mobula.control.proto.BundleIdProto;
import io.mobula.control.proto.DemandProto;
import io.mobula.control.proto.DirectoryChangeProto;
import io.mobula.control.proto.DirectoryEntryProto;
import io.mobula.control.proto.DirectoryRequestProto;
import io.mobula.control.proto.GroupIdProto;
import io.mobula.control.proto.GroupRecordProto;
import io.mobula.control.proto.GroupSpecProto;
import io.mobula.control.proto.LaneProto;
import io.mobula.control.proto.NodesProto;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.directory.OwnProcess;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.WaitReason;
import io.mobula.wire.CommonProtos;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Converts the records that describe actors and placement groups to and from Protobuf. */
public final class DirectoryRecordCodec {
    private DirectoryRecordCodec() {}

    public static ActorRecordProto record(ActorRecord actor) {
        var proto = ActorRecordProto.newBuilder()
                .setSpec(spec(actor.spec()))
                .setVersion(actor.version())
                .setEpoch(actor.epoch());
        switch (actor.state()) {
            case ActorRecord.Waiting waiting -> proto.setWaiting(ReasonCodec.waiting(waiting.reason()));
            case ActorRecord.Placed placed -> proto.setPlaced(CommonProtos.process(placed.at()));
            case ActorRecord.Alive alive -> proto.setAlive(CommonProtos.process(alive.at()));
            case ActorRecord.Dead dead ->
                proto.setDead(ActorRecordProto.Dead.newBuilder()
                        .setCause(dead.cause().code())
                        .setOverQuota(dead.cause() == ActorEnd.OVER_QUOTA)
                        .setDetail(dead.detail())
                        .setFailure(DirectoryCodec.bytes(dead.failure())));
        }
        return proto.build();
    }

    public static ActorRecord record(ActorRecordProto proto) {
        ActorRecord.State state = switch (proto.getStateCase()) {
            case WAITING -> new ActorRecord.Waiting(ReasonCodec.waiting(proto.getWaiting()));
            case PLACED -> new ActorRecord.Placed(CommonProtos.process(proto.getPlaced()));
            case ALIVE -> new ActorRecord.Alive(CommonProtos.process(proto.getAlive()));
            case DEAD ->
                new ActorRecord.Dead(
                        cause(proto.getDead()),
                        proto.getDead().getDetail(),
                        DirectoryCodec.opaque(proto.getDead().getFailure()));
            case STATE_NOT_SET -> throw new IllegalArgumentException("unknown state of an actor");
        };
        return new ActorRecord(spec(proto.getSpec()), proto.getVersion(), proto.getEpoch(), state);
    }

    public static GroupRecordProto record(GroupRecord group) {
        var proto = GroupRecordProto.newBuilder()
                .setSpec(spec(group.spec()))
                .setVersion(group.version())
                .setEpoch(group.epoch());
        switch (group.state()) {
            case GroupRecord.Waiting waiting -> proto.setWaiting(ReasonCodec.waiting(waiting.reason()));
            case GroupRecord.Placed placed -> proto.setPlaced(nodes(placed.nodes()));
            case GroupRecord.Ready ready -> proto.setReady(nodes(ready.nodes()));
            case GroupRecord.Removed removed -> proto.setRemoved(ReasonCodec.removed(removed));
        }
        return proto.build();
    }

    public static GroupRecord record(GroupRecordProto proto) {
        GroupRecord.State state = switch (proto.getStateCase()) {
            case WAITING -> new GroupRecord.Waiting(ReasonCodec.waiting(proto.getWaiting()));
            case PLACED -> new GroupRecord.Placed(nodes(proto.getPlaced()));
            case READY -> new GroupRecord.Ready(nodes(proto.getReady()));
            case REMOVED -> ReasonCodec.removed(proto.getRemoved());
            case STATE_NOT_SET -> throw new IllegalArgumentException("unknown state of a placement group");
        };
        return new GroupRecord(spec(proto.getSpec()), proto.getVersion(), proto.getEpoch(), state);
    }

    public static DirectoryChangeProto change(DirectoryChange change) {
        var proto = DirectoryChangeProto.newBuilder().setSince(change.since()).setVersion(change.version());
        for (ActorRecord actor : change.actors()) proto.addActors(record(actor));
        for (GroupRecord group : change.groups()) proto.addGroups(record(group));
        return proto.build();
    }

    public static DirectoryChange change(DirectoryChangeProto proto) {
        return new DirectoryChange(
                proto.getSince(),
                proto.getVersion(),
                proto.getActorsList().stream().map(DirectoryRecordCodec::record).toList(),
                proto.getGroupsList().stream().map(DirectoryRecordCodec::record).toList());
    }

    static ActorSpecProto spec(ActorSpec spec) {
        var proto = ActorSpecProto.newBuilder()
                .setId(CommonProtos.actor(spec.id()))
                .setJob(CommonProtos.process(spec.job()))
                .setOwner(CommonProtos.process(spec.owner()))
                .setNamespace(spec.namespace())
                .setName(spec.name())
                .setType(spec.type())
                .addAllDemand(CommonProtos.amounts(spec.demand()))
                .setMaxRestarts(spec.policy().maxRestarts())
                .setMaxTaskRetries(spec.policy().maxTaskRetries())
                .setMaxPendingCalls(spec.policy().maxPendingCalls())
                .setDetached(spec.policy().detached())
                .setStartedDetached(spec.policy().starter() == Lifetime.DETACHED)
                .setSnapshotNanos(spec.policy().snapshotNanos());
        spec.handle().ifPresent(handle -> proto.setHandle(CommonProtos.ref(handle)));
        spec.codeHash().ifPresent(proto::setCodeHash);
        spec.bundle().ifPresent(bundle -> proto.setBundle(id(bundle)));
        for (ActorSpec.Lane lane : spec.lanes())
            proto.addLanes(LaneProto.newBuilder().setName(lane.name()).setLimit(lane.limit()));
        proto.addAllValues(DurableValueCodec.encode(spec.values()));
        return proto.build();
    }

    static ActorSpec spec(ActorSpecProto proto) {
        return new ActorSpec(
                CommonProtos.actor(proto.getId()),
                CommonProtos.process(proto.getJob()),
                CommonProtos.process(proto.getOwner()),
                proto.hasHandle() ? Optional.of(CommonProtos.ref(proto.getHandle())) : Optional.empty(),
                proto.getNamespace(),
                proto.getName(),
                proto.getType(),
                CommonProtos.demand(proto.getDemandList()),
                proto.hasBundle() ? Optional.of(id(proto.getBundle())) : Optional.empty(),
                proto.getLanesList().stream()
                        .map(lane -> new ActorSpec.Lane(lane.getName(), lane.getLimit()))
                        .toList(),
                new ActorSpec.Policy(
                        proto.getMaxRestarts(),
                        proto.getMaxTaskRetries(),
                        proto.getMaxPendingCalls(),
                        proto.getDetached(),
                        proto.getSnapshotNanos(),
                        proto.getStartedDetached() ? Lifetime.DETACHED : Lifetime.JOB),
                DurableValueCodec.decode(proto.getValuesList()),
                proto.hasCodeHash() ? OptionalLong.of(proto.getCodeHash()) : OptionalLong.empty());
    }

    static GroupSpecProto spec(GroupSpec spec) {
        var proto = GroupSpecProto.newBuilder()
                .setId(id(spec.id()))
                .setJob(CommonProtos.process(spec.job()))
                .setOwner(CommonProtos.process(spec.owner()))
                .setName(spec.name())
                .setStrategy(strategy(spec.strategy()));
        for (Demand bundle : spec.bundles())
            proto.addBundles(DemandProto.newBuilder().addAllAmounts(CommonProtos.amounts(bundle)));
        spec.process()
                .ifPresent(own -> proto.setProcess(GroupSpecProto.OwnProcess.newBuilder()
                        .setHeapBytes(own.heapBytes())
                        .putAllEnvironment(own.environment())
                        .setFolder(own.folder())
                        .setLasting(own.detached())));
        return proto.build();
    }

    static GroupSpec spec(GroupSpecProto proto) {
        return new GroupSpec(
                id(proto.getId()),
                CommonProtos.process(proto.getJob()),
                CommonProtos.process(proto.getOwner()),
                proto.getName(),
                strategy(proto.getStrategy()),
                proto.getBundlesList().stream()
                        .map(bundle -> CommonProtos.demand(bundle.getAmountsList()))
                        .toList(),
                proto.hasProcess() ? Optional.of(process(proto.getProcess())) : Optional.empty());
    }

    private static OwnProcess process(GroupSpecProto.OwnProcess proto) {
        return new OwnProcess(
                proto.getHeapBytes(), new TreeMap<>(proto.getEnvironmentMap()), proto.getFolder(), proto.getLasting());
    }

    private static int strategy(GroupSpec.Strategy strategy) {
        return switch (strategy) {
            case PACK -> 1;
            case SPREAD -> 2;
            case STRICT_PACK -> 3;
            case STRICT_SPREAD -> 4;
        };
    }

    private static GroupSpec.Strategy strategy(int number) {
        return switch (number) {
            case 1 -> GroupSpec.Strategy.PACK;
            case 2 -> GroupSpec.Strategy.SPREAD;
            case 3 -> GroupSpec.Strategy.STRICT_PACK;
            case 4 -> GroupSpec.Strategy.STRICT_SPREAD;
            default -> throw new IllegalArgumentException("unknown strategy of a placement group: " + number);
        };
    }

    private static ActorEnd cause(ActorRecordProto.Dead dead) {
        return dead.getOverQuota() ? ActorEnd.OVER_QUOTA : end(dead.getCause());
    }

    static ActorEnd end(int code) {
        for (ActorEnd end : ActorEnd.values()) if (end.code() == code) return end;
        throw new IllegalArgumentException("unknown reason for the end of an actor: " + code);
    }

    static GroupIdProto id(GroupId id) {
        return GroupIdProto.newBuilder().setHigh(id.high()).setLow(id.low()).build();
    }

    static GroupId id(GroupIdProto proto) {
        return new GroupId(proto.getHigh(), proto.getLow());
    }

    static BundleIdProto id(BundleId id) {
        return BundleIdProto.newBuilder()
                .setGroup(id(id.group()))
                .setIndex(id.index())
                .build();
    }

    static BundleId id(BundleIdProto proto) {
        return new BundleId(id(proto.getGroup()), proto.getIndex());
    }

    static DirectoryRequestProto.Life life(ActorId actor, int epoch) {
        return DirectoryRequestProto.Life.newBuilder()
                .setActor(CommonProtos.actor(actor))
                .setEpoch(epoch)
                .build();
    }

    static DirectoryEntryProto.ActorExplained explained(ActorId actor, int epoch, WaitReason why) {
        var proto = DirectoryEntryProto.ActorExplained.newBuilder()
                .setActor(CommonProtos.actor(actor))
                .setEpoch(epoch)
                .setWhy(why.text());
        ReasonCodec.facts(why).ifPresent(proto::setReason);
        return proto.build();
    }

    static DirectoryEntryProto.GroupExplained explained(GroupId group, int epoch, WaitReason why) {
        var proto = DirectoryEntryProto.GroupExplained.newBuilder()
                .setGroup(id(group))
                .setEpoch(epoch)
                .setWhy(why.text());
        ReasonCodec.facts(why).ifPresent(proto::setReason);
        return proto.build();
    }

    private static NodesProto nodes(List<ProcessId> nodes) {
        return NodesProto.newBuilder()
                .addAllNodes(nodes.stream().map(CommonProtos::process).toList())
                .build();
    }

    private static List<ProcessId> nodes(NodesProto proto) {
        return proto.getNodesList().stream().map(CommonProtos::process).toList();
    }
}
