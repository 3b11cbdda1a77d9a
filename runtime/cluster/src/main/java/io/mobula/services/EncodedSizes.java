package io.mobula.services;

import io.mobula.api.spi.BodyCode;
import io.mobula.attach.message.AttachMessageSizes;
import io.mobula.control.ControlMessageSizes;
import io.mobula.control.codec.EntryCodec;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.message.Value;
import io.mobula.core.message.Work;
import io.mobula.sim.scale.MessageSizes;
import io.mobula.wire.EncodedWork;
import io.mobula.wire.FrameWriter;
import io.mobula.wire.value.Encoded;
import java.lang.invoke.MethodHandleInfo;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;

/** Measures the simulator's messages with the real codecs. */
final class EncodedSizes implements MessageSizes {
    private static final Encoded SMALL = new Encoded(new byte[16], List.of());
    private static final Work BODY = new Body(
            new BodyCode("com/example/Program", "square", "(J)J", MethodHandleInfo.REF_invokeStatic), SMALL, "square");

    private record Body(BodyCode code, Encoded captures, String name) implements EncodedWork {}

    @Override
    public int entry(ControlEntry entry) {
        return EntryCodec.encode(entry).length;
    }

    @Override
    public int heartbeat(ProcessId node, Progress progress, FollowReport jobs, Map<ProcessId, Long> confirmations) {
        return ControlMessageSizes.heartbeat(node, progress, jobs, confirmations);
    }

    @Override
    public int updateOfNode(StateUpdate update) {
        return ControlMessageSizes.update(update);
    }

    @Override
    public int updateOfDriver(StateUpdate update) {
        return AttachMessageSizes.update(update);
    }

    @Override
    public int followRequest(ProcessId process) {
        return AttachMessageSizes.followRequest(process);
    }

    @Override
    public int confirmation(long index) {
        return AttachMessageSizes.confirmation(index);
    }

    /** Acknowledgements are sent one by one, as if there were never two to gather. */
    @Override
    public ToIntFunction<Message> connection(ProcessId from) {
        var bytes = new AtomicInteger();
        var writer = new FrameWriter(from, frame -> bytes.addAndGet(frame.getSerializedSize()));
        return message -> {
            writer.write(message);
            writer.flush();
            return bytes.getAndSet(0);
        };
    }

    @Override
    public Work work() {
        return BODY;
    }

    @Override
    public Value result() {
        return SMALL;
    }
}
