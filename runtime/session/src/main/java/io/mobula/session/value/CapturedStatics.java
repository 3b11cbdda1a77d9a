package io.mobula.session.value;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.StaticState;
import io.mobula.code.CallerLoader;
import io.mobula.session.CellRef;
import io.mobula.session.CountedHandle;
import io.mobula.session.RunningTask;
import io.mobula.session.statics.SentStatics;
import io.mobula.wire.value.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides which bodies carry the program's {@link SentStatics} among their captured values. */
record CapturedStatics(EncodedPayloads.Code code) {
    /** Encodes the captures again, with the program's statics; empty if the body needs none. */
    Optional<Layout> addTo(Body body, Layout captures, RefPorts.Encoding port) {
        List<Object> behindRefs = port.kept.isEmpty() ? List.of() : new ArrayList<>(0);
        for (CountedHandle kept : port.kept) if (kept instanceof CellRef<?> ref) behindRefs.addAll(ref.cell.heldCode);
        Optional<@Nullable Object[]> all = code.statics().addTo(body, captures, behindRefs);
        return all.isEmpty() ? Optional.empty() : Optional.of(code.codec().layOutAll(all.get(), port));
    }

    /** An actor that is detached, or that belongs to another program, keeps its own statics. */
    @Nullable
    Object[] takeFrom(@Nullable Object[] values, RunningTask running) {
        RunningTask.Actor actor = running.actor();
        return actor != null && (actor.spec().detached() || code.loader() instanceof CallerLoader)
                ? SentStatics.dropFrom(values)
                : code.statics().takeFrom(values);
    }

    /** Throws if lasting work would miss a static that the program has changed. */
    void checkLasting(String title, Object work, RefPorts.Encoding port) {
        if (!code.statics().isOfProgram()) return;
        var roots = new ArrayList<Object>();
        if (work instanceof Body body && StaticState.mayBeSent(body.code().owner())) roots.add(body.code());
        try {
            Layout held = code.codec().layOut(work instanceof Body body ? body.captured() : work, port);
            roots.addAll(SentStatics.codeIn(held));
        } catch (MobulaException | IllegalArgumentException | IllegalStateException unsendable) {
            return; // saving the work reports this
        }
        code.statics().refuseChanged(title, roots);
    }
}
