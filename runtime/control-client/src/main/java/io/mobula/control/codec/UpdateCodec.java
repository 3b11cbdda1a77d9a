package io.mobula.control.codec;

import io.mobula.control.proto.EarlierDeathsProto;
import io.mobula.control.proto.JobChangeProto;
import io.mobula.control.proto.JobProgressProto;
import io.mobula.control.proto.ProcessesProto;
import io.mobula.control.proto.StateUpdateProto;
import io.mobula.core.control.ControlEvent.EarlierDeaths;
import io.mobula.core.control.DeathSelection;
import io.mobula.core.control.ExecutorChange;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.JobProgress;
import io.mobula.core.control.Membership;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.control.StateUpdate.ViewChange;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.wire.CommonProtos;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Converts updates of the published state to and from Protobuf, for messages to nodes, drivers and executors. */
public final class UpdateCodec {
    private UpdateCodec() {}

    public static StateUpdateProto encode(StateUpdate update) {
        var proto =
                StateUpdateProto.newBuilder().setLastDeath(update.lastDeath()).setSettled(update.settled());
        update.earlier().ifPresent(earlier -> proto.setEarlier(encode(earlier)));
        if (!update.deaths().isEmpty()) proto.setDeaths(DeathsCodec.encode(update.deaths()));
        update.view().ifPresent(change -> proto.setView(encode(change)));
        update.jobs().forEach(change -> proto.addJobs(encode(change)));
        if (!update.selection().isEmpty()) proto.setSelection(encode(update.selection()));
        return proto.build();
    }

    public static StateUpdate decode(StateUpdateProto proto) {
        return new StateUpdate(
                proto.hasEarlier() ? Optional.of(decode(proto.getEarlier())) : Optional.empty(),
                DeathsCodec.decode(proto.getDeaths()),
                proto.getLastDeath(),
                proto.getSettled(),
                proto.hasView() ? Optional.of(decode(proto.getView())) : Optional.empty(),
                proto.getJobsList().stream().map(UpdateCodec::decode).toList(),
                proto.hasSelection() ? decode(proto.getSelection()) : DeathSelection.NONE);
    }

    private static StateUpdateProto.Selection encode(DeathSelection selection) {
        var proto = StateUpdateProto.Selection.newBuilder();
        selection.after().ifPresent(proto::setAfter);
        if (!selection.covered().isEmpty()) proto.setCovered(processes(selection.covered()));
        if (!selection.followed().isEmpty()) proto.setFollowed(processes(selection.followed()));
        selection.late().forEach(died -> proto.addLate(RecordCodec.death(died)));
        return proto.build();
    }

    private static DeathSelection decode(StateUpdateProto.Selection proto) {
        return new DeathSelection(
                proto.hasAfter() ? OptionalLong.of(proto.getAfter()) : OptionalLong.empty(),
                processes(proto.getCovered()),
                processes(proto.getFollowed()),
                proto.getLateList().stream().map(RecordCodec::death).toList());
    }

    /** The drivers come first. */
    public static ProcessesProto processes(List<ProcessId> processes) {
        var proto = ProcessesProto.newBuilder();
        for (ProcessId process : processes) {
            if (process.isNode()) proto.addOthers(CommonProtos.process(process));
            else proto.addDrivers(process.number());
        }
        return proto.build();
    }

    public static List<ProcessId> processes(ProcessesProto proto) {
        return Stream.concat(
                        proto.getDriversList().stream().map(ProcessId::driver),
                        proto.getOthersList().stream().map(CommonProtos::process))
                .toList();
    }

    public static JobChangeProto encode(JobChange change) {
        var proto = JobChangeProto.newBuilder()
                .setExecutorsSince(change.executors().since())
                .setExecutorsVersion(change.executors().version())
                .setDirectory(DirectoryRecordCodec.change(change.directory()))
                .setOver(change.over());
        change.job().ifPresent(job -> proto.setJob(CommonProtos.process(job)));
        change.executors().added().forEach(executor -> proto.addExecutors(RecordCodec.executor(executor)));
        return proto.build();
    }

    public static JobChange decode(JobChangeProto proto) {
        return new JobChange(
                proto.hasJob() ? Optional.of(CommonProtos.process(proto.getJob())) : Optional.empty(),
                new ExecutorChange(
                        proto.getExecutorsSince(),
                        proto.getExecutorsVersion(),
                        proto.getExecutorsList().stream()
                                .map(RecordCodec::executor)
                                .toList()),
                DirectoryRecordCodec.change(proto.getDirectory()),
                proto.getOver());
    }

    public static JobProgressProto encode(JobProgress progress) {
        return JobProgressProto.newBuilder()
                .setExecutors(progress.executors())
                .setDirectory(progress.directory())
                .build();
    }

    public static JobProgress decode(JobProgressProto proto) {
        return new JobProgress(proto.getExecutors(), proto.getDirectory());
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
                .addAllOffers(OperationCodec.encodeOffers(change.offers()))
                .setComplete(change.draining().isPresent());
        for (Membership.Entry entry : change.added())
            proto.addAdded(StateUpdateProto.Added.newBuilder()
                    .setVersion(entry.version())
                    .setHost(RecordCodec.listed(entry.host())));
        change.draining().ifPresent(all -> all.forEach(one -> proto.addDraining(OperationCodec.encode(one))));
        return proto.build();
    }

    private static ViewChange decode(StateUpdateProto.ViewChange proto) {
        var added = new ArrayList<Membership.Entry>();
        for (StateUpdateProto.Added one : proto.getAddedList())
            added.add(new Membership.Entry(one.getVersion(), RecordCodec.listed(one.getHost())));
        var draining =
                proto.getDrainingList().stream().map(OperationCodec::decode).toList();
        return new ViewChange(
                proto.getSince(),
                proto.getVersion(),
                added,
                proto.getComplete() ? Optional.of(draining) : Optional.empty(),
                OperationCodec.decodeOffers(proto.getOffersList()));
    }
}
