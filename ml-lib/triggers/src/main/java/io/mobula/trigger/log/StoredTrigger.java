package io.mobula.trigger.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Header;
import java.util.Optional;

/** A trigger as it was read from the journal. */
public record StoredTrigger(TriggerDefinition definition, TriggerState state, Header<TriggerHeader> header) {
    static Optional<StoredTrigger> of(Header<TriggerHeader> header) {
        return header.value().map(found -> new StoredTrigger(found.definition(), found.state(), header));
    }

    /** Differs after each change. */
    public long version() {
        return header.version();
    }

    public String name() {
        return definition.name();
    }

    /** Adds the replacement of the state to a transaction, which then commits only if nobody else has changed it. */
    @CanIgnoreReturnValue
    public Transaction write(Transaction change, TriggerState next) {
        return header.replace(change, new TriggerHeader(definition, next));
    }

    /** A key that no other cause has or will have, for a cause that this version of the trigger accepts. */
    public String uniqueKey() {
        return name() + "#" + version();
    }
}
