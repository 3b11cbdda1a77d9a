package io.mobula.serve.replica;

import io.mobula.api.spi.Body;
import io.mobula.serve.ReplicaContext;
import io.mobula.workflow.container.PinnedImage;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The implementation of {@link ReplicaContext}.
 *
 * @param image empty unless the replica is a server in a container
 * @param hasKeys whether the replica has an object for each key
 * @param ownKey empty unless the factory creates one of these objects
 */
public record RunningFactory(
        String id,
        Map<String, Path> files,
        Map<String, String> variables,
        int maxOngoing,
        RunningCalls calls,
        Optional<PinnedImage> image,
        boolean hasKeys,
        Optional<String> ownKey)
        implements ReplicaContext {
    private static final ScopedValue<RunningFactory> CURRENT = ScopedValue.newInstance();

    public RunningFactory(
            String id,
            Map<String, Path> files,
            Map<String, String> variables,
            int maxOngoing,
            RunningCalls calls,
            Optional<PinnedImage> image) {
        this(id, files, variables, maxOngoing, calls, image, false, Optional.empty());
    }

    public RunningFactory forKey(String key) {
        return new RunningFactory(id, files, variables, maxOngoing, calls, image, true, Optional.of(key));
    }

    /** The context of a factory that starts the process for the objects of all keys. */
    public RunningFactory forAllKeys() {
        return new RunningFactory(id, files, variables, maxOngoing, calls, image, true, Optional.empty());
    }

    @Override
    public String key() {
        return ownKey.orElseGet(ReplicaContext.super::key);
    }

    public static ReplicaContext current() {
        return CURRENT.orElseThrow(
                () -> new IllegalStateException(
                        "ReplicaContext.current() works only in the factory of a deployment and the code that it calls. Get it there, and keep it in a field"));
    }

    /** Runs the user's factory in this context. Its exceptions are passed on unchanged. */
    public Object run(Body factory) throws Exception {
        try {
            Object made = ScopedValue.where(CURRENT, this).call(() -> factory.invoke());
            if (made == null) throw new IllegalStateException("The factory of the deployment returned null");
            return made;
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable odd) {
            throw new IllegalStateException("The factory of the deployment failed", odd);
        }
    }

    @Override
    public Path file(String name) {
        Path path = files.get(name);
        if (path != null) return path;
        throw new IllegalArgumentException("Replica " + id + " has no file \"" + name + "\". Its deployment has "
                + new TreeSet<>(files.keySet()) + "; add others with file(path)");
    }

    @Override
    public Map<String, String> environment() {
        var all = new HashMap<>(System.getenv());
        all.putAll(variables);
        return Map.copyOf(all);
    }

    /** Leaves out the variables, which may contain secrets. */
    @Override
    public String toString() {
        return "replica " + id;
    }
}
