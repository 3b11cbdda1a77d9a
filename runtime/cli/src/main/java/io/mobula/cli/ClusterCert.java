package io.mobula.cli;

import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.system.CommandFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "cert",
        description = {
            "Make or renew a node's certificate.",
            "",
            "Writes DIR/tls/NODE.crt and DIR/tls/NODE.key. The certificate is signed by the cluster's CA, whose key"
                    + " must be in the same folder. Copy both files to the node's machine, into the folder of its"
                    + " ca.crt, and restart the node. A renewed certificate has a new key. It keeps the old"
                    + " certificate's hosts unless you pass --host."
        })
final class ClusterCert extends Subcommand implements Runnable {
    @Mixin
    private FolderOption folder;

    @Parameters(paramLabel = "NODE", description = "The node's name, as in its setting mobula.node.name.")
    private String node;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "A host name or IP address where others reach the node, as in its setting mobula.node.host. Can be"
                            + " repeated. Default: the node's name.")
    private List<String> hosts = List.of();

    @Option(names = "--renew", description = "Replace an existing certificate.")
    private boolean renew;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Days until the certificate expires. Default: 730. It never outlives the CA.")
    private int days = Math.toIntExact(Certificates.NODE_LIFE.toDays());

    @Override
    public void run() {
        if (days < 1) throw new CommandFailed("--days %d is out of range. Pass 1 or more.".formatted(days));
        ClusterFolder chosen = folder.folder();
        var certificates = new Certificates(chosen.certificates());
        var subject = new NodeSubject(node, certificateHosts(certificates));
        Instant end = certificates.issue(
                subject, Duration.ofDays(days), renew ? Certificates.IfExists.REPLACE : Certificates.IfExists.REFUSE);
        console.line("Made the certificate of %s for %s, valid until %s: %s"
                .formatted(
                        node,
                        String.join(", ", subject.hosts()),
                        end,
                        chosen.certificates().certificate(node)));
    }

    /** The hosts from {@code --host}, else those of the present certificate, else the node's name. */
    private List<String> certificateHosts(Certificates certificates) {
        if (!hosts.isEmpty()) return hosts;
        List<String> before = certificates.hosts(node);
        return before.isEmpty() ? List.of(node) : before;
    }
}
