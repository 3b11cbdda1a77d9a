package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.cache.CapturedCode;
import io.mobula.run.exec.LoadedBody;
import io.mobula.run.exec.Policy;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.exec.TaskCode;
import io.mobula.run.exec.TaskStep;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.Value;
import io.mobula.run.log.ValueText;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.workflow.io.CommandOptions;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The assets in the options of a task, before its body is known. */
record DeclaredAssets(
        List<Asset> produces,
        List<String> reads,
        Optional<TaskAssets.Check> check,
        Map<String, InputMapping> mappings) {
    /** The depth of records within which captured code is found. */
    private static final int MAX_HOLDERS = 3;

    static final DeclaredAssets NONE = new DeclaredAssets(List.of(), List.of(), Optional.empty(), Map.of());

    private static final int MOST_PRODUCED = 100;
    private static final int MOST_READ = 1_000;

    DeclaredAssets {
        if (produces.size() > MOST_PRODUCED || reads.size() > MOST_READ)
            throw new IllegalArgumentException(
                    "A step may produce at most " + MOST_PRODUCED + " assets and read at most " + MOST_READ);
        for (Asset asset : produces)
            if (asset.byFile().isPresent() && (produces.size() > 1 || reads.contains(asset.name())))
                throw new IllegalArgumentException(
                        "The step for " + asset.byFile().get() + " can neither read its own " + asset
                                + " nor produce another one. Use a further step");
        var names = new HashSet<String>();
        for (Asset asset : produces)
            if (!names.add(asset.name())) throw new IllegalArgumentException("The step produces " + asset + " twice");
        for (Asset asset : produces)
            if (!asset.partitionSet().equals(produces.getFirst().partitionSet()))
                throw new IllegalArgumentException("One step cannot produce " + produces.getFirst() + " and " + asset
                        + ", because their partitions differ. Give each a step of its own");
    }

    DeclaredAssets producing(Asset... more) {
        var all = new DeclaredAssets(
                Stream.concat(produces.stream(), Stream.of(more)).toList(), reads, check, mappings);
        return all.byFile().map(files -> all.reading(files.asset())).orElse(all);
    }

    DeclaredAssets reading(String... more) {
        return new DeclaredAssets(
                produces,
                Stream.concat(reads.stream(), Stream.of(more).map(AssetTexts::checkAsset))
                        .distinct()
                        .toList(),
                check,
                mappings);
    }

    DeclaredAssets reading(String input, PartitionMapping mapping) {
        var all = new TreeMap<>(mappings);
        InputMapping earlier = all.put(input, mapping.stored());
        if (earlier != null && !earlier.equals(mapping.stored()))
            throw new IllegalArgumentException(
                    "The step reads asset " + input + " with two mappings. Use one that covers both");
        return new DeclaredAssets(produces, reading(input).reads, check, all);
    }

    /** The mapping of each asset that the step names as an input. */
    Map<String, InputMapping> inputs() {
        var all = new TreeMap<>(mappings);
        reads.forEach(input -> all.putIfAbsent(input, InputMapping.MATCHING));
        return all;
    }

    Optional<PartitionSet> partitions() {
        return produces.stream().findFirst().flatMap(Asset::partitionSet);
    }

    private Optional<Partitions.ByFile> byFile() {
        return produces.isEmpty() ? Optional.empty() : produces.getFirst().byFile();
    }

    /** Throws {@link IllegalArgumentException} if the step runs for each file. */
    void checkUndo(String step) {
        if (byFile().isPresent())
            throw new IllegalArgumentException("Step '" + step + "' runs for each file, so it cannot have an undo");
    }

    /** Runs the step: as one task, or as one for each file. */
    Value run(Scope scope, String path, Policy policy, TaskStep.Call call, Optional<Function<Value, TaskCode>> undo) {
        return byFile().map(files -> new FileSteps(path, policy, call, files).run(scope))
                .orElseGet(() -> TaskStep.run(scope, path, policy, call, undo));
    }

    /** The assets of a step of this name that checks an asset. */
    DeclaredAssets checking(String step, String asset, CheckLevel level) {
        refuseFor(step, "a check");
        var declared = new TaskAssets.Check(
                AssetTexts.checkAsset(asset), step, Objects.requireNonNull(level) == CheckLevel.BLOCK);
        return new DeclaredAssets(produces, reads, Optional.of(declared), mappings);
    }

    /** Throws {@link IllegalArgumentException} if a step of a kind that can have no assets has some. */
    void refuseFor(String step, String kind) {
        if (!equals(NONE))
            throw new IllegalArgumentException(
                    "Step '%s' is %s, so it cannot produce or read assets. Declare them on a step that ends with run(…)"
                            .formatted(step, kind));
    }

    /**
     * @param sources see {@link TaskAssets#sources}
     * @param inferred the mappings of the inputs that come from those sources
     */
    Policy addTo(Policy policy, Body body, List<String> sources, Map<String, InputMapping> inferred) {
        if (equals(NONE)) return policy;
        var all = new TreeMap<>(inferred);
        all.putAll(inputs());
        all.values().removeIf(InputMapping.MATCHING::equals);
        return policy.withAssets(new TaskAssets(outputs(body), reads, sources, check, all, inferred));
    }

    List<TaskAssets.Output> outputs(Body body) {
        return produces.stream()
                .map(asset -> asset.output(() -> codeHash(body), settings(asset)))
                .toList();
    }

    /** The words and files of a command are its code, although they are captured values. So are mappings and zones. */
    private String codeHash(Body body) {
        var code = new HashInput().number(CodeHash.of(body));
        for (Object captured : body.captured()) {
            Object call = captured instanceof Command.WithSecrets secret ? secret.command() : captured;
            if (call instanceof ModelCommand model) call = model.command();
            if (call instanceof LoadedBody loaded)
                code.text(Fingerprint.texts(WiredOut::node).of(loaded.recipe()));
            else if (!(call instanceof Command)) addCapturedCode(call, code, MAX_HOLDERS);
            if (call instanceof Command command)
                CommandOptions.of(command).image().ifPresent(image -> image.addCodeTo(code));
            if (call instanceof Command command)
                code.list(command.words(), HashInput::text)
                        .map(
                                new TreeMap<>(command.files()),
                                (out, file) -> out.text(HexFormat.of().formatHex(file)));
        }
        addPartitionRules(code);
        return StoredVersion.digest(code);
    }

    /** See {@link TaskAssets.Output#settings}. */
    private String settings(Asset asset) {
        var all = new HashInput().optional(asset.statedCodeVersion(), HashInput::text);
        addPartitionRules(all);
        return StoredVersion.digest(all);
    }

    /** Empty if the step has no such rules, or states the version of its code. */
    Optional<String> partitionRules(Asset asset) {
        var rules = new HashInput();
        addPartitionRules(rules);
        return rules.isEmpty() || asset.statedCodeVersion().isPresent()
                ? Optional.empty()
                : Optional.of(rules.sha256());
    }

    private void addPartitionRules(HashInput code) {
        if (!mappings.isEmpty()) code.map(mappings, (hash, mapping) -> mapping.addTo(hash));
        if (partitions().orElse(null) instanceof Periods periods)
            code.constant(periods.unit()).text(periods.zone().normalized().getId());
        byFile().ifPresent(files -> code.text(files.toString()));
    }

    /** The texts beside captured code count too, because they name the part of it that runs. */
    private static void addCapturedCode(@Nullable Object value, HashInput code, int depth) {
        if (value instanceof CapturedCode captured) code.text(captured.codeVersion());
        else if (value instanceof Record holder && depth > 0) {
            Collection<Object> parts = ValueText.parts(holder).values();
            boolean hasCode = parts.stream().anyMatch(CapturedCode.class::isInstance);
            for (Object part : parts)
                if (hasCode && part instanceof String name) code.text(name);
                else addCapturedCode(part, code, depth - 1);
        }
    }
}
