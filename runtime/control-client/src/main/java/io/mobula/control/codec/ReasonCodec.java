package io.mobula.control.codec;

import io.mobula.control.proto.ReasonProto;
import io.mobula.control.proto.WaitingProto;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.message.WaitReason;
import io.mobula.core.message.WaitReason.Kind;
import io.mobula.wire.CommonProtos;
import java.util.List;
import java.util.Optional;

/** Converts the reasons of waiting and removed actors and groups to and from Protobuf. */
final class ReasonCodec {
    /** The position of a kind is its number in messages and in the control log. */
    private static final List<Kind> KINDS =
            List.of(Kind.OTHER, Kind.UNDECIDED, Kind.EXECUTORS, Kind.OWN_PROCESS, Kind.QUOTA);

    private ReasonCodec() {}

    /** Empty if the reason has only a text. */
    static Optional<ReasonProto> facts(WaitReason reason) {
        if (reason.kind() == Kind.OTHER) return Optional.empty();
        return Optional.of(ReasonProto.newBuilder()
                .setKind(KINDS.indexOf(reason.kind()))
                .addAllNodes(reason.nodes().stream().map(CommonProtos::process).toList())
                .build());
    }

    static WaitReason reason(String text, ReasonProto facts) {
        int kind = facts.getKind();
        if (kind <= 0 || kind >= KINDS.size()) return WaitReason.other(text);
        return new WaitReason(
                KINDS.get(kind),
                text,
                facts.getNodesList().stream().map(CommonProtos::process).toList());
    }

    static WaitingProto waiting(WaitReason reason) {
        var proto = WaitingProto.newBuilder().setWhy(reason.text());
        facts(reason).ifPresent(proto::setReason);
        return proto.build();
    }

    static WaitReason waiting(WaitingProto proto) {
        return reason(proto.getWhy(), proto.getReason());
    }

    static WaitingProto removed(GroupRecord.Removed end) {
        return waiting(new WaitReason(end.isOverQuota() ? Kind.QUOTA : Kind.OTHER, end.why()));
    }

    static GroupRecord.Removed removed(WaitingProto proto) {
        return new GroupRecord.Removed(proto.getWhy(), waiting(proto).isQuota());
    }
}
