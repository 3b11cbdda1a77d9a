package io.mobula.train.data;

import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.ShortText;
import io.mobula.train.data.DataException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shards of a data set and the function that loads one. Detached runs store this record, so its components stay.
 *
 * @param keys what the loader needs to find each shard, such as the name of a file
 */
record Shards<S, T>(List<S> keys, Fn<? super S, ? extends List<T>> loader) {
    private static final Logger LOG = LoggerFactory.getLogger(Shards.class);
    /** How long a task may take before the log says what it waits for. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int LONGEST_KEY = 200;

    /**
     * Loads each shard in a task and returns its number of rows. The tasks reserve no core, because running ranks may
     * hold them all; instead, no more tasks are open than the cluster has cores.
     */
    List<Integer> count(Mobula mobula) {
        int atOnce = (int) Math.max(1, mobula.cluster().capacity().amount(Resources.CPU));
        TaskBuilder tasks = mobula.task().name("count rows").cpus(0).strategy(Strategy.SPREAD);
        List<ObjectRef<Integer>> counts = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();
        try {
            while (sizes.size() < keys.size()) {
                while (counts.size() < Math.min(keys.size(), sizes.size() + atOnce)) {
                    Task<List<T>> load = task(counts.size());
                    counts.add(tasks.submit(() -> load.call().size()));
                }
                sizes.add(result(mobula, sizes.size(), counts.get(sizes.size())));
            }
            return sizes;
        } finally {
            counts.subList(sizes.size(), counts.size()).forEach(ObjectRef::cancel);
        }
    }

    /** Loads a shard on this thread. */
    List<T> load(int shard) throws InterruptedException {
        try {
            return task(shard).call();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw unreadable(shard, e);
        }
    }

    /** Loads a shard in a task with these resources, and waits for it. */
    List<T> loadInTask(int shard, Mobula mobula, Resources resources) {
        ObjectRef<List<T>> rows =
                mobula.task().name("load shard").cpus(0).resources(resources).submit(task(shard));
        try {
            return result(mobula, shard, rows);
        } finally {
            rows.cancel();
            rows.release();
        }
    }

    /** If the key is a ref, the task prefers the node that has its value. */
    private Task<List<T>> task(int shard) {
        S key = keys.get(shard);
        Fn<? super S, ? extends List<T>> function = loader;
        return () -> Objects.requireNonNull(function.apply(key), "The loader returned null instead of a list");
    }

    private <V> V result(Mobula mobula, int shard, ObjectRef<V> ref) {
        while (mobula.await(List.of(ref), 1, PATIENCE).ready().isEmpty())
            LOG.warn("{} is not loaded yet: {}", name(shard), ref.explain().summary());
        try {
            return ref.get();
        } catch (TaskFailedException e) {
            throw unreadable(shard, Optional.ofNullable(e.getCause()).orElse(e));
        }
    }

    private DataException unreadable(int shard, Throwable cause) {
        return new DataException(
                Reason.SHARD_UNREADABLE,
                name(shard) + " cannot be loaded: " + cause + ". Fix the shard or the loader; every node must be able"
                        + " to read every shard",
                cause);
    }

    /** Such as {@code Shard 3 (/data/part-3.csv)}. */
    String name(int shard) {
        if (keys.get(shard) instanceof List) return "Shard " + shard;
        String key = PrintableText.of(String.valueOf(keys.get(shard)));
        return "Shard " + shard + " (" + ShortText.of(key, LONGEST_KEY) + ")";
    }
}
