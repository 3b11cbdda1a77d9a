package io.mobula.workflow;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.core.AttemptId;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.folder.FileGlob;
import io.mobula.workflow.folder.FileMerge;
import io.mobula.workflow.folder.FilePlan;
import io.mobula.workflow.folder.FileState;
import io.mobula.workflow.folder.Index;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The bodies that {@link FileSteps} sends to hosts. */
final class FileBodies {
    /** The blocking check that fails if a partition has failed. */
    static final String CHECK = "all files";

    private static final int MAX_LISTED_FAILURES = 100;

    private FileBodies() {}

    /**
     * @param store has the input, and takes the output
     * @param others the other versioned folders that the step reads
     */
    record Folders(ArtifactStore store, Map<String, FolderSnapshot> others) {}

    /**
     * The result of {@link Plan}, which runs store.
     *
     * @param state the state of the next version, without its ledger
     */
    record Planned(Folders folders, FilePlan plan, FileState state, String code) {}

    /** @param recipe is here for the key of the cache, so that a hit has the same version of the code and the same inputs */
    record Input(Folders folders, FilePlan.Part part, String recipe) {}

    /**
     * @param code the digest of the user's code, of the values that it captures and of the files that it declares
     * @param cacheKey the key that the user's step would have in a cache
     */
    record Plan(String asset, Partitions.ByFile partitions, List<String> reads, String code, String cacheKey)
            implements StepBody {
        @Override
        public Planned run(Values values, AttemptId attempt) throws IOException {
            var assets = new AssetStore(RecordJournal.of(values.storage()));
            var versions = new TreeMap<>(
                    ArtifactTracker.find().orElseThrow().partitions().versions());
            String source = partitions.asset();
            FolderSnapshot input = folder(assets, source, versions.remove(source))
                    .orElseThrow(() -> new IllegalStateException(
                            "Asset '%s' is not a versioned folder yet. Commit files with `mobula assets commit`, or let this step run after the one that makes them"
                                    .formatted(source)));
            var others = new TreeMap<String, FolderSnapshot>();
            for (String other : reads)
                folder(assets, other, versions.get(other)).ifPresent(files -> others.put(other, files));
            String recipe = new HashInput()
                    .text(code)
                    .text(cacheKey)
                    .text(partitions.toString())
                    .text(input.store().toAddress())
                    .map(versions, HashInput::text)
                    .sha256();

            var glob = new FileGlob(partitions.glob());
            Optional<StoredVersion> current = assets.current(asset);
            Optional<FileState> before = current.flatMap(made -> FileState.of(made.report()))
                    .filter(state -> state.recipe().equals(recipe));
            FilePlan plan = before.isPresent()
                    ? FilePlan.of(current.orElseThrow().version(), before.get(), input.index(), glob)
                    : FilePlan.all(input.index(), glob);
            if (before.isEmpty() && plan.parts().isEmpty() && input.fileCount() > 0)
                throw new IllegalStateException(PrintableText.of(
                        "The glob %s matches none of the %d files of asset '%s', such as %s. Change the glob"
                                .formatted(
                                        partitions.glob(),
                                        input.fileCount(),
                                        source,
                                        input.files("", 1).getFirst().path())));
            var state = new FileState(source, input.id(), Index.EMPTY_ID, recipe, partitions.glob());
            return new Planned(new Folders(input.store(), others), plan, state, code);
        }

        private static Optional<FolderSnapshot> folder(AssetStore assets, String name, @Nullable String version)
                throws IOException {
            Optional<StoredVersion> made = assets.current(name)
                    .filter(newest -> newest.version().equals(version))
                    .or(() -> assets.versions(name).stream()
                            .filter(older -> older.version().equals(version))
                            .findFirst());
            return made.isEmpty() ? Optional.empty() : FolderSnapshot.of(AssetVersion.of(made.get()));
        }
    }

    /** Runs the user's body for one partition, and returns the files that it has written. */
    record OnePart(StepBody user, Value input) implements StepBody {
        @Override
        public List<FolderFile> run(Values values, AttemptId attempt) throws Throwable {
            var own = (Input) Objects.requireNonNull(values.load(input));
            return new StepFiles(
                            own.folders().store(), own.part(), own.folders().others())
                    .call(() -> user.run(values, attempt));
        }

        @Override
        public boolean isStored(ArtifactUse saved, Values values) {
            return user.isStored(saved, values);
        }

        @Override
        public @Nullable Object runInstead(Callable<?> other, AttemptId attempt) throws Throwable {
            return user.runInstead(other, attempt);
        }
    }

    /** @param results for each partition of the plan: its outputs, or the text of its failure */
    record Merge(String asset, String code, Value planned, Value results) implements StepBody {
        @Override
        public @Nullable Object run(Values values, AttemptId attempt) throws IOException {
            var work = (Planned) Objects.requireNonNull(values.load(planned));
            ArtifactStore store = work.folders().store();
            var merge = new FileMerge(store.keys(), work.plan());
            List<Value> all = values.items(results);
            for (int i = 0; i < all.size(); i++) {
                String key = work.plan().parts().get(i).key();
                Object result = values.load(all.get(i));
                if (result instanceof List<?> outputs)
                    merge.add(key, outputs.stream().map(FolderFile.class::cast).toList());
                else merge.fail(key, String.valueOf(result));
            }
            FolderSnapshot files = FolderSnapshot.open(store, merge.saveOutput());
            if (files.fileCount() == 0 && !all.isEmpty() && merge.failures().isEmpty())
                System.err.println(
                        "Warning: asset '" + asset + "' is empty, because the step has left no file in out/");
            // Other code in a retry, or a declared file that has changed meanwhile, has mixed the outputs. So the next
            // run keeps none.
            String recipe = code.equals(work.code()) ? work.state().recipe() : "";
            var state = new FileState(
                    work.state().source(),
                    work.state().input(),
                    merge.saveLedger(),
                    recipe,
                    work.state().glob());
            ArtifactTracker.find().orElseThrow().report(asset, state::addTo);
            AssetOutput.of(asset)
                    .folder(files)
                    .metadata("files.processed", all.size())
                    .check(check(merge.failures(), all.size()));
            return null; // the step has the type of the user's body
        }

        private static AssetCheck check(SortedMap<String, String> failures, int count) {
            if (failures.isEmpty()) return new AssetCheck(CHECK, CheckLevel.BLOCK, true, "");
            failures.entrySet().stream()
                    .limit(MAX_LISTED_FAILURES)
                    .forEach(failure -> System.err.println(failure.getKey() + ": " + failure.getValue()));
            String first = failures.firstKey();
            return new AssetCheck(
                    CHECK,
                    CheckLevel.BLOCK,
                    false,
                    "%d of %d have failed, and the next run repeats only those. The first is %s: %s"
                            .formatted(failures.size(), count, first, failures.get(first)));
        }
    }
}
