package io.mobula.control.codec;

import io.mobula.control.proto.EarlierDeathsProto;
import io.mobula.control.proto.StateUpdateProto;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.control.Membership;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.control.StateUpdate.ViewChange;
import io.mobula.core.id.ProcessSet;
import io.mobula.wire.CommonProtos;
import java.util.ArrayList;
import java.util.Optional;

/** Converts updates of the published state to and from Protobuf, for messages to nodes, drivers and executors. */
public final class UpdateCodec {
    private UpdateCodec() {}

    public static StateUpdateProto encode(StateUpdate update) {
        var proto =
                StateUpdateProto.newBuilder().setLastDeath(update.lastDeath()).setSettled(update.settled());
        update.earlier().ifPresent(earlier -> proto.setEarlier(encode(earlier)));
        update.deaths().forEach(died -> proto.addDeaths(RecordCodec.death(died)));
        update.view().ifPresent(change -> proto.setView(encode(change)));
        update.directory().ifPresent(change -> proto.setDirectory(DirectoryRecordCodec.change(change)));
        return proto.build();
    }

    public static StateUpdate decode(StateUpdateProto proto) {
        return new StateUpdate(
                proto.hasEarlier() ? Optional.of(decode(proto.getEarlier())) : Optional.empty(),
                proto.getDeathsList().stream().map(RecordCodec::death).toList(),
                proto.getLastDeath(),
                proto.getSettled(),
                proto.hasView() ? Optional.of(decode(proto.getView())) : Optional.empty(),
                proto.hasDirectory()
                        ? Optional.of(DirectoryRecordCodec.change(proto.getDirectory()))
                        : Optional.empty());
    }

    static EarlierDeathsProto encode(EarlierDeaths earlier) {
        var proto = EarlierDeathsProto.newBuilder().setLast(earlier.last());
        long before = 0;
        for (long bound : earlier.processes().bounds()) {
            proto.addSteps(bound - before);
            before = bound;
        }
        return proto.build();
    }

    static EarlierDeaths decode(EarlierDeathsProto proto) {
        var bounds = new ArrayList<Long>();
        long bound = 0;
        for (long step : proto.getStepsList()) {
            bound += step;
            bounds.add(bound);
        }
        return new EarlierDeaths(proto.getLast(), ProcessSet.ofBounds(bounds));
    }

    private static StateUpdateProto.ViewChange encode(ViewChange change) {
        var proto = StateUpdateProto.ViewChange.newBuilder()
                .setSince(change.since())
                .setVersion(change.version())
                .setComplete(change.draining().isPresent());
        for (Membership.Entry entry : change.added()) {
            var added = StateUpdateProto.Added.newBuilder()
                    .setVersion(entry.version())
                    .setHost(RecordCodec.listed(entry.host()));
            entry.job().ifPresent(job -> added.setJob(CommonProtos.process(job)));
            proto.addAdded(added);
        }
        change.draining().ifPresent(all -> all.forEach(one -> proto.addDraining(OperationCodec.encode(one))));
        return proto.build();
    }

    private static ViewChange decode(StateUpdateProto.ViewChange proto) {
        var added = new ArrayList<Membership.Entry>();
        for (StateUpdateProto.Added one : proto.getAddedList())
            added.add(new Membership.Entry(
                    one.getVersion(),
                    RecordCodec.listed(one.getHost()),
                    one.hasJob() ? Optional.of(CommonProtos.process(one.getJob())) : Optional.empty()));
        var draining =
                proto.getDrainingList().stream().map(OperationCodec::decode).toList();
        return new ViewChange(
                proto.getSince(),
                proto.getVersion(),
                added,
                proto.getComplete() ? Optional.of(draining) : Optional.empty());
    }
}
