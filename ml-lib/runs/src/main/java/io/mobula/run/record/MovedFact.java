package io.mobula.run.record;

import java.util.Optional;

/**
 * A fact that has a field today, and that release {@code bab90e384} kept in another field of the same record. Only
 * {@link EarlierRecords} knows those forms (ADR 101). Thread safety: any thread.
 */
public enum MovedFact {
    INTERVAL_AMONG_DETAILS,
    END_AS_DETAIL,

    EXIT_IN_MESSAGE,
    VARIABLES_AMONG_FILES;

    /** A record whose bytes may have a fact in its earlier form. */
    public interface Owner {
        /** Empty if this value cannot have the fact in either form, which spares the translation. */
        Optional<MovedFact> movedFact();
    }

    /** Moves the fact from its earlier form into its field. A field that has a value keeps it. */
    public <T> T reveal(T record) {
        return MessageType.OfRecord.translate(
                record, fields -> EarlierRecords.get().reveal(this, fields));
    }

    static Optional<MovedFact> of(Object record) {
        return record instanceof Owner owner ? owner.movedFact() : Optional.empty();
    }
}
