package io.mobula.attach.message;

import io.mobula.attach.proto.JobReportProto;
import io.mobula.attach.proto.LoadSliceProto;
import io.mobula.attach.proto.TaskBarProto;
import io.mobula.attach.proto.WaitingTasksProto;
import io.mobula.core.message.Demand;
import io.mobula.report.JobReport;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.TaskBar;
import java.util.Map;

/** Writes a program's reports field by field. Each program sends them, and {@link RecordProtos} is slow at its first use. */
final class JobReportCodec {
    private JobReportCodec() {}

    static WaitingTasksProto encode(Map<Demand, Integer> tasks) {
        var proto = WaitingTasksProto.newBuilder();
        tasks.forEach((demand, count) -> proto.addTasks(WaitingTasksProto.Tasks.newBuilder()
                .setDemand(AttachCodec.amounts(demand))
                .setCount(count)));
        return proto.build();
    }

    static JobReportProto encode(JobReport report) {
        var proto = JobReportProto.newBuilder()
                .setJob(report.job())
                .setProcess(report.process())
                .setNumber(report.number())
                .setLatest(slice(report.latest()))
                .setIsLast(report.isLast());
        for (JobReport.Group group : report.groups()) proto.addGroups(group(group));
        for (TaskBar bar : report.slowest()) proto.addSlowest(bar(bar));
        for (JobReport.Cause cause : report.errors())
            proto.addErrors(JobReportProto.Cause.newBuilder()
                    .setText(cause.text())
                    .setType(cause.type())
                    .setPlace(cause.place())
                    .setTraceback(cause.traceback())
                    .setTask(cause.task())
                    .setCount(cause.count())
                    .setIsVaried(cause.isVaried()));
        for (JobReport.OpenMap map : report.maps()) {
            var open = JobReportProto.OpenMap.newBuilder()
                    .setName(map.name())
                    .setDone(map.done())
                    .setMillis(map.millis());
            map.total().ifPresent(open::setTotal);
            proto.addMaps(open);
        }
        if (report.end().isPresent())
            proto.setEnd(JobReportProto.End.newBuilder()
                    .setOutcome(JobReportProto.Outcome.valueOf(
                            report.end().get().outcome().name()))
                    .setCause(report.end().get().cause()));
        return proto.build();
    }

    private static JobReportProto.Group.Builder group(JobReport.Group group) {
        JobReport.Submitted submitted = group.submitted();
        JobReport.Ran ran = group.ran();
        return JobReportProto.Group.newBuilder()
                .setName(group.name())
                .setTotal(submitted.total())
                .setFinished(submitted.finished())
                .setFailed(submitted.failed())
                .setCancelled(submitted.cancelled())
                .setRepeats(submitted.repeats())
                .setRepeatedBytes(submitted.repeatedBytes())
                .setEnded(ran.ended())
                .setEndedNanos(ran.endedNanos())
                .setMovedNanos(ran.movedNanos())
                .setRunning(ran.running())
                .setRunningNanos(ran.runningNanos());
    }

    private static TaskBarProto.Builder bar(TaskBar bar) {
        return TaskBarProto.newBuilder()
                .setName(bar.name())
                .setState(bar.state().code())
                .setStartMicros(bar.startMicros())
                .setNanos(bar.nanos())
                .setWaitNanos(bar.waitNanos())
                .setMoveNanos(bar.moveNanos());
    }

    private static LoadSliceProto.Builder slice(LoadSlice slice) {
        Load load = slice.load();
        return LoadSliceProto.newBuilder()
                .setFromMillis(slice.fromMillis())
                .setToMillis(slice.toMillis())
                .setComputing(load.computing())
                .setWaiting(load.waiting())
                .setMoving(load.moving())
                .setCpus(load.cpus())
                .setQueued(load.queued())
                .setSubmitted(load.submitted())
                .setMeasured(load.measured())
                .setCpuShare(load.cpuShare())
                .setMemoryBytes(load.memoryBytes());
    }
}
