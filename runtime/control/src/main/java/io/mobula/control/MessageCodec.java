package io.mobula.control;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.mobula.api.error.ErrorCode;
import io.mobula.control.codec.ControlFormat;
import io.mobula.control.codec.RecordCodec;
import io.mobula.control.proto.ToAgentProto;
import io.mobula.control.proto.ToLeaderProto;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.id.ProcessId;
import io.mobula.wire.CommonProtos;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts the messages {@link ToLeader} and {@link ToAgent} to and from Protobuf. A node of any version must learn that it
 * is refused, so the messages that lead there have numbered fields (ADR 40). The others are sent in {@link ControlFormat}.
 */
final class MessageCodec {
    private MessageCodec() {}

    static ToLeaderProto.Builder encode(ToLeader message) {
        var proto = ToLeaderProto.newBuilder();
        switch (message) {
            case ToLeader.Register register -> {
                var inner = ToLeaderProto.Register.newBuilder()
                        .setRequest(CommonProtos.id(register.request()))
                        .setToken(register.token())
                        .setNode(RecordCodec.description(register.node()))
                        .setControl(register.role() == NodeRole.CONTROL)
                        .setMember(register.member());
                register.cluster().ifPresent(cluster -> inner.setCluster(CommonProtos.id(cluster)));
                RecordCodec.release(register.release()).ifPresent(inner::setRelease);
                proto.setRegister(inner);
            }
            case ToLeader.Heartbeat beat -> {
                var inner = ToLeaderProto.Heartbeat.newBuilder()
                        .setProcess(CommonProtos.process(beat.process()))
                        .setCluster(CommonProtos.id(beat.cluster()))
                        .setInside(beat.pekko() == ToLeader.PekkoMembership.JOINED)
                        .setView(beat.progress().view())
                        .setDeaths(beat.progress().deaths())
                        .setSettled(beat.progress().settled());
                if (!beat.follows().equals(FollowReport.NOTHING))
                    inner.setFollows(pack(beat.follows(), FollowReport.class));
                new TreeMap<>(beat.confirmations())
                        .forEach((process, index) -> inner.addConfirmations(ToLeaderProto.Confirmation.newBuilder()
                                .setProcess(CommonProtos.process(process))
                                .setIndex(index)));
                proto.setHeartbeat(inner);
            }
            case ToLeader.QueryKeeper query ->
                proto.setKnock(ToLeaderProto.Knock.newBuilder()
                        .setCluster(CommonProtos.id(query.cluster()))
                        .setToken(query.token()));
            case ToLeader.Request _, ToLeader.Offer _ -> proto.setOther(pack(message, ToLeader.class));
        }
        return proto;
    }

    static ToLeader decode(ToLeaderProto proto) throws InvalidProtocolBufferException {
        return switch (proto.getMessageCase()) {
            case REGISTER -> {
                var register = proto.getRegister();
                Optional<UUID> cluster =
                        register.hasCluster() ? Optional.of(CommonProtos.id(register.getCluster())) : Optional.empty();
                yield new ToLeader.Register(
                        CommonProtos.id(register.getRequest()),
                        cluster,
                        register.getToken(),
                        RecordCodec.description(register.getNode()),
                        register.getControl() ? NodeRole.CONTROL : NodeRole.WORKER,
                        register.getMember(),
                        RecordCodec.release(register.getRelease()));
            }
            case HEARTBEAT -> {
                var beat = proto.getHeartbeat();
                var confirmations = new TreeMap<ProcessId, Long>();
                beat.getConfirmationsList()
                        .forEach(one -> confirmations.put(CommonProtos.process(one.getProcess()), one.getIndex()));
                yield new ToLeader.Heartbeat(
                        CommonProtos.process(beat.getProcess()),
                        CommonProtos.id(beat.getCluster()),
                        beat.getInside() ? ToLeader.PekkoMembership.JOINED : ToLeader.PekkoMembership.NOT_JOINED,
                        new Progress(beat.getView(), beat.getDeaths(), beat.getSettled()),
                        beat.getFollows().isEmpty()
                                ? FollowReport.NOTHING
                                : unpack(beat.getFollows(), FollowReport.class),
                        confirmations);
            }
            case KNOCK ->
                new ToLeader.QueryKeeper(
                        CommonProtos.id(proto.getKnock().getCluster()),
                        proto.getKnock().getToken());
            case OTHER -> unpack(proto.getOther(), ToLeader.class);
            case MESSAGE_NOT_SET -> throw new InvalidProtocolBufferException("unknown type of message to the leader");
        };
    }

    static ToAgentProto encode(ToAgent message) {
        var proto = ToAgentProto.newBuilder();
        switch (message) {
            case ToAgent.Rejected rejected ->
                proto.setRejected(ToAgentProto.Rejected.newBuilder()
                        .setCode(rejected.code().name())
                        .setReason(rejected.reason()));
            case ToAgent.NotLeading(var contact, var hint) -> {
                proto.setNotLeading(true).setContact(contact);
                hint.ifPresent(proto::setLeaderHint);
            }
            case ToAgent.KeeperState keeper ->
                proto.setKnown(ToAgentProto.Known.newBuilder()
                        .setContact(keeper.contact())
                        .setFormed(keeper.formed())
                        .addAllKeepers(keeper.keepers()));
            case ToAgent.DeclaredDead dead ->
                proto.setDeclaredDead(ToAgentProto.Declared.newBuilder()
                        .setProcess(CommonProtos.process(dead.process()))
                        .setDetail(dead.detail()));
            default -> proto.setOther(pack(message, ToAgent.class));
        }
        return proto.build();
    }

    static ToAgent decode(ToAgentProto proto) throws InvalidProtocolBufferException {
        return switch (proto.getMessageCase()) {
            case REJECTED ->
                new ToAgent.Rejected(
                        ErrorCode.valueOf(proto.getRejected().getCode()),
                        proto.getRejected().getReason());
            case NOT_LEADING -> {
                String hint = proto.getLeaderHint();
                yield new ToAgent.NotLeading(proto.getContact(), hint.isEmpty() ? Optional.empty() : Optional.of(hint));
            }
            case KNOWN ->
                new ToAgent.KeeperState(
                        proto.getKnown().getContact(),
                        proto.getKnown().getFormed(),
                        proto.getKnown().getKeepersList());
            case DECLARED_DEAD ->
                new ToAgent.DeclaredDead(
                        CommonProtos.process(proto.getDeclaredDead().getProcess()),
                        proto.getDeclaredDead().getDetail());
            case OTHER -> unpack(proto.getOther(), ToAgent.class);
            case MESSAGE_NOT_SET -> throw new InvalidProtocolBufferException("unknown type of message to an agent");
        };
    }

    private static <T> ByteString pack(T message, Class<T> type) {
        return ByteString.copyFrom(ControlFormat.FORMAT.encode(message, type));
    }

    private static <T> T unpack(ByteString bytes, Class<T> type) throws InvalidProtocolBufferException {
        return ControlFormat.FORMAT.decode(bytes.toByteArray(), type);
    }
}
