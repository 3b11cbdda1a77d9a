package io.mobula.data;

import io.mobula.api.ActorFactory;
import io.mobula.api.resource.Resources;
import io.mobula.data.batch.BatchFunction;
import io.mobula.data.batch.JavaStep;
import io.mobula.data.batch.JavaStep.Effect;
import io.mobula.data.batch.RowWriter;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Step;
import io.mobula.data.pool.ActorSet;
import io.mobula.data.pool.PoolPlan;
import io.mobula.data.pool.PoolSize;
import java.io.Serializable;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A pool of actors that each hold a model, for {@link DataTable#mapBatches(Class, Class, Actors, Function)}.
 *
 * {@snippet :
 * photos.mapBatches(Photo.class, Label.class, Actors.of(Classifier::new).count(4).gpus(1).batchSize(64), Classifier::label);
 * }
 *
 * <p>An action starts the actors, and each calls the factory once. An actor reads, maps and writes whole shards, one at
 * a time, so the model needs no locks and the pool may hold every CPU. A model that is {@link AutoCloseable} is closed
 * before the action returns. If an actor dies, another one repeats its shard.
 *
 * <p>Thread safety: immutable.
 *
 * @param <M> the model, or any other object that is too expensive to make for each shard
 */
public final class Actors<M> implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int DEFAULT_BATCH_SIZE = 1024;

    private final ActorSet pool;
    private final int batchSize;

    /** Computes the results for one batch of rows. */
    @FunctionalInterface
    public interface Function<M, A, B> extends Serializable {
        List<? extends B> apply(M model, List<A> batch) throws Exception;
    }

    private Actors(ActorSet pool, int batchSize) {
        this.pool = pool;
        this.batchSize = batchSize;
    }

    /** As many actors with one CPU each as the cluster has room for, and batches of 1,024 rows. */
    public static <M> Actors<M> of(ActorFactory<M> factory) {
        return new Actors<>(
                new ActorSet(
                        factory, new PoolSize.AllThatFit(), Resources.cpus(1).amounts()),
                DEFAULT_BATCH_SIZE);
    }

    /** This many actors. Failure: the action throws {@code TABLE_POOL_TOO_LARGE} if the nodes cannot hold them all. */
    public Actors<M> count(int actors) {
        return sized(new PoolSize.Exactly(positive("count", actors)));
    }

    /** Asks for this many actors, and works with those that start. For a cluster that grows on demand. */
    public Actors<M> upTo(int actors) {
        return sized(new PoolSize.UpTo(positive("upTo", actors)));
    }

    /** The CPU cores of each actor. Default 1. */
    public Actors<M> cpus(double count) {
        return resource(Resources.CPU, count);
    }

    /** The GPUs of each actor: a fraction of one, or a whole number. Default 0. */
    public Actors<M> gpus(double count) {
        return resource(Resources.GPU, count);
    }

    /** The amount of any resource that each actor needs, such as one that the nodes' configuration defines. */
    public Actors<M> resource(String name, double amount) {
        return resources(new Resources(pool.resources()).and(name, amount));
    }

    /** All resources of each actor, in place of those set so far. They may also choose nodes by label. */
    public Actors<M> resources(Resources each) {
        return new Actors<>(new ActorSet(pool.factory(), pool.size(), each.amounts()), batchSize);
    }

    /** The most rows in one call. The last batch of a shard has fewer, and so has a batch of records above 64 MiB. */
    public Actors<M> batchSize(int rows) {
        return new Actors<>(pool, positive("batchSize", rows));
    }

    /** An operator that runs the step on this pool. */
    UnaryOperator<Plan> running(Step step) {
        return input -> new PoolPlan(input, step, pool);
    }

    <A> UnaryOperator<Plan> running(Effect effect, Class<A> in, Class<?> out, Function<M, A, ?> function) {
        return running(
                new JavaStep<>(effect, in, RowWriter.records(out), batchSize, new BatchFunction.WithModel<>(function)));
    }

    int batchSize() {
        return batchSize;
    }

    private Actors<M> sized(PoolSize size) {
        return new Actors<>(new ActorSet(pool.factory(), size, pool.resources()), batchSize);
    }

    private static int positive(String option, int value) {
        if (value < 1) throw new IllegalArgumentException(option + " must be at least 1, but is " + value);
        return value;
    }
}
