package io.mobula.workflow.catalog;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.RunStorage;
import io.mobula.files.Location;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.RecipeStore;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hashes files in S3 through tasks of a job that has the code of a registered workflow. Such tasks have the workflow's
 * module for S3 and the credentials of the nodes, as its steps do. Confined to one thread.
 */
final class BorrowedModule implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BorrowedModule.class);
    private static final Duration START_LIMIT = Duration.ofMinutes(1);
    private static final Duration HASH_LIMIT = Duration.ofMinutes(10);

    private record HasModule(String url) implements Task<Boolean> {
        @Override
        public Boolean call() {
            return StorageModule.find(Location.of(url)).isPresent();
        }
    }

    private record Hash(String url) implements Task<Optional<String>> {
        @Override
        public Optional<String> call() throws IOException {
            return ContentHash.of(url, RunStorage.of(Mobula.current()));
        }
    }

    private final RunClient client;
    private final Set<String> triedAssets = new HashSet<>();
    private final Set<String> triedPrograms = new HashSet<>();
    private @Nullable Mobula job;

    BorrowedModule(RunClient client) {
        this.client = client;
    }

    /** Whether a job is open. If none is, this tries the workflows that produce or read the asset at this URL. */
    boolean open(String asset, String url) {
        if (job != null) return true;
        if (client.storage().isEmbedded() || !triedAssets.add(asset)) return false;
        var workflows = new RegisteredWorkflows(client);
        for (String name : users(asset)) {
            try {
                RegisteredWorkflows.Entry entry = workflows.latest(name);
                if (triedPrograms.add(entry.registration().program()) && tryOpen(entry, url)) return true;
            } catch (WaitInterruptedException interrupt) {
                throw interrupt;
            } catch (MobulaException | IllegalStateException | RegisteredWorkflows.Refusal refused) {
                // Viewers and tasks cannot start a job.
                LOG.debug("No task can look at asset {} with the code of workflow {}", asset, name, refused);
            }
        }
        return false;
    }

    private List<String> users(String asset) {
        return new RecipeStore(client.journal())
                .byAsset().values().stream()
                        .filter(known -> known.recipe().asset().equals(asset)
                                || known.recipe().inputs().containsKey(asset))
                        .map(RecipeStore.Registered::workflow)
                        .distinct()
                        .sorted()
                        .toList();
    }

    private boolean tryOpen(RegisteredWorkflows.Entry entry, String url) {
        Mobula started =
                client.storage().connectWithCode(entry.code().classPath().saved());
        try {
            if (call(started, new HasModule(url), START_LIMIT)) job = started;
        } finally {
            if (job == null) started.close();
        }
        return job != null;
    }

    /** Like {@link ContentHash#of}. A job must be {@linkplain #open open}. */
    Optional<String> hash(String url) throws IOException {
        if (job == null) throw new IllegalStateException("No job is open");
        try {
            return call(job, new Hash(url), HASH_LIMIT);
        } catch (TaskFailedException failed) {
            throw new IOException("a task on the cluster has failed with " + failed.getCause(), failed);
        }
    }

    private static <T> T call(Mobula session, Task<T> task, Duration limit) {
        return session.task().name("look at files").cpus(0).submit(task).get(limit);
    }

    /** Ends the job. A later {@link #open} starts another one. */
    @Override
    public void close() {
        Mobula open = job;
        if (open == null) return;
        job = null;
        triedAssets.clear();
        triedPrograms.clear();
        open.close();
    }
}
