package io.mobula.control.codec;

import io.mobula.control.proto.ControlSnapshotProto;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.ControlState.Member;
import io.mobula.core.control.ControlState.NodeIdentity;
import io.mobula.core.control.Job;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.RecentRequests;
import io.mobula.core.directory.Directory;
import io.mobula.core.id.ProcessId;
import io.mobula.wire.CommonProtos;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.pcollections.TreePVector;

/** Converts the whole {@link ControlState} to and from a snapshot. */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    public static ControlSnapshotProto encode(ControlState state) {
        var proto = ControlSnapshotProto.newBuilder()
                .setLastDriver(state.lastDriver())
                .setLastExecutor(state.lastExecutor())
                .setView(RecordCodec.view(state.published().view()))
                .setSettled(state.published().settled())
                .setDirectory(DirectorySnapshotCodec.encode(state.directory()));
        state.cluster().ifPresent(cluster -> proto.setCluster(CommonProtos.id(cluster)));
        state.identities()
                .forEach((name, identity) -> proto.addIdentities(ControlSnapshotProto.Identity.newBuilder()
                        .setName(name)
                        .setNumber(identity.number())
                        .setIncarnation(identity.incarnation())));
        state.members()
                .values()
                .forEach(member -> proto.addMembers(ControlSnapshotProto.Member.newBuilder()
                        .setNode(RecordCodec.listed(member.node()))
                        .setMember(member.member())));
        state.jobs().forEach((driver, job) -> proto.addDrivers(driver(driver, job)));
        state.lingering().forEach((driver, job) -> proto.addLingering(driver(driver, job)));
        state.published().deaths().forEach(died -> proto.addDeaths(RecordCodec.death(died)));
        state.requests()
                .answers()
                .forEach((request, answer) -> proto.addRequests(ControlSnapshotProto.Request.newBuilder()
                        .setRequest(CommonProtos.id(request))
                        .setAnswer(CommonProtos.process(answer))));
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
            members.put(node.process(), new Member(node, member.getMember()));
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
        var published = new PublishedState(
                RecordCodec.view(proto.getView()),
                TreePVector.from(
                        proto.getDeathsList().stream().map(RecordCodec::death).toList()),
                proto.getSettled(),
                directory.view());
        var requests = new LinkedHashMap<UUID, ProcessId>();
        proto.getRequestsList()
                .forEach(request ->
                        requests.put(CommonProtos.id(request.getRequest()), CommonProtos.process(request.getAnswer())));
        Optional<UUID> cluster =
                proto.hasCluster() ? Optional.of(CommonProtos.id(proto.getCluster())) : Optional.empty();
        var state = new ControlState(
                cluster,
                identities,
                members,
                jobs,
                lingering,
                proto.getLastDriver(),
                proto.getLastExecutor(),
                published,
                new RecentRequests(requests),
                directory);
        state.validate();
        return state;
    }
}
