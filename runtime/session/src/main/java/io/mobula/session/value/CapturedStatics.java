package io.mobula.session.value;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Body;
import io.mobula.code.CallerLoader;
import io.mobula.process.Cell;
import io.mobula.session.CellRef;
import io.mobula.session.CountedHandle;
import io.mobula.session.RunningTask;
import io.mobula.session.statics.SentStatics;
import io.mobula.session.statics.StaticsInUse;
import io.mobula.wire.value.Layout;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Decides which bodies carry the program's {@link SentStatics} among their captured values. */
record CapturedStatics(EncodedPayloads payloads, EncodedPayloads.Code code) implements SentStatics.Store {
    /** Encodes the captures again, with the program's statics; empty if the body needs none. */
    Optional<Layout> addTo(Body body, Layout captures, RefPorts.Encoding port, BooleanSupplier hasEnded) {
        List<Object> behindRefs = port.kept.isEmpty() ? List.of() : new ArrayList<>(0);
        for (CountedHandle kept : port.kept) if (kept instanceof CellRef<?> ref) behindRefs.addAll(ref.cell.heldCode);
        Optional<@Nullable Object[]> all = code.statics().addTo(body, captures, behindRefs, this, hasEnded);
        return all.isEmpty() ? Optional.empty() : Optional.of(code.codec().layOutAll(all.get(), port));
    }

    /** Tells whether the task of this result has ended, and does not keep its value. */
    static BooleanSupplier endOf(Cell result) {
        var weak = new WeakReference<>(result);
        return () -> {
            Cell cell = weak.get();
            return cell == null || cell.isDone();
        };
    }

    /** Runs a body with its own captured values. */
    interface Invocation {
        @Nullable
        Object invoke(@Nullable Object[] captured) throws Throwable;
    }

    /**
     * Runs a body with the statics that came with its values. An actor that is detached, or that belongs to another
     * program, keeps its own statics.
     */
    @Nullable
    Object run(@Nullable Object[] values, RunningTask running, Invocation body) throws Throwable {
        RunningTask.Actor actor = running.actor();
        Optional<StaticsInUse> statics = actor != null
                        && (actor.spec().detached() || code.loader() instanceof CallerLoader)
                ? Optional.empty()
                : code.statics()
                        .use(
                                values,
                                Optional.ofNullable(actor).map(own -> own.spec().id()),
                                this);
        if (statics.isEmpty()) return body.invoke(SentStatics.dropFrom(values));
        try (StaticsInUse used = statics.get()) {
            running.setStatics(used);
            return body.invoke(SentStatics.dropFrom(values));
        } finally {
            running.setStatics(null);
        }
    }

    /** Throws if lasting work would miss a static that the program has changed. */
    void checkLasting(String title, Object work, RefPorts.Encoding port) {
        if (!code.statics().hasAny()) return;
        Layout held;
        try {
            held = code.codec().layOut(work instanceof Body body ? body.captured() : work, port);
        } catch (MobulaException | IllegalArgumentException | IllegalStateException unsendable) {
            return; // saving the work reports this
        }
        code.statics().refuseChanged(() -> title, work, held);
    }

    @Override
    public ObjectRef<?> put(Layout value, String name) {
        return payloads.putCaptures(value, name);
    }

    @Override
    public ObjectRef<?> hold(ObjectRef<?> ref) {
        return new RefPorts.UserValue(payloads.runtime().root()).resolve(((CellRef<?>) ref).cell.key());
    }
}
