package io.mobula.workflow.catalog;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.Located;
import io.mobula.run.core.AttemptId;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Values;
import io.mobula.workflow.AssetLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs a body that knows the locations of its assets, and then hashes the files that it has written there. */
public record LocatedBody(StepBody body, StepLocations locations) implements StepBody {
    @Override
    public @Nullable Object run(Values values, AttemptId attempt) throws Throwable {
        return around(() -> body.run(values, attempt));
    }

    @Override
    public @Nullable Object runInstead(Callable<?> other, AttemptId attempt) throws Throwable {
        return around(() -> body.runInstead(other, attempt));
    }

    @Override
    public boolean isStored(ArtifactUse saved, Values values) {
        return body.isStored(saved, values);
    }

    private @Nullable Object around(ScopedValue.CallableOp<@Nullable Object, Throwable> work) throws Throwable {
        var before = new HashMap<String, OldFiles>();
        for (StepLocations.Part output : locations.outputs()) {
            if (output.location().isEmpty()) continue;
            String asset = output.use().asset();
            prepare(asset, output.location().get());
            if (!locations.updates(output))
                before.put(asset, OldFiles.at(output.location().get().path()));
        }
        Object result = locations.call(work);
        ArtifactTracker step = ArtifactTracker.find().orElseThrow();
        step.adoptedWorkBegan().ifPresent(time -> before.replaceAll((_, files) -> files.until(time)));
        for (StepLocations.Part output : locations.outputs()) {
            if (output.location().isEmpty()) continue;
            String asset = output.use().asset();
            AssetLocation location = output.location().get();
            Optional<Located> written = LocatedData.at(location, step.values().storage());
            if (written.isEmpty())
                throw new IOException(
                        "The step has not written asset '%s': there is no file at %s. Write to Catalog.output(name), or in a command to $%s"
                                .formatted(asset, location.path(), StepLocations.variable(asset)));
            List<String> left = before.containsKey(asset) ? before.get(asset).left() : List.of();
            if (!left.isEmpty())
                throw new IOException(
                        "The step has not written all of asset '%s': %s is from earlier%s. Let the step write or delete each file there. If it keeps files on purpose, let it also read the asset"
                                .formatted(
                                        asset,
                                        PrintableText.of(left.getFirst()),
                                        left.size() > 1 ? ", like " + (left.size() - 1) + " more" : ""));
            step.report(asset, written.get()::addTo);
        }
        return result;
    }

    private static void prepare(String asset, AssetLocation location) throws IOException {
        if (CatalogPaths.hasWildcard(location.path()))
            throw new IOException("The step produces asset '" + asset
                    + "', whose path has a wildcard. Give it a file or a folder in the catalog");
        if (!CatalogPaths.isUrl(location.path()))
            Files.createDirectories(location.file().resolveSibling(""));
    }
}
