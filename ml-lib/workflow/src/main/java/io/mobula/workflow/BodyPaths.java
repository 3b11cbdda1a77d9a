package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.FileUse;
import io.mobula.run.cache.CacheIdentity;
import io.mobula.run.cache.ProjectCall;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.reads.ReadTracker;
import io.mobula.workflow.internal.MapWithContents;
import io.mobula.workflow.io.CommandOptions;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Names the paths of a body to its {@link ReadTracker}, before the body runs. */
final class BodyPaths {
    /** A larger result is data, and is not loaded twice for this. */
    private static final long MAX_RESULT_BYTES = 1 << 20;

    private static final int MAX_SCRIPT_BYTES = 100_000;
    /** The constant paths that each body reads, by the class with its code. */
    private static final ClassValue<Map<Object, Set<String>>> IN_CODE = new ClassValue<>() {
        @Override
        protected Map<Object, Set<String>> computeValue(Class<?> owner) {
            return new ConcurrentHashMap<>();
        }
    };

    private BodyPaths() {}

    /** Python names its paths itself, when it has its arguments. */
    static void name(Body body, Class<?> owner, Collection<Ending> inputs, Values values, ReadTracker reads) {
        if (Arrays.stream(body.held()).anyMatch(ProjectCall.class::isInstance)) return;
        reads.nameInValue(body.held(), BodyPaths::isTrackedOtherwise);
        for (Ending input : inputs)
            if (input instanceof Ending.Succeeded(Value result) && result.sizeBytes() <= MAX_RESULT_BYTES)
                reads.nameInValue(values.load(result), BodyPaths::isTrackedOtherwise);
        IN_CODE.get(owner)
                .computeIfAbsent(
                        body.code(),
                        _ -> new TreeSet<>(FileUse.of(body, Set.of()).read()))
                .forEach(reads::name);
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
