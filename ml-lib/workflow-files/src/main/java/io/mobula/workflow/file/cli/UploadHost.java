package io.mobula.workflow.file.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.OutputTap;
import io.mobula.run.host.ByteTail;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.file.spi.FileExtension;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that starts a project's uploaded functions without a new JVM (ADR 125). The job of an upload leaves it
 * behind, and it ends when nobody uses it.
 *
 * <p>Thread safety: any thread.
 */
final class UploadHost implements QuickStart.Host {
    private static final Duration MAX_IDLE = Duration.ofMinutes(15);

    private static final int MAX_CONCURRENT_CALLS = 4;
    private static final int MAX_OUTPUT_BYTES = 64 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(UploadHost.class);

    private record Ready(Workflow<Object, Object> workflow, Object input) {}

    /** The control log stores this record, so its name stays. */
    record Factory() implements ActorFactory<UploadHost> {
        @Override
        public UploadHost create() {
            var host = new UploadHost();
            host.endWhenIdle(ActorContext.current().self(UploadHost.class));
            return host;
        }
    }

    private final Map<UUID, Ready> ready = new ConcurrentHashMap<>();
    private volatile long usedNanos = System.nanoTime();

    private UploadHost() {}

    /** Does not fail, because the caller has started a run, and later uploads also work without a host. */
    static void leaveBehind(Mobula job) {
        try {
            var _ = job.withNamespace(QuickStart.NAMESPACE)
                    .actor()
                    .name(QuickStart.HOST_NAME)
                    .detached()
                    .maxRestarts(-1) // so that a drain does not wait for it
                    .maxConcurrency(MAX_CONCURRENT_CALLS)
                    .getOrStart(UploadHost.class, new Factory());
        } catch (MobulaException refused) {
            LOG.warn("The next start needs a job again: {}", refused.getMessage());
        }
    }

    @Override
    public String read(UUID id, byte[] zip, String function) throws Exception {
        usedNanos = System.nanoTime();
        FileExtension language = ServiceLoader.load(FileExtension.class, UploadHost.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(extension -> extension.isFunction(function))
                .findFirst()
                .orElseThrow();
        var output = new ByteTail(MAX_OUTPUT_BYTES);
        try (var folder = UploadFolder.create()) {
            folder.unpack(zip);
            Object json = Data.parse(folder.takeInput(), "The input", repeated -> {
                throw new IllegalArgumentException(repeated);
            });
            LoadedFile file = OutputTap.call(output, () -> language.load(folder.resolve(function), Optional.empty()));
            ready.put(
                    id,
                    new Ready(
                            file.workflow(),
                            Objects.requireNonNull(file.givenInput().apply(json))));
        }
        return new String(output.toBytes(), UTF_8);
    }

    @Override
    public String start(UUID id) {
        Ready upload = Objects.requireNonNull(ready.remove(id), "The host has restarted. Upload the code again");
        return Workflows.on(Mobula.current())
                .start(upload.workflow(), upload.input())
                .id();
    }

    private void endWhenIdle(ActorHandle<UploadHost> self) {
        long leftNanos = MAX_IDLE.toNanos() - (System.nanoTime() - usedNanos);
        if (leftNanos <= 0) self.kill();
        else
            CompletableFuture.delayedExecutor(leftNanos, TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                    .execute(() -> endWhenIdle(self));
    }
}
