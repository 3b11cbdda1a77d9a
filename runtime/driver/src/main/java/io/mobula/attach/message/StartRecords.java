package io.mobula.attach.message;

import io.mobula.attach.message.AttachCodec.ForDriver;
import io.mobula.attach.message.AttachCodec.ForNode;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.control.codec.ControlFormat;
import io.mobula.core.message.JobShare;
import io.mobula.core.share.Allowance;
import io.mobula.core.share.Allowances;
import io.mobula.core.share.Compute;
import io.mobula.output.Printed;
import io.mobula.report.JobReport;
import io.mobula.report.Load;
import io.mobula.report.LoadSlice;
import io.mobula.report.ProgramEnd;
import io.mobula.wire.message.DirectAccess;
import io.mobula.wire.message.DirectAccess.Components;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records that each program sends, and those that each program or executor receives. */
final class StartRecords implements DirectAccess {
    @Override
    public @Nullable Record create(Class<?> type, Components in) {
        if (type == ForDriver.class) return new ForDriver(in.next(), in.next());
        if (type == ToDriver.Update.class) return new ToDriver.Update(in.next());
        if (type == ToDriver.Ping.class) return new ToDriver.Ping();
        if (type == ToDriver.Done.class) return new ToDriver.Done();
        if (type == ToDriver.Started.class)
            return new ToDriver.Started(
                    in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next());
        if (type == ToDriver.Enlisted.class) return new ToDriver.Enlisted(in.next(), in.next());
        if (type == ToDriver.FoundJob.class) return new ToDriver.FoundJob(in.next());
        if (type == ToDriver.Replied.class) return new ToDriver.Replied(in.next());
        if (type == ToDriver.Dial.class) return new ToDriver.Dial(in.next(), in.next());
        if (type == ToDriver.Printed.class) return new ToDriver.Printed(in.next(), in.next());
        if (type == Printed.Line.class) return new Printed.Line(in.next(), in.next(), in.next(), in.next());
        if (type == ToDriver.Allowed.class) return new ToDriver.Allowed(in.next());
        if (type == Allowances.class) return new Allowances(in.next(), in.next());
        if (type == Allowance.class) return new Allowance(in.next(), in.next(), in.next());
        if (type == Compute.class) return new Compute(in.next(), in.next());
        return ControlFormat.create(type, in);
    }

    @Override
    public @Nullable List<?> components(Object value) {
        if (value instanceof ForNode it) return List.of(it.id(), it.message());
        if (value instanceof ToNode.Confirm it) return List.of(it.index());
        if (value instanceof ToNode.StartJob it)
            return List.of(
                    it.name(), it.code(), it.newest(), it.jobShare(), it.project(), it.hasOwnToken(), it.offersFiles());
        if (value instanceof Manifest it) return List.of(it.entries());
        if (value instanceof Manifest.Entry it) return List.of(it.name(), it.sha256(), it.sizeBytes());
        if (value instanceof ClassVersion it) return List.of(it.name(), it.major(), it.minor());
        if (value instanceof JobShare it) return List.of(it.weight(), it.quota(), it.project());
        if (value instanceof ToNode.Listen it) return List.of(it.how());
        if (value instanceof Listening it) return List.of(it.submittedAs(), it.wish());
        if (value instanceof ToNode.AskDirectory it) return List.of(it.request());
        if (value instanceof ToNode.Report it) return List.of(it.report());
        if (value instanceof JobReport it)
            return List.of(
                    it.job(),
                    it.process(),
                    it.number(),
                    it.groups(),
                    it.errors(),
                    it.slowest(),
                    it.maps(),
                    it.latest(),
                    it.isLast(),
                    it.end());
        if (value instanceof JobReport.Group it) return List.of(it.name(), it.submitted(), it.ran());
        if (value instanceof JobReport.Submitted it)
            return List.of(it.total(), it.finished(), it.failed(), it.cancelled(), it.repeats(), it.repeatedBytes());
        if (value instanceof JobReport.Ran it)
            return List.of(it.ended(), it.endedNanos(), it.movedNanos(), it.running(), it.runningNanos());
        if (value instanceof LoadSlice it) return List.of(it.fromMillis(), it.toMillis(), it.load());
        if (value instanceof Load it)
            return List.of(
                    it.computing(),
                    it.waiting(),
                    it.moving(),
                    it.cpus(),
                    it.queued(),
                    it.submitted(),
                    it.measured(),
                    it.cpuShare(),
                    it.memoryBytes());
        if (value instanceof ProgramEnd it) return List.of(it.outcome(), it.cause());
        return null;
    }
}
