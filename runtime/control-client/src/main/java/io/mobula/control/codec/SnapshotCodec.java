package io.mobula.control.codec;

import io.mobula.control.proto.ControlSnapshotProto;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.ControlState.Member;
import io.mobula.core.control.ControlState.NodeIdentity;
import io.mobula.core.control.DeathList;
import io.mobula.core.control.ExecutorTable;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobRecords;
import io.mobula.core.control.Membership;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.RecentRequests;
import io.mobula.core.directory.Directory;
import io.mobula.core.id.ProcessId;
import io.mobula.wire.CommonProtos;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Converts the whole {@link ControlState} to and from a snapshot. */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    public static ControlSnapshotProto encode(ControlState state) {
        var proto = ControlSnapshotProto.newBuilder()
                .setLastDriver(state.lastDriver())
                .setLastExecutor(state.lastExecutor())
                .setView(RecordCodec.view(state.published().view()))
                .setSettled(state.published().deaths().settled())
                .setDirectory(DirectorySnapshotCodec.encode(state.directory()));
        state.cluster().ifPresent(cluster -> proto.setCluster(CommonProtos.id(cluster)));
        state.identities()
                .forEach((name, identity) -> proto.addIdentities(ControlSnapshotProto.Identity.newBuilder()
                        .setName(name)
                        .setNumber(identity.number())
                        .setIncarnation(identity.incarnation())));
        if (state.protocol() > ControlState.EMPTY.protocol()) proto.setProtocol(state.protocol());
        for (Member member : state.members().values()) {
            var inner = ControlSnapshotProto.Member.newBuilder()
                    .setNode(RecordCodec.listed(member.node()))
                    .setMember(member.member());
            RecordCodec.release(member.release()).ifPresent(inner::setRelease);
            proto.addMembers(inner);
        }
        state.jobs().forEach((driver, job) -> proto.addDrivers(driver(driver, job)));
        state.lingering().forEach((driver, job) -> proto.addLingering(driver(driver, job)));
        DeathList deaths = state.published().deaths();
        if (deaths.earlier().last() > 0) proto.setEarlierDeaths(UpdateCodec.encode(deaths.earlier()));
        deaths.recent().forEach(died -> proto.addDeaths(RecordCodec.death(died)));
        var listed = state.published().membership().byProcess();
        for (ClusterView.Node one : state.published().view().nodes())
            proto.addListedAt(listed.get(one.process()).version());
        for (UUID request : state.requests().order())
            proto.addRequests(ControlSnapshotProto.Request.newBuilder()
                    .setRequest(CommonProtos.id(request))
                    .setAnswer(CommonProtos.process(
                            state.requests().answer(request).orElseThrow())));
        return proto.build();
    }

    private static ControlSnapshotProto.Driver driver(ProcessId driver, Job job) {
        return ControlSnapshotProto.Driver.newBuilder()
                .setProcess(CommonProtos.process(driver))
                .setJob(RecordCodec.job(job))
                .build();
    }

    public static ControlState decode(ControlSnapshotProto proto) {
        var identities = new TreeMap<String, NodeIdentity>();
        proto.getIdentitiesList()
                .forEach(identity -> identities.put(
                        identity.getName(), new NodeIdentity(identity.getNumber(), identity.getIncarnation())));
        var members = new TreeMap<ProcessId, Member>();
        proto.getMembersList().forEach(member -> {
            ClusterView.Node node = RecordCodec.listed(member.getNode());
            members.put(node.process(), new Member(node, member.getMember(), RecordCodec.release(member.getRelease())));
        });
        var jobs = new TreeMap<ProcessId, Job>();
        proto.getDriversList()
                .forEach(driver ->
                        jobs.put(CommonProtos.process(driver.getProcess()), RecordCodec.job(driver.getJob())));
        var lingering = new TreeMap<ProcessId, Job>();
        proto.getLingeringList()
                .forEach(driver ->
                        lingering.put(CommonProtos.process(driver.getProcess()), RecordCodec.job(driver.getJob())));
        Directory directory = DirectorySnapshotCodec.decode(proto.getDirectory());
        ClusterView view = RecordCodec.view(proto.getView());
        var deaths = DeathList.of(
                UpdateCodec.decode(proto.getEarlierDeaths()),
                proto.getDeathsList().stream().map(RecordCodec::death).toList());
        var published = new PublishedState(
                view,
                membership(view, proto),
                deaths.settledUpTo(proto.getSettled()),
                new JobRecords(ExecutorTable.of(view.executors(), proto.getLastExecutor()), directory.view()),
                PublishedState.NOTHING.following());
        var requests = RecentRequests.NONE;
        for (ControlSnapshotProto.Request request : proto.getRequestsList())
            requests = requests.with(CommonProtos.id(request.getRequest()), CommonProtos.process(request.getAnswer()));
        Optional<UUID> cluster =
                proto.hasCluster() ? Optional.of(CommonProtos.id(proto.getCluster())) : Optional.empty();
        var state = new ControlState(
                cluster,
                Math.max(proto.getProtocol(), ControlState.EMPTY.protocol()),
                identities,
                members,
                jobs,
                lingering,
                proto.getLastDriver(),
                proto.getLastExecutor(),
                published,
                requests,
                directory);
        state.validate();
        return state;
    }

    /** The version at which a node was listed is optional. Any later version does as well: at worst a process is sent an entry that it has. */
    private static Membership membership(ClusterView view, ControlSnapshotProto proto) {
        Membership membership = Membership.EMPTY.at(view.version());
        for (int i = 0; i < view.nodes().size(); i++) {
            long version = i < proto.getListedAtCount() ? proto.getListedAt(i) : view.version();
            membership =
                    membership.with(new Membership.Entry(version, view.nodes().get(i)));
        }
        return membership;
    }
}
