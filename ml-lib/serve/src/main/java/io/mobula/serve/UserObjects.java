package io.mobula.serve;

import io.mobula.api.spi.Body;
import io.mobula.serve.replica.KeyedObjects;
import io.mobula.serve.replica.Metrics;
import io.mobula.serve.replica.ReplicaMemory;
import io.mobula.serve.replica.RunningFactory;
import io.mobula.serve.spi.KeyLoader;
import io.mobula.serve.spi.ProcessOwner;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Creates the object on which a replica runs its requests. */
final class UserObjects {
    private UserObjects() {}

    /** Returns the result of the factory, or {@link KeyedObjects} if each key has its own. Exceptions of the factory are passed on unchanged. */
    static Object create(Blueprints blueprints, RunningFactory context, ClassLoader loader) throws Exception {
        Body factory = blueprints.factory().body(loader);
        if (blueprints.objectsOfKeys().isEmpty()) {
            Callable<Object> create = () -> checked(blueprints, () -> context.run(factory));
            boolean hasProcess =
                    blueprints.startsProcess() || blueprints.server().isPresent();
            return hasProcess ? create.call() : FactoryFiles.create(context.id(), create);
        }
        int max = blueprints.objectsOfKeys().get();
        if (!blueprints.startsProcess())
            return new KeyedObjects(
                    max, key -> checked(blueprints, () -> context.forKey(key).run(factory)), Optional.empty());
        Object host = context.forAllKeys().run(factory);
        if (host instanceof KeyLoader process)
            return new KeyedObjects(max, key -> checked(blueprints, () -> process.load(key)), Optional.of(host));
        if (host instanceof ProcessOwner process) process.kill();
        throw new IllegalArgumentException("The replicas of this deployment cannot have an object for each key");
    }

    /** Begins to measure a new object. If that fails, the object's process ends. */
    static ReplicaMemory memoryOf(Object user, Optional<Long> maxBytes) {
        try {
            return new ReplicaMemory(user, maxBytes);
        } catch (RuntimeException e) {
            if (user instanceof ProcessOwner process) process.kill();
            throw e;
        }
    }

    private static Object checked(Blueprints blueprints, Callable<Object> factory) throws Exception {
        Object made = factory.call();
        if (blueprints.targetMetric().isEmpty()) return made;
        try {
            var _ = Metrics.read(made);
            return made;
        } catch (Exception e) {
            if (made instanceof ProcessOwner process) process.kill();
            else if (made instanceof AutoCloseable closeable) closeable.close();
            throw e;
        }
    }
}
