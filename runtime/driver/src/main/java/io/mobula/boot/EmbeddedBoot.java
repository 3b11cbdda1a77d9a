package io.mobula.boot;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.ThisProgram;
import io.mobula.code.JobLoader;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Selector;
import io.mobula.gpu.MachineGpus;
import io.mobula.reuse.JvmState;
import io.mobula.runstorage.EmbeddedRunStorage;
import io.mobula.session.Demands;
import io.mobula.session.JobRuntime;
import io.mobula.session.setup.EmbeddedNode;
import io.mobula.store.ObjectStore;
import io.mobula.system.LazyLogger;
import io.mobula.trace.TraceVariables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts an embedded node in this JVM, without Pekko or Ratis and without opening a port. */
final class EmbeddedBoot {
    private EmbeddedBoot() {}

    /** @param folder the user's Mobula folder */
    static Mobula open(ConnectOptions.Mode mode, JobShare jobShare, Path folder) {
        Mobula session = switch (mode) {
            case SHARED -> EmbeddedNode.open(settings(jobShare));
            case STRICT -> strict(jobShare);
        };
        return withServices(session, folder);
    }

    /** @param given replaces the machine's own amounts of these resources */
    static Mobula openWithStore(Resources given, Bytes storeSize, JobShare jobShare, Path folder) {
        var amounts = new ArrayList<>(capacity(ProgramStore.taskMemoryBytes()).amounts());
        amounts.removeIf(amount -> given.amounts().containsKey(amount.resource()));
        Demand capacity = Amounts.sum(new Demand(amounts), Demands.of(given));
        ObjectStore store = ProgramStore.open(storeSize, folder);
        return withServices(
                EmbeddedNode.openWithStore(
                        settings(jobShare, capacity, Bytes.of(store.capacityBytes())),
                        store,
                        ThisProgram.loader(EmbeddedBoot.class)),
                folder);
    }

    private static Mobula withServices(Mobula session, Path folder) {
        JobRuntime.of(session)
                .setRunStorage((runtime, project) -> EmbeddedRunStorage.open(runtime, project, folder.resolve("runs")));
        JobRuntime.of(session).sendTraces(TraceVariables.ofThisJvm());
        return session;
    }

    private static EmbeddedNode.Settings settings(JobShare jobShare) {
        return settings(jobShare, capacity(Runtime.getRuntime().maxMemory()), Defaults.storeCapacity());
    }

    /** @param memoryBytes the memory that tasks may reserve */
    private static Demand capacity(long memoryBytes) {
        long cpus = Runtime.getRuntime().availableProcessors() * Demand.UNIT;
        var capacity = new Demand(List.of(
                new Demand.Amount("cpu", cpus),
                new Demand.Amount(Selector.label(Selector.NODE, "embedded"), Selector.PLENTY),
                new Demand.Amount("memory", Math.multiplyExact(memoryBytes, Demand.UNIT))));
        return Amounts.sum(capacity, Found.GPUS);
    }

    private static EmbeddedNode.Settings settings(JobShare jobShare, Demand capacity, Bytes storeSize) {
        return new EmbeddedNode.Settings(
                capacity,
                jobShare,
                (long) (storeSize.count() * Defaults.ARGUMENT_SHARE),
                Defaults.SHARDS,
                Defaults.INFEASIBLE_GRACE.toNanos(),
                Defaults.BACKLOG_BYTES,
                storeSize,
                Defaults.INLINE_LIMIT_BYTES,
                Defaults.LINEAGE_BYTES);
    }

    /** Asks {@code nvidia-smi} only once in a JVM. */
    private static final class Found {
        static final Demand GPUS = gpus();

        private static Demand gpus() {
            MachineGpus found = MachineGpus.find(System.getenv(), Optional.empty());
            if (found.problem().isPresent()) {
                LazyLogger.of(EmbeddedBoot.class).warn(found.problem().get());
                JvmState.changedForGood("it could not count the GPUs");
            }
            if (found.count() == 0) return Demand.NONE;
            var amounts = new ArrayList<>(List.of(new Demand.Amount(GpuDevices.GPU, found.count() * Demand.UNIT)));
            found.type()
                    .ifPresent(type -> amounts.add(
                            new Demand.Amount(Selector.label(MachineGpus.TYPE_LABEL, type), Selector.PLENTY)));
            return new Demand(amounts);
        }
    }

    private static Mobula strict(JobShare jobShare) {
        ClassLoader program = ThisProgram.loader(EmbeddedBoot.class);
        try {
            JobLoader tasks = JobLoader.ofThisJvm("strict", program);
            return EmbeddedNode.openStrict(settings(jobShare), program, tasks, () -> close(tasks));
        } catch (IOException e) {
            throw new StartException(
                    ErrorCode.CONFIG_INVALID,
                    "The class path cannot be loaded a second time: " + e.getMessage() + ". Check its entries",
                    e);
        }
    }

    private static void close(JobLoader tasks) {
        try {
            tasks.close();
        } catch (IOException ignored) {
            // The jars were only read, so a failed close loses nothing.
        }
    }
}
