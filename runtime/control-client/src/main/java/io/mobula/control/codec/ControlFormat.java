package io.mobula.control.codec;

import io.mobula.control.proto.ActorRecordProto;
import io.mobula.control.proto.DirectoryReplyProto;
import io.mobula.control.proto.DirectoryRequestProto;
import io.mobula.control.proto.EarlierDeathsProto;
import io.mobula.control.proto.GroupRecordProto;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.control.DeathSelection;
import io.mobula.core.control.ExecutorChange;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.Membership;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.wire.message.Conversion;
import io.mobula.wire.message.DirectAccess.Components;
import io.mobula.wire.message.RecordFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The format of messages that contain the core's control records. The directory's records travel as the log stores them. */
public final class ControlFormat {
    public static final RecordFormat FORMAT = new RecordFormat(ControlFormat::conversionOf, ControlFormat::create);

    private ControlFormat() {}

    public static Optional<Conversion<?, ?>> conversionOf(Class<?> type) {
        if (type == StateUpdate.class)
            return Optional.of(
                    new Conversion<>(StateUpdate.class, SentUpdate.class, SentUpdate::of, SentUpdate::update));
        if (type == EarlierDeaths.class)
            return Conversion.toProtobuf(
                    EarlierDeaths.class, EarlierDeathsProto.parser(), RecordCodec::earlier, RecordCodec::earlier);
        if (type == DirectoryRequest.class)
            return Conversion.toProtobuf(
                    DirectoryRequest.class,
                    DirectoryRequestProto.parser(),
                    DirectoryCodec::encode,
                    DirectoryCodec::decode);
        if (type == DirectoryReply.class)
            return Conversion.toProtobuf(
                    DirectoryReply.class, DirectoryReplyProto.parser(), DirectoryCodec::encode, DirectoryCodec::decode);
        if (type == ActorRecord.class)
            return Conversion.toProtobuf(
                    ActorRecord.class,
                    ActorRecordProto.parser(),
                    DirectoryRecordCodec::record,
                    DirectoryRecordCodec::record);
        if (type == GroupRecord.class)
            return Conversion.toProtobuf(
                    GroupRecord.class,
                    GroupRecordProto.parser(),
                    DirectoryRecordCodec::record,
                    DirectoryRecordCodec::record);
        return Optional.empty();
    }

    /** See {@link io.mobula.wire.message.DirectAccess}. */
    public static @Nullable Record create(Class<?> type, Components in) {
        if (type == SentUpdate.class)
            return new SentUpdate(
                    in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next());
        if (type == SentUpdate.Reason.class) return new SentUpdate.Reason(in.next(), in.next(), in.next());
        if (type == SentUpdate.Death.class) return new SentUpdate.Death(in.next(), in.next(), in.next());
        if (type == DeathSelection.class) return new DeathSelection(in.next(), in.next(), in.next(), in.next());
        if (type == StateUpdate.ViewChange.class)
            return new StateUpdate.ViewChange(in.next(), in.next(), in.next(), in.next(), in.next());
        if (type == Membership.Entry.class) return new Membership.Entry(in.next(), in.next());
        if (type == ClusterView.Node.class)
            return new ClusterView.Node(
                    in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next());
        if (type == ClusterView.Executor.class) return new ClusterView.Executor(in.next(), in.next());
        if (type == Demand.class) return new Demand(in.next());
        if (type == Demand.Amount.class) return new Demand.Amount(in.next(), in.next());
        if (type == JobChange.class) return new JobChange(in.next(), in.next(), in.next(), in.next());
        if (type == ExecutorChange.class) return new ExecutorChange(in.next(), in.next(), in.next());
        if (type == DirectoryChange.class) return new DirectoryChange(in.next(), in.next(), in.next(), in.next());
        if (type == Job.class) return new Job(in.next(), in.next(), in.next(), in.next(), in.next(), in.next());
        if (type == Job.CodePart.class) return new Job.CodePart(in.next(), in.next(), in.next());
        if (type == JobShare.class) return new JobShare(in.next(), in.next(), in.next());
        return null;
    }
}
