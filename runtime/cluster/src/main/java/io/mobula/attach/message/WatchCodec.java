package io.mobula.attach.message;

import io.mobula.attach.proto.JobReportProto;
import io.mobula.attach.proto.ToDriverProto;
import io.mobula.attach.proto.WatchAnswerProto;
import io.mobula.attach.proto.WatchAskProto;
import io.mobula.control.codec.RecordCodec;
import io.mobula.control.proto.ViewProto;
import io.mobula.core.control.ClusterView;
import io.mobula.core.host.HostResourceUsers;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.report.ClusterMemory;
import io.mobula.report.JobReport;
import io.mobula.report.ProcessUse;
import io.mobula.report.Span;
import io.mobula.report.TaskRow;
import io.mobula.watch.Severity;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import io.mobula.wire.CommonProtos;
import io.mobula.wire.proto.ProcessIdProto;
import io.mobula.wire.proto.RequestIdProto;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Converts questions and answers about a node's tasks, objects, events and load to Protobuf and back. */
final class WatchCodec {
    private static final RecordProtos RECORDS = new RecordProtos()
            .numbering(TaskRow.State.class, TaskRow.State::code)
            .numbering(Severity.class, Severity::code)
            .numbering(Span.Kind.class, Span.Kind::code)
            .numbering(Span.Ending.class, Span.Ending::code)
            .converting(
                    HostResourceUsers.class,
                    WatchCodec::occupants,
                    WatchAnswerProto.Occupants.class,
                    WatchCodec::occupants)
            .converting(UUID.class, CommonProtos::id, RequestIdProto.class, CommonProtos::id)
            .converting(ProcessId.class, CommonProtos::process, ProcessIdProto.class, CommonProtos::process)
            .converting(ClusterView.class, RecordCodec::view, ViewProto.class, RecordCodec::view)
            .naming(ClusterMemory.Node.class, "name", "node")
            .leavingOut(ClusterMemory.Node.class, "answers", true)
            .leavingOut(WatchAsk.Filter.class, "shownJobs", WatchAsk.Filter.ALL_JOBS)
            .leavingOut(ProcessUse.class, "job", Optional.empty());

    private WatchCodec() {}

    static WatchAskProto encode(WatchAsk ask) {
        var proto = WatchAskProto.newBuilder();
        switch (ask) {
            case WatchAsk.Tasks tasks -> proto.setTasks(tasks(tasks));
            case WatchAsk.Objects(int most) -> proto.setObjects(most);
            case WatchAsk.Events events -> RECORDS.encode(events, proto.getEventsBuilder());
            case WatchAsk.Spans(int most) -> proto.setSpans(most);
            case WatchAsk.Job job -> RECORDS.encode(job, proto.getJobBuilder());
            case WatchAsk.ResourceUsers _ -> proto.setOccupants(true);
            case WatchAsk.Clock _ -> proto.setClock(true);
            case WatchAsk.Usage _ -> proto.setUsage(true);
            case WatchAsk.Stacks _ -> proto.setStacks(true);
            case WatchAsk.AddChange change -> RECORDS.encode(change, proto.getAddChangeBuilder());
            case WatchAsk.Profile(Duration time) -> proto.setProfileMillis(Math.toIntExact(time.toMillis()));
        }
        return proto.build();
    }

    static WatchAsk ask(WatchAskProto proto) {
        return switch (proto.getAskCase()) {
            case TASKS -> tasks(proto.getTasks());
            case OBJECTS -> new WatchAsk.Objects(most(proto.getObjects()));
            case EVENTS ->
                new WatchAsk.Events(
                        proto.getEvents().getAfter(),
                        proto.getEvents().getSinceEpochMillis(),
                        most(proto.getEvents().getMost()));
            case SPANS -> new WatchAsk.Spans(most(proto.getSpans()));
            case JOB -> RECORDS.decode(proto.getJob(), WatchAsk.Job.class);
            case OCCUPANTS -> new WatchAsk.ResourceUsers();
            case CLOCK -> new WatchAsk.Clock();
            case USAGE -> new WatchAsk.Usage();
            case STACKS -> new WatchAsk.Stacks();
            case ADD_CHANGE -> RECORDS.decode(proto.getAddChange(), WatchAsk.AddChange.class);
            case PROFILE_MILLIS -> new WatchAsk.Profile(Duration.ofMillis(Math.max(0, proto.getProfileMillis())));
            case ASK_NOT_SET -> throw new IllegalArgumentException("a question about a node of an unknown kind");
        };
    }

    static WatchAskProto.Tasks tasks(WatchAsk.Tasks ask) {
        return RECORDS.encode(ask, WatchAskProto.Tasks.newBuilder()).build();
    }

    static WatchAsk.Tasks tasks(WatchAskProto.Tasks proto) {
        return RECORDS.decode(proto.toBuilder().setMost(most(proto.getMost())).build(), WatchAsk.Tasks.class);
    }

    static WatchAnswerProto.Tasks tasks(WatchAnswer.Tasks tasks) {
        return RECORDS.encode(tasks, WatchAnswerProto.Tasks.newBuilder()).build();
    }

    static WatchAnswer.Tasks tasks(WatchAnswerProto.Tasks proto) {
        return RECORDS.decode(proto, WatchAnswer.Tasks.class);
    }

    static JobReport report(JobReportProto proto) {
        return RECORDS.decode(proto, JobReport.class);
    }

    private static int most(int asked) {
        return Math.clamp(asked, 0, WatchAsk.MOST_SPANS);
    }

    static WatchAnswerProto encode(WatchAnswer answer) {
        var proto = WatchAnswerProto.newBuilder();
        switch (answer) {
            case WatchAnswer.Tasks tasks -> proto.setTasks(tasks(tasks));
            case WatchAnswer.Objects objects -> RECORDS.encode(objects, proto.getObjectsBuilder());
            case WatchAnswer.Events events -> RECORDS.encode(events, proto.getEventsBuilder());
            case WatchAnswer.Spans spans -> RECORDS.encode(spans, proto.getSpansBuilder());
            case WatchAnswer.Job job -> RECORDS.encode(job, proto.getJobBuilder());
            case WatchAnswer.ResourceUsers(HostResourceUsers here) -> proto.setOccupants(occupants(here));
            case WatchAnswer.Clock(long micros) -> proto.setClockMicros(micros);
            case WatchAnswer.Usage usage -> RECORDS.encode(usage, proto.getUsageBuilder());
            case WatchAnswer.Stacks stacks -> RECORDS.encode(stacks, proto.getStacksBuilder());
            case WatchAnswer.Profile profile -> RECORDS.encode(profile, proto.getProfileBuilder());
        }
        return proto.build();
    }

    static WatchAnswer answer(WatchAnswerProto proto) {
        return switch (proto.getAnswerCase()) {
            case TASKS -> tasks(proto.getTasks());
            case OBJECTS -> RECORDS.decode(proto.getObjects(), WatchAnswer.Objects.class);
            case EVENTS -> RECORDS.decode(proto.getEvents(), WatchAnswer.Events.class);
            case SPANS -> RECORDS.decode(proto.getSpans(), WatchAnswer.Spans.class);
            case JOB -> RECORDS.decode(proto.getJob(), WatchAnswer.Job.class);
            case OCCUPANTS -> new WatchAnswer.ResourceUsers(occupants(proto.getOccupants()));
            case CLOCK_MICROS -> new WatchAnswer.Clock(proto.getClockMicros());
            case USAGE -> RECORDS.decode(proto.getUsage(), WatchAnswer.Usage.class);
            case STACKS -> RECORDS.decode(proto.getStacks(), WatchAnswer.Stacks.class);
            case PROFILE -> RECORDS.decode(proto.getProfile(), WatchAnswer.Profile.class);
            case ANSWER_NOT_SET -> throw new IllegalArgumentException("an answer about a node of an unknown kind");
        };
    }

    static ToDriverProto.Memory memory(ToDriver.Memory memory) {
        return RECORDS.encode(memory, ToDriverProto.Memory.newBuilder()).build();
    }

    static ToDriver.Memory memory(ToDriverProto.Memory proto) {
        return RECORDS.decode(proto, ToDriver.Memory.class);
    }

    private static WatchAnswerProto.Occupants occupants(HostResourceUsers here) {
        var proto = WatchAnswerProto.Occupants.newBuilder();
        here.running()
                .forEach((job, tasks) -> proto.addRunning(WatchAnswerProto.Occupants.Running.newBuilder()
                        .setJob(CommonProtos.process(job))
                        .setTasks(tasks)
                        .addAllReserved(CommonProtos.amounts(here.reserved().getOrDefault(job, Demand.NONE)))));
        here.limited()
                .forEach((job, reason) -> proto.addLimited(WatchAnswerProto.Occupants.Limited.newBuilder()
                        .setJob(CommonProtos.process(job))
                        .setReason(reason)));
        here.actors().forEach(actor -> proto.addActors(pair(actor.high(), actor.low())));
        here.groups().forEach(group -> proto.addGroups(pair(group.high(), group.low())));
        return proto.build();
    }

    private static RequestIdProto pair(long high, long low) {
        return RequestIdProto.newBuilder().setHigh(high).setLow(low).build();
    }

    private static HostResourceUsers occupants(WatchAnswerProto.Occupants proto) {
        return new HostResourceUsers(
                proto.getRunningList().stream()
                        .collect(Collectors.toMap(
                                running -> CommonProtos.process(running.getJob()),
                                WatchAnswerProto.Occupants.Running::getTasks,
                                Integer::sum)),
                proto.getRunningList().stream()
                        .collect(Collectors.toMap(
                                running -> CommonProtos.process(running.getJob()),
                                running -> CommonProtos.demand(running.getReservedList()),
                                Amounts::sum)),
                proto.getActorsList().stream()
                        .map(id -> new ActorId(id.getHigh(), id.getLow()))
                        .collect(Collectors.toSet()),
                proto.getGroupsList().stream()
                        .map(id -> new GroupId(id.getHigh(), id.getLow()))
                        .collect(Collectors.toSet()),
                proto.getLimitedList().stream()
                        .collect(Collectors.toMap(
                                one -> CommonProtos.process(one.getJob()),
                                one -> one.getReason(),
                                (first, _) -> first)));
    }
}
