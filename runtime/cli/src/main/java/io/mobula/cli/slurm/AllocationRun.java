package io.mobula.cli.slurm;

import io.mobula.api.spi.ShellWords;
import io.mobula.api.spi.system.ProcessTrees;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.cluster.NodeGroup;
import io.mobula.cli.cluster.StopSignal;
import io.mobula.cli.cluster.Tokens;
import io.mobula.discovery.Contact;
import io.mobula.discovery.FolderClaim;
import io.mobula.discovery.Slurm;
import io.mobula.discovery.SupervisorLock;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a node on each machine of this job, and a program on the cluster, until one of them ends. */
final class AllocationRun {
    private static final Duration PROGRAM_GRACE = Duration.ofSeconds(10);

    private final Slurm slurm = Slurm.ofThisProcess();
    private final NodeSettings settings;
    private final ClusterFolder folder;
    private final ClusterRun.NodeCounter counter;
    private final StopSignal stop;
    private final Consumer<String> notices;

    AllocationRun(NodeSettings settings, ClusterRun.NodeCounter counter, StopSignal stop, Consumer<String> notices) {
        this.settings = settings;
        this.folder = settings.folder();
        this.counter = counter;
        this.stop = stop;
        this.notices = notices;
    }

    /**
     * Returns the program's exit code. After a stop signal, the JVM ends with the code of that signal instead.
     *
     * @param program empty for a cluster that runs until it is stopped
     */
    int run(List<String> program) throws InterruptedException {
        List<Share> shares = Share.ofOwnJob(slurm);
        new SlurmFolder(folder).requireMovable();
        FolderClaim claim = FolderClaim.take(slurm, folder);
        try (var _ = SupervisorLock.take(folder);
                var nodes = new NodeGroup(folder, notices)) {
            Optional<Contact> contact = start(nodes, shares, claim);
            if (contact.isEmpty()) return 0;
            claim.publish(contact.get());
            report(shares, contact.get());
            Optional<Process> process =
                    program.isEmpty() ? Optional.empty() : Optional.of(launch(program, contact.get()));
            try {
                return watch(nodes, claim, process);
            } finally {
                process.ifPresent(AllocationRun::end);
            }
        } finally {
            release(claim);
        }
    }

    /** Empty if a stop signal comes first. */
    private Optional<Contact> start(NodeGroup nodes, List<Share> shares, FolderClaim claim)
            throws InterruptedException {
        List<String> names = SlurmFolder.nodeNames(shares.size());
        prepareFolder(names);
        List<MachineProbe.Facts> machines = MachineProbe.askAll(slurm, shares, claim.dir());
        Contact contact = machines.getFirst().contact(settings.overrides());
        var commands = new LinkedHashMap<String, List<String>>();
        for (int i = 0; i < names.size(); i++) {
            List<String> node = settings.prepare(names.get(i), shares.get(i), machines.get(i), contact);
            commands.put(names.get(i), new JobSteps(slurm).on(shares.get(i), node));
        }
        String token = Tokens.read(folder.token());
        // Further nodes of the last allocation would get work until they are declared dead.
        BooleanSupplier hasNoOthers = () -> counter.nodesInView(contact.address(), token) == names.size();
        return nodes.start(commands, hasNoOthers, stop) ? Optional.of(contact) : Optional.empty();
    }

    private void prepareFolder(List<String> nodes) {
        folder.initialiseIfNew();
        settings.check().notes().forEach(notices);
        new SlurmFolder(folder).keepOnly(nodes);
    }

    private void report(List<Share> shares, Contact contact) {
        notices.accept("Mobula is up in job %s: %s, %s, %s"
                .formatted(
                        slurm.ownJob(),
                        Counts.of(shares.size(), "node"),
                        Counts.of(shares.stream().mapToInt(Share::cpus).sum(), "CPU"),
                        Counts.of(shares.stream().mapToInt(Share::gpus).sum(), "GPU")));
        notices.accept("  export MOBULA_ADDRESS=%s MOBULA_DIR=%s"
                .formatted(
                        contact.address(), ShellWords.quoteIfNeeded(folder.dir().toString())));
    }

    private Process launch(List<String> program, Contact contact) {
        var builder = new ProcessBuilder(program).inheritIO();
        builder.environment().put("MOBULA_ADDRESS", contact.address());
        builder.environment().put("MOBULA_DIR", folder.dir().toString());
        builder.environment().keySet().removeAll(List.of("MOBULA_TOKEN", "MOBULA_CA")); // they would hide the folder's
        try {
            return builder.start();
        } catch (IOException failed) {
            throw new CommandFailed(
                    failed.getMessage() + ". Give a whole command, as in: mobula slurm python sweep.py", failed);
        }
    }

    private int watch(NodeGroup nodes, FolderClaim claim, Optional<Process> program) throws InterruptedException {
        for (; !stop.hasCome(); nodes.supervise()) {
            if (program.isPresent() && !program.get().isAlive())
                return program.get().exitValue();
            if (claim.isReplaced())
                throw new CommandFailed(
                        "Slurm has given up this job, and another job has claimed %s.".formatted(folder.dir()));
            if (nodes.hasEnded(Contact.CONTROL_NODE))
                throw new CommandFailed(
                        "The control node has ended, so the cluster stops. The next allocation continues its saved work. The logs are in %s."
                                .formatted(folder.logs()));
        }
        if (!claim.isHeld()) nodes.awaitEnd(); // Slurm is ending the job, so the nodes have SIGTERM too, and drain
        return 0;
    }

    /** The program ends before the nodes do, so that it does not record their end as a failure of its work. */
    private static void end(Process program) {
        List<ProcessHandle> all = Stream.concat(
                        Stream.of(program.toHandle()), ProcessTrees.descendants(program.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, PROGRAM_GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        all.forEach(ProcessHandle::destroyForcibly);
    }

    private void release(FolderClaim claim) {
        try {
            claim.release();
        } catch (CommandFailed failed) {
            notices.accept("The cluster's folder may stay claimed until this job ends. " + failed.getMessage());
        }
    }
}
