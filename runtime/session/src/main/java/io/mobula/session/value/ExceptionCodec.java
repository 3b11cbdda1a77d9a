package io.mobula.session.value;

import io.mobula.api.error.MobulaException;
import io.mobula.api.error.RemoteCause;
import io.mobula.api.spi.ErrorTrace;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.Stacks;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.error.RemoteCauses;
import io.mobula.session.error.Thrown;
import io.mobula.wire.EncodedWork;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;

/** Encodes and decodes the exceptions of user code. One that is too large or cannot be encoded travels as a {@link RemoteCause}. */
public record ExceptionCodec(ValueCodec codec) {

    /** The largest exception that is kept in the directory. */
    private static final int MOST_KEPT_BYTES = 64 << 10;

    /** The largest exception in a message. An exception may hold large values of the failed task. */
    private static final int MOST_THROWN_BYTES = 16 << 20;

    Failure.Application encode(Thrown thrown, JobRuntime runtime) {
        Encoded encoded;
        try {
            encoded = encode(runtime, thrown, Stacks.trim(PrintableError.of(thrown.error())));
            if (encoded.sizeBytes() > MOST_THROWN_BYTES)
                encoded = encode(runtime, thrown, RemoteCauses.of(thrown.error()));
        } catch (RuntimeException | Error unshippable) { // the exception's own code runs while it is encoded
            encoded = encode(runtime, thrown, RemoteCauses.of(thrown.error()));
        }
        return new Failure.Application(encoded, SharedPayloads.types(thrown.error()), ErrorTrace.of(thrown.error()));
    }

    Opaque encodeForDirectory(Thrown thrown) {
        try {
            return keptAs(thrown, Stacks.trim(thrown.error()));
        } catch (RuntimeException | Error unshippable) {
            return keptAs(thrown, RemoteCauses.of(thrown.error()));
        }
    }

    private Opaque keptAs(Thrown thrown, Throwable error) {
        Object[] parts = {thrown.task(), thrown.node(), thrown.attempt(), error};
        byte[] bytes = codec.encode(parts, RefsPort.NONE).bytes();
        if (bytes.length <= MOST_KEPT_BYTES) return new Opaque(bytes);
        parts[3] = new RemoteCause(
                error.getClass().getName(),
                "(the exception has %,d bytes, too many to keep in the control log)".formatted(bytes.length),
                new StackTraceElement[0],
                null);
        return new Opaque(codec.encode(parts, RefsPort.NONE).bytes());
    }

    /** The failure of a task whose job's code cannot be loaded here. Uses a codec without the job's classes. */
    public static Failure.Application withoutCode(HostedTask task, String node, Throwable cause) {
        var codec = new ValueCodec(ExceptionCodec.class.getClassLoader());
        Throwable error = cause instanceof MobulaException worded ? worded : RemoteCauses.of(cause);
        Object[] parts = {((EncodedWork) task.push.work()).name(), node, task.push.attempt(), error};
        return new Failure.Application(
                codec.encode(parts, RefsPort.NONE), SharedPayloads.types(cause), ErrorTrace.of(cause));
    }

    /** The failure of an actor's factory whose job's code cannot be loaded here. */
    public static Opaque withoutCode(Thrown thrown) {
        var codec = new ValueCodec(ExceptionCodec.class.getClassLoader());
        Throwable error = thrown.error() instanceof MobulaException worded ? worded : RemoteCauses.of(thrown.error());
        Object[] parts = {thrown.task(), thrown.node(), thrown.attempt(), error};
        return new Opaque(codec.encode(parts, RefsPort.NONE).bytes());
    }

    private Encoded encode(JobRuntime runtime, Thrown thrown, Throwable error) {
        return codec.encode(
                new Object[] {thrown.task(), thrown.node(), thrown.attempt(), error}, new RefPorts.Encoding(runtime));
    }

    Thrown decode(Encoded failure, String type, MobulaSession session) {
        try {
            var parts = (Object[]) codec.decode(failure, new RefPorts.UserValue(session));
            return new Thrown((String) parts[0], (String) parts[1], (Integer) parts[2], (Throwable) parts[3]);
        } catch (MobulaException unreadable) {
            var cause = new RemoteCause(
                    type,
                    "its class is not on this class path: " + unreadable.detail(),
                    new StackTraceElement[0],
                    null);
            return new Thrown("The task", "a node", 1, cause);
        }
    }
}
