package io.mobula.run;

import io.mobula.run.log.Claim;
import io.mobula.run.log.Registration.Version;
import java.util.List;
import java.util.Optional;

/** Decides the numbers and the owners of a workflow's versions. It reads and writes nothing. */
final class VersionRules {
    /**
     * The stored state of one workflow.
     *
     * @param highest the highest number that a version has had; 0 before the first one
     * @param kept the oldest first
     * @param current empty if the workflow is not registered, or its registration has no version
     */
    record Known(int highest, List<Version> kept, Optional<Version> current, Optional<Claim> claim) {}

    sealed interface Decision {}

    /**
     * The contents become the current version.
     *
     * @param isNew false if the version is a kept one
     * @param dropped the version that makes room
     * @param claim the workflow's claim afterwards
     */
    record Accepted(Version version, boolean isNew, Optional<Version> dropped, Optional<Claim> claim)
            implements Decision {}

    /** Another source owns the name. */
    record Refused(String owner) implements Decision {}

    private VersionRules() {}

    /** The contents get the number of a kept version with the same hash, or else the next one. */
    static Decision register(Known known, Version wanted) {
        Optional<Version> same = known.kept.stream()
                .filter(one -> one.hash().equals(wanted.hash()))
                .findFirst();
        Optional<String> source = wanted.source();
        // Registering the current version again replaces nothing. Setting a trigger does that, without a source.
        if (source.isEmpty() && same.isPresent() && known.current.equals(same))
            return new Accepted(same.get(), false, Optional.empty(), known.claim);
        if (known.claim.isPresent() && !mayReplace(source, known.claim.get()))
            return new Refused(known.claim.get().source());
        Optional<Claim> claim = source.map(name -> known.claim.orElseGet(() -> new Claim(name, Optional.empty())));
        if (same.isPresent()) return new Accepted(same.get(), false, Optional.empty(), claim);
        Optional<Version> dropped =
                known.kept.size() >= VersionStore.MAX_KEPT ? Optional.of(known.kept.getFirst()) : Optional.empty();
        return new Accepted(wanted.withNumber(known.highest + 1), true, dropped, claim);
    }

    /** A program without a source may replace a workflow whose source has no name. */
    private static boolean mayReplace(Optional<String> source, Claim owner) {
        return source.map(owner.source()::equals).orElse(!owner.isNamed());
    }

    /** The claim after a rollback. A pruned workflow returns to its former source, unless it has a new one. */
    static Optional<Claim> claimAfterRollBack(Known known, Optional<Claim> former) {
        return known.claim.isEmpty() && known.current.isEmpty() ? former : known.claim;
    }

    /** The claim that is remembered after a removal. Only a file can be applied again. */
    static Optional<Claim> formerClaim(Optional<Claim> removed) {
        return removed.filter(claim -> claim.file().isPresent());
    }
}
