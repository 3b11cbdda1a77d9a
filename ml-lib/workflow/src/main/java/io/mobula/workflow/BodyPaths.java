package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.cache.CacheIdentity;
import io.mobula.run.cache.ProjectCall;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.reads.JavaPaths;
import io.mobula.run.reads.JavaTexts;
import io.mobula.run.reads.ReadTracker;
import io.mobula.workflow.internal.MapWithContents;
import io.mobula.workflow.io.CommandOptions;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Names the paths of a body to its {@link ReadTracker}, before the body runs. */
final class BodyPaths {
    /** A larger result is data, and is not loaded twice for this. */
    private static final long MAX_RESULT_BYTES = 1 << 20;

    /** The limit for a step whose result nobody reuses. */
    private static final long SMALL_RESULT_BYTES = 4 << 10;

    private static final int MAX_SCRIPT_BYTES = 100_000;

    private BodyPaths() {}

    /** Python names its paths itself, when it has its arguments. */
    static void name(Body body, Class<?> owner, Collection<Ending> inputs, Values values, ReadTracker reads) {
        if (Arrays.stream(body.held()).anyMatch(ProjectCall.class::isInstance)) return;
        var texts = new JavaTexts.Builder(JavaTexts.NONE);
        Predicate<Object> isSkipped = part -> {
            texts.addPart(part);
            return isTrackedOtherwise(part);
        };
        Optional<ValueDigest> held = reads.nameInValue(body.held(), isSkipped);
        long maxResultBytes = reads.need() == ReadTracker.Need.FILES ? SMALL_RESULT_BYTES : MAX_RESULT_BYTES;
        for (Ending input : inputs)
            if (input instanceof Ending.Succeeded(Value result) && result.sizeBytes() <= maxResultBytes)
                reads.nameInValue(values.load(result), isSkipped);
        Set<Class<?>> classes = held.map(ValueDigest::classes).orElse(Set.of());
        texts.addCode(body, owner, classes);
        held.ifPresent(digest -> digest.lambdas().forEach(inner -> texts.addCode(inner, owner, classes)));
        reads.nameInJava(new JavaPaths(texts.build(), _ -> true), _ -> false);
    }

    static void noteResult(@Nullable Object result, ReadTracker reads) {
        reads.noteResult(result, BodyPaths::isTrackedOtherwise);
    }

    /** These count by their hashes, and the folders that they name hold the data of many steps. */
    private static boolean isTrackedOtherwise(Object value) {
        return value instanceof ArtifactStore
                || value instanceof Artifact
                || value instanceof FolderStore
                || value instanceof FolderSnapshot
                || value instanceof CacheIdentity;
    }

    static void name(Command command, Map<String, byte[]> files, ReadTracker reads) {
        if (CommandOptions.of(command).image().isPresent()) {
            reads.noteUnseen("the files and services that its container uses");
            return;
        }
        command.words().forEach(reads::nameInCommand);
        command.environment().values().forEach(reads::nameInCode);
        for (byte[] script : MapWithContents.entries(files).values())
            if (script.length <= MAX_SCRIPT_BYTES) reads.nameInCode(new String(script, UTF_8));
    }
}
