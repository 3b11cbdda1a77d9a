package io.mobula.data.plan;

import io.mobula.api.ActorHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.RunStorage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hashes the things that decide the output of a shard: its input, its steps with the values that they capture, its sink, and
 * the whole program.
 *
 * <p>Thread safety: for one thread.
 */
final class ShardKeys {
    private static final int MAX_PATH_CHARS = 4096;

    private final RunStorage storage;
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final String program;
    /** All shards share their steps, which may capture a large model. */
    private final IdentityHashMap<Step, Optional<String>> steps = new IdentityHashMap<>();

    private boolean isComparable;

    ShardKeys(RunStorage storage) throws IOException {
        this.storage = storage;
        this.program = storage.isEmbedded() ? hashClassPath() : storage.program();
    }

    /** Empty if another attempt could not tell whether the shard is still the same. */
    Optional<String> of(Chain chain, int index, ResumableSink<?> sink) {
        var parts = new ArrayList<Object>(List.of(program, chain.shard(), index, sink.settings()));
        for (Chain.Link link : chain.links()) {
            Optional<String> step = steps.computeIfAbsent(link.step(), this::digest);
            if (step.isEmpty()) return Optional.empty();
            parts.add(step.get() + " " + link.index());
        }
        return digest(parts);
    }

    private Optional<String> digest(Object value) {
        isComparable = true;
        String hash = storage.digest(value, classes, this::content).sha256();
        return isComparable ? Optional.of(hash) : Optional.empty();
    }

    /** Replaces a reference, such as a path or an object's ref, with a value that changes when its target changes. */
    private Object content(Object part) {
        switch (part) {
            case Shard shard when !shard.isRepeatable() -> {}
            case ActorHandle<?> _ -> {}
            case ObjectRef<?> ref -> {
                return new Object[] {ref.get()};
            }
            case Path path -> {
                return withVersion(new File(path.toString()));
            }
            case File file -> {
                return withVersion(file);
            }
            case String text
            when mayBePath(text) && new File(text).isFile() -> {
                return withVersion(new File(text));
            }
            default -> {
                return part;
            }
        }
        isComparable = false;
        return "unknown";
    }

    private static boolean mayBePath(String text) {
        return text.length() <= MAX_PATH_CHARS && (text.contains("/") || text.contains("."));
    }

    /** A function may read a file that it has captured, such as a model. */
    private static String withVersion(File file) {
        return file.isFile() ? file.length() + " " + file.lastModified() + " " + file : file.toString();
    }

    /** The places of jars and folders do not count, because a source file is compiled into a new folder. */
    private String hashClassPath() throws IOException {
        var hashes = new ArrayList<String>();
        for (Path entry : storage.classPath(classes)) {
            if (!Files.exists(entry)) continue;
            try (Stream<Path> files = Files.walk(entry.toRealPath())) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    hashes.add(file.getFileName() + " " + storage.hashFile(file));
                }
            }
        }
        return digest(hashes).orElseThrow();
    }
}
