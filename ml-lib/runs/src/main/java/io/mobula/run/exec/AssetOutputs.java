package io.mobula.run.exec;

import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.CheckResult;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.PartitionStore;
import io.mobula.run.asset.Producer;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.host.StepReports;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Failure;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.Value;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Records the end of a task's attempt, in one transaction with the versions that it has made or the result of its check. */
final class AssetOutputs {
    /** A transaction of the journal is limited, and the run's other events share it. */
    private static final int MOST_BYTES = 1 << 20;
    /** For all assets of a step. Each is stored twice, in one transaction. */
    private static final int MAX_BYTES_OF_READS = 200_000;

    /**
     * The end of an attempt as it is recorded. Checks may have changed it.
     *
     * @param written completes with whether it is on disk
     */
    record Recorded(RunEvent end, CompletableFuture<Boolean> written) {}

    private final Scope scope;
    private final LiveRun run;
    private final TaskAssets declared;
    private final AssetInputs inputs;

    AssetOutputs(Scope scope, TaskAssets declared, AssetInputs inputs) {
        this.scope = scope;
        this.run = scope.run;
        this.declared = declared;
        this.inputs = inputs;
    }

    /** Adds the assets to the key of a cached result. The key of a task without assets or a partition stays as it is. */
    void addTo(HashInput cacheKey) {
        inputs.partition().ifPresent(own -> own.addTo(cacheKey));
        if (declared.isEmpty()) return;
        inputs.addTo(cacheKey);
        cacheKey.list(
                declared.produces(),
                (out, asset) -> out.text(asset.name())
                        .text(asset.settings())
                        .optional(asset.maxAge().map(Duration::toMillis), HashInput::number));
    }

    /**
     * The entry to write with a cached result. Empty if the task must run, because one of its assets is no longer as the
     * cached task has left it, is blocked, is too old or is forced.
     *
     * @param refused hears that reason
     */
    Optional<List<RunEvent>> reuse(String cacheKey, StepReads reads, Consumer<String> refused) {
        var versions = new TreeMap<String, String>();
        var kept = new ArrayList<StoredVersion>();
        for (TaskAssets.Output output : declared.produces()) {
            Optional<StoredVersion> current = run.assets
                    .store
                    .current(inputs.address(output.name()))
                    .filter(made -> made.producer()
                            .filter(step -> step.cacheKey().equals(cacheKey))
                            .isPresent());
            Optional<String> flaw = current.isEmpty() ? Optional.of("has another version now") : flaw(current.get());
            if (flaw.isPresent()) {
                refused.accept("the asset '" + output.name() + "' " + flaw.get());
                return Optional.empty();
            }
            versions.put(output.name(), current.get().version());
            kept.add(current.get());
        }
        if (!run.hooks().isDryRun() && !kept.isEmpty()) {
            StepReads used = readsOfAssets(reads, kept.stream().map(StoredVersion::report));
            kept.forEach(made -> confirm(made, used));
        }
        return Optional.of(versions.isEmpty() ? List.of() : madeEntry(versions));
    }

    private Optional<String> flaw(StoredVersion made) {
        if (made.blockingCheck().isPresent()) return Optional.of("is blocked by a check");
        if (made.isTooOld(run.now())) return Optional.of("is too old");
        return made.isForced() ? Optional.of("has a forced refresh") : Optional.empty();
    }

    /** The key of the cache shows that the present work gives this version too, even if a step whose result it reads has other code. */
    private void confirm(StoredVersion made, StepReads reads) {
        Producer now = run.assets.describe(made.producer().orElseThrow(), scope, made.asset(), reads);
        StoredVersion confirmed = made.withProducer(now).withFlaw(Optional.empty());
        if (!confirmed.equals(made)) run.assets.store.correct(made, confirmed);
    }

    /** The reads that each of the step's assets stores. */
    private StepReads readsOfAssets(StepReads own, Stream<VersionReport> made) {
        StepReads all = run.assets.reads.forAsset(
                withoutAssets(own, made.flatMap(report -> report.location().stream())),
                scope.producer.before(),
                MAX_BYTES_OF_READS / declared.produces().size());
        if (TaskReads.areCut(all))
            run.warnings.event(scope.path(), "this step " + TaskReads.TOO_MANY).ifPresent(run.writer::append);
        return all;
    }

    /** The files of an asset in a catalog count by its version, which stays if a refresh restores them. */
    private StepReads withoutAssets(StepReads all, Stream<Located> outputs) {
        if (scope.places.isEmpty() || all.reads().isEmpty()) return all;
        Stream<Located> ofInputs = inputs.versions().keySet().stream()
                .flatMap(input -> Stream.of(input, AssetAddress.of(input, inputs.partition()))
                        .distinct())
                .flatMap(address ->
                        run
                                .assets
                                .store
                                .current(address)
                                .flatMap(made -> made.report().location())
                                .stream());
        List<String> locations = Stream.concat(ofInputs, outputs)
                .map(files -> files.path() + "/")
                .toList();
        return new StepReads(
                all.reads().stream()
                        .filter(read -> locations.stream().noneMatch((read.path() + "/")::startsWith))
                        .toList(),
                all.unseen());
    }

    /** Makes the versions of the scope's step stale, unless another step has replaced them. */
    static void markUndone(Scope scope, TaskAssets declared) {
        AssetStore store = scope.run.assets.store;
        for (TaskAssets.Output output : declared.produces())
            store.current(AssetAddress.of(
                            output.name(), output.partitions().flatMap(set -> RunPartition.of(scope, set))))
                    .filter(made -> made.producer()
                            .filter(step -> step.run().equals(scope.run.id)
                                    && step.step().equals(scope.path()))
                            .isPresent())
                    .ifPresent(made -> store.correct(made, made.withFlaw(Optional.of(StoredVersion.Flaw.UNDONE))));
    }

    /** Whether a forced refresh asks for one of the assets, so that no cached result may stand for it. */
    boolean isForced() {
        return declared.produces().stream()
                .flatMap(output -> run.assets.store.current(inputs.address(output.name())).stream())
                .anyMatch(StoredVersion::isForced);
    }

    /** A result that no step turns into another asset is not the data, unless the step has saved artifacts that it can name. */
    StepReports judge(StepReports reports, List<ArtifactUse> artifacts) {
        return scope.producer.isResultUnused() && artifacts.stream().allMatch(ArtifactUse::isRead)
                ? new StepReports(reports.byAsset(), true)
                : reports;
    }

    /** @param cacheKey empty if the result is not cached */
    Recorded record(RunEvent.Began attempt, RunEvent end, StepReports reports, String cacheKey) {
        if (!(end instanceof RunEvent.Succeeded success))
            return declared.check().isPresent() ? recordCheck(declared.check().get(), end) : recordOnly(end);
        for (String asset : reports.byAsset().keySet())
            if (!asset.equals(StepReports.RESULT)
                    && declared.produces().stream()
                            .noneMatch(output -> output.name().equals(asset)))
                return fail("its body reports on asset '" + asset
                        + "', which the step does not declare. Add it with produces(…)");
        if (declared.check().isPresent()) return recordCheck(declared.check().get(), end);
        return declared.produces().isEmpty() ? recordOnly(end) : recordVersions(attempt, success, reports, cacheKey);
    }

    private Recorded recordVersions(
            RunEvent.Began attempt, RunEvent.Succeeded success, StepReports reports, String cacheKey) {
        var change = new Transaction();
        var versions = new TreeMap<String, String>();
        Optional<Failure> blocked = Optional.empty();
        StepReads reads = readsOfAssets(success.reads().orElseThrow(), reports.byAsset().values().stream());
        for (TaskAssets.Output output : declared.produces()) {
            StoredVersion made =
                    version(output, success.value(), reads, reports, cacheKey).begunAt(attempt.atMillis());
            AssetStore.add(change, made);
            if (output.partitions().isPresent()) declare(change, output);
            versions.put(made.asset(), made.version());
            blocked = blocked.or(
                    () -> made.blockingCheck().map(check -> checkFailure(made.address(), made.version(), check)));
        }
        if (RunWriter.sizeBytes(change) > MOST_BYTES)
            return fail(
                    "the records of its %d assets with %d inputs take more than 1 MiB. Divide them among several steps"
                            .formatted(versions.size(), inputs.versions().size()));
        // A failed step passes no version on to the steps after it.
        Recorded recorded = blocked.isPresent()
                ? commit(change, List.of(), failed(blocked.get()))
                : commit(change, madeEntry(versions), success);
        versions.keySet().forEach(asset -> run.assets.trim(inputs.address(asset)));
        return recorded;
    }

    /** A registration has the last word, because this run may have older code. */
    private void declare(Transaction change, TaskAssets.Output output) {
        RecordJournal journal = run.assets.store.journal().monotonic();
        Optional<PartitionSet> known = new PartitionStore(journal).find(output.name());
        if (known.equals(output.partitions())) return;
        if (known.isEmpty() || !new RecipeStore(journal).byAsset().containsKey(output.name()))
            PartitionStore.declare(change, output.name(), output.partitions());
    }

    private StoredVersion version(
            TaskAssets.Output output, Value result, StepReads reads, StepReports reports, String cacheKey) {
        VersionReport report = reports.of(output.name());
        if (report.version().isEmpty()) {
            boolean isNew = output.isNewEachTime() || reports.isResultEmpty() || result.equals(Value.NOTHING);
            String version =
                    isNew ? StoredVersion.uniqueVersion() : StoredVersion.digest(new HashInput().value(result));
            report = report.with(version, report.metadata());
        } else if (scope.producer.hasReadResult() && !result.equals(Value.NOTHING) && hasVersionOfFiles(report))
            // The step that reads the result must run again if only that changes.
            report = report.withVersion(
                    StoredVersion.digest(new HashInput().text(report.version()).value(result)));
        if (scope.places.isPresent()) {
            AssetPlaces places = scope.places.get();
            report = report.withPlace(output.name(), places.place(output.name()));
            for (String input : inputs.versions().keySet()) report = report.withPlace(input, places.place(input));
        }
        var producer = new Producer(
                run.identity.workflow(), run.id, scope.path(), output.code(), run.start.scheduledForMillis(), cacheKey);
        return new StoredVersion(
                output.name(),
                report,
                run.now(),
                output.maxAge(),
                Optional.of(run.assets.describe(producer, scope, output.name(), reads)),
                inputs.versions(),
                inputs.partition(),
                inputs.mappings());
    }

    private static boolean hasVersionOfFiles(VersionReport report) {
        return report.location()
                .filter(files -> files.addTo(VersionReport.EMPTY).version().equals(report.version()))
                .isPresent();
    }

    /** A check fails if its body returns false, or if its last attempt throws or times out. */
    private Recorded recordCheck(TaskAssets.Check check, RunEvent end) {
        boolean passed =
                end instanceof RunEvent.Succeeded success && !success.value().equals(saved(false));
        String message = "";
        if (end instanceof RunEvent.Failed failed) {
            Failure.Reason reason = failed.failure().reason();
            boolean isVerdict = reason == Failure.Reason.THREW || reason == Failure.Reason.TIMED_OUT;
            if (failed.retryAtMillis().isPresent() || !isVerdict) return recordOnly(end);
            message = AssetTexts.note(failed.failure().message());
        }
        var result = new CheckResult(check.name(), check.isBlocking(), passed, message);
        String version = inputs.versions().getOrDefault(check.asset(), "");
        var change = new Transaction();
        AssetStore.add(change, inputs.address(check.asset()), version, result);
        return commit(
                change,
                List.of(),
                result.blocks()
                        ? failed(checkFailure(inputs.address(check.asset()), version, result))
                        : scope.success(scope.path(), saved(passed)));
    }

    /** Waits for the disk, because the next steps read the assets from the journal. */
    private Recorded commit(Transaction change, List<RunEvent> before, RunEvent end) {
        var events = new ArrayList<>(before);
        events.add(end);
        CompletableFuture<Boolean> written = run.writer.commit(events, change);
        if (!scope.join(written)) throw new RunStopped();
        return new Recorded(end, written);
    }

    private List<RunEvent> madeEntry(Map<String, String> versions) {
        run.assets.note(path(), versions, run.now());
        return LocalSteps.entry(scope, path(), RunEvent.Step.ofAssets(versions));
    }

    private Recorded recordOnly(RunEvent end) {
        return new Recorded(end, run.writer.commitSoon(end));
    }

    private Recorded fail(String why) {
        return recordOnly(failed(new Failure(scope.path(), Failure.Reason.THREW, why)));
    }

    private RunEvent failed(Failure failure) {
        return new RunEvent.Failed(scope.path(), failure, OptionalLong.empty(), run.now());
    }

    private Failure checkFailure(String address, String version, CheckResult check) {
        return Failure.ofCheck(
                scope.path(),
                "version %s of asset '%s' has failed %s"
                        .formatted(version, AssetAddress.describe(address), check.describe()));
    }

    private Value saved(boolean passed) {
        return scope.save(passed, "the result of " + scope.path());
    }

    private String path() {
        return scope.path() + TaskAssets.MADE;
    }
}
