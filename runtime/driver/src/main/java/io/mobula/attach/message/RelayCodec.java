package io.mobula.attach.message;

import io.mobula.attach.proto.NeedProto;
import io.mobula.attach.proto.ToDriverProto;
import io.mobula.attach.proto.ToNodeProto;
import io.mobula.output.Printed;
import io.mobula.output.Std;
import io.mobula.wire.CommonProtos;
import java.util.List;
import java.util.Optional;

/** Converts the messages that reach a driver through its home, calls and printed lines, to Protobuf and back. */
final class RelayCodec {
    private RelayCodec() {}

    static ToNodeProto.Listen encode(Listening how) {
        return ToNodeProto.Listen.newBuilder()
                .setSubmittedAs(how.submittedAs().orElse(""))
                .setNamesOnly(how.wish() == Listening.Mode.NAMES_ONLY)
                .build();
    }

    static Listening decode(ToNodeProto.Listen proto) {
        return new Listening(
                Optional.of(proto.getSubmittedAs()).filter(name -> !name.isEmpty()),
                proto.getNamesOnly() ? Listening.Mode.NAMES_ONLY : Listening.Mode.LINES);
    }

    static ToNodeProto.CallDriver encode(ToNode.CallDriver call) {
        return ToNodeProto.CallDriver.newBuilder()
                .setDriver(CommonProtos.process(call.driver()))
                .setNeed(NeedProto.valueOf(call.need().name()))
                .build();
    }

    static ToNode.CallDriver decode(ToNodeProto.CallDriver proto) {
        return new ToNode.CallDriver(
                CommonProtos.process(proto.getDriver()),
                DriverNeed.valueOf(proto.getNeed().name()));
    }

    static ToDriverProto.Dial encode(ToDriver.Dial dial) {
        return ToDriverProto.Dial.newBuilder()
                .setProcess(CommonProtos.process(dial.process()))
                .setNeed(NeedProto.valueOf(dial.need().name()))
                .build();
    }

    static ToDriver.Dial decode(ToDriverProto.Dial proto) {
        return new ToDriver.Dial(
                CommonProtos.process(proto.getProcess()),
                DriverNeed.valueOf(proto.getNeed().name()));
    }

    static ToNodeProto.Lines encode(ToNode.Lines lines) {
        return ToNodeProto.Lines.newBuilder()
                .setDriver(CommonProtos.process(lines.driver()))
                .addAllLines(lines.lines().stream().map(RelayCodec::line).toList())
                .build();
    }

    static ToNode.Lines decode(ToNodeProto.Lines proto) {
        return new ToNode.Lines(CommonProtos.process(proto.getDriver()), lines(proto.getLinesList()));
    }

    static ToDriverProto.Printed encode(ToDriver.Printed printed) {
        return ToDriverProto.Printed.newBuilder()
                .setFrom(CommonProtos.process(printed.from()))
                .addAllLines(printed.lines().stream().map(RelayCodec::line).toList())
                .build();
    }

    static ToDriver.Printed decode(ToDriverProto.Printed proto) {
        return new ToDriver.Printed(CommonProtos.process(proto.getFrom()), lines(proto.getLinesList()));
    }

    private static ToDriverProto.Printed.Line line(Printed printed) {
        var line = ToDriverProto.Printed.Line.newBuilder();
        switch (printed) {
            case Printed.LeftOut(long lines) -> line.setLeftOut(lines);
            case Printed.Line(Std std, long streamNumber, String label, String text) ->
                line.setErr(std == Std.ERR)
                        .setStream(streamNumber)
                        .setLabel(label)
                        .setText(text);
        }
        return line.build();
    }

    private static List<Printed> lines(List<ToDriverProto.Printed.Line> lines) {
        return lines.stream()
                .<Printed>map(line -> line.getLeftOut() > 0
                        ? new Printed.LeftOut(line.getLeftOut())
                        : new Printed.Line(
                                line.getErr() ? Std.ERR : Std.OUT, line.getStream(), line.getLabel(), line.getText()))
                .toList();
    }
}
