package io.mobula.session.value;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.session.Payloads.Creation;
import io.mobula.session.RunningTask;
import io.mobula.session.stored.StoredValues;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.RefsPort;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes the factory of an actor for the directory, and runs it at the actor's host. The control log stores these bytes. */
final class ActorFactories {
    /** The number of parts that {@link #durableCreation} encodes: the saved refs and the actor's factory. */
    private static final int DURABLE_PARTS = 2;

    private final EncodedPayloads payloads;
    private final EncodedPayloads.Code code;
    private final StoredValues store;
    private final long inlineLimitBytes;

    ActorFactories(EncodedPayloads payloads, EncodedPayloads.Code code, StoredValues store, long inlineLimitBytes) {
        this.payloads = payloads;
        this.code = code;
        this.store = store;
        this.inlineLimitBytes = inlineLimitBytes;
    }

    Creation creation(Body factory, String name) {
        var port = new RefPorts.Encoding(payloads.runtime());
        Layout own = payloads.lay(factory, port);
        Optional<Layout> withStatics = payloads.statics.addTo(factory, own, port, () -> true);
        Layout captures = withStatics.orElse(own);
        // A static may hold a password, so it stays out of the control log.
        Optional<CellRef<?>> large = captures.sizeBytes() <= inlineLimitBytes && withStatics.isEmpty()
                ? Optional.empty()
                : Optional.of(payloads.putCaptures(captures, name));
        large.ifPresent(port.kept::add);
        Object carried = large.isPresent() ? large.get() : captures.encoded().bytes();
        byte[] bytes = code.codec()
                .encode(parts(factory, name, carried), new RefPorts.Encoding(payloads.runtime()))
                .bytes();
        Runnable endUse = port.beginUse(captures.refs());
        large.ifPresent(CellRef::release);
        return new Creation(new Opaque(bytes), List.of(), endUse);
    }

    /** Returns two parts, the saved refs and the factory, where {@link #creation} returns only the factory. */
    Creation durableCreation(Body factory, String name) {
        var port = new RefPorts.DetachedFactory(payloads.runtime(), name);
        Layout captures = payloads.lay(factory, port);
        if (!store.hasDurableStorage()) return creation(factory, name);
        var saver = new DurableCaptures(payloads.runtime(), store, inlineLimitBytes);
        saver.saveAll(port.refs);
        Object carried = captures.sizeBytes() <= inlineLimitBytes
                ? captures.encoded().bytes()
                : DurableRefCodec.write(saver.save(captures, name));
        Object[] made = {
            DurableRefCodec.write(saver.refs()),
            code.codec().encode(parts(factory, name, carried), RefsPort.NONE).bytes()
        };
        byte[] bytes = code.codec().encode(made, RefsPort.NONE).bytes();
        return new Creation(new Opaque(bytes), List.of(), () -> {}, saver.durable());
    }

    private static Object[] parts(Body factory, String name, Object carried) {
        BodyCode method = factory.code();
        return new Object[] {method.owner(), method.name(), method.descriptor(), method.kind(), name, carried};
    }

    Object create(Opaque creation, RunningTask running) throws Throwable {
        MobulaSession session = running.session();
        RefsPort port = new RefPorts.UserValue(session);
        var parts = (@Nullable Object[]) Objects.requireNonNull(payloads.decode(creation, port));
        if (parts.length == DURABLE_PARTS) {
            port = new DurableRefReader(
                            DurableRefCodec.read((Object[]) Objects.requireNonNull(parts[0])),
                            code.codec(),
                            store.durable())
                    .port(session);
            parts = (@Nullable Object[]) Objects.requireNonNull(
                    payloads.decode(new Opaque((byte[]) Objects.requireNonNull(parts[1])), port));
        }
        var method = new BodyCode(
                text(parts[0]), text(parts[1]), text(parts[2]), (Integer) Objects.requireNonNull(parts[3]));
        @Nullable
        Object[] captured = switch (Objects.requireNonNull(parts[5])) {
            case CellRef<?> put -> storedCaptures(put, port);
            case Object[] saved -> code.codec().decodeAll(place(DurableRefCodec.value(saved)), port);
            case Object bytes -> code.codec().decodeAll(new Encoded((byte[]) bytes, List.of()), port);
        };
        Object made = payloads.statics.run(
                captured, running, own -> Body.of(method, own, code.loader()).invoke());
        if (made == null) throw new NullPointerException(text(parts[1]) + " returned null instead of an actor");
        return made;
    }

    private SegmentMemory place(DurableValue saved) {
        return new SegmentMemory(store.durable().load(saved));
    }

    private static String text(@Nullable Object part) {
        return (String) Objects.requireNonNull(part);
    }

    private @Nullable Object[] storedCaptures(CellRef<?> put, RefsPort port) {
        try {
            return switch (put.await()) {
                case Outcome.Stored stored -> payloads.readOrFail(stored, port);
                case Outcome.Failed(Failure failure) -> throw put.session().exception(failure, put.cell);
                case Outcome.Inline inline -> code.codec().decodeAll((Encoded) inline.value(), port);
            };
        } finally {
            put.release();
        }
    }
}
