package io.mobula.session.map;

import io.mobula.wire.value.Isolation;
import java.util.Iterator;

/** Reads the input on the caller's thread, to which a cursor or a transaction may be bound. */
public final class IteratorSource extends ItemSource {
    private final Iterator<?> input;

    public IteratorSource(Iterator<?> input, Isolation isolation) {
        super(isolation);
        this.input = input;
    }

    @Override
    void read(Runnable onChange) {
        try {
            while (input.hasNext()) {
                var _ = add(input.next());
                if (nanosUntilDue() <= 0) return;
            }
            end(null);
        } catch (RuntimeException thrown) {
            end(thrown);
        }
    }

    @Override
    void stop() {}
}
