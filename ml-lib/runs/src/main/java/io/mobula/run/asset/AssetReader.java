package io.mobula.run.asset;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.StepReads;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordJournal;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the assets at one time. It reads only what it is asked for, and that only once, so make a new
 * one to see changes.
 *
 * <p>Thread safety: one thread.
 */
public final class AssetReader implements Staleness.Records {
    /** After this many partitions of an asset, one listing of all is cheaper than a read of each. */
    private static final int MAX_SINGLE_READS = 64;

    /** Compares a newest version with its files. */
    public interface Look {
        /** The version that is true of the files. Empty if they are in S3, and no module for S3 is within reach. */
        Optional<StoredVersion> at(StoredVersion made) throws IOException;
    }

    private final AssetStore store;
    private final PartitionStore sets;
    private final long nowMillis;
    private final Map<String, Optional<PartitionSet>> partitions = new HashMap<>();
    private final Map<String, Optional<StoredVersion>> versions = new HashMap<>();
    private final Map<String, List<String>> keys = new HashMap<>();
    private final Map<String, Integer> singleReads = new HashMap<>();
    private final Set<String> listed = new HashSet<>();
    private @Nullable Map<String, Map<CodeKey, String>> code;
    private final WantedFacts wanted;
    private final Look look;
    private final Map<String, String> unreadable = new TreeMap<>();
    private final Set<String> unchecked = new TreeSet<>();

    private boolean isForStatus;

    /** The newest versions after the look at their files. */
    private final Map<String, Optional<StoredVersion>> seen = new HashMap<>();

    /** A reader of the records alone. */
    public AssetReader(RecordJournal journal, long nowMillis) {
        this(journal, nowMillis, Optional::of);
    }

    /** A reader whose methods throw {@link IllegalArgumentException} if they need files that the look cannot read. */
    public AssetReader(RecordJournal journal, long nowMillis, Look look) {
        this.look = look;
        this.wanted = new WantedFacts(journal);
        this.store = new AssetStore(journal);
        this.sets = new PartitionStore(journal);
        this.nowMillis = nowMillis;
    }

    /** Lets this reader go on past files that it cannot read. Their assets are not fresh, and their reasons name the cause. */
    public AssetReader forStatus() {
        isForStatus = true;
        return this;
    }

    /** Reads all assets at once, and returns the names of those that have a version or partitions, sorted. */
    public List<String> readAll() {
        var names = new TreeSet<>(sets.assets());
        for (StoredVersion made : store.all()) {
            versions.put(made.asset(), Optional.of(made));
            if (names.add(made.asset())) partitions.put(made.asset(), Optional.empty());
        }
        return List.copyOf(names);
    }

    /** Takes this for the partitions of the asset, whatever the journal says. */
    public void assume(String asset, Optional<PartitionSet> set) {
        partitions.put(asset, set);
    }

    /** Takes this for the registered code of the workflow, whatever the journal says. */
    public void assumeCode(String workflow, Map<CodeKey, String> digests) {
        code = new HashMap<>(registeredCode());
        code.put(workflow, digests);
    }

    /** Takes the version at this address for one that must be made again. */
    public void force(String address) {
        seen.put(address, current(address).map(StoredVersion::forced));
    }

    /** Stores all that this reader has learned from files or was forced to, so that readers of the records agree with it. */
    public void recordFindings() {
        seen.forEach((address, learned) -> recorded(address)
                .filter(known -> !learned.equals(Optional.of(known)))
                .ifPresent(known -> store.correct(known, learned.orElseThrow())));
    }

    public RecordJournal journal() {
        return store.journal();
    }

    public WantedFacts wanted() {
        return wanted;
    }

    @Override
    public long nowMillis() {
        return nowMillis;
    }

    /** Empty for an asset without partitions. */
    public Optional<PartitionSet> partitions(String asset) {
        return partitions.computeIfAbsent(asset, sets::find);
    }

    /** The keys of the partitions that should exist now, in their order: all names, or the periods that have ended. */
    public List<String> keys(String asset) {
        return keys.computeIfAbsent(asset, _ -> switch (partitions(asset).orElse(null)) {
            case null -> List.of();
            case Periods periods -> periods.keys(0, periods.ended(nowMillis));
            case PartitionSet.Names(List<String> names) -> names;
            case PartitionSet.Added(String set) -> sets.names(set);
        });
    }

    /** The asset itself, or its partitions that should exist now. */
    public List<String> addresses(String asset) {
        if (partitions(asset).isEmpty()) return List.of(asset);
        // Callers go on to read them all.
        if (keys(asset).size() > MAX_SINGLE_READS) singleReads.put(asset, MAX_SINGLE_READS);
        return addresses(asset, keys(asset));
    }

    public Optional<StoredPartition> find(String asset, String key) {
        return partitions(asset).flatMap(set -> switch (set) {
            case Periods periods -> periods.find(key);
            case PartitionSet.Names(List<String> names) ->
                Optional.of(StoredPartition.named(key)).filter(_ -> names.contains(key));
            case PartitionSet.Added(String name) ->
                Optional.of(StoredPartition.named(key)).filter(_ -> sets.hasName(/* set= */ name, /* name= */ key));
        });
    }

    /** Throws {@link IllegalArgumentException} if the asset has no such partition. */
    public StoredPartition require(String asset, String key) {
        return find(asset, key)
                .orElseThrow(() -> new IllegalArgumentException(PrintableText.of(partitions(asset)
                        .map(set -> "Asset %s has no partition '%s'. Its partitions are %s%s"
                                .formatted(
                                        asset,
                                        key,
                                        set,
                                        set instanceof PartitionSet.Added
                                                ? "; `mobula assets add-partitions` adds names"
                                                : ""))
                        .orElse("Asset " + asset + " has no partitions. Leave out the partition, or register the"
                                + " workflow that declares them"))));
    }

    @Override
    public Optional<StoredVersion> current(String address) {
        return seen.computeIfAbsent(address, _ -> recorded(address).map(this::lookAt));
    }

    private StoredVersion lookAt(StoredVersion made) {
        try {
            Optional<StoredVersion> found = look.at(made);
            if (found.isEmpty()) unchecked.add(made.asset());
            return found.orElse(made);
        } catch (IOException | RuntimeException failure) {
            String cause = failure instanceof IllegalArgumentException ? failure.getMessage() : failure.toString();
            if (!isForStatus)
                throw new IllegalArgumentException(
                        "The files of asset %s cannot be read, so nobody knows whether they have changed: %s. Restore the access to them"
                                .formatted(AssetAddress.describe(made.address()), cause),
                        failure);
            unreadable.put(made.address(), String.valueOf(cause));
            return made;
        }
    }

    @Override
    public Map<String, String> unreadable() {
        return unreadable;
    }

    /** Names the assets for which this reader has followed the records, because nothing could look at their files. */
    public Optional<String> uncheckedNote() {
        if (unchecked.isEmpty()) return Optional.empty();
        return Optional.of(
                "The files of %s %s were not checked for changes, because this process has no module for S3. `mobula --with s3 assets observe` checks them"
                        .formatted(unchecked.size() == 1 ? "asset" : "assets", String.join(", ", unchecked)));
    }

    private Optional<StoredVersion> recorded(String address) {
        String asset = AssetAddress.asset(address);
        if (versions.containsKey(address) || asset.equals(address))
            return versions.computeIfAbsent(address, store::current);
        if (singleReads.merge(asset, 1, Integer::sum) > MAX_SINGLE_READS && listed.add(asset))
            store.partitions(asset).forEach(made -> versions.putIfAbsent(made.address(), Optional.of(made)));
        return versions.computeIfAbsent(address, listed.contains(asset) ? _ -> Optional.empty() : store::current);
    }

    @Override
    public List<String> mapped(String input, InputMapping mapping, Optional<StoredPartition> reader) {
        return switch (partitions(input).orElse(null)) {
            case null -> {
                String own = AssetAddress.of(input, reader);
                yield List.of(
                        mapping.equals(InputMapping.BY_PATH) && current(own).isPresent() ? own : input);
            }
            case Periods periods -> addresses(input, mapping.keys(periods, reader, nowMillis));
            case PartitionSet.Names _, PartitionSet.Added _ ->
                mapping.readsOwnName(reader) ? List.of(AssetAddress.of(input, reader)) : addresses(input);
        };
    }

    private static List<String> addresses(String asset, List<String> keys) {
        return keys.stream().map(key -> AssetAddress.of(asset, key)).toList();
    }

    @Override
    public Optional<String> registeredCode(String workflow, CodeKey codeKey) {
        return Optional.ofNullable(
                registeredCode().getOrDefault(workflow, Map.of()).get(codeKey));
    }

    private Map<String, Map<CodeKey, String>> registeredCode() {
        if (code == null) code = store.registeredCode();
        return code;
    }

    @Override
    public List<String> differences(String asset, Producer producer) {
        return wanted.differences(asset, producer);
    }

    @Override
    public boolean comparesReachedCode(String asset, Producer producer) {
        return wanted.comparesReachedCode(asset, producer);
    }

    @Override
    public Optional<String> producingWorkflow(String asset) {
        return wanted.recipe(asset).map(RecipeStore.Registered::workflow);
    }

    /** See {@link StepReads#unseen}; for all partitions of the asset. */
    public List<String> unseen(String asset) {
        return addresses(asset).stream()
                .flatMap(address -> current(address).flatMap(StoredVersion::producer).flatMap(Producer::reads).stream())
                .flatMap(reads -> reads.unseen().stream())
                .distinct()
                .toList();
    }

    /** A digest of the versions of all partitions, or the version of an asset without any. Empty if none is made. */
    public Optional<String> version(String asset) {
        return Staleness.version(addresses(asset), Optional.empty(), this);
    }
}
