package io.mobula.attach;

import io.mobula.attach.proto.NodeEventProto;
import io.mobula.attach.proto.ObjectRowProto;
import io.mobula.attach.proto.SpanProto;
import io.mobula.attach.proto.TaskCountProto;
import io.mobula.attach.proto.TaskPositionProto;
import io.mobula.attach.proto.TaskRowProto;
import io.mobula.attach.proto.WatchAnswerProto;
import io.mobula.attach.proto.WatchAskProto;
import io.mobula.core.host.HostResourceUsers;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.report.ObjectRow;
import io.mobula.report.Span;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import io.mobula.watch.NodeEvent;
import io.mobula.watch.Severity;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import io.mobula.wire.CommonProtos;
import io.mobula.wire.proto.RequestIdProto;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Converts questions and answers about a node's tasks, objects and events to Protobuf and back. */
final class WatchCodec {
    private WatchCodec() {}

    static WatchAskProto encode(WatchAsk ask) {
        var proto = WatchAskProto.newBuilder();
        switch (ask) {
            case WatchAsk.Tasks tasks -> proto.setTasks(tasks(tasks));
            case WatchAsk.Objects(int most) -> proto.setObjects(most);
            case WatchAsk.Events(long after, long since, int most) ->
                proto.setEvents(WatchAskProto.Events.newBuilder()
                        .setAfter(after)
                        .setSinceEpochMillis(since)
                        .setMost(most));
            case WatchAsk.Spans(int most) -> proto.setSpans(most);
            case WatchAsk.ResourceUsers _ -> proto.setOccupants(true);
            case WatchAsk.Clock _ -> proto.setClock(true);
            case WatchAsk.Usage _ -> proto.setUsage(true);
            case WatchAsk.Stacks _ -> proto.setStacks(true);
            case WatchAsk.AddChange(String key, String text) ->
                proto.setAddChange(
                        WatchAskProto.AddChange.newBuilder().setKey(key).setText(text));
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
            case OCCUPANTS -> new WatchAsk.ResourceUsers();
            case CLOCK -> new WatchAsk.Clock();
            case USAGE -> new WatchAsk.Usage();
            case STACKS -> new WatchAsk.Stacks();
            case ADD_CHANGE ->
                new WatchAsk.AddChange(
                        proto.getAddChange().getKey(), proto.getAddChange().getText());
            case PROFILE_MILLIS -> new WatchAsk.Profile(Duration.ofMillis(Math.max(0, proto.getProfileMillis())));
            case ASK_NOT_SET -> throw new IllegalArgumentException("a question about a node of an unknown kind");
        };
    }

    static WatchAskProto.Tasks tasks(WatchAsk.Tasks ask) {
        return WatchAskProto.Tasks.newBuilder()
                .setJob(ask.filter().job().orElse(""))
                .setState(ask.filter().state().map(TaskRow.State::code).orElse(0))
                .setName(ask.filter().name().orElse(""))
                .setScope(WatchAskProto.Scope.valueOf(ask.scope().name()))
                .setAfter(position(ask.after()))
                .setMost(ask.most())
                .build();
    }

    static WatchAsk.Tasks tasks(WatchAskProto.Tasks proto) {
        var filter = new WatchAsk.Filter(
                text(proto.getJob()),
                proto.getState() == 0 ? Optional.empty() : Optional.of(state(proto.getState())),
                text(proto.getName()));
        return new WatchAsk.Tasks(
                filter,
                WatchAsk.Scope.valueOf(proto.getScope().name()),
                position(proto.getAfter()),
                most(proto.getMost()));
    }

    static WatchAnswerProto.Tasks tasks(WatchAnswer.Tasks tasks) {
        var proto = WatchAnswerProto.Tasks.newBuilder().addAllSilent(tasks.silent());
        for (WatchAnswer.Listed row : tasks.rows()) proto.addRows(row(row));
        for (TaskCount count : tasks.counts())
            proto.addCounts(TaskCountProto.newBuilder()
                    .setJob(count.job())
                    .setName(count.name())
                    .setState(count.state().code())
                    .setCount(count.count()));
        return proto.build();
    }

    static WatchAnswer.Tasks tasks(WatchAnswerProto.Tasks proto) {
        return new WatchAnswer.Tasks(
                proto.getRowsList().stream().map(WatchCodec::row).toList(),
                proto.getCountsList().stream()
                        .map(count -> new TaskCount(
                                count.getJob(), count.getName(), state(count.getState()), count.getCount()))
                        .toList(),
                proto.getSilentList());
    }

    private static TaskRow.State state(int code) {
        return constant(TaskRow.State.values(), TaskRow.State::code, code);
    }

    private static Optional<String> text(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static int most(int asked) {
        return Math.clamp(asked, 0, WatchAsk.MOST_SPANS);
    }

    private static <E> E constant(E[] all, ToIntFunction<E> code, int number) {
        return Arrays.stream(all)
                .filter(each -> code.applyAsInt(each) == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "number " + number + " is not one of the " + all.length + " known values"));
    }

    static WatchAnswerProto encode(WatchAnswer answer) {
        var proto = WatchAnswerProto.newBuilder();
        switch (answer) {
            case WatchAnswer.Tasks tasks -> proto.setTasks(tasks(tasks));
            case WatchAnswer.Objects objects -> {
                var list = WatchAnswerProto.Objects.newBuilder().setTotal(objects.total());
                for (ObjectRow row : objects.rows()) list.addRows(row(row));
                proto.setObjects(list);
            }
            case WatchAnswer.Events events -> {
                var list = WatchAnswerProto.Events.newBuilder().setLast(events.last());
                for (NodeEvent event : events.events()) list.addEvents(event(event));
                proto.setEvents(list);
            }
            case WatchAnswer.Spans spans -> {
                var list = WatchAnswerProto.Spans.newBuilder()
                        .putAllThreads(spans.threads())
                        .setZeroMicros(spans.zeroMicros())
                        .setTotal(spans.total());
                for (Span span : spans.spans()) list.addSpans(span(span));
                proto.setSpans(list);
            }
            case WatchAnswer.ResourceUsers(HostResourceUsers here) -> proto.setOccupants(occupants(here));
            case WatchAnswer.Clock(long micros) -> proto.setClockMicros(micros);
            case WatchAnswer.Usage usage -> proto.setUsage(UsageCodec.encode(usage));
            case WatchAnswer.Stacks stacks -> proto.setStacks(UsageCodec.encode(stacks));
            case WatchAnswer.Profile profile -> proto.setProfile(UsageCodec.encode(profile));
        }
        return proto.build();
    }

    static WatchAnswer answer(WatchAnswerProto proto) {
        return switch (proto.getAnswerCase()) {
            case TASKS -> tasks(proto.getTasks());
            case OBJECTS ->
                new WatchAnswer.Objects(
                        proto.getObjects().getRowsList().stream()
                                .map(WatchCodec::row)
                                .toList(),
                        proto.getObjects().getTotal());
            case EVENTS ->
                new WatchAnswer.Events(
                        proto.getEvents().getEventsList().stream()
                                .map(WatchCodec::event)
                                .toList(),
                        proto.getEvents().getLast());
            case SPANS ->
                new WatchAnswer.Spans(
                        proto.getSpans().getSpansList().stream()
                                .map(WatchCodec::span)
                                .toList(),
                        proto.getSpans().getThreadsMap(),
                        proto.getSpans().getZeroMicros(),
                        proto.getSpans().getTotal());
            case OCCUPANTS -> new WatchAnswer.ResourceUsers(occupants(proto.getOccupants()));
            case CLOCK_MICROS -> new WatchAnswer.Clock(proto.getClockMicros());
            case USAGE -> UsageCodec.decode(proto.getUsage());
            case STACKS -> UsageCodec.decode(proto.getStacks());
            case PROFILE -> UsageCodec.decode(proto.getProfile());
            case ANSWER_NOT_SET -> throw new IllegalArgumentException("an answer about a node of an unknown kind");
        };
    }

    static WatchAnswerProto.Occupants occupants(HostResourceUsers here) {
        var proto = WatchAnswerProto.Occupants.newBuilder();
        here.running()
                .forEach((job, tasks) -> proto.addRunning(WatchAnswerProto.Occupants.Running.newBuilder()
                        .setJob(CommonProtos.process(job))
                        .setTasks(tasks)
                        .addAllReserved(CommonProtos.amounts(here.reserved().getOrDefault(job, Demand.NONE)))));
        here.actors().forEach(actor -> proto.addActors(pair(actor.high(), actor.low())));
        here.groups().forEach(group -> proto.addGroups(pair(group.high(), group.low())));
        return proto.build();
    }

    private static RequestIdProto pair(long high, long low) {
        return RequestIdProto.newBuilder().setHigh(high).setLow(low).build();
    }

    static HostResourceUsers occupants(WatchAnswerProto.Occupants proto) {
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
                        .collect(Collectors.toSet()));
    }

    private static TaskRowProto row(WatchAnswer.Listed listed) {
        TaskRow row = listed.row();
        var proto = TaskRowProto.newBuilder()
                .setId(row.id())
                .setName(row.name())
                .setJob(row.job())
                .setNode(row.node())
                .setActor(row.actor().orElse(""))
                .setAttempt(row.attempt())
                .setError(row.error().orElse(""))
                .setPosition(position(listed.position()))
                .setState(row.state().code());
        row.millis().ifPresent(proto::setMillis);
        row.endedEpochMillis().ifPresent(proto::setEndedEpochMillis);
        return proto.build();
    }

    private static WatchAnswer.Listed row(TaskRowProto proto) {
        var row = new TaskRow(
                proto.getId(),
                proto.getName(),
                proto.getJob(),
                proto.getNode(),
                text(proto.getActor()),
                proto.getAttempt(),
                state(proto.getState()),
                proto.hasMillis() ? Optional.of(proto.getMillis()) : Optional.empty(),
                proto.hasEndedEpochMillis() ? Optional.of(proto.getEndedEpochMillis()) : Optional.empty(),
                text(proto.getError()));
        return new WatchAnswer.Listed(row, position(proto.getPosition()));
    }

    private static TaskPositionProto.Builder position(TaskPosition position) {
        return TaskPositionProto.newBuilder()
                .setSection(position.section())
                .setMajor(position.major())
                .setMinor(position.minor());
    }

    private static TaskPosition position(TaskPositionProto proto) {
        return new TaskPosition(proto.getSection(), proto.getMajor(), proto.getMinor());
    }

    private static ObjectRowProto row(ObjectRow row) {
        return ObjectRowProto.newBuilder()
                .setId(row.id())
                .setBytes(row.bytes())
                .setKind(row.kind())
                .setNode(row.node())
                .setOwner(row.owner())
                .setReaders(row.readers())
                .build();
    }

    private static ObjectRow row(ObjectRowProto proto) {
        return new ObjectRow(
                proto.getId(),
                proto.getBytes(),
                proto.getKind(),
                proto.getNode(),
                proto.getOwner(),
                proto.getReaders());
    }

    private static NodeEventProto event(NodeEvent event) {
        return NodeEventProto.newBuilder()
                .setSequence(event.sequence())
                .setEpochMillis(event.epochMillis())
                .setSeverity(event.severity().code())
                .setSource(event.source())
                .setSubject(event.subject())
                .setText(event.text())
                .setKey(event.key())
                .build();
    }

    private static NodeEvent event(NodeEventProto proto) {
        return new NodeEvent(
                proto.getSequence(),
                proto.getEpochMillis(),
                constant(Severity.values(), Severity::code, proto.getSeverity()),
                proto.getSource(),
                proto.getSubject(),
                proto.getText(),
                proto.getKey());
    }

    private static SpanProto span(Span span) {
        return SpanProto.newBuilder()
                .setKind(span.kind().code())
                .setEnding(span.ending().code())
                .setStartNanos(span.startNanos())
                .setNanos(span.nanos())
                .setThread(span.thread())
                .setName(span.name())
                .setId(span.id())
                .setJob(span.job())
                .setAttempt(span.attempt())
                .setBytes(span.bytes())
                .build();
    }

    private static Span span(SpanProto proto) {
        return new Span(
                constant(Span.Kind.values(), Span.Kind::code, proto.getKind()),
                constant(Span.Ending.values(), Span.Ending::code, proto.getEnding()),
                proto.getStartNanos(),
                proto.getNanos(),
                proto.getThread(),
                proto.getName(),
                proto.getId(),
                proto.getJob(),
                proto.getAttempt(),
                proto.getBytes());
    }
}
