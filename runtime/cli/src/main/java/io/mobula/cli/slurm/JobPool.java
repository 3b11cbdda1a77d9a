package io.mobula.cli.slurm;

import io.mobula.api.resource.NodeProvider;
import io.mobula.api.spi.AtomicFile;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.LocalNodePool;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.FolderClaim;
import io.mobula.discovery.Slurm;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One job for each node. A new node gets the lowest free number, and so the data folder of an earlier one, with the
 * values that this node could not hand over. The jobs end with the cluster; until then another autoscaler can continue.
 */
final class JobPool implements NodeProvider.Pool {
    /** All users share Slurm's controller, so it is not asked in every round. */
    private static final Duration ASK_EVERY = Duration.ofSeconds(10);

    /** The same for every job, so that no name or path becomes shell code. */
    private static final String SCRIPT = "#!/bin/sh\nexec \"$@\"\n";

    private final Slurm slurm;
    private final ClusterFolder folder;
    private final JobRequest request;
    private final FolderClaim claim;
    private final String jobPrefix;
    private final Path script;
    private final MobulaConfig config;

    /** The nodes whose jobs wait or run. */
    private final Set<String> living = new HashSet<>();

    /** Also the nodes whose jobs are ending. */
    private final Set<String> taken = new HashSet<>();

    private long askedNanos;

    JobPool(Slurm slurm, ClusterFolder folder, JobRequest request) throws IOException {
        this.slurm = slurm;
        this.folder = folder;
        this.request = request;
        Supplier<CommandFailed> noCluster = new SlurmFolder(folder)::noCluster;
        claim = FolderClaim.latest(slurm, folder).orElseThrow(noCluster);
        config = new NodeSettings(folder, claim.contact().orElseThrow(noCluster).overrides())
                .sized(request.cpus(), request.memoryBytes(), request.gpus());
        jobPrefix = claim.jobPrefix();
        script = claim.dir().resolve("node.sh");
        AtomicFile.shared(script).write(SCRIPT);
        submit(request.name(), "--test-only"); // a wrong partition or size fails at once
        askSlurm();
    }

    @Override
    public List<NodeProvider.NodeType> types() {
        return List.of(LocalNodePool.typeOf(request.name(), config));
    }

    @Override
    public Map<String, String> nodes() {
        if (System.nanoTime() - askedNanos >= ASK_EVERY.toNanos()) askSlurm();
        return living.stream().collect(Collectors.toMap(node -> node, _ -> request.name()));
    }

    private void askSlurm() {
        List<Slurm.Job> jobs = slurm.jobs();
        askedNanos = System.nanoTime();
        living.clear();
        taken.clear();
        for (Slurm.Job job : jobs) {
            if (!job.name().startsWith(jobPrefix + request.name() + "-")) continue;
            String node = job.name().substring(jobPrefix.length());
            taken.add(node);
            if (!job.isEnding()) living.add(node);
        }
    }

    @Override
    public String start(String type) {
        int number = 1;
        while (!taken.add(type + "-" + number)) number++;
        String node = type + "-" + number;
        submit(node, "--dependency=singleton"); // Slurm never runs two jobs of one node, even for two autoscalers
        living.add(node);
        return node;
    }

    private void submit(String node, String option) {
        var command = new ArrayList<>(List.of(
                "sbatch",
                option,
                "--job-name=" + jobPrefix + node,
                "--nodes=1",
                "--ntasks=1",
                "--no-requeue",
                "--export=ALL",
                "--signal=B:TERM@" + config.node().terminationGrace().toSeconds(),
                "--open-mode=append",
                "--output=" + asPattern(folder.logs().resolve(node + ".job.log"))));
        command.addAll(request.options());
        command.add(script.toString());
        command.addAll(JobNode.command(folder, claim, node));
        slurm.run(command);
    }

    /** Slurm replaces {@code %j} and the like in the name of an output file, unless the name has a backslash. */
    private static String asPattern(Path file) {
        String name = file.toString();
        return name.contains("\\") ? name.replace("\\", "\\\\") : name.replace("%", "%%");
    }

    @Override
    public void stop(String node) {
        slurm.cancel(jobPrefix + node);
        living.remove(node);
    }

    @Override
    public void close() {}
}
