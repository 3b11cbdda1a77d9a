package io.mobula.session.value;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.spi.Body;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.RefKey;
import io.mobula.session.ActorRef;
import io.mobula.session.CellRef;
import io.mobula.session.JobRuntime;
import io.mobula.session.error.ActorNames;
import io.mobula.wire.value.ActorHandleData;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.Unshippable;
import io.mobula.wire.value.ValueCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the parts of one value that is being saved, and words the refusals.
 *
 * @param name describes the value in messages
 */
record SavedValueEncoder(JobRuntime runtime, ValueCodec codec, String name) {
    /**
     * A value with the refs within it.
     *
     * @param layout has the final size, but the final bytes only if there are no refs
     */
    record Survey(@Nullable Object value, Layout layout, List<CellRef<?>> refs) {}

    Survey survey(@Nullable Object value) {
        var refs = new ArrayList<CellRef<?>>(0);
        Layout layout = lay(value, ref -> {
            refs.add(ref);
            return SavedRefTable.ROOT;
        });
        return new Survey(value, layout, refs);
    }

    /** @param keys gives each ref its name in the bytes, or throws {@link Unshippable} to refuse it */
    Layout lay(@Nullable Object value, Function<CellRef<?>, RefKey> keys) {
        try {
            return codec.layOut(value, new Port(runtime, keys));
        } catch (ValueException | CaptureException failure) {
            if (failure.getCause() instanceof Unshippable refusal) throw worded(refusal);
            throw failure;
        }
    }

    private ValueException worded(Unshippable refusal) {
        String why = refusal.lambda()
                .map(in -> CaptureRefusal.of(Body.of(in.lambda()), refusal).detail())
                .orElseGet(refusal::getMessage);
        ErrorCode code = refusal.code().type() == ValueException.class ? refusal.code() : ErrorCode.VALUE_UNSHIPPABLE;
        return new ValueException(code, "Could not save " + name + ": " + why, null);
    }

    private record Port(JobRuntime runtime, Function<CellRef<?>, RefKey> keys) implements RefsPort {
        @Override
        public RefKey export(ObjectRef<?> ref) {
            return keys.apply(RefPorts.usable(ref, runtime));
        }

        @Override
        public ActorHandleData export(ActorHandle<?> handle) {
            if (handle instanceof ActorRef<?> known && known.spec().handle().isPresent())
                throw new Unshippable(
                        ErrorCode.VALUE_UNSHIPPABLE,
                        ActorNames.full(known.spec()) + " ends with this program",
                        "Make the actor detached, or start it in a step");
            return new RefPorts.Encoding(runtime).export(handle);
        }

        @Override
        public GroupSpec export(PlacementGroup group) {
            return new RefPorts.Encoding(runtime).export(group);
        }

        @Override
        public String export(Mobula session) {
            return new RefPorts.Encoding(runtime).export(session);
        }

        @Override
        public ObjectRef<?> resolve(RefKey key) {
            return RefsPort.NONE.resolve(key);
        }

        @Override
        public Mobula session(String namespace) {
            return RefsPort.NONE.session(namespace);
        }
    }
}
