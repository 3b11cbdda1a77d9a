package io.mobula.serve;

import io.mobula.serve.replica.RunningFactory;
import java.nio.file.Path;
import java.util.Map;

/**
 * The files and settings of the replica whose factory is running.
 *
 * {@snippet :
 * serve.deployment("embed", Embedder.class)
 *     .file(Path.of("models/model.onnx"))
 *     .deploy(() -> new Embedder(ReplicaContext.current().file("model.onnx")));
 * }
 *
 * <p>Thread safety: immutable. The deployed object may keep it.
 */
public interface ReplicaContext {
    /**
     * Returns the context of this thread.
     *
     * <p>Failure: {@code IllegalStateException} outside the factory of a deployment and the code that it calls.
     */
    static ReplicaContext current() {
        return RunningFactory.current();
    }

    /** The id of the replica, such as {@code embed#1}. */
    String id();

    /**
     * The key whose object the factory creates. A client has chosen it, so check it before you use it in a path.
     *
     * <p>Failure: {@code IllegalStateException} unless the deployment has {@link Deployment#objectPerKey}.
     */
    default String key() {
        throw new IllegalStateException(
                "Replica " + id() + " has one object for all keys. Deploy it with objectPerKey");
    }

    /**
     * Returns the local copy of a file or folder that was given to {@link Deployment#file}. It exists until the replica ends. Replicas share it, so it must not be changed.
     *
     * <p>Failure: {@code IllegalArgumentException} if the deployment has no file of this name.
     *
     * @param name the last part of the path that was given
     */
    Path file(String name);

    /** The environment variables of the replica's process, together with those of {@link Deployment#environment}, which take precedence. Unlike {@code System.getenv}, this has them on an embedded node too. */
    Map<String, String> environment();
}
