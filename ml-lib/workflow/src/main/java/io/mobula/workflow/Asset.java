package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.partition.PartitionSet;
import io.mobula.workflow.internal.Durations;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A table, a model, a report or other data that a step produces, known by its name to all workflows of a cluster or a
 * Mobula folder. Mobula records its versions; the data stays where the step puts it.
 *
 * {@snippet :
 * Asset orders = Asset.named("shop.orders").maxAge(Duration.ofDays(1));
 * w.task("load").reads("raw.orders").produces(orders).run(() -> load());
 * }
 *
 * <p>The version is the one that the body gives to its {@link AssetOutput}, or a hash of its files in a catalog, or a
 * digest of the step's result if that is the data. A step that returns only a message or a number makes a new version each
 * time.
 *
 * <p>Immutable: each method returns a new object.
 */
@CheckReturnValue
public class Asset {
    private final String name;
    private final @Nullable Duration maxAge;
    private final boolean isNewEachTime;
    private final @Nullable String codeVersion;

    private Asset(String name, @Nullable Duration maxAge, boolean isNewEachTime, @Nullable String codeVersion) {
        this.name = name;
        this.maxAge = maxAge;
        this.isNewEachTime = isNewEachTime;
        this.codeVersion = codeVersion;
    }

    /** The digests of finished steps contain the name of this class (ADR 101). */
    private static final class Partitioned extends Asset {
        private final Partitions partitions;

        Partitioned(Asset plain, Partitions partitions) {
            super(plain.name, plain.maxAge, plain.isNewEachTime, plain.codeVersion);
            this.partitions = partitions;
        }
    }

    /** @param name up to 200 printable characters, such as {@code shop.orders} or {@code s3://reports/daily} */
    public static Asset named(String name) {
        return new Asset(AssetTexts.checkAsset(name), null, false, null);
    }

    public String name() {
        return name;
    }

    /** The asset is stale when it was last made longer ago than this. Default: no limit. */
    public Asset maxAge(Duration age) {
        return withOwnPartitions(
                new Asset(name, Durations.check("The age of asset " + name, age), isNewEachTime, codeVersion));
    }

    /** Each success makes a new version. Use it if the result, such as a list of paths, may stay the same when the data changes. */
    public Asset newEachTime() {
        return withOwnPartitions(new Asset(name, maxAge, true, codeVersion));
    }

    /** Replaces the hash of the step's code and of its captured values, for example by the version of a script that the step calls. */
    public Asset codeVersion(String version) {
        return withOwnPartitions(
                new Asset(name, maxAge, isNewEachTime, AssetTexts.checkName("the version of code", version)));
    }

    /** Divides the asset into partitions, each with its own versions, inputs and checks. A run of its step makes one. */
    public Asset partitions(Partitions partitions) {
        return new Partitioned(this, Objects.requireNonNull(partitions));
    }

    private Asset withOwnPartitions(Asset changed) {
        return statedPartitions().map(changed::partitions).orElse(changed);
    }

    Optional<Partitions> statedPartitions() {
        return this instanceof Partitioned own ? Optional.of(own.partitions) : Optional.empty();
    }

    Optional<PartitionSet> partitionSet() {
        return statedPartitions().flatMap(Partitions::set);
    }

    Optional<Partitions.ByFile> byFile() {
        return statedPartitions().flatMap(Partitions::byFile);
    }

    Optional<String> statedCodeVersion() {
        return Optional.ofNullable(codeVersion);
    }

    Optional<Duration> statedAge() {
        return Optional.ofNullable(maxAge);
    }

    TaskAssets.Output output(Supplier<String> codeHash, String settings) {
        return new TaskAssets.Output(
                name,
                statedAge(),
                isNewEachTime,
                Objects.requireNonNullElseGet(codeVersion, codeHash),
                partitionSet(),
                settings);
    }

    @Override
    public String toString() {
        return "asset " + name;
    }
}
