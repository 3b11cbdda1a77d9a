package io.mobula.cli;

import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.cli.cluster.ClusterFolder;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = {
            "Create the identity, token and certificates of a new cluster.",
            "",
            "Writes DIR/cluster.conf with a new cluster id, DIR/token, which only you can read, and the cluster's"
                    + " certificate authority, DIR/tls/ca.crt and ca.key. Also makes a certificate for each NODE."
                    + " For a cluster of several machines, copy cluster.conf, token, tls/ca.crt and the node's own"
                    + " tls/NODE.crt and NODE.key to each machine. Keep ca.key here. The command never overwrites an"
                    + " existing cluster."
        })
final class ClusterInit extends Subcommand implements Runnable {
    @Mixin
    private FolderOption folder;

    @Parameters(
            paramLabel = "NODE[=HOST[,HOST...]]",
            description = "A node that gets a certificate, with the host names and IP addresses where others reach it."
                    + " Default host: the node's name. `mobula cluster cert` makes more certificates later.")
    private List<String> nodes = List.of();

    @Override
    public void run() {
        List<NodeSubject> named = nodes.stream().map(NodeSubject::parse).toList();
        ClusterFolder chosen = folder.folder();
        UUID id = chosen.initialise();
        var certificates = new Certificates(chosen.certificates());
        certificates.createAuthority(id.toString());
        for (NodeSubject node : named) certificates.issue(node, Certificates.NODE_LIFE, Certificates.IfExists.REFUSE);
        console.line("Created cluster " + id + " in " + chosen.dir() + ".");
    }
}
