package io.mobula.cli.kubernetes;

import io.mobula.cli.Subcommand;
import io.mobula.cli.control.ControlReport;
import io.mobula.cli.job.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mobula cluster operator}: runs the {@link Operator}. It is hidden, because only the chart calls it. */
@Command(name = "operator", hidden = true, description = "Look after the pods of a release of the Helm chart.")
public final class OperatorCommand extends Subcommand implements Callable<Integer> {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    @Option(names = "--release", required = true, paramLabel = "NAME", description = "Name of the release.")
    private String release;

    @Option(names = "--secret", required = true, paramLabel = "NAME", description = "Name of the cluster's Secret.")
    private String secretName;

    @Option(names = "--nodes", required = true, paramLabel = "LIST", description = "Addresses of the control nodes.")
    private String addresses;

    @Option(names = "--serve-port", required = true, paramLabel = "PORT", description = "Port of the listeners.")
    private int servePort;

    @Option(
            names = "--done-file",
            required = true,
            paramLabel = "FILE",
            description = "A file that exists while all nodes are ready and up to date.")
    private Path doneFile;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("mobula-operator");
        try (var api = KubernetesApi.connect(KubernetesApi.OWN_SERVER, Path.of(KubernetesApi.OWN_ACCOUNT))) {
            Optional<String> printed = Optional.empty();
            while (true) {
                String outcome;
                try {
                    outcome = round(api, scratch);
                } catch (IOException | RuntimeException failure) {
                    outcome = "Trying again after " + failure;
                }
                if (!printed.equals(Optional.of(outcome))) console.line(outcome);
                printed = Optional.of(outcome);
                Thread.sleep(INTERVAL);
            }
        }
    }

    private String round(KubernetesApi api, Path scratch) throws IOException {
        var operator = new Operator(api, release);
        var secret = new ClusterSecret(api, secretName);
        List<Pod> pods = operator.pods();
        operator.labelListeners(pods, servePort);
        secret.createIfMissing(pods, scratch);
        Rollout.Decision decision = operator.roll(() -> report(secret, scratch), Instant.now());
        if (decision instanceof Rollout.Done) Files.writeString(doneFile, "");
        else Files.deleteIfExists(doneFile);
        return switch (decision) {
            case Rollout.Done() -> "All nodes are ready and up to date.";
            case Rollout.Wait(String reason) -> "Waiting: " + reason + ".";
            case Rollout.Replace(Pod pod) -> "Replacing " + pod.name() + ".";
            case Rollout.Repair(Pod pod) -> "Replacing " + pod.name() + ", which is down.";
        };
    }

    /** Reads the Secret each time, because its CA may have been replaced. */
    private ControlReport report(ClusterSecret secret, Path scratch) throws IOException {
        Path ca = Files.writeString(scratch.resolve("ca.crt"), secret.read("ca.crt"));
        return control().report(new Target(addresses, secret.read("token").strip(), Optional.of(ca)));
    }
}
