package io.mobula.workflow;

import io.mobula.run.asset.Staleness;
import io.mobula.run.asset.StoredVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The state of an {@link Asset} at one moment.
 *
 * @param reasons why the asset is stale or blocked; empty if it is fresh
 * @param latest for a partitioned asset, the version of the partition that was made last
 */
public record AssetStatus(
        String name, State state, List<Reason> reasons, Optional<Duration> maxAge, AssetVersion latest) {
    public enum State {
        FRESH,
        /** The asset should be made again. Steps may still read it. */
        STALE,
        /** The latest version has failed a blocking check, so steps that read the asset fail. */
        BLOCKED
    }

    /**
     * One reason why an asset is not fresh.
     *
     * @param subject the name of the check, input or workflow; for {@link Kind#TOO_OLD} empty, or a sentence about partitions;
     *     for {@link Kind#STEP_CHANGED} and {@link Kind#FILES_CHANGED} the difference in words
     */
    public record Reason(Kind kind, String subject) {
        public enum Kind {
            /** A blocking check has failed. */
            CHECK_FAILED,
            /** An input has another version than the one that was read. */
            INPUT_CHANGED,
            /** The producing step has other code, settings or variables in the registered workflow, or its assets have other locations there. */
            CODE_CHANGED,
            /** The asset is older than its {@link Asset#maxAge}, lacks partitions, or has one from before its period ended. */
            TOO_OLD,
            /** An input is itself stale or blocked. */
            INPUT_STALE,
            /** A run would now have other code, settings, locations or inputs for the step, or for a step without an asset before it. */
            STEP_CHANGED,
            /**
             * The files at the asset's location are gone, cannot be read, or are not those that its step has written. Or
             * its step was undone.
             */
            FILES_CHANGED,
            /** A {@linkplain Refresh#force forced} refresh has asked for a new version. */
            FORCED
        }
    }

    static AssetStatus of(StoredVersion latest, List<Staleness.Reason> reasons) {
        State unblocked = reasons.isEmpty() ? State.FRESH : State.STALE;
        return new AssetStatus(
                latest.asset(),
                reasons.stream().anyMatch(reason -> reason.kind() == Staleness.Kind.CHECK_FAILED)
                        ? State.BLOCKED
                        : unblocked,
                reasons.stream()
                        .map(reason ->
                                new Reason(Reason.Kind.valueOf(reason.kind().name()), reason.subject()))
                        .toList(),
                latest.maxAge(),
                AssetVersion.of(latest));
    }
}
