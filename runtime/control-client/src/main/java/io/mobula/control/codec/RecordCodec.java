package io.mobula.control.codec;

import io.mobula.control.proto.BlamedActorsProto;
import io.mobula.control.proto.CodePartProto;
import io.mobula.control.proto.DeathProto;
import io.mobula.control.proto.ExecutorProto;
import io.mobula.control.proto.JobProto;
import io.mobula.control.proto.ListedNodeProto;
import io.mobula.control.proto.NodeDescriptionProto;
import io.mobula.control.proto.PushIdProto;
import io.mobula.control.proto.ReleaseProto;
import io.mobula.control.proto.ViewProto;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.Draining;
import io.mobula.core.control.Job;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.Release;
import io.mobula.core.id.ActorId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.PushId;
import io.mobula.core.message.Share;
import io.mobula.wire.CommonProtos;
import java.util.List;
import java.util.Optional;

/** Converts the records that occur in log entries, snapshots and messages to and from Protobuf: nodes, jobs, deaths, views. */
public final class RecordCodec {
    private RecordCodec() {}

    public static NodeDescriptionProto description(NodeDescription node) {
        var proto = NodeDescriptionProto.newBuilder()
                .setName(node.name())
                .setHost(node.host())
                .setAddress(node.address())
                .setUnixSocket(node.unixSocket())
                .setPid(node.pid());
        return proto.addAllCapacity(CommonProtos.amounts(node.capacity())).build();
    }

    public static NodeDescription description(NodeDescriptionProto proto) {
        Demand capacity = CommonProtos.demand(proto.getCapacityList());
        return new NodeDescription(
                proto.getName(), proto.getHost(), proto.getAddress(), proto.getUnixSocket(), capacity, proto.getPid());
    }

    /** Empty for {@link Release#UNKNOWN}, whose records have no such field. */
    public static Optional<ReleaseProto> release(Release release) {
        if (release.equals(Release.UNKNOWN)) return Optional.empty();
        return Optional.of(ReleaseProto.newBuilder()
                .setName(release.name())
                .setOldestProtocol(release.protocol())
                .setNewestProtocol(release.protocol())
                .build());
    }

    public static Release release(ReleaseProto proto) {
        return proto.getNewestProtocol() == 0
                ? Release.UNKNOWN
                : new Release(proto.getName(), proto.getNewestProtocol());
    }

    public static ListedNodeProto listed(ClusterView.Node node) {
        var description = new NodeDescription(
                node.name(), node.host(), node.address(), node.unixSocket(), node.capacity(), node.pid());
        return ListedNodeProto.newBuilder()
                .setProcess(CommonProtos.process(node.process()))
                .setNode(description(description))
                .setControl(node.control())
                .build();
    }

    public static ClusterView.Node listed(ListedNodeProto proto) {
        NodeDescription node = description(proto.getNode());
        return new ClusterView.Node(
                CommonProtos.process(proto.getProcess()),
                node.name(),
                node.host(),
                node.address(),
                node.unixSocket(),
                node.capacity(),
                proto.getControl(),
                node.pid());
    }

    public static ViewProto view(ClusterView view) {
        var proto = ViewProto.newBuilder()
                .setVersion(view.version())
                .addAllOffers(OperationCodec.encodeOffers(view.offers()));
        for (ClusterView.Node node : view.nodes()) proto.addNodes(listed(node));
        for (Draining draining : view.draining()) proto.addDraining(OperationCodec.encode(draining));
        for (ClusterView.Executor executor : view.executors()) proto.addExecutors(executor(executor));
        return proto.build();
    }

    public static ExecutorProto executor(ClusterView.Executor executor) {
        return ExecutorProto.newBuilder()
                .setJob(CommonProtos.process(executor.job()))
                .setHost(listed(executor.host()))
                .build();
    }

    public static ClusterView.Executor executor(ExecutorProto proto) {
        return new ClusterView.Executor(CommonProtos.process(proto.getJob()), listed(proto.getHost()));
    }

    public static ClusterView view(ViewProto proto) {
        return new ClusterView(
                        proto.getVersion(),
                        proto.getNodesList().stream().map(RecordCodec::listed).toList(),
                        proto.getDrainingList().stream()
                                .map(OperationCodec::decode)
                                .toList(),
                        proto.getExecutorsList().stream()
                                .map(RecordCodec::executor)
                                .toList())
                .withOffers(OperationCodec.decodeOffers(proto.getOffersList()));
    }

    public static JobProto job(Job job) {
        var proto = JobProto.newBuilder().setName(job.name()).setHome(CommonProtos.process(job.home()));
        if (job.jobShare().weight() != Share.EQUAL)
            proto.setWeight(job.jobShare().weight());
        if (job.jobShare().isCapped()) proto.setQuota(job.jobShare().quota());
        proto.setProject(job.jobShare().project().toField());
        job.tokenName().ifPresent(proto::setTokenName);
        proto.setOffersFiles(job.offersFiles());
        for (Job.CodePart part : job.code()) {
            proto.addCode(CodePartProto.newBuilder()
                    .setName(part.name())
                    .setSha256(part.sha256())
                    .setSizeBytes(part.sizeBytes()));
        }
        return proto.build();
    }

    public static Job job(JobProto proto) {
        return new Job(
                proto.getName(),
                CommonProtos.process(proto.getHome()),
                proto.getCodeList().stream()
                        .map(part -> new Job.CodePart(part.getName(), part.getSha256(), part.getSizeBytes()))
                        .toList(),
                JobShare.fromMessage(proto.getWeight(), proto.getQuota(), proto.getProject()),
                Optional.of(proto.getTokenName()).filter(name -> !name.isEmpty()),
                proto.getOffersFiles());
    }

    public static DeathProto death(Died died) {
        return DeathProto.newBuilder()
                .setIndex(died.index())
                .setProcess(CommonProtos.process(died.process()))
                .setCause(cause(died.cause()))
                .setDetail(died.detail())
                .addAllRan(died.ran().stream()
                        .map(push -> PushIdProto.newBuilder()
                                .setOwner(CommonProtos.process(push.owner()))
                                .setTask(push.task())
                                .setPush(push.push())
                                .build())
                        .toList())
                .build();
    }

    public static DeathProto executorDown(ControlEntry.ExecutorDown down) {
        var proto = death(new Died(0, down.executor(), down.cause(), down.detail(), down.ran())).toBuilder();
        down.blamed()
                .ifPresent(actors -> proto.setBlamed(BlamedActorsProto.newBuilder()
                        .addAllActors(actors.stream().map(CommonProtos::actor).toList())));
        return proto.build();
    }

    public static ControlEntry.ExecutorDown executorDown(DeathProto proto) {
        Died died = death(proto);
        Optional<List<ActorId>> blamed = proto.hasBlamed()
                ? Optional.of(proto.getBlamed().getActorsList().stream()
                        .map(CommonProtos::actor)
                        .toList())
                : Optional.empty();
        return new ControlEntry.ExecutorDown(died.process(), died.cause(), died.detail(), died.ran(), blamed);
    }

    public static Died death(DeathProto proto) {
        return new Died(
                proto.getIndex(),
                CommonProtos.process(proto.getProcess()),
                cause(proto.getCause()),
                proto.getDetail(),
                proto.getRanList().stream()
                        .map(push -> new PushId(CommonProtos.process(push.getOwner()), push.getTask(), push.getPush()))
                        .toList());
    }

    static int cause(Cause cause) {
        return switch (cause) {
            case UNREACHABLE -> 1;
            case RESTARTED -> 2;
            case LEFT -> 3;
            case SESSION_LOST -> 4;
            case CRASHED -> 5;
            case OUT_OF_MEMORY -> 6;
            case BLAMELESS -> 7;
        };
    }

    static Cause cause(int number) {
        return switch (number) {
            case 1 -> Cause.UNREACHABLE;
            case 2 -> Cause.RESTARTED;
            case 3 -> Cause.LEFT;
            case 4 -> Cause.SESSION_LOST;
            case 5 -> Cause.CRASHED;
            case 6 -> Cause.OUT_OF_MEMORY;
            case 7 -> Cause.BLAMELESS;
            default -> throw new IllegalArgumentException("unknown cause of death: " + number);
        };
    }
}
