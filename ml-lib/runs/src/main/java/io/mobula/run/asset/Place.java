package io.mobula.run.asset;

import io.mobula.run.log.HashInput;
import io.mobula.run.record.Field;
import java.util.Optional;

/**
 * Where a catalog has an asset. A version records the places of its asset and its inputs, so that a run in another
 * environment does not take it for its own.
 *
 * @param address the path of the entry, with its {@code {partition}}; without an entry, the store or else the root
 * @param reading a hash of the format and its options; empty without an entry
 */
public record Place(
        @Field(1) Kind kind,
        @Field(2) String address,
        @Field(3) String reading) {

    /** The order is stored. */
    public enum Kind {
        ENTRY,
        STORE,
        ROOT
    }

    public String code() {
        return StoredVersion.digest(new HashInput().constant(kind).text(address).text(reading));
    }

    /**
     * The other place at which a step has made this version, if a workflow that has the asset here must not use it. Other
     * workflows have catalogs of their own, so only entries and stores are compared with theirs.
     */
    public Optional<Place> other(StoredVersion made, String workflow) {
        boolean isOwn =
                made.producer().filter(step -> step.workflow().equals(workflow)).isPresent();
        return made.place(made.asset())
                .filter(there -> !there.address.equals(address))
                .filter(there -> isOwn || (there.kind == kind && kind != Kind.ROOT));
    }
}
